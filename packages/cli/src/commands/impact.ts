// `kubectl inplace impact` shows what a change of Shoots does to each pool. It compares the new
// files with those of `--old`, or else with the garden. It exits with 1 if a change is refused.
import type { Shoot } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import { requireFlag } from '../command-line/require-flag.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind, requireStructure, requireStructureAndWarn } from '../files/kinds.js';
import { isFolder } from '../files/list-files.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { shootAfterApply } from '../shoots/apply.js';
import {
  findSeveralShoots,
  forEachShoot,
  readShootFiles,
  type ShootAnswer,
} from '../shoots/each-shoot.js';
import { impactBlocks } from '../shoots/impact-blocks.js';
import { buildSummaryAnswer, isAllowed } from '../shoots/impact-summary.js';
import { assessShootChange, type ShootChange } from '../shoots/lost-features.js';
import { findUnchecked, type Profiles, readProfiles, withProfileHelp } from '../shoots/profiles.js';
import {
  chooseShoot,
  describeAssumedVersions,
  findOldShoot,
  formatShootName,
  isInNamespace,
  listShootVersions,
} from '../shoots/shoot-files.js';
import { identityOf } from '../validation/identity.js';
import { ruleOptions } from '../validation/rule-options.js';

/** The new files, and the rules to judge their Shoots by. */
interface Proposal {
  readonly paths: readonly string[];
  readonly objects: readonly FileObject[];
  readonly options: JudgeShootOptions;
}

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const options = ruleOptions(call);
  const paths = requireNewPaths(call);
  const objects = await readShootFiles(call, paths, call.positionals[0]);

  const proposal = { paths, objects, options };
  const { old } = call.flags;
  return old === undefined ? compareWithGarden(call, proposal) : compareFiles(call, old, proposal);
}

/** Returns the paths of `-f` or `--new`. */
function requireNewPaths(call: Call): readonly string[] {
  const { flags } = call;
  if (flags.filename !== undefined) {
    if (flags.new !== undefined) throw usageProblem('-f and --new both name the new Shoot');
    return flags.filename;
  }
  if (flags.old === undefined) throw usageProblem('--old FILE is missing');
  return [requireFlag(call, 'new')];
}

async function compareWithGarden(call: Call, { objects, options }: Proposal): Promise<number> {
  if (call.flags.cloudprofile !== undefined) {
    throw usageProblem('--cloudprofile needs --old: the garden uses its own profiles');
  }

  const [name] = call.positionals;
  const manifests = findSeveralShoots(call, objects, name);
  if (manifests === undefined) {
    const manifest = chooseShoot(call, objects, name);
    return printOne(call, await assessInGarden(call, manifest, options));
  }

  const impacts = await forEachShoot(call, manifests, (shootCall, manifest) =>
    assessInGarden(shootCall, manifest, options),
  );
  return printSeveral(call, impacts, []);
}

async function compareFiles(call: Call, oldPath: string, proposal: Proposal): Promise<number> {
  const { paths, objects, options } = proposal;
  const [name] = call.positionals;
  const oldObjects = await readShootFiles(call, [oldPath], name);
  const oldShoots = requireObjectsOfKind(oldObjects, 'Shoot');
  const isAdded = (manifest: FileObject): boolean =>
    !oldShoots.some((old) => mayBeSameShoot(old, manifest));

  // In folders, a Shoot with a new name is a new Shoot. Two files with one Shoot each are taken
  // for the same Shoot, so the judge refuses another name.
  const matchesByName = name === undefined && (await areFolders(oldPath, paths));
  const manifests = findSeveralShoots(
    call,
    objects,
    name,
    (each) => matchesByName && isAdded(each),
  );

  if (manifests === undefined) {
    const manifest = chooseShoot(call, objects, name);
    const profiles = await readProfiles(call, objects);
    const removed = findRemovedShoots(call, oldShoots, [manifest]);
    if (matchesByName && removed.length > 0) {
      writeLine(call.stderr, `warning: no longer in the files: ${removed.join(', ')}`);
    }
    const old = findOldShoot(call, oldObjects, manifest);
    return printOne(call, assessFromFiles(call, old, manifest, profiles, options));
  }

  const profiles = await readProfiles(call, objects);
  const impacts = await forEachShoot(call, manifests, (shootCall, manifest) => {
    const old = isAdded(manifest) ? undefined : findOldShoot(shootCall, oldObjects, manifest);
    return assessFromFiles(shootCall, old, manifest, profiles, options);
  });
  return printSeveral(call, impacts, findRemovedShoots(call, oldShoots, manifests));
}

/** Whether the old path and the first of the new paths are both folders. */
async function areFolders(oldPath: string, [newPath = '']: readonly string[]): Promise<boolean> {
  return (await isFolder(oldPath)) && isFolder(newPath);
}

/** Returns the names of the old Shoots that have no new manifest. */
function findRemovedShoots(
  call: Call,
  oldShoots: readonly FileObject[],
  manifests: readonly FileObject[],
): readonly string[] {
  const removed = oldShoots
    .filter((old) => isInNamespace(call, old))
    .filter((old) => !manifests.some((manifest) => mayBeSameShoot(old, manifest)));
  return [...new Set(removed.map(formatShootName))];
}

/** A missing namespace matches any, because manifests often leave it to `kubectl -n`. */
function mayBeSameShoot(first: FileObject, second: FileObject): boolean {
  const a = identityOf(first.value);
  const b = identityOf(second.value);
  if (a.name !== b.name) return false;
  const lacksNamespace = a.namespace === '' || b.namespace === '';
  return lacksNamespace || a.namespace === b.namespace;
}

/** Assesses a change with the plugin's own rules. Without `oldFile`, the Shoot is being created. */
function assessFromFiles(
  call: Call,
  oldFile: FileObject | undefined,
  newFile: FileObject,
  profiles: Profiles,
  options: JudgeShootOptions,
): ShootChange {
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
  return {
    ...assessShootChange(review, withProfileHelp(review.errors)),
    ...findUnchecked(review),
  };
}

/** Assesses a change by sending it to the garden as a dry run. */
async function assessInGarden(
  call: Call,
  file: FileObject,
  options: JudgeShootOptions,
): Promise<ShootChange> {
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
  const { dryRunShoot, readProfileFromGarden } = await import('../shoots/garden.js');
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
  return assessShootChange(review, [...errors, ...strictErrors]);
}

/** Prints the impact on one Shoot, and returns the exit code. */
function printOne(call: Call, impact: ShootChange): number {
  print(call, { data: impact, blocks: ({ isWide }) => impactBlocks(impact, isWide) });
  return impact.allowed ? 0 : 1;
}

/** Prints the impact on several Shoots, and returns the exit code. */
function printSeveral(
  call: Call,
  impacts: readonly ShootAnswer<ShootChange>[],
  removed: readonly string[],
): number {
  print(call, buildSummaryAnswer(impacts, removed));
  return impacts.every(isAllowed) ? 0 : 1;
}

const usageProblem = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace impact',
    detail,
    help: 'use -f FILE to ask the garden, or --old FILE --new FILE',
  });
