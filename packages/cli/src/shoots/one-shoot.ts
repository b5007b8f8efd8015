// `kubectl inplace impact` for one Shoot.
import type { JudgeShootOptions, UncheckedPart } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { listSome } from '../output/summarize.js';
import {
  listChangedProfiles,
  type ImpactFiles,
  joinSources,
  readStoredObjects,
} from '../profile-impact/command.js';
import { identityKey } from '../validation/identity.js';
import { type Assessment, assessFromFiles, assessInGarden } from './assess-change.js';
import { formatVerdict, impactBlocks } from './impact-blocks.js';
import { createProfiles, readProfileFlag } from './profiles.js';
import {
  chooseShoot,
  createStoredFinder,
  findOldShoot,
  formatShootName,
  isInNamespace,
} from './shoot-files.js';
import { isStored, uncheckedBlocks, uncheckedForShoots, uncheckedInGarden } from './unchecked.js';

const maxListedShoots = 20;

/** Prints the impact on the only Shoot of the files, or the named one. Returns the exit code. */
export async function answerForShoot(
  call: Call,
  files: ImpactFiles,
  options: JudgeShootOptions,
): Promise<number> {
  const { change, unchecked: ofShoot } = await assess(call, files, options);
  const unchecked = [...files.unread, ...describeChangedProfiles(call, files), ...ofShoot];
  const blocks = (isWide: boolean) => [
    ...impactBlocks(change, isWide),
    ...uncheckedBlocks(unchecked),
  ];
  const title = formatVerdict({
    allowed: change.allowed,
    isPartial: change.unresolved !== undefined,
    isAssumed: change.assumed !== undefined,
  });
  print(call, {
    data: { ...change, unchecked },
    blocks: ({ isWide }) => blocks(isWide),
    comment: () => ({ title, summary: blocks(false) }),
  });
  return change.allowed ? 0 : 1;
}

async function assess(
  call: Call,
  files: ImpactFiles,
  options: JudgeShootOptions,
): Promise<Assessment & { readonly unchecked: readonly UncheckedPart[] }> {
  const { objects, oldObjects } = files;
  const object = chooseShoot(call, objects, call.positionals[0]);
  if (oldObjects === undefined) {
    return { ...(await assessInGarden(call, object, options)), unchecked: uncheckedInGarden };
  }

  const storedObjects = await readStoredObjects(call);
  const fromFlag = await readProfileFlag(call);
  const after = createProfiles(call, fromFlag, joinSources([objects, storedObjects]));
  const old = findOldShoot(call, oldObjects, object);
  warnOfOtherShoots(call, oldObjects, old);

  const changesProfile = listChangedProfiles(call, files).length > 0;
  const before = changesProfile ? createProfiles(call, fromFlag, oldObjects) : after;
  const stored = createStoredFinder(call, storedObjects)(object);
  return {
    ...assessFromFiles(call, { object, old, stored }, { before, after }, options),
    unchecked: uncheckedForShoots(stored === undefined && !isStored(old)),
  };
}

/** With the name of a Shoot as the argument, the files may change a profile too. */
function describeChangedProfiles(call: Call, files: ImpactFiles): readonly UncheckedPart[] {
  if (listChangedProfiles(call, files).length === 0) return [];
  const detail = 'The profiles that change too. To check them, leave out the name of the Shoot.';
  return [{ code: 'changedProfiles', detail }];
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
