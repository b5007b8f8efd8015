// A trial as the record stores it: a drain that moves real pods onto the updated nodes.
import { flag, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

/**
 * `proof/canaries.ts` begins a trial with `node` and `givesBack`, and `proof/follow-trial.ts`
 * writes the other fields. Times are RFC 3339.
 */
export interface Trial {
  /** The node that is drained. */
  readonly node: string;
  /**
   * The drain only tries a workload that blocks the version, or may come to. So the node is given
   * back whatever happens.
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
   * The time ran out while `awaitsFirstPod` held, so the node is being given back. The whole trial
   * is removed after that. Only this field is removed if the drain can no longer be canceled.
   */
  readonly hasFailed?: boolean | undefined;
  /**
   * The trial has ended. `ran`: a workload that a drain has disturbed is ready on an updated node.
   * `idle`: none is, or the trial of a workload was cut short because its pods must stay or the
   * drain took too long.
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
