import type { PolicyBlocker } from '../../policy/gate-types.js';

/** Why a node is skipped. */
export interface PassedOver {
  readonly code:
    | 'FOREIGN_CORDON'
    | 'NOT_READY'
    | 'DRAIN_IMPOSSIBLE'
    | 'BUDGET_IN_USE'
    | 'BLOCKED'
    | 'SCALED_DOWN'
    | 'PRESERVED'
    | 'GARDENLET'
    | PolicyBlocker['code'];
  readonly detail: string;
}
