// Says when a change reaches the nodes: a Shoot may have none, or may wait for its window.
import { operations, type Shoot } from '@gardener-inplace/api';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { asksForReconciliation, isConfined, wantsHibernation } from '../gardenlet/generation.js';
import { valueAt } from '../values.js';

/** Why a change does not reach the nodes at once. At most one of the fields is present. */
export interface ImpactTiming {
  /**
   * Present if the Shoot has no nodes to update: it `stays` hibernated, or the change `begins` or
   * `ends` its hibernation. It wakes up with new machines.
   */
  readonly hibernation?: 'begins' | 'stays' | 'ends';
  /**
   * Present if the changed spec waits for the next maintenance window, because the Shoot sets
   * `confineSpecUpdateRollout`. Any earlier reconciliation applies it too.
   */
  readonly waitsForWindow?: true;
}

/**
 * @param sent the Shoot before the server has removed operations such as `reconcile`
 * @internal
 */
export function findTiming(old: Shoot | undefined, shoot: Shoot, sent: unknown): ImpactTiming {
  if (wantsHibernation(shoot)) {
    const hadNodes = old !== undefined && !wantsHibernation(old);
    return { hibernation: hadNodes ? 'begins' : 'stays' };
  }
  if (old === undefined) return {};

  if (wantsHibernation(old)) {
    // Until the status confirms a hibernation, machines may remain. A manifest has no status.
    return old.status?.hibernated === false ? {} : { hibernation: 'ends' };
  }
  const isDeferred = isConfined(shoot) && !semanticallyEqual(old?.spec, shoot.spec);
  return isDeferred && !isReconciledAnyway(old, shoot, sent) ? { waitsForWindow: true } : {};
}

/** gardenlet repeats such an operation with the latest spec. Gardener: `shouldReconcileNow`. */
const repeatedStates: readonly unknown[] = ['Error', 'Aborted', 'Pending'];

function isReconciledAnyway(old: Shoot, shoot: Shoot, sent: unknown): boolean {
  if (repeatedStates.includes(old?.status?.lastOperation?.state)) return true;

  // In the answer to a dry run, only the generation still shows that `reconcile` was asked for.
  const generation = shoot.metadata?.generation ?? 0;
  if (generation > (old?.metadata?.generation ?? Infinity)) return true;

  const operation = valueAt(sent, 'metadata', 'annotations', operations.annotation);
  return typeof operation === 'string' && asksForReconciliation(old, operation);
}
