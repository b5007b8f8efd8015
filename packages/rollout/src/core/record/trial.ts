import { flag, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

/** A drain that tries the updated nodes under load. */
export interface Trial {
  readonly node: string;
  readonly drainedAt?: string | undefined;
  /** Since when the pods have been stable: none has been starting on an updated node. */
  readonly calmSince?: string | undefined;
  /** It has ended while `awaitsFirstPod` held, so the node is being given back. */
  readonly hasFailed?: boolean | undefined;
  /** `idle`: no evicted pod has run on an updated node. */
  readonly outcome?: 'ran' | 'idle' | undefined;
  /**
   * It tries a workload that blocks the version, or may come to, so the node is given back whatever
   * happens.
   */
  readonly givesBack?: boolean | undefined;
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
