import type { PoolPolicy } from '@gardener-inplace/rollout';

/** What is explored. */
export interface Configuration {
  readonly name: string;
  readonly nodes: number;
  readonly mode: 'Auto' | 'Manual';
  readonly vocabulary: 'gep' | 'shipped';
  readonly maxUnavailable: number;
  readonly maxSurge: number;
  readonly agent: 'recording' | 'silent';
  /**
   * The pool is under `planNodes`, which knows an updated node by its own note or by the caller's
   * `isUpdated`.
   */
  readonly withoutMachines?: 'by note' | 'by kubelet version';
  /** Attempts seem to end before their claims. With Machines they always do. */
  readonly isAgentClockBehind?: boolean;
  /** A second caller is running, so a plan that overlaps with others is no fault. */
  readonly hasSecondCaller?: boolean;
  readonly failureBudget?: number;
  /** Updated nodes get a taint beside those of others. */
  readonly taintAfterUpdate?: boolean;
  /** MachineDeployments among which the nodes are divided; default 1. */
  readonly deployments?: number;
  /** What the server answers to evictions; default `accepted`. */
  readonly evictions?: 'accepted' | 'may be refused' | 'are always refused';
  /** One canary soaks, and the pod of a DaemonSet on it may crash. */
  readonly soak?: boolean;
  /** Deadlines may pass. */
  readonly deadlines?: boolean;
  /** How the decisions of one plan are carried out; default `in order`, as the controller does. */
  readonly decisions?: 'in order' | 'in any order';
  /**
   * Includes rarer events: users scale and switch between Auto and Manual, and a scheduler binds a
   * pod late.
   */
  readonly rarities?: boolean;
  /** A user may cancel the drain of each node once. */
  readonly cancellations?: boolean;
  /** Crashes, stale relists, user edits and reboots into the old system, in all. */
  readonly faults: number;
  /** How many versions of each store a view may lie behind. */
  readonly lag: number;
  /** The search stops beyond this many states. */
  readonly cap: number;
  /** Random walks instead of every path. */
  readonly walks?: { readonly count: number; readonly length: number };
}

/** Deadlines pass only where the explorer lets them. */
const day = 24 * 60 * 60 * 1000;

export const policyOf = ({
  vocabulary,
  failureBudget,
  soak,
  taintAfterUpdate = false,
}: Configuration): PoolPolicy => ({
  vocabulary,
  taintAfterUpdate,
  drainTimeoutMilliseconds: day,
  updateTimeoutMilliseconds: day,
  ...(soak === true && { canary: 1, soak: '24h' }),
  ...(failureBudget === undefined ? {} : { failureBudget }),
});
