import { resources } from '@gardener-inplace/api';
import { editDistance } from '@gardener-inplace/api/helpers';
import { checkStructure, type FieldError } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import type { FileObject } from './read-objects.js';

type Plain = FileObject['value'];

const known = [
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

/**
 * Other projects have a Machine or a Node too. A group that resembles ours is a typo, which the
 * structure check reports.
 */
function candidatesFor({ apiVersion, kind: givenKind }: Plain): typeof known {
  if (
    typeof apiVersion !== 'string' ||
    !apiVersion.includes('/') ||
    /garden|sapcloud/i.test(apiVersion)
  ) {
    return known;
  }
  return known.filter(
    ({ group, kind }) =>
      (group === 'core.gardener.cloud' && kind === givenKind) ||
      isNear(apiVersion.split('/')[0] ?? '', group),
  );
}

/**
 * Equal but for letter case, blanks around it, and one letter added, dropped, replaced or swapped.
 */
function isNear(typed: string, name: string): boolean {
  const written = typed.normalize('NFKC').trim().toLowerCase();
  return (
    Math.abs(written.length - name.length) <= 1 && editDistance(written, name.toLowerCase()) <= 1
  );
}

/** The kind of an object, if its structure is known here. */
export const recognizeKind = (object: Plain): CheckedKind | undefined =>
  candidatesFor(object).find(({ kind }) => kind === object['kind'])?.kind as
    | CheckedKind
    | undefined;

/** A missing or misspelt kind. Skipping such an object would pass a file that was never checked. */
export function kindError(object: Plain): FieldError | undefined {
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
  const meant =
    recognizeKind(object) === undefined
      ? candidatesFor(object).find((each) => isNear(kind, each.kind))?.kind
      : undefined;
  if (meant === undefined) return undefined;
  const detail = `there is no kind ${JSON.stringify(kind)}: did you mean ${meant}?`;
  return {
    ...place,
    type: 'NotSupported',
    value: kind,
    detail,
    params: { problem: 'enum', supported: [meant] },
  };
}

/**
 * The objects of some kinds; a file may hold others beside them.
 *
 * @throws Problem `WRONG_KIND` if there is none.
 */
export function ofKind(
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
  throw new Problem('WRONG_KIND', {
    where: objects[0]?.where('kind') ?? 'files',
    detail: `found ${[...new Set(actualKinds)].slice(0, 5).join(' and ')}, not a ${kinds[0]}`,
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
 * An object whose fields have the types of its kind. Unknown fields pass, as a newer server may
 * have written them.
 *
 * @throws Problem `STRUCTURE`.
 */
export function typed<T>(object: FileObject, kind: CheckedKind): T {
  const [error] = checkStructure(kind, object.value, { unknownFields: 'ignore' });
  if (error !== undefined) throw structureProblem(object, error);
  return object.value as T;
}

/**
 * An unknown field may come from a newer Gardener, or be a misspelt expiry: it passes, but not in
 * silence.
 */
export function typedWithWarning<T>(
  call: Pick<Call, 'stderr'>,
  object: FileObject,
  kind: CheckedKind,
): T {
  const value = typed<T>(object, kind);
  const [unknown, ...more] = checkStructure(kind, object.value);
  if (unknown !== undefined) {
    const others = more.length === 0 ? '' : ` and ${more.length} more`;
    writeLine(
      call.stderr,
      `warning: ${object.where(unknown.field)}: ignoring ${unknown.field}${others}: ${unknown.detail}`,
    );
  }
  return value;
}

/** A kind that has a schema. */
export type CheckedKind = Parameters<typeof checkStructure>[0];
