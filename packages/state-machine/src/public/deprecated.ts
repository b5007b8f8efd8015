import { requeueAfter } from '../drivers/machines/plan.js';
import { hasRelevantChange } from '../rollout/relevant-change.js';

/** @deprecated Use {@link hasRelevantChange}. */
export const isNews = hasRelevantChange;

/** @deprecated Use {@link requeueAfter}. */
export const nextLook = requeueAfter;
