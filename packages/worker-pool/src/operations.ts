import { operations, type Input, type Shoot } from '@gardener-inplace/api';
import { isAbsent, plainShoot } from './values.js';

/**
 * Splits an operation annotation at `;`, trims the entries and removes duplicates.
 *
 * ```ts
 * operationsIn(' retry ;retry; '); // ['retry']
 * ```
 * @source Gardener, `mustIncreaseGeneration`
 */
export const operationsIn = (annotation: string | undefined): readonly string[] => [
  ...new Set(
    (typeof annotation === 'string' ? annotation : '')
      .split(';')
      .map((entry) => entry.trim())
      .filter((entry) => entry !== ''),
  ),
];

/** A Shoot's operation annotation, as written. @internal */
export const operationOf = (shoot: Shoot): string | undefined =>
  shoot?.metadata?.annotations?.[operations.annotation] ?? undefined;

/** The Shoot with this operation, or without one. @internal */
export function withOperation(
  shoot: Shoot,
  operation: string | undefined,
  key: string = operations.annotation,
): Shoot {
  const { [key]: _previous, ...rest } = shoot?.metadata?.annotations ?? {};
  if (operation === undefined && isAbsent(shoot?.metadata?.annotations?.[key])) return shoot;
  return {
    ...shoot,
    metadata: {
      ...shoot?.metadata,
      annotations: operation === undefined ? rest : { ...rest, [key]: operation },
    },
  };
}

/**
 * Normalizes both operation annotations as the API server does, trimming whitespace and removing an
 * empty annotation.
 *
 * ```ts
 * normalizeOperations(shoot).metadata?.annotations?.['gardener.cloud/operation'];
 * // 'reconcile' for ' reconcile;reconcile '
 * ```
 * @source Gardener, `mustIncreaseGeneration`
 */
export function normalizeOperations(shootInput: Input<Shoot>): Shoot {
  const shoot = plainShoot(shootInput);
  const keys = [operations.annotation, operations.maintenanceAnnotation];
  return keys.reduce((normal, key) => {
    const written = normal?.metadata?.annotations?.[key];
    const entries = operationsIn(written);
    if (isAbsent(written) || written === entries.join(';')) return normal;
    return withOperation(normal, entries.length > 0 ? entries.join(';') : undefined, key);
  }, shoot);
}
