// Assesses the change of one Shoot for `impact`, from files or by a dry run in the garden.
import type { Shoot } from '@gardener-inplace/api';
import { judgeShoot, type JudgeShootOptions } from '@gardener-inplace/validation';
import { reviewShoot, type ShootReview } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireStructure, requireStructureAndWarn } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { shootAfterApply, shootAfterChange } from './apply.js';
import { assessShootChange, type ShootChange } from './lost-features.js';
import { findUnchecked, type Profiles, withProfileHelp } from './profiles.js';
import { describeAssumedVersions, listShootVersions } from './shoot-files.js';

export interface Assessment {
  readonly change: ShootChange;
  /** The Shoot as it would be stored. */
  readonly shoot: Shoot;
}

/** The forms of one Shoot. If it has only `object`, it is being created. */
export interface ShootFiles {
  /** The new manifest. */
  readonly object: FileObject;
  readonly old: FileObject | undefined;
  /** The Shoot from `--shoots`. */
  readonly stored?: FileObject | undefined;
  /** Whether it exists, but its old manifest cannot be read or is one of two. */
  readonly isRepaired?: boolean;
}

export interface ProfileSources {
  /** The profiles from which the old manifest got the versions that it leaves open. */
  readonly before: Profiles;
  /** The profiles at the time when the new manifest is applied. */
  readonly after: Profiles;
}

const creationNote = 'no old Shoot has this name and namespace, so its creation is checked';
const openVersionNote =
  'the old manifest does not say which versions run today; pass the stored Shoot to be sure';
const repairNote =
  'the old files do not show how the Shoot runs, so it is checked as if it were new; pass the stored Shoot to be sure';

/** Assesses a change with the plugin's own rules. */
export function assessFromFiles(
  call: Call,
  files: ShootFiles,
  profiles: ProfileSources,
  options: JudgeShootOptions,
): Assessment {
  const { old, shoot } = readChange(call, files);
  const cloudProfile = profiles.after.ofShoot(shoot);
  const oldProfile = old && profiles.before.ofShoot(old);
  const running =
    old && oldProfile && oldProfile !== cloudProfile
      ? judgeShoot({ old, shoot: old, cloudProfile: oldProfile }, options).old
      : old;
  const review = reviewShoot({ old: running ?? null, shoot, cloudProfile }, options);
  const change = {
    ...assessShootChange(review, withProfileHelp(review.errors)),
    ...findUnchecked(review),
  };

  const isOldUnknown = old === undefined && files.isRepaired === true;
  const assumed = isOldUnknown ? repairNote : describeGuess(old, review);
  const note = assumed ?? (old === undefined ? creationNote : undefined);
  if (note !== undefined) writeLine(call.stderr, `note: ${note}`);

  const pools = isOldUnknown
    ? change.pools.map((pool) => ({ ...pool, fate: 'undecided' as const }))
    : change.pools;
  return { change: { ...change, pools, ...(assumed && { assumed }) }, shoot: review.shoot };
}

/** Without a profile, an open version cannot even be guessed. */
function describeGuess(old: Shoot | undefined, review: ShootReview): string | undefined {
  if (old === undefined) return undefined;
  const versions = listShootVersions(review.old);
  const isOpen = versions.includes('') || !/^\d+\.\d+\.\d+/.test(versions[0] ?? '');
  if (isOpen && review.unresolved.length > 0) return openVersionNote;
  return describeAssumedVersions(old, versions);
}

/** Returns the Shoot that the garden has, and the one that it is asked to store. */
function readChange(call: Call, { object, old, stored }: ShootFiles) {
  const previous = old && requireStructureAndWarn<Shoot>(call, old, 'Shoot');
  const manifest = requireStructure<Shoot>(object, 'Shoot');
  if (stored === undefined) {
    return { old: previous, shoot: shootAfterApply(previous, manifest) as Shoot };
  }
  const current = requireStructure<Shoot>(stored, 'Shoot');
  const stated = listShootVersions(previous);
  const newer = listShootVersions(current).filter((version) => !stated.includes(version));
  if (previous !== undefined && newer.length > 0) {
    const versions = [...new Set(newer)].join(', ');
    writeLine(
      call.stderr,
      `note: the stored Shoot runs ${versions}, but its old manifest does not say so`,
    );
  }
  return { old: current, shoot: shootAfterChange(current, previous, manifest) };
}

/** Assesses a change by sending it to the garden as a dry run. */
export async function assessInGarden(
  call: Call,
  file: FileObject,
  options: JudgeShootOptions,
): Promise<Assessment> {
  const manifest = requireStructure<Shoot>(file, 'Shoot');
  const name = manifest.metadata?.name;
  if (!name) {
    throw new Problem('STRUCTURE', {
      where: file.where('metadata'),
      detail: 'the Shoot has no name',
      help: 'set metadata.name',
    });
  }

  // This import is dynamic, so that a run on files does not load the Kubernetes client.
  const { dryRunShoot, readProfileFromGarden } = await import('./garden.js');
  const { old, shoot, cloudProfile, namespace, errors } = await dryRunShoot(call, name, manifest);
  if (old === undefined) {
    writeLine(
      call.stderr,
      `note: there is no Shoot ${name} in ${namespace}, so its creation was checked`,
    );
  }

  // The server does not apply the rules of --strict, and one of them needs the profile.
  const needsProfile = options.strict && errors.length === 0;
  const profile = needsProfile ? await readProfileFromGarden(call, shoot) : cloudProfile;

  // The server fills in the defaults only of a Shoot that it accepts.
  const review = reviewShoot(
    { old: old ?? null, shoot, cloudProfile: profile },
    { ...options, unknownFields: 'ignore', defaults: errors.length > 0 },
  );
  // The server decides whether the change is allowed. Only the errors of --strict are added.
  const strictErrors = review.errors.filter(({ rule }) => rule.startsWith('STRICT-'));
  return { change: assessShootChange(review, [...errors, ...strictErrors]), shoot: review.shoot };
}
