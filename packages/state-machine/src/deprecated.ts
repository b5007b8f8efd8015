import { hasRelevantChange } from './node/relevant-change.js';
import { requeueAfter } from './pool/requeue.js';

/** @deprecated Use {@link hasRelevantChange}. */
export const isNews = hasRelevantChange;

/** @deprecated Use {@link requeueAfter}. */
export const nextLook = requeueAfter;
