// For a node agent: whether it may start, what it is to do, and how it reports.

export { attemptPatch, type Outcome, type Readiness, resultPatch } from './node/agent.js';
export type { Attempt } from './node/attempt.js';
export { type HostReport, hostReportOf } from './node/host-report.js';
export { poolView } from './node/pool-notes.js';
export type { Staging, StagingReport } from './node/staging.js';
export { type Assignment, assignmentOf } from './protocol/assignment.js';
export { mayStart, type Order, orderOf, orderView } from './protocol/orders.js';
export { readiness, stagingOf } from './public/nodes.js';
