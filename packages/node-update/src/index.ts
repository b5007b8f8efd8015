/**
 * Updates one node in place: what to change, in which order, and how to resume after a crash or a
 * reboot. It reaches the machine and the cluster only through {@link Ports}. `node-agent` has the
 * ports for Linux and Kubernetes.
 *
 * - Run an update: {@link runNodeAgent}, {@link createMemoryNode}
 * - Ask what it would do: {@link planChange}, {@link decideNext}
 *
 * @packageDocumentation
 */

export { runNodeAgent, type NodeAgentEnd, type NodeAgentOptions } from './run-node-agent.js';
export type { Settings, Timeouts } from './settings.js';
export type * from './ports.js';
export { decideNext, type Facts, type Next, type WaitReason } from './decide/next.js';
export { planChange, type PlanFacts } from './plan/plan-change.js';
export type { Plan, PlanProblem, TouchedUnit, UnitCommand } from './plan/plan.js';
export type { Failure, FailureCode, Journal, OsUpdateRecord, Run } from './journal/journal.js';
export { createMemoryNode, type MemoryNode, type MemoryNodeOptions } from './memory/memory-node.js';
export type { MemoryFile } from './memory/memory-files.js';
export type { TokenFile } from './credentials/secret-tokens.js';
export type { Order } from '@gardener-inplace/node-state/agent';
