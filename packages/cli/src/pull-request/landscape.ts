// Sorts the objects of a pull request and of `--shoots` into what changes and what stays.
import { isRecord } from '@gardener-inplace/api/internal';
import type { FileObject } from '../files/file-object.js';
import { withoutCopies } from '../files/read-objects.js';
import { hasSameSpec, joinSources } from '../profile-impact/command.js';
import { isNamespaced } from '../shoots/profiles.js';
import { identityOf, indexObjects } from '../validation/identity.js';
import type { Changes } from './order.js';
import { currentOf, isShoot, isTouched, type Pair } from './pairs.js';
import type { ShootReport } from './shoot-reports.js';

export interface PullRequestFiles {
  readonly pairs: readonly Pair[];
  /** All Shoots and profiles of the head, also in other namespaces than that of `-n`. */
  readonly head: readonly FileObject[];
  /** From `--shoots`. */
  readonly stored: readonly FileObject[];
  /** From `--cloudprofile`. */
  readonly fromFlag: readonly FileObject[];
}

/** Lists the profiles that are added, changed or removed. */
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
  const { pairs, head, stored, fromFlag } = files;
  const profiles = profileChanges.filter(({ isRemoved, problem }) => !isRemoved && !problem);
  const removed = profileChanges.filter(({ isRemoved }) => isRemoved).map(({ object }) => object);
  const outside = pairs.filter(({ isOutside }) => isOutside).map(({ object }) => object);

  const findChanged = indexObjects([...profiles.map(({ object }) => object), ...removed]);
  const isUnchangedProfile = ({ value }: FileObject): boolean =>
    value['kind'] !== 'Shoot' && findChanged(identityOf(value)) === undefined;
  const unchanged = joinSources([head, stored, outside]).filter(isUnchangedProfile);
  const unchangedInFlag = fromFlag.filter(isUnchangedProfile);
  return {
    shoots: pairs.filter((pair) => isShoot(pair) && isTouched(pair) && !pair.isOutside),
    profiles,
    otherProfiles: [...unchanged, ...removed],
    otherChildren: joinSources([unchanged, unchangedInFlag]).filter(isNamespaced),
    fromFlag,
  };
}

/** Lists all profiles as they are after the change. */
export function listProfilesAfter(changes: Changes): readonly FileObject[] {
  const changed = changes.profiles.map(({ object }) => object);
  const parents = [...changes.fromFlag, ...changes.otherProfiles].filter(
    (profile) => !isNamespaced(profile),
  );
  return joinSources([changed, changes.otherChildren, parents]);
}

/** Lists all Shoots as they are after the change, and the earlier form of those that change. */
export function listShootsAfter(
  { pairs, head, stored, fromFlag }: PullRequestFiles,
  reports: ReadonlyMap<Pair, ShootReport>,
): { readonly shoots: readonly FileObject[]; readonly oldShoots: readonly unknown[] } {
  const shoots: FileObject[] = [];
  const oldShoots: unknown[] = [];
  for (const pair of pairs.filter(isShoot)) {
    if (pair.isRemoved && !pair.isOutside) continue;
    const current = currentOf(pair);
    const result = reports.get(pair)?.result;
    if (!isTouched(pair)) {
      // Of two manifests for one Shoot, either may be the one that runs.
      shoots.push(...(pair.stored ? [pair.stored] : withoutCopies(pair.copies)));
    } else if (result === undefined) {
      shoots.push(current ?? pair.object);
    } else {
      shoots.push({ ...pair.object, value: { ...result } });
      if (current) oldShoots.push(withNamespaceOf(result, current.value));
    }
  }

  // The others are outside the repository, or in another namespace than that of `-n`.
  const paired = new Set(pairs.flatMap((pair) => [pair.stored, ...pair.copies]));
  const findPaired = indexObjects(pairs.map(({ object }) => object));
  const others = joinSources([
    [...stored, ...head].filter((each) => !paired.has(each)),
    fromFlag.filter(({ value }) => findPaired(identityOf(value)) === undefined),
  ]);
  return { shoots: [...shoots, ...others.filter(isOfKindShoot)], oldShoots };
}

const isOfKindShoot = ({ value }: FileObject): boolean => value['kind'] === 'Shoot';

/** One of the two manifests may leave the namespace to `-n`. */
function withNamespaceOf(shoot: unknown, old: FileObject['value']): unknown {
  const metadata = isRecord(old['metadata']) ? old['metadata'] : {};
  return { ...old, metadata: { ...metadata, namespace: identityOf(shoot).namespace } };
}
