// What `next` says about the operations in a Shoot's maintenance annotation.
import { operations, type Shoot } from '@gardener-inplace/api';
import { type FieldError, validateShootUpdate } from '@gardener-inplace/validation';
import {
  operationsIn,
  type PoolFate,
  type PoolImpact,
  reviewShoot,
} from '@gardener-inplace/worker-pool';

/** The operations that wait for the Shoot's next maintenance window. */
export const scheduledOperations = (shoot: Shoot): readonly string[] =>
  operationsIn(shoot.metadata?.annotations?.[operations.maintenanceAnnotation]);

/**
 * One line for each scheduled operation with its effect on the nodes, followed by what keeps the
 * operations from starting.
 *
 * @param updateErrors why the server refuses the version updates of the same window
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

  // Judge the annotation as if it were added now, because the Shoot's state may have changed since
  // the server accepted it.
  const old = withAnnotations(shoot, {});
  const scheduled = withAnnotations(shoot, { [operations.maintenanceAnnotation]: names.join(';') });
  const errors = validateShootUpdate(old, scheduled).filter((error) =>
    refusesOperation(shoot, error),
  );
  const unknown = errors.filter(({ type }) => type === 'NotSupported');
  const refusals = [...errors.filter((error) => !unknown.includes(error)), ...updateErrors];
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

  const { pools } = reviewShoot(
    { old, shoot: scheduled },
    { now, unknownFields: 'ignore' },
  ).impact();
  const lines = names.map((name) => `${name}: ${describeEffect(name, pools, shoot)}`);
  if (unknown.length > 0) {
    lines.push(
      'Only a Gardener that is newer than this plugin could accept this annotation:',
      ...fieldErrorLines(unknown),
    );
  }
  if (!hasStatus(shoot)) {
    lines.push(
      'The Shoot has no status, so Gardener may refuse this maintenance. Pass the stored Shoot to find out.',
    );
  }
  return lines;
}

const withAnnotations = (shoot: Shoot, annotations: Readonly<Record<string, string>>): Shoot => ({
  ...shoot,
  metadata: { ...shoot.metadata, annotations },
});

const hasStatus = (shoot: Shoot): boolean => Object.keys(shoot.status ?? {}).length > 0;

/** `nextMaintenance` selects the errors that block an update in the same way. */
function refusesOperation(shoot: Shoot, { field, rule, params }: FieldError): boolean {
  const needsStatus =
    rule.startsWith('V-SHOOT-28') ||
    params['problem'] === 'not-waiting' ||
    params['problem'] === 'encryption';
  return field.startsWith('metadata.annotations') && (hasStatus(shoot) || !needsStatus);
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
  const isUnknownIn = ({ fate, notes = [] }: PoolImpact): boolean =>
    fate === 'undecided' ||
    notes.some(({ code, detail }) => code === 'unknown' && detail.startsWith(`${operation} `));
  // Only the status says which pools still wait for a rotation.
  const needsStatus = operation.startsWith('rotate-rollout-workers') && !hasStatus(shoot);
  if (needsStatus || pools.some(isUnknownIn)) return 'its effect on the nodes is not known';
  const drained = pools.filter(
    ({ drains, triggers }) => drains && triggers.some(({ after }) => after === operation),
  );
  const sentences = operationEffects.flatMap(({ fate, describe }) => {
    const names = drained.filter((pool) => pool.fate === fate).map(({ pool }) => pool);
    return names.length === 0 ? [] : [describe(names.join(', '))];
  });
  return sentences.length === 0 ? 'drains no node' : sentences.join('; ');
}
