// Sorts the objects of a pull request and of its flags into what changes and what stays.
import { isRecord } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { withoutCopies } from '../files/read-objects.js';
import { hasSameSpec, joinSources } from '../profile-impact/command.js';
import { createProfiles, type Profiles } from '../shoots/profiles.js';
import { identityOf, indexObjects } from '../validation/identity.js';
import { currentOf, isShoot, isTouched, type Pair } from './pairs.js';
import type { ShootReport } from './shoot-reports.js';

export interface PullRequestFiles {
  /** Only those in the namespace of `-n`. */
  readonly pairs: readonly Pair[];
  /** All Shoots and profiles of the base. */
  readonly base: readonly FileObject[];
  /** From `--shoots`. */
  readonly stored: readonly FileObject[];
  /** From `--cloudprofile`. */
  readonly fromFlag: readonly FileObject[];
}

/** The objects that a pull request adds, changes or deletes, and those that it leaves alone. */
export interface Changes {
  readonly shoots: readonly Pair[];
  readonly profiles: readonly Pair[];
  readonly otherShoots: readonly FileObject[];
  readonly otherProfiles: readonly FileObject[];
  readonly fromFlag: readonly FileObject[];
}

/** Lists the profiles that differ between the branches. */
export function listProfileChanges({ pairs, fromFlag }: PullRequestFiles): readonly Pair[] {
  const findInFlag = indexObjects(fromFlag);
  const isUnchanged = ({ object, old, isRemoved, problem }: Pair): boolean =>
    !isRemoved && problem === undefined && old !== undefined && hasSameSpec(old, object);

  return pairs
    .filter((pair) => !isShoot(pair) && !isUnchanged(pair) && !pair.isOutside)
    .map((pair) => {
      // A profile that is new to the repository may already be in the garden.
      const stored = pair.stored ?? findInFlag(identityOf(pair.object.value));
      const isChanged = !pair.old && stored && !hasSameSpec(stored, pair.object);
      return isChanged ? { ...pair, old: stored } : pair;
    });
}

export function collectChanges(files: PullRequestFiles, profileChanges: readonly Pair[]): Changes {
  const { pairs, base, stored, fromFlag } = files;
  const findInFlag = indexObjects(fromFlag);
  // A profile that `--cloudprofile` has too only leaves the repository.
  const isMoved = ({ object, isRemoved }: Pair): boolean =>
    isRemoved && findInFlag(identityOf(object.value)) !== undefined;
  const profiles = profileChanges.filter((pair) => pair.problem === undefined && !isMoved(pair));
  const shoots = pairs.filter((pair) => isShoot(pair) && isTouched(pair) && !pair.isOutside);

  const changing = new Set([...shoots, ...profiles].map(({ object }) => object));
  const staying = pairs.filter(({ object }) => !changing.has(object)).flatMap(listRunningForms);
  // The rest is outside the repository, or in another namespace than that of `-n`.
  const findPaired = indexObjects(
    pairs.flatMap(({ object, old }) => (old ? [object, old] : object)),
  );
  const storedOfPairs = new Set(pairs.map((pair) => pair.stored));
  const isUnpaired = ({ value }: FileObject): boolean =>
    findPaired(identityOf(value)) === undefined;
  const rest = joinSources([
    stored.filter((each) => !storedOfPairs.has(each)),
    base.filter(isUnpaired),
  ]);

  const others = [...staying, ...rest];
  const otherShoots = others.filter(({ value }) => value['kind'] === 'Shoot');
  const otherProfiles = others.filter(({ value }) => value['kind'] !== 'Shoot');
  return { shoots, profiles, otherShoots, otherProfiles, fromFlag };
}

/** Of two manifests for one object, either may be the one that runs. */
function listRunningForms(pair: Pair): readonly FileObject[] {
  if (isShoot(pair) && pair.stored) return [pair.stored];
  return pair.copies.length > 0 ? withoutCopies(pair.copies) : [pair.object];
}

function listFormsWhile({ profiles }: Changes, waiting: ReadonlySet<Pair>): readonly FileObject[] {
  return profiles.flatMap((pair) => {
    if (waiting.has(pair)) return pair.old ?? [];
    return pair.isRemoved ? [] : pair.object;
  });
}

/** The profiles of a garden in which some changes are still waiting. */
export const profilesWhile = (call: Call, changes: Changes, waiting: ReadonlySet<Pair>): Profiles =>
  createProfiles(call, changes.fromFlag, changes.otherProfiles, listFormsWhile(changes, waiting));

/** The same as a list, with the first form of each. */
export const listProfilesWhile = (
  changes: Changes,
  waiting: ReadonlySet<Pair>,
): readonly FileObject[] =>
  joinSources([listFormsWhile(changes, waiting), changes.fromFlag, changes.otherProfiles]);

/** Lists all Shoots as they are after the change, and the earlier form of those that change. */
export function listShootsAfter(
  changes: Changes,
  reports: ReadonlyMap<Pair, ShootReport>,
): { readonly shoots: readonly FileObject[]; readonly oldShoots: readonly unknown[] } {
  const shoots: FileObject[] = [];
  const oldShoots: unknown[] = [];
  for (const pair of changes.shoots.filter(({ isRemoved }) => !isRemoved)) {
    const current = currentOf(pair);
    const result = reports.get(pair)?.result;
    const isRefusedCreation = !result && !current && !pair.isRepaired;
    if (isRefusedCreation) continue;

    shoots.push(result ? { ...pair.object, value: { ...result } } : (current ?? pair.object));
    if (result && current) oldShoots.push(withNamespaceOf(result, current.value));
  }
  return { shoots: [...shoots, ...changes.otherShoots], oldShoots };
}

/** One of the two manifests may leave the namespace to `-n`. */
function withNamespaceOf(shoot: unknown, old: FileObject['value']): unknown {
  const metadata = isRecord(old['metadata']) ? old['metadata'] : {};
  return { ...old, metadata: { ...metadata, namespace: identityOf(shoot).namespace } };
}
