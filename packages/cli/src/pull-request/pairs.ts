// Pairs each Shoot and profile of a pull request's head with its earlier form in the base.
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '@gardener-inplace/api/internal';
import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { recognizeKind, structureProblem } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { findShootKindError } from '../repository/read-repository.js';
import type { ShootFiles } from '../shoots/assess-change.js';
import { createStoredFinder, formatShootName, isInNamespace } from '../shoots/shoot-files.js';
import { isStored } from '../shoots/unchecked.js';
import { identityOf } from '../validation/identity.js';
import { pathOf, type Revision } from './revision.js';

/** One object in both revisions. If the head lacks it, `object` is that of the base. */
export interface Pair extends ShootFiles {
  /** All its forms in the head. */
  readonly copies: readonly FileObject[];
  readonly isRemoved: boolean;
  /** Whether it is missing only because the base is an export of the garden, and not a branch. */
  readonly isOutside?: boolean;
  /** Why the two cannot be compared. */
  readonly problem: Problem | undefined;
}

type Copies = readonly [FileObject, ...FileObject[]];

/** The objects of the base. Lookups take constant time, even if all Shoots have the same name. */
interface Index {
  readonly byIdentity: ReadonlyMap<string, Copies>;
  readonly byName: ReadonlyMap<string, readonly Copies[]>;
}

interface Sides {
  readonly base: Revision | undefined;
  readonly head: Revision;
  /** The objects from `--shoots`. */
  readonly stored: readonly FileObject[];
}

/** Returns the pairs in the order of the head, followed by those that only the base has. */
export function pairObjects(call: Call, sides: Sides): readonly Pair[] {
  const { base, head } = sides;
  const byIdentity = groupCopies(call, base);
  const byName = groupBy([...byIdentity.values()], ([object]) => nameKey(object));
  const findStored = createStoredFinder(call, sides.stored);
  const paired = new Set<Copies>();
  const pairs: Pair[] = [];
  for (const copies of groupCopies(call, head).values()) {
    const candidates = findCandidates(call, { byIdentity, byName }, copies[0]);
    for (const candidate of candidates) paired.add(candidate);
    const pair = pairCopies(call, sides, copies, candidates);
    const isNew = pair.old === undefined && !pair.isRepaired;
    pairs.push({ ...pair, stored: findStored(pair.object, { isNew }) });
  }

  const isExport = head.objects.length > 0 && !head.objects.some(isStored);
  for (const oldCopies of byIdentity.values()) {
    if (paired.has(oldCopies) || base === undefined) continue;
    const [old] = oldCopies;
    // An object is not removed if its file could not be read in the head.
    const problem = head.unreadable.get(pathOf(base, old))?.problem;
    const isRemoved = problem === undefined;
    const isOutside = isRemoved && isExport && isStored(old);
    const stored = findStored(old, { isNew: true });
    pairs.push({ object: old, old, stored, copies: [], isRemoved, isOutside, problem });
  }
  return pairs;
}

function pairCopies(
  call: Call,
  { base, head }: Sides,
  copies: Copies,
  candidates: readonly Copies[],
): Pair {
  const [object] = copies;
  const [oldCopies = []] = candidates;
  const isOld = (copy: FileObject): boolean => {
    const inSameFile = oldCopies.filter((old) => base && pathOf(base, old) === pathOf(head, copy));
    return (inSameFile.length > 0 ? inSameFile : oldCopies).some((old) => isSame(old, copy));
  };

  const rivals = findRivals(copies) ?? findRivals(oldCopies);
  const touchesRivals = rivals !== undefined && !copies.every(isOld);
  // A profile gets this warning when it is used.
  if (rivals !== undefined && !touchesRivals && intendedKindOf(object) === 'Shoot') {
    writeLine(
      call.stderr,
      `warning: ${rivals[1].where()}: ignoring a second ${formatTitle(object)}`,
    );
  }
  const problem =
    findKindProblem(object) ??
    (touchesRivals ? differingCopies(rivals) : undefined) ??
    findAmbiguity(object, candidates);

  // The change may repair a form that Gardener cannot have stored, or delete one of two.
  const earlier = oldCopies.find((each) => isSame(each, object)) ?? oldCopies[0];
  const dropsOldForm = oldCopies.some((old) => !copies.some((copy) => isSame(old, copy)));
  const isRepaired = earlier
    ? dropsOldForm && (isSame(earlier, object) || !isWellFormed(earlier))
    : base?.unreadable.has(pathOf(head, object)) === true;
  return {
    object,
    old: isRepaired ? undefined : earlier,
    isRepaired,
    copies,
    isRemoved: false,
    problem,
  };
}

/** Whether the change adds, edits or removes the object's manifest. */
export const isTouched = ({ object, old, isRemoved, problem }: Pair): boolean =>
  isRemoved || problem !== undefined || old === undefined || !isSame(old, object);

/** The best that is known of the object as the garden has it today. */
export const currentOf = ({ stored, old }: Pair): FileObject | undefined => stored ?? old;

export const isShoot = ({ object }: Pair): boolean => intendedKindOf(object) === 'Shoot';

const isSame = (a: FileObject, b: FileObject): boolean => isDeepStrictEqual(a.value, b.value);

function isWellFormed({ value }: FileObject): boolean {
  const kind = recognizeKind(value);
  return (
    kind !== undefined && checkStructure(kind, value, { unknownFields: 'ignore' }).length === 0
  );
}

/** Finds two copies that differ. */
function findRivals(copies: readonly FileObject[]): readonly [FileObject, FileObject] | undefined {
  const [first] = copies;
  const second = copies.find((copy) => first && copy !== first && !isSame(first, copy));
  return first && second && [first, second];
}

const profileKinds = ['CloudProfile', 'NamespacedCloudProfile'];

/** Returns the kind that an object is meant to have. One without a kind counts as a Shoot. */
function intendedKindOf({ value }: FileObject): string {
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

/** Without an exact match, a missing namespace fits any, because it is often left to `-n`. */
function findCandidates(call: Call, index: Index, object: FileObject): readonly Copies[] {
  const namespace = namespaceOf(object) || (call.flags.namespace ?? '');
  const copies =
    index.byIdentity.get(keyIn(namespace, object)) ?? index.byIdentity.get(keyIn('', object));
  if (copies !== undefined) return [copies];
  return namespace === '' ? (index.byName.get(nameKey(object)) ?? []) : [];
}

function findKindProblem(object: FileObject): Problem | undefined {
  const error = findShootKindError(object.value);
  return error && structureProblem(object, error);
}

const differingCopies = ([first, second]: readonly [FileObject, FileObject]): Problem =>
  new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: `the ${formatTitle(first)} differs from its copy at ${first.where()}`,
    help: 'pass only one of the two',
  });

function findAmbiguity(object: FileObject, candidates: readonly Copies[]): Problem | undefined {
  if (candidates.length <= 1) return undefined;
  return new Problem('SHOOT_UNKNOWN', {
    where: object.where(),
    detail: `the old files contain the ${formatTitle(object)} in ${candidates.length} namespaces`,
    help: 'set metadata.namespace, or pass the namespace with -n',
  });
}

export const formatTitle = (object: FileObject): string =>
  `${intendedKindOf(object)} ${formatShootName(object)}`;
