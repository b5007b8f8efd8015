// Assesses the change of one Shoot for `impact`, from files or by a dry run in the garden.
import type { Shoot } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireStructure, requireStructureAndWarn } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { shootAfterApply } from './apply.js';
import { assessShootChange, type ShootChange } from './lost-features.js';
import { findUnchecked, type Profiles, withProfileHelp } from './profiles.js';
import { describeAssumedVersions, listShootVersions } from './shoot-files.js';

export interface Assessment {
  readonly change: ShootChange;
  /** The Shoot as it would be stored. */
  readonly shoot: Shoot;
}

/** Assesses a change with the plugin's own rules. Without `oldFile`, the Shoot is being created. */
export function assessFromFiles(
  call: Call,
  oldFile: FileObject | undefined,
  newFile: FileObject,
  profiles: Profiles,
  options: JudgeShootOptions,
): Assessment {
  const old =
    oldFile === undefined ? undefined : requireStructureAndWarn<Shoot>(call, oldFile, 'Shoot');
  const shoot = requireStructure<Shoot>(newFile, 'Shoot');
  const cloudProfile = profiles.ofShoot(newFile.value);
  const review = reviewShoot(
    { old: old ?? null, shoot: shootAfterApply(old, shoot), cloudProfile },
    options,
  );

  const assumed = describeAssumedVersions(old, listShootVersions(review.old));
  if (assumed !== undefined) writeLine(call.stderr, `note: ${assumed}`);
  if (old === undefined) {
    writeLine(
      call.stderr,
      'note: no old Shoot has this name and namespace, so its creation is checked',
    );
  }
  const change = {
    ...assessShootChange(review, withProfileHelp(review.errors)),
    ...findUnchecked(review),
  };
  return { change, shoot: review.shoot };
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
