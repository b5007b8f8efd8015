import { requeueAfter } from '../drivers/machines/plan.js';
import type { Blocker } from '../objects/blocker.js';
import { hasRelevantChange } from '../rollout/relevant-change.js';
import type { PolicyBlocker } from '../rollout/start-types.js';

/** @deprecated Use {@link hasRelevantChange}. */
export const isNews = hasRelevantChange;

/** @deprecated Use {@link requeueAfter}. */
export const nextLook = requeueAfter;

/** @deprecated Use `Blocker`. */
export type PassedOver = Blocker<
  | 'FOREIGN_CORDON'
  | 'NOT_READY'
  | 'DRAIN_IMPOSSIBLE'
  | 'BUDGET_IN_USE'
  | 'BLOCKED'
  | 'SCALED_DOWN'
  | 'PRESERVED'
  | 'GARDENLET'
  | PolicyBlocker['code']
>;
