// Decides what it means for a pull request that some of its files could not be read as Shoots and
// profiles: the check fails, or it says what it has left out.
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '@gardener-inplace/api/internal';
import type { UncheckedPart } from '@gardener-inplace/validation';
import { listSome } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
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
    ...(base ? [...listChangedWrappers(base, head), ...listChangedKustomizations(base, head)] : []),
  ];
}

function listChangedWrappers(base: Revision, head: Revision): readonly Problem[] {
  const oldByPath = groupBy(base.wrappers, (wrapper) => pathOf(base, wrapper));
  const changed = head.wrappers.filter((wrapper) => {
    const old = oldByPath.get(pathOf(head, wrapper)) ?? [];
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

/** A kustomization creates or deletes a Shoot if it starts or stops including a file that stays. */
function listChangedKustomizations(base: Revision, head: Revision): readonly Problem[] {
  const oldFiles = listFiles(base);
  const newFiles = listFiles(head);
  const oldIncluded = listIncluded(base);
  const newIncluded = listIncluded(head);
  const problems: Problem[] = [];
  for (const [path, { where }] of new Map([...oldIncluded, ...newIncluded])) {
    const before = oldIncluded.get(path)?.files ?? new Set<string>();
    const after = newIncluded.get(path)?.files ?? new Set<string>();
    const toggled = [...before, ...after]
      .filter((file) => oldFiles.has(file) && newFiles.has(file))
      .find((file) => before.has(file) !== after.has(file));
    if (toggled === undefined) continue;

    const verb = after.has(toggled) ? 'now includes' : 'no longer includes';
    const detail = `the kustomization ${verb} ${toggled}`;
    const help = 'pass the output of `kubectl kustomize` for each branch';
    problems.push(new Problem('NOT_RENDERED', { where: `${where}:1`, detail, help }));
  }
  return problems;
}

const listFiles = (revision: Revision): ReadonlySet<string> =>
  new Set(revision.objects.map((object) => pathOf(revision, object)));

const listIncluded = ({ paths, renderers }: Revision) =>
  new Map(
    Array.from(renderers.includedFiles, ([where, included]) => {
      const files = new Set(included.map((file) => pathInRevision(paths, file)));
      return [pathInRevision(paths, where), { where, files }];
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
    ...part('notText', 'Files that are not text', binary),
    ...part('wrappedObjects', 'Shoots and profiles inside other objects', wrappers),
    ...part('remoteSources', 'What comes from charts or other repositories', [
      ...head.renderers.remoteSources,
    ]),
  ];
}
