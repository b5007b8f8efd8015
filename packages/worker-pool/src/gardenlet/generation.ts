import { type Input, type Shoot } from '@gardener-inplace/api';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { isAbsent, plainShoot } from '../values.js';
import { normalizeOperations, operationOf, operationsIn, withOperation } from '../operations.js';

/** The effect of a write to a Shoot: whether it is reconciled, and what is stored. */
export interface GenerationChange {
  /** Whether the write triggers a reconciliation. */
  readonly increased: boolean;
  /** The Shoot as it is stored, with operations normalized and consumed ones removed. */
  readonly shoot: Shoot;
}

/** Carried out by the reconciliation, which also removes them. */
const startsReconciliation = /^(?:rotate-|rollout-workers)/;

/**
 * Decides whether a write to a Shoot triggers a reconciliation. A spec change, a deletion and
 * operations that need a reconciliation do; `force-in-place-update` does not. After a failed
 * operation, `retry` is the only operation that counts.
 *
 * ```ts
 * generationChange(old, {
 *   ...old,
 *   metadata: { annotations: { 'gardener.cloud/operation': 'reconcile' } },
 * }).increased;
 * // true
 * ```
 * @source Gardener, `mustIncreaseGeneration`
 */
export function generationChange(oldInput: Input<Shoot>, shoot: Input<Shoot>): GenerationChange {
  const old = plainShoot(oldInput);
  const normal = normalizeOperations(shoot);
  const isChanged = !semanticallyEqual(old?.spec, normal?.spec);
  const isDeleted =
    isAbsent(old?.metadata?.deletionTimestamp) && !isAbsent(normal?.metadata?.deletionTimestamp);
  const operation = operationOf(normal);
  const entries = operationsIn(operation);
  if (old?.status?.lastOperation?.state === 'Failed') {
    const isRetry = operation === 'retry';
    return {
      increased: isChanged || isDeleted || isRetry,
      shoot: isRetry ? withOperation(normal, undefined) : normal,
    };
  }
  const left = entries.filter((entry) => entry !== 'reconcile');
  const isAsked = entries.some(
    (entry) => entry === 'reconcile' || startsReconciliation.test(entry),
  );
  const remainingOperation = left.length > 0 ? left.join(';') : undefined;
  const stored =
    left.length === entries.length ? normal : withOperation(normal, remainingOperation);
  return { increased: isChanged || isDeleted || isAsked, shoot: stored };
}
