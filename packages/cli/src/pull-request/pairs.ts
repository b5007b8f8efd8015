// Pairs each Shoot and profile of a pull request's head with its earlier form in the base.
import { groupBy } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { structureProblem } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { findShootKindError } from '../shoots/each-shoot.js';
import { formatShootName, isInNamespace } from '../shoots/shoot-files.js';
import { identityOf } from '../validation/identity.js';
import { placeOf } from './places.js';
import { pathInRevision, type Revision } from './revision.js';

/** One object in both revisions. */
export interface Pair {
  /** The object in the head, or in the base if the head lacks it. */
  readonly object: FileObject;
  /** Undefined if the base lacks it. */
  readonly old: FileObject | undefined;
  readonly isRemoved: boolean;
  /** Why the two cannot be compared. */
  readonly problem: Problem | undefined;
}

/** The objects of the base. Lookups take constant time, even if all Shoots have the same name. */
interface Index {
  readonly byIdentity: ReadonlyMap<string, readonly [FileObject, ...FileObject[]]>;
  readonly byName: ReadonlyMap<string, readonly FileObject[]>;
}

/** Returns the pairs in the order of the head, followed by those that only the base has. */
export function pairObjects(
  call: Call,
  base: Revision | undefined,
  head: Revision,
): readonly Pair[] {
  const index = indexBase(call, base);
  const paired = new Set<FileObject>();
  const pairs: Pair[] = [];
  for (const [object, copy] of groupCopies(call, head).values()) {
    const candidates = findCandidates(call, index, object);
    for (const candidate of candidates) paired.add(candidate);

    const [old] = candidates;
    const problem =
      findKindProblem(object) ??
      findKindProblem(old) ??
      findAmbiguity(object, copy, candidates) ??
      (old === undefined ? findUnreadableFile(object, head, base) : undefined);
    pairs.push({ object, old, isRemoved: false, problem });
  }

  for (const [old] of index.byIdentity.values()) {
    if (paired.has(old)) continue;
    const problem = base && findUnreadableFile(old, base, head);
    pairs.push({ object: old, old, isRemoved: problem === undefined, problem });
  }
  return pairs;
}

const profileKinds = ['CloudProfile', 'NamespacedCloudProfile'];

/** Returns the kind that an object is meant to have. One without a kind counts as a Shoot. */
export function intendedKindOf({ value }: FileObject): string {
  const kinds: readonly unknown[] = [
    value['kind'],
    findShootKindError(value)?.params['supported'],
  ].flat();
  return profileKinds.find((kind) => kinds.includes(kind)) ?? 'Shoot';
}

const nameKey = (object: FileObject): string =>
  `${intendedKindOf(object)}/${identityOf(object.value).name}`;

const keyIn = (namespace: string, object: FileObject): string => `${namespace}/${nameKey(object)}`;

/** A CloudProfile belongs to no namespace, even if kustomize has given it one. */
const isClusterWide = (object: FileObject): boolean => intendedKindOf(object) === 'CloudProfile';

const namespaceOf = (object: FileObject): string =>
  isClusterWide(object) ? '' : identityOf(object.value).namespace;

function groupCopies(call: Call, revision: Revision | undefined): Index['byIdentity'] {
  const objects = (revision?.objects ?? []).filter(
    (object) => isClusterWide(object) || isInNamespace(call, object),
  );
  return groupBy(objects, (object) => keyIn(namespaceOf(object), object));
}

function indexBase(call: Call, base: Revision | undefined): Index {
  const byIdentity = groupCopies(call, base);
  const objects: FileObject[] = [];
  for (const [object, copy] of byIdentity.values()) {
    objects.push(object);
    if (copy === undefined) continue;
    writeLine(call.stderr, `warning: ${copy.where()}: ignoring a second ${formatTitle(copy)}`);
  }
  return { byIdentity, byName: groupBy(objects, nameKey) };
}

/** Without an exact match, a missing namespace fits any, because it is often left to `-n`. */
function findCandidates(call: Call, index: Index, object: FileObject): readonly FileObject[] {
  const namespace = namespaceOf(object) || (call.flags.namespace ?? '');
  const copies =
    index.byIdentity.get(keyIn(namespace, object)) ?? index.byIdentity.get(keyIn('', object));
  if (copies !== undefined) return [copies[0]];
  return namespace === '' ? (index.byName.get(nameKey(object)) ?? []) : [];
}

function findKindProblem(object: FileObject | undefined): Problem | undefined {
  const error = object && findShootKindError(object.value);
  return error && structureProblem(object, error);
}

function findAmbiguity(
  object: FileObject,
  copy: FileObject | undefined,
  candidates: readonly FileObject[],
): Problem | undefined {
  if (copy !== undefined) {
    return new Problem('SEVERAL_OBJECTS', {
      where: copy.where(),
      detail: `the ${formatTitle(object)} differs from its copy at ${object.where()}`,
      help: 'pass only one of the two',
    });
  }
  if (candidates.length <= 1) return undefined;
  return new Problem('SHOOT_UNKNOWN', {
    where: object.where(),
    detail: `the old files contain the ${formatTitle(object)} in ${candidates.length} namespaces`,
    help: 'set metadata.namespace, or pass the namespace with -n',
  });
}

/** An object is neither added nor removed if its file could not be read in the other revision. */
const findUnreadableFile = (
  object: FileObject,
  own: Revision,
  other: Revision | undefined,
): Problem | undefined => other?.unreadable.get(pathInRevision(own.paths, placeOf(object).file));

export const formatTitle = (object: FileObject): string =>
  `${intendedKindOf(object)} ${formatShootName(object)}`;
