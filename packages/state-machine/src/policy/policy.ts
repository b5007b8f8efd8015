import { durationMilliseconds, type IntOrString, type Node, toPlain } from '@gardener-inplace/api';
import type { RolloutSchedule } from './schedule.js';

/** What a candidate is compared by when slots are granted. */
export interface CandidateView {
  readonly node: Node;
  readonly zone: string;
  /** Nodes of the same zone that hold a slot. */
  readonly zoneInFlight: number;
  readonly pods: number;
}

/** How a pool is rolled out. Every key is optional. Use `checkPolicy` on one that comes from a file or a form. */
export interface PoolPolicy extends RolloutSchedule {
  /** How ready marks and failures are written. Default `shipped`. */
  readonly vocabulary?: 'gep' | 'shipped';
  /** Owner of cordons. Default `gardener-inplace`. */
  readonly owner?: string;
  /**
   * Maximum number of the pool's nodes that are away at once. Default: each MachineDeployment keeps its own limit, and the pool their sum;
   * 1 for the conductor.
   */
  readonly maxUnavailable?: IntOrString;
  /** No node starts while more than this many have failed. Default: no limit, but failed nodes keep their slots. */
  readonly failureBudget?: IntOrString;
  /**
   * Maximum number of nodes that the controller updates at once in a manual pool. Default: no limit. A provider's machine controller
   * ignores it, and drains every node that a person selects.
   */
  readonly manualMaximumParallel?: number;
  /** Order of candidates, before names decide. Default `zone-balanced`. */
  readonly order?: 'zone-balanced' | 'zone-by-zone' | 'oldest' | 'fewest-pods' | ((a: CandidateView, b: CandidateView) => number);
  /** Whether nodes that someone else cordoned are left alone by automatic selection. Default true. */
  readonly skipForeignCordons?: boolean;
  /**
   * Whether pods are deleted at the drain deadline although their disruption budget can never allow the drain. A list names such budgets
   * as `namespace/name`; `true` means all but those that closed during this rollout. Default false: such a node is cordoned and asked for
   * a while, in case an operator lifts the budget then, and given back.
   */
  readonly drainDespiteImpossibleBudgets?: boolean | readonly string[];
  /**
   * Whether an updated node gets the taint `critical-components-not-ready` in the patch that makes it schedulable. Default false:
   * without a component that removes the taint the node would keep it for ever. Gardener's shoots have one.
   */
  readonly taintAfterUpdate?: boolean;
  /**
   * Whether machines that failed to update, or that stay unknown, are replaced after their health timeout. Default false: in-place
   * pools keep their machines. Gardener disables that timeout for them too. Machines in phase `Failed` are replaced in any case.
   */
  readonly replaceUnhealthy?: boolean;
  /**
   * Whether an updated node counts as away until it has been ready for the deployment's `minReadySeconds`. Default false, as in
   * machine-controller-manager: Gardener always sets 500 s, which is meant for new machines.
   */
  readonly waitMinReadySeconds?: boolean;
  /**
   * Drain timeout for machines that state none. Default `2h`. A timeout that is stated, here or on the machine, also overrides
   * exhausted disruption budgets when it expires; the default does not.
   */
  readonly drainTimeout?: string;
  /** Update timeout for machines that state none. Default `20m`. */
  readonly updateTimeout?: string;
  /** Health timeout for machines that state none. Default `10m`. */
  readonly healthTimeout?: string;
  /** `drainTimeout` in milliseconds. */
  readonly drainTimeoutMilliseconds?: number;
  /** `updateTimeout` in milliseconds. */
  readonly updateTimeoutMilliseconds?: number;
  /** `healthTimeout` in milliseconds. */
  readonly healthTimeoutMilliseconds?: number;
  /** How many times in a row a node is drained again because its agent reported the wrong target, before it fails. Default 3. */
  readonly maximumRejectedResults?: number;
  /** Maximum number of evictions in progress on one node. Default 10. */
  readonly maximumParallelEvictions?: number;
}

/** A policy with every default filled in. */
export interface ResolvedPolicy extends PoolPolicy {
  readonly vocabulary: 'gep' | 'shipped';
  readonly owner: string;
  readonly order: NonNullable<PoolPolicy['order']>;
  readonly skipForeignCordons: boolean;
  readonly drainDespiteImpossibleBudgets: boolean | readonly string[];
  readonly drainTimeoutMilliseconds: number;
  readonly updateTimeoutMilliseconds: number;
  readonly healthTimeoutMilliseconds: number;
  readonly taintAfterUpdate: boolean;
  readonly replaceUnhealthy: boolean;
  readonly waitMinReadySeconds: boolean;
  readonly maximumRejectedResults: number;
  readonly maximumParallelEvictions: number;
  /** Whether the drain timeout was stated, or is the default. */
  readonly isDrainTimeoutStated?: boolean;
}

/** Fills in the defaults, and converts the timeouts to milliseconds. */
export const resolvePolicy = (policy: PoolPolicy): ResolvedPolicy => ({
  vocabulary: 'shipped',
  owner: 'gardener-inplace',
  order: 'zone-balanced',
  skipForeignCordons: true,
  drainDespiteImpossibleBudgets: false,
  drainTimeoutMilliseconds: timeoutOf(policy, 'drainTimeout') ?? 2 * 60 * 60 * 1000,
  updateTimeoutMilliseconds: timeoutOf(policy, 'updateTimeout') ?? 20 * 60 * 1000,
  healthTimeoutMilliseconds: timeoutOf(policy, 'healthTimeout') ?? 10 * 60 * 1000,
  taintAfterUpdate: false,
  replaceUnhealthy: false,
  waitMinReadySeconds: false,
  maximumRejectedResults: 3,
  maximumParallelEvictions: 10,
  isDrainTimeoutStated: policy.drainTimeoutMilliseconds !== undefined || policy.drainTimeout !== undefined,
  // An option that is undefined keeps its default.
  ...toPlain<PoolPolicy>(policy),
});

function timeoutOf(policy: PoolPolicy, key: 'drainTimeout' | 'updateTimeout' | 'healthTimeout'): number | undefined {
  const text = policy[key];
  if (text === undefined) return undefined;
  const parsed = durationMilliseconds(text);
  if (!parsed.ok || parsed.value < 0) throw new TypeError(`policy.${key} must be a duration such as 90s, 10m or 1h30m`);
  return parsed.value;
}
