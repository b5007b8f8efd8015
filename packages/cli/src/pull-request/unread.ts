// Decides what it means for a pull request that some of its files could not be read as Shoots and
// profiles: the check fails, or it says what it has left out.
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '@gardener-inplace/api/internal';
import type { UncheckedPart } from '@gardener-inplace/validation';
import { grouped, listSome } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
import type { Inclusion } from '../repository/renderers.js';
import { identityKey } from '../validation/identity.js';
import { pathInRevision, pathOf, type Revision } from './revision.js';

const maxNamedFiles = 3;

/** Lists what keeps the check from passing. `base` is undefined if the garden is asked. */
export function listUnreadProblems(base: Revision | undefined, head: Revision): readonly Problem[] {
  const unreadable = [...head.unreadable].filter(([path, { mayHoldShoot, opaqueHash }]) => {
    const isChangedBinary = base && opaqueHash !== base.unreadable.get(path)?.opaqueHash;
    return mayHoldShoot || (opaqueHash !== undefined && isChangedBinary);
  });
  return [
    ...unreadable.map(([, { problem }]) => problem),
    ...(base ? [...listChangedWrappers(base, head), ...listChangedInclusions(base, head)] : []),
  ];
}

function listChangedWrappers(base: Revision, head: Revision): readonly Problem[] {
  const oldByIdentity = groupBy(base.wrappers, ({ value }) => identityKey(value));
  const changed = head.wrappers.filter((wrapper) => {
    const old = oldByIdentity.get(identityKey(wrapper.value)) ?? [];
    return !old.some(({ value }) => isDeepStrictEqual(value, wrapper.value));
  });
  return changed.map(
    (wrapper) =>
      new Problem('NOT_RENDERED', {
        where: wrapper.where(),
        detail: 'this object changes, and has a Shoot or a profile inside it',
        help: 'pass that Shoot or profile as an object of its own',
      }),
  );
}

/** A Shoot is created or deleted if its file stays, but a renderer starts or stops applying it. */
function listChangedInclusions(base: Revision, head: Revision): readonly Problem[] {
  const oldFiles = listFiles(base);
  const newFiles = listFiles(head);
  const before = listInclusions(base);
  const after = listInclusions(head);
  const toggled = [...before, ...after].filter(([key, { file, owner }]) => {
    const fileStays = oldFiles.has(file) && newFiles.has(file);
    return fileStays && before.has(key) !== after.has(key) && !head.unreadable.has(owner);
  });
  const isNamedBy = (
    inclusions: typeof before,
    { file, owner }: Omit<Inclusion, 'where'>,
  ): boolean => [...inclusions.values()].some((each) => each.file === file && each.owner === owner);

  return grouped(toggled, ([, { where }]) => where).map(([[key, applied]]) => {
    const { file, where } = applied;
    const isOnlyFiltered = isNamedBy(before, applied) && isNamedBy(after, applied);
    const ifCertain = after.has(key) ? 'now applies' : 'no longer applies';
    const verb = isOnlyFiltered ? 'may start or stop applying' : ifCertain;
    const help = 'pass the objects of each branch as they are rendered';
    return new Problem('NOT_RENDERED', { where, detail: `this ${verb} ${file}`, help });
  });
}

const listFiles = (revision: Revision): ReadonlySet<string> =>
  new Set(revision.objects.map((object) => pathOf(revision, object)));

const listInclusions = ({ paths, renderers }: Revision) =>
  new Map(
    renderers.inclusions.map((inclusion) => {
      const file = pathInRevision(paths, inclusion.file);
      const owner = inclusion.owner && pathInRevision(paths, inclusion.owner);
      return [
        `${owner} ${file} ${inclusion.filter ?? ''}`,
        { file, owner, where: inclusion.where },
      ];
    }),
  );

/** Names what may hold or make a Shoot, but does not fail the check. */
export function listUnreadParts(base: Revision | undefined, head: Revision): UncheckedPart[] {
  const brokenBefore = [...(base?.unreadable ?? [])]
    .filter(([path, { mayHoldShoot }]) => mayHoldShoot && !head.unreadable.has(path))
    .map(([path]) => path);
  const binary = [...head.unreadable]
    .filter(([, { opaqueHash }]) => opaqueHash !== undefined)
    .map(([path]) => path);
  const wrappers = head.wrappers.map((wrapper) => wrapper.where());

  const part = (code: string, subject: string, places: readonly string[]): UncheckedPart[] =>
    places.length === 0
      ? []
      : [{ code, detail: `${subject}: ${listSome(places, maxNamedFiles)}.` }];
  return [
    ...part('unreadableBase', 'What was in the old files that cannot be read', brokenBefore),
    ...part('linkedFolders', 'Links to folders in', head.skipsFolders ? head.paths : []),
    ...part('notText', 'Files that are not text', binary),
    ...part('wrappedObjects', 'Shoots and profiles inside other objects', wrappers),
    ...part('remoteSources', 'What comes from charts or other repositories', [
      ...head.renderers.remoteSources,
    ]),
  ];
}
