import {
  type Blocker,
  type ConductorPlan,
  hasRelevantChange,
  requeueAfter,
} from '@gardener-inplace/rollout';

/** @deprecated Use {@link hasRelevantChange}. */
export const isNews: typeof hasRelevantChange = hasRelevantChange;

/** @deprecated Use {@link requeueAfter}. */
export const nextLook = requeueAfter;

type BlockerOfConductor = NonNullable<ConductorPlan['blocker']>;

/** The codes of a conductor that no policy causes. */
type ConductorCode =
  | 'NO_FREE_SLOT'
  | 'NODES_FAILED'
  | 'NODES_SKIPPED'
  | 'POOL_SEEMS_AUTOMATIC'
  | 'RECORD_UNREADABLE'
  | 'OUT_OF_SERVICE'
  | 'MANAGED_ELSEWHERE'
  | 'DRAIN_IMPOSSIBLE'
  | 'BUDGET_IN_USE';

type BlockerOfPolicy = Blocker<Exclude<BlockerOfConductor['code'], ConductorCode>>;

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
export interface PassedOver extends Pick<
  Blocker<SkipCode | BlockerOfPolicy['code']>,
  'code' | 'detail'
> {}
