// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { controlPlaneRefusal, refusalOfApplied } from './agent/control-plane.js';
export { createNotifier, type Notifier } from './agent/notifier.js';
export { writeFirstKubeconfig } from './credentials/first-kubeconfig.js';
export { isBusy } from './decide/unit-job.js';
export {
  currentNode,
  type PeriodicTask,
  type PeriodicTaskContext,
  repeat,
} from './periodic-tasks/task.js';
export { publishProblems } from './periodic-tasks/publish-problems.js';
export { runPeriodicTasks, type SharedPorts } from './periodic-tasks/run-tasks.js';
export { shareServices } from './periodic-tasks/supervision.js';
export { createTokenKeeper, type GardenerTokens } from './periodic-tasks/tokens.js';
export type { SetCondition } from './periodic-tasks/unit-check.js';
export { exists, readText } from './journal/files.js';
export { linkedSignal } from './linked-signal.js';
export { monotonic } from './monotonic.js';
export { parseText, readConfig } from './plan/read-config.js';
export { parsePoolJournal, type PoolJournal, type PoolRun } from './pools/journal.js';
export type { PoolList, PoolPorts } from './pools/observe.js';
export { runPoolAgent } from './pools/pool-agent.js';
export { errorDetail } from './problems/error-detail.js';
export {
  createProblemList,
  type ListedProblem,
  type ProblemList,
} from './problems/problem-list.js';
export {
  diskProblem,
  isApiUnavailable,
  isForbidden,
  messageOf,
  ProblemError,
  UnitBusy,
  unitProblem,
} from './problems/problem.js';
export { defaultSettings, defaultTimeouts, longestTimer } from './settings.js';
export { createTokenSync } from './credentials/secret-tokens.js';
export { paths } from './paths.js';
