// A trial as the record stores it: a drain that moves real pods onto the updated nodes.
import { flag, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

/**
 * There are two kinds of trial:
 *
 * - The trial of the canaries drains a node that is about to be updated, so that its pods move to
 *   the canaries. If they run there, that node's update goes ahead.
 * - A workload trial drains a node only to see whether a failing workload runs on the updated
 *   nodes. It has `givesBack`.
 *
 * A trial is in exactly one of these states. Apart from `node` and `givesBack`, it has only the
 * fields that its state names, so it never has both `hasFailed` and `outcome`:
 *
 * 1. Draining (no field): the node still has pods to evict.
 * 2. Waiting (`drainedAt`, and `calmSince` while the pods are stable): the node is empty. The wait
 *    is over when the pods have been stable for 15 seconds. If they are not stable, it is over 35
 *    minutes after `drainedAt`.
 * 3. Failed (`hasFailed`): the wait is over, and the pods on the updated nodes never started. A
 *    workload trial does not have this state.
 * 4. Ended (`outcome`): the state is final.
 *
 * A trial usually goes from 1 to 2, and then to either 3 or 4. It returns to 1 if the node has pods
 * to evict again. It ends early if its node's update is done, or if a workload trial is cut short.
 * It is removed without an outcome if its node is gone, has failed or was given back.
 *
 * `proof/canaries.ts` begins a trial with `node` and `givesBack`, and `proof/follow-trial.ts`
 * writes the other fields. Times are RFC 3339.
 */
export interface Trial {
  /** The node that is drained. */
  readonly node: string;
  /**
   * This is a workload trial, so the node is given back without an update, whatever the outcome.
   * Set when the trial begins, and never changed. Such a trial is for a workload that has caused a
   * stop, or that crash-loops on a soaking canary and may soon cause one.
   */
  readonly givesBack?: boolean | undefined;
  /**
   * Since when the node has been empty. Removed when it is not, and when the trial ends or fails.
   */
  readonly drainedAt?: string | undefined;
  /**
   * Since when the pods have been stable: none has been starting or failing on an updated node.
   * Removed when one does, and together with `drainedAt`.
   */
  readonly calmSince?: string | undefined;
  /**
   * When the wait was over, pods had been scheduled to the updated nodes, and none had ever started
   * there. That counts against the version, so the node is being given back. The whole trial is
   * removed after that.
   *
   * If the drain can no longer be canceled, only this field is removed, and the trial goes on.
   */
  readonly hasFailed?: boolean | undefined;
  /**
   * How the trial has ended.
   *
   * - `ran`: a workload that has lost a pod in a drain has a ready pod on an updated node.
   * - `idle`: the trial has not shown that, for example because all evicted pods went to old nodes.
   *   This alone does not count against the version.
   *
   * A workload trial also ends as `idle` if it is cut short. That happens if a user cordons an
   * updated node or takes the way back, or if the node is still not empty after 35 minutes of
   * evictions.
   */
  readonly outcome?: 'ran' | 'idle' | undefined;
}

export const trialShape = object(
  {
    node: text,
    drainedAt: recent,
    calmSince: recent,
    hasFailed: flag,
    outcome: enumShape('ran', 'idle'),
    givesBack: flag,
  },
  ['node'],
);
