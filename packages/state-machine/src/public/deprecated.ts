import { requeueAfter } from '../drivers/machines/plan.js';
import type { BlockerOfConductor } from '../drivers/manual/types.js';
import type { Blocker } from '../objects/blocker.js';
import { hasRelevantChange } from '../rollout/observe/relevant-change.js';
import type { BlockerOfPolicy } from '../rollout/outcome.js';

/** @deprecated Use {@link hasRelevantChange}. */
export const isNews = hasRelevantChange;

/** @deprecated Use {@link requeueAfter}. */
export const nextLook = requeueAfter;

/** @deprecated Use `Blocker`, which also has the cause and the help. */
export interface PolicyBlocker extends Pick<BlockerOfPolicy, 'code' | 'detail' | 'until'> {}

/** @deprecated Use `Blocker`, which also has the cause and the help. */
export interface ConductorBlocker extends Pick<BlockerOfConductor, 'code' | 'detail' | 'until'> {}

type SkipCode =
  | 'FOREIGN_CORDON'
  | 'NOT_READY'
  | 'DRAIN_IMPOSSIBLE'
  | 'BUDGET_IN_USE'
  | 'BLOCKED'
  | 'SCALED_DOWN'
  | 'PRESERVED'
  | 'GARDENLET';

/** @deprecated Use `Blocker`, which also has the cause and the help. */
export interface PassedOver extends Pick<Blocker<SkipCode | BlockerOfPolicy['code']>, 'code' | 'detail'> {}
