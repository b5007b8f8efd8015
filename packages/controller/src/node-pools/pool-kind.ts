// The contract between the driver in driver.ts and the two kinds of pool that it runs: the manual
// pool of `runConductor`, and the labeled pool of `runNodeRollout`.
import type { Node } from '@gardener-inplace/api';
import type { ConductorPlan } from '@gardener-inplace/rollout';
import type { Facts, Pass, PoolView, Step } from '../loop/driver.js';
import type { NodePoolObjects, NodePoolSource } from './reader.js';

/** What a conductor and `runNodeRollout` do differently. */
export interface NodePoolKind<PoolPlan extends NodePoolPlan, Snapshot> extends NodePoolSource {
  /**
   * Runs the planner. It is called up to three times in a pass: with cached objects, with live
   * nodes, and with the live pods of `reliesOn`.
   */
  plan(objects: NodePoolObjects, facts: PassFacts): Promise<PlannerResult<PoolPlan, Snapshot>>;
  /**
   * Returns what the plan depends on beside the objects. The driver reads it with every poll, and
   * plans again if it has changed.
   */
  settings?(): unknown;
  /**
   * While another replica is active, returns the steps to send instead of a plan. The list may be
   * empty. Undefined means that this replica plans.
   */
  standBy?(lease: NodePoolObjects['lease']): readonly Step[] | undefined;
}

/** The fields that the plans of `planConductor` and `planNodes` have in common. */
export type NodePoolPlan = Pick<ConductorPlan, 'poolStatus' | 'reliesOn' | 'calls'>;

/** What a planner needs in a pass, beside the pool's objects. */
export interface PassFacts extends Facts, Pick<Pass, 'replicas'> {
  /** Whether no plan has been applied yet. */
  readonly isFirst: boolean;
  /** Whether the pool was not observed for a while, as after a start, an outage or a suspend. */
  readonly isAfterGap: boolean;
  /** Returns the cached nodes outside the pool. */
  readonly otherNodes: () => readonly Node[];
}

/** A planner's plan, with the snapshot that it was made from and the steps that apply it. */
export interface PlannerResult<PoolPlan, Snapshot> {
  readonly plan: PoolPlan;
  readonly snapshot: Snapshot;
  readonly steps: readonly Step[];
  /** When the planner wants to run again, in milliseconds since 1970. Infinity means never. */
  readonly requeueAt: number;
  /** What the loop needs for the pool's Events, beside the plan's status. */
  readonly reporting: Pick<PoolView, 'stored' | 'isReleasedByOthers'>;
}
