// Describes the operations in a Shoot's maintenance annotation, for the command `next`.
import { operations, type Shoot } from '@gardener-inplace/api';
import type { FieldError } from '@gardener-inplace/validation';
import { type PoolFate, type PoolImpact, reviewShoot } from '@gardener-inplace/worker-pool';
import { operationsIn } from '@gardener-inplace/worker-pool/internal';

/** Returns the operations that wait for the Shoot's next maintenance window. */
export const scheduledOperations = (shoot: Shoot): readonly string[] =>
  operationsIn(shoot.metadata?.annotations?.[operations.maintenanceAnnotation]);

/**
 * Returns one line for each scheduled operation with its effect on the nodes, followed by what
 * keeps the operations from starting.
 *
 * @param updateErrors Why the server refuses the version updates of the same window.
 */
export function operationLines(
  shoot: Shoot,
  updateErrors: readonly FieldError[],
  now: string,
): readonly string[] {
  const names = scheduledOperations(shoot);
  const notStarted = names.map((name) => `${name}: does not start`);
  if (shoot.metadata?.deletionTimestamp) {
    return [...notStarted, 'The Shoot is being deleted, so it gets no maintenance.'];
  }

  // The annotation is judged as if it were added now, because the Shoot's state may have changed
  // since the server accepted it.
  const old = withAnnotations(shoot, {});
  const scheduled = withAnnotations(shoot, { [operations.maintenanceAnnotation]: names.join(';') });
  const review = reviewShoot({ old, shoot: scheduled }, { now });
  const errors = review.errors.filter((error) => refusesOperation(shoot, error));

  const refusals = [...errors.filter((error) => !isUnknownOperation(error)), ...updateErrors];
  if (refusals.length > 0) {
    return [
      ...notStarted,
      'Gardener will refuse this maintenance as a whole until the cause is fixed:',
      ...fieldErrorLines(refusals),
    ];
  }
  if (shoot.status?.lastOperation?.state === 'Failed') {
    return [
      ...notStarted,
      "The Shoot's last operation has failed. Maintenance starts no operation until a retry succeeds.",
    ];
  }

  const { pools } = review.impact();
  return [
    ...names.map((name) => `${name}: ${describeEffect(name, pools, shoot)}`),
    ...caveatLines(shoot, errors.filter(isUnknownOperation)),
  ];
}

/** Says why Gardener may still refuse the operations. */
function caveatLines(shoot: Shoot, unknownOperations: readonly FieldError[]): readonly string[] {
  const lines: string[] = [];
  if (unknownOperations.length > 0) {
    lines.push(
      'Only a Gardener that is newer than this plugin could accept this annotation:',
      ...fieldErrorLines(unknownOperations),
    );
  }
  if (!hasStatus(shoot)) {
    lines.push(
      'The Shoot has no status, so Gardener may refuse this maintenance. Pass the stored Shoot to find out.',
    );
  }
  return lines;
}

const isUnknownOperation = ({ type }: FieldError): boolean => type === 'NotSupported';

const withAnnotations = (shoot: Shoot, annotations: Readonly<Record<string, string>>): Shoot => ({
  ...shoot,
  metadata: { ...shoot.metadata, annotations },
});

const hasStatus = (shoot: Shoot): boolean => Object.keys(shoot.status ?? {}).length > 0;

/**
 * Whether an error refuses an operation. Rules that read the status do not count for a Shoot
 * without one. `nextMaintenance` selects the errors that block an update in the same way.
 */
function refusesOperation(shoot: Shoot, { field, rule, params }: FieldError): boolean {
  if (!field.startsWith('metadata.annotations')) return false;
  const dependsOnStatus =
    rule.startsWith('V-SHOOT-28') ||
    params['problem'] === 'not-waiting' ||
    params['problem'] === 'encryption';
  return hasStatus(shoot) || !dependsOnStatus;
}

const fieldErrorLines = (errors: readonly FieldError[]): readonly string[] => [
  ...new Set(errors.map(({ field, detail, rule }) => `  ${field}: ${detail} (${rule})`)),
];

const operationEffects: readonly {
  readonly fate: PoolFate;
  readonly describe: (pools: string) => string;
}[] = [
  { fate: 'inPlaceAuto', describe: (pools) => `drains the nodes of ${pools}` },
  {
    fate: 'inPlaceManual',
    describe: (pools) => `drains the nodes of ${pools} when you select them`,
  },
  { fate: 'rolled', describe: (pools) => `replaces the machines of ${pools}` },
];

function describeEffect(operation: string, pools: readonly PoolImpact[], shoot: Shoot): string {
  if (shoot.spec.hibernation?.enabled === true) return 'drains no node';

  // Only the status says which pools still wait for a rotation.
  const needsMissingStatus = operation.startsWith('rotate-rollout-workers') && !hasStatus(shoot);
  if (needsMissingStatus || pools.some((pool) => isEffectUnknown(operation, pool))) {
    return 'its effect on the nodes is not known';
  }

  const drainedPools = pools.filter(
    ({ drains, triggers }) => drains && triggers.some(({ after }) => after === operation),
  );
  const effects: string[] = [];
  for (const { fate, describe } of operationEffects) {
    const names = drainedPools.filter((pool) => pool.fate === fate).map(({ pool }) => pool);
    if (names.length > 0) effects.push(describe(names.join(', ')));
  }
  return effects.length === 0 ? 'drains no node' : effects.join('; ');
}

function isEffectUnknown(operation: string, { fate, notes = [] }: PoolImpact): boolean {
  if (fate === 'undecided') return true;
  return notes.some((note) => note.code === 'unknown' && note.operation === operation);
}
