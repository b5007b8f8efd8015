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
 * operation, `retry` is the only operation that counts. With `confineSpecUpdateRollout`, the only
 * spec change that counts is that of `hibernation.enabled`.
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
  const isChanged = isConfined(normal)
    ? wantsHibernation(old) !== wantsHibernation(normal)
    : !semanticallyEqual(old?.spec, normal?.spec);
  const isDeleted =
    isAbsent(old?.metadata?.deletionTimestamp) && !isAbsent(normal?.metadata?.deletionTimestamp);
  const operation = operationOf(normal);
  const isAsked = asksForReconciliation(old, operation);
  const increased = isChanged || isDeleted || isAsked;
  if (hasFailed(old)) {
    return { increased, shoot: isAsked ? withOperation(normal, undefined) : normal };
  }

  const entries = operationsIn(operation);
  const left = entries.filter((entry) => entry !== 'reconcile');
  const remainingOperation = left.length > 0 ? left.join(';') : undefined;
  const stored =
    left.length === entries.length ? normal : withOperation(normal, remainingOperation);
  return { increased, shoot: stored };
}

/** Whether the operation annotation of a write triggers a reconciliation. @internal */
export function asksForReconciliation(old: Shoot, operation: string | undefined): boolean {
  if (hasFailed(old)) return operation === 'retry';
  return operationsIn(operation).some(
    (entry) => entry === 'reconcile' || startsReconciliation.test(entry),
  );
}

const hasFailed = (shoot: Shoot): boolean => shoot?.status?.lastOperation?.state === 'Failed';

/** @internal */
export const isConfined = (shoot: Shoot): boolean =>
  shoot?.spec?.maintenance?.confineSpecUpdateRollout === true;

/** @internal */
export const wantsHibernation = (shoot: Shoot): boolean =>
  shoot?.spec?.hibernation?.enabled === true;
