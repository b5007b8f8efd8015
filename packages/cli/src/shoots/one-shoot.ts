// `kubectl inplace impact` for one Shoot.
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { listSome } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
import type { ImpactFiles } from '../profile-impact/command.js';
import { identityKey } from '../validation/identity.js';
import { type Assessment, assessFromFiles, assessInGarden } from './assess-change.js';
import { formatVerdict, impactBlocks } from './impact-blocks.js';
import { readProfiles } from './profiles.js';
import { chooseShoot, findOldShoot, formatShootName, isInNamespace } from './shoot-files.js';

const maxListedShoots = 20;

/** Prints the impact on the only Shoot of the files, or the named one. Returns the exit code. */
export async function answerForShoot(
  call: Call,
  files: ImpactFiles,
  options: JudgeShootOptions,
): Promise<number> {
  if (call.flags.shoots !== undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace impact',
      detail: '--shoots needs a profile that changes',
      help: 'pass the profile with --old and --new, or leave out --shoots',
    });
  }

  const { change } = await assess(call, files, options);
  print(call, {
    data: change,
    blocks: ({ isWide }) => impactBlocks(change, isWide),
    comment: () => ({ title: formatVerdict(change), summary: impactBlocks(change, false) }),
  });
  return change.allowed ? 0 : 1;
}

async function assess(
  call: Call,
  { objects, oldObjects }: ImpactFiles,
  options: JudgeShootOptions,
): Promise<Assessment> {
  const manifest = chooseShoot(call, objects, call.positionals[0]);
  if (oldObjects === undefined) return assessInGarden(call, manifest, options);

  const profiles = await readProfiles(call, objects);
  const old = findOldShoot(call, oldObjects, manifest);
  warnOfOtherShoots(call, oldObjects, old);
  return assessFromFiles(call, old, manifest, profiles, options);
}

/** The old file may be a dump of the garden, but also a branch whose other Shoots were deleted. */
function warnOfOtherShoots(call: Call, oldObjects: readonly FileObject[], old: FileObject): void {
  if (call.flags.new === undefined || call.positionals.length > 0) return;

  const others = oldObjects
    .filter(({ value }) => value['kind'] === 'Shoot')
    .filter((each) => isInNamespace(call, each))
    .filter(({ value }) => identityKey(value) !== identityKey(old.value));
  if (others.length === 0) return;
  const names = listSome(others.map(formatShootName), maxListedShoots);
  writeLine(call.stderr, `warning: no longer in the files: ${names}`);
}
