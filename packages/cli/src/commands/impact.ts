// `kubectl inplace impact` shows what a change of Shoots or profiles does to each pool. It compares
// the new files with those of `--old`, or else with the garden. This file chooses the form of the
// answer: for many objects, for one profile, or for one Shoot.
import type { Call } from '../command-line/command.js';
import { requireFlag } from '../command-line/require-flag.js';
import { hasFolder } from '../files/list-files.js';
import { requireOutputFormat } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { answerForProfile, isAboutProfile } from '../profile-impact/command.js';
import { answerForPullRequest } from '../pull-request/command.js';
import { changesProfile } from '../pull-request/profile-reports.js';
import { readRevision, revisionOf } from '../pull-request/revision.js';
import { findSeveralShoots } from '../shoots/each-shoot.js';
import { answerForShoot } from '../shoots/one-shoot.js';
import { readShootFiles } from '../shoots/read-shoots.js';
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
    const head = await readRevision(call, paths);
    const base = await readRevision(call, oldPaths);
    return answerForPullRequest(call, { base, head }, options);
  }

  const objects = await readShootFiles(call, paths, name);
  const oldObjects = oldPaths && (await readShootFiles(call, oldPaths, name));
  const files = { objects, oldObjects };
  if (!isAboutFolder && isAboutProfile(call, files)) return answerForProfile(call, files, options);

  const isAboutSeveral =
    isAboutFolder ||
    findSeveralShoots(call, objects, name) !== undefined ||
    (name === undefined && changesProfile(objects, oldObjects ?? []));
  if (!isAboutSeveral) return answerForShoot(call, files, options);

  const base = oldPaths && oldObjects && revisionOf(oldPaths, oldObjects);
  return answerForPullRequest(call, { base, head: revisionOf(paths, objects) }, options);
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
