import type { World } from '../model/model.js';
import type { Step } from '../model/step.js';

/** What a step broke, in words; empty where nothing. */
export type Invariant = World['invariants'][number];

export const isOurs = ({ actor }: Step): boolean =>
  actor === 'orchestrator' || actor === 'former orchestrator';
