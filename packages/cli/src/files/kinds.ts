// Recognizes the kind of an object in a file, and checks the object against the schema of that
// kind.
import { resources } from '@gardener-inplace/api';
import { editDistance, isRecord } from '@gardener-inplace/api/internal';
import { checkStructure, type FieldError } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import type { FileObject } from './file-object.js';

/** A kind that has a schema. */
export type CheckedKind = Parameters<typeof checkStructure>[0];

export type UncheckedObject = FileObject['value'];

const knownResources = [
  resources.shoots,
  resources.cloudProfiles,
  resources.namespacedCloudProfiles,
  resources.workers,
  resources.operatingSystemConfigs,
  resources.machineDeployments,
  resources.machineSets,
  resources.machines,
  resources.machineClasses,
  resources.nodes,
  resources.pods,
  resources.podDisruptionBudgets,
  resources.secrets,
  resources.inPlacePools,
];

const maxListedKinds = 5;

/** Returns the kind of an object if that kind has a schema here. */
export function recognizeKind(object: UncheckedObject): CheckedKind | undefined {
  const resource = candidateResources(object).find(({ kind }) => kind === object['kind']);
  return resource?.kind as CheckedKind | undefined;
}

/**
 * Reports a missing or misspelt kind. If such an object were skipped, its file would pass without
 * having been checked.
 */
export function findKindError(object: UncheckedObject): FieldError | undefined {
  const { kind } = object;
  const place = { rule: 'STRUCTURE-01', field: 'kind' };
  if (typeof kind !== 'string' || kind === '') {
    return {
      ...place,
      type: 'Required',
      detail: 'must be set, for example "kind: Shoot"',
      params: { problem: 'missing' },
    };
  }
  if (recognizeKind(object) !== undefined) return undefined;

  const intended = candidateResources(object).find((resource) => isSimilar(kind, resource.kind));
  if (intended === undefined) return undefined;
  return {
    ...place,
    type: 'NotSupported',
    value: kind,
    detail: `there is no kind ${JSON.stringify(kind)}: did you mean ${intended.kind}?`,
    params: { problem: 'enum', supported: [intended.kind] },
  };
}

/**
 * Whether a value is a Kubernetes object that has lost its kind, as the items of a typed client's
 * list have. Skipping it could hide what the command is about.
 */
export const hasLostKind = ({ kind, metadata, spec, status }: UncheckedObject): boolean =>
  !kind && isRecord(metadata) && (isRecord(spec) || isRecord(status));

/**
 * Returns the resources that an object may be, judging by its API group. Other projects have a
 * Machine or a Node too. A group that resembles a known one counts as a typo, which the structure
 * check reports.
 */
function candidateResources({ apiVersion, kind }: UncheckedObject): typeof knownResources {
  const hasGroup = typeof apiVersion === 'string' && apiVersion.includes('/');
  if (!hasGroup || /garden|sapcloud/i.test(apiVersion)) return knownResources;

  const [group = ''] = apiVersion.split('/');
  return knownResources.filter((resource) => {
    const isGardenKind = resource.group === 'core.gardener.cloud' && resource.kind === kind;
    return isGardenKind || isSimilar(group, resource.group);
  });
}

/**
 * Whether the input equals the name, apart from case, surrounding spaces, and one letter that was
 * added, dropped, replaced or swapped.
 */
function isSimilar(input: string, name: string): boolean {
  const normalized = input.normalize('NFKC').trim().toLowerCase();
  if (Math.abs(normalized.length - name.length) > 1) return false;
  return editDistance(normalized, name.toLowerCase()) <= 1;
}

/**
 * Returns the objects of the given kinds, and ignores the others.
 *
 * @throws Problem `WRONG_KIND` if there is none.
 */
export function requireObjectsOfKind(
  objects: readonly FileObject[],
  ...kinds: readonly CheckedKind[]
): readonly [FileObject, ...FileObject[]] {
  const [first, ...others] = objects.filter(({ value }) =>
    kinds.some((kind) => kind === value['kind']),
  );
  if (first !== undefined) return [first, ...others];

  const actualKinds = objects.map(({ value: { kind } }) =>
    typeof kind === 'string' ? `a ${kind}` : 'an object without a kind',
  );
  const listedKinds = [...new Set(actualKinds)].slice(0, maxListedKinds).join(' and ');
  throw new Problem('WRONG_KIND', {
    where: objects[0]?.where('kind') ?? 'files',
    detail: `found ${listedKinds}, not a ${kinds[0]}`,
    help: `pass a ${kinds[0]}`,
  });
}

export const structureProblem = ({ where }: FileObject, { field, detail }: FieldError): Problem =>
  new Problem('STRUCTURE', {
    where: `${where(field)} ${field}`,
    detail,
    help: 'correct the field; the command validate lists all errors of a file',
  });

/**
 * Checks the fields of an object against the schema of its kind, and returns the object. Unknown
 * fields pass, because a newer server may have written them.
 *
 * @throws Problem `STRUCTURE`.
 */
export function requireStructure<T>(object: FileObject, kind: CheckedKind): T {
  const [error] = checkStructure(kind, object.value, { unknownFields: 'ignore' });
  if (error !== undefined) throw structureProblem(object, error);
  return object.value as T;
}

/**
 * Works like {@link requireStructure}, but warns of unknown fields. Such a field may come from a
 * newer Gardener, but it may also be a misspelt `expirationDate`.
 */
export function requireStructureAndWarn<T>(
  call: Pick<Call, 'stderr'>,
  object: FileObject,
  kind: CheckedKind,
): T {
  const value = requireStructure<T>(object, kind);
  const [firstError, ...otherErrors] = checkStructure(kind, object.value);
  if (firstError === undefined) return value;

  const { field, detail } = firstError;
  const andMore = otherErrors.length === 0 ? '' : ` and ${otherErrors.length} more`;
  writeLine(call.stderr, `warning: ${object.where(field)}: ignoring ${field}${andMore}: ${detail}`);
  return value;
}
