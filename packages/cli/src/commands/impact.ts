// `kubectl inplace impact` shows what a change of Shoots or profiles does to each pool. It compares
// the new files with those of `--old`, or else with the garden. This file chooses the form of the
// answer: for many objects, for one profile, or for one Shoot.
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { requireFlag } from '../command-line/require-flag.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import { hasFolder } from '../files/list-files.js';
import { requireOutputFormat } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import {
  answerForProfile,
  isAboutProfile,
  listChangedProfiles,
} from '../profile-impact/command.js';
import { answerForPullRequest, printRefusal } from '../pull-request/command.js';
import { readRevision, type Revision } from '../pull-request/revision.js';
import { listUnreadParts, listUnreadProblems } from '../pull-request/unread.js';
import { findSeveralShoots } from '../shoots/each-shoot.js';
import { answerForShoot } from '../shoots/one-shoot.js';
import { requireShootFiles } from '../shoots/read-shoots.js';
import { ruleOptions } from '../validation/rule-options.js';

export async function execute(givenCall: Call): Promise<number> {
  // A change in a subfolder must not pass unread, so -R is always on.
  const call = { ...givenCall, flags: { ...givenCall.flags, recursive: true } };
  requireOutputFormat(call);
  const options = ruleOptions(call);
  const paths = requireNewPaths(call);
  const oldPaths = call.flags.old === undefined ? undefined : [call.flags.old];
  if (oldPaths === undefined) refuseFileFlags(call);

  // For folders, the command line alone decides the form, so that a pipeline can rely on it.
  const [name] = call.positionals;
  const isAboutFolder = name === undefined && (await hasFolder(paths));
  if (isAboutFolder && oldPaths !== undefined) {
    return compareFolders(call, oldPaths, paths, options);
  }

  const head = await readRevision(call, paths, { mayBeEmpty: false });
  const base = oldPaths && (await readRevision(call, oldPaths, { mayBeEmpty: false }));
  if (isAboutFolder) {
    requireShootsOrProfiles(head);
    return answerForPullRequest(call, { base, head }, options);
  }

  const objects = requireShootFiles(head, name);
  const oldObjects = base && requireShootFiles(base, name);
  const files = { objects, oldObjects, unread: listUnreadParts(base, head) };
  const changedProfiles = listChangedProfiles(call, files);
  const isOneProfile = isAboutProfile(call, files);
  const isAboutSeveral = isOneProfile
    ? changedProfiles.length > 1
    : findSeveralShoots(call, objects, name) !== undefined || changedProfiles.length > 0;
  if (isAboutSeveral && name === undefined) {
    if (base) requireShootsOrProfiles(base);
    return answerForPullRequest(call, { base, head }, options);
  }

  const [problem] = listUnreadProblems(base, head);
  if (problem !== undefined) throw problem;
  return isOneProfile
    ? answerForProfile(call, files, options)
    : answerForShoot(call, files, options);
}

async function compareFolders(
  call: Call,
  oldPaths: readonly string[],
  paths: readonly string[],
  options: JudgeShootOptions,
): Promise<number> {
  try {
    const head = await readRevision(call, paths, { mayBeEmpty: true });
    const base = await readRevision(call, oldPaths, { mayBeEmpty: true });
    // Only a folder may be empty. A file without a Shoot or a profile is the wrong file.
    if (!(await hasFolder(oldPaths))) requireShootsOrProfiles(base);
    return await answerForPullRequest(call, { base, head }, options);
  } catch (error) {
    if (error instanceof Problem && error.code === 'NOT_RENDERED') printRefusal(call, error);
    throw error;
  }
}

function requireShootsOrProfiles(revision: Revision): void {
  const objects = requireShootFiles(revision, undefined);
  requireObjectsOfKind(objects, 'Shoot', 'CloudProfile', 'NamespacedCloudProfile');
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

function refuseFileFlags({ flags }: Call): void {
  if (flags.cloudprofile !== undefined) {
    throw usageProblem('--cloudprofile needs --old: the garden uses its own profiles');
  }
  if (flags.shoots !== undefined) {
    throw usageProblem('--shoots needs --old: the garden uses its own Shoots');
  }
}

const usageProblem = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace impact',
    detail,
    help: 'use -f FILE to ask the garden, or --old FILE --new FILE',
  });
