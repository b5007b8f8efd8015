// `kubectl inplace impact` for a pull request: one answer for all Shoots and profiles of its files.
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { print } from '../output/print.js';
import { Problem } from '../problem/problem.js';
import { assessFromFiles, assessInGarden } from '../shoots/assess-change.js';
import { readProfiles } from '../shoots/profiles.js';
import { formatShootName } from '../shoots/shoot-files.js';
import { joinMessages, recordMessages } from './messages.js';
import { intendedKindOf, type Pair, pairObjects } from './pairs.js';
import { isUnchanged, reportProfiles, reportProfilesInGarden } from './profile-reports.js';
import { isAllowed, type Report, reportData } from './report.js';
import { reportBlocks, reportComment } from './report-blocks.js';
import type { Revision } from './revision.js';
import {
  type Assess,
  reportShoot,
  reportUnreadableFile,
  type ShootReport,
} from './shoot-reports.js';

export interface PullRequest {
  /** Undefined if the garden is to be asked. */
  readonly base: Revision | undefined;
  readonly head: Revision;
}

/** Prints the answer, and returns the exit code. */
export async function answerForPullRequest(
  call: Call,
  pullRequest: PullRequest,
  options: JudgeShootOptions,
): Promise<number> {
  const report = await buildReport(call, pullRequest, options);
  print(call, {
    data: reportData(report),
    blocks: ({ isWide }) => reportBlocks(report, isWide),
    comment: () => reportComment(report),
  });
  return isAllowed(report) ? 0 : 1;
}

async function buildReport(
  plainCall: Call,
  { base, head }: PullRequest,
  options: JudgeShootOptions,
): Promise<Report> {
  const { call, messages } = recordMessages(plainCall);
  const revisions = base === undefined ? [head] : [base, head];
  const pairs = pairObjects(call, base, head);
  const unreadable = listUnclaimedProblems(revisions, pairs);
  if (pairs.length === 0 && unreadable.length === 0) throw nothingToCheck(call, revisions);

  const profilePairs = pairs.filter((pair) => !isShoot(pair) && !isUnchanged(pair));
  const changed = profilePairs
    .filter(({ object, old }) => base !== undefined && old !== object)
    .map(({ object }) => object);
  const profiles = await readProfiles(call, head.objects, changed);
  const assess: Assess = (shootCall, { object, old }) =>
    base === undefined
      ? assessInGarden(shootCall, object, options)
      : assessFromFiles(shootCall, old, object, profiles, options);

  const shootPairs = pairs.filter(isShoot);
  const shoots: ShootReport[] = [];
  for (const pair of shootPairs.filter(({ isRemoved }) => !isRemoved)) {
    shoots.push(await reportShoot(plainCall, pair, assess));
  }

  const profileReports =
    base === undefined
      ? await reportProfilesInGarden(call, profilePairs, options)
      : await reportProfiles({ call, profiles, head, options }, profilePairs);

  return {
    shoots: [...shoots, ...unreadable.map(reportUnreadableFile)],
    removed: shootPairs
      .filter(({ isRemoved }) => isRemoved)
      .map(({ object }) => ({ title: formatShootName(object), where: object.where() })),
    profiles: profileReports,
    ...joinMessages([...revisions.map((revision) => revision.messages), messages]),
  };
}

const isShoot = ({ object }: Pair): boolean => intendedKindOf(object) === 'Shoot';

/** Lists the problems of unreadable files that no pair reports already. */
function listUnclaimedProblems(
  revisions: readonly Revision[],
  pairs: readonly Pair[],
): readonly Problem[] {
  const claimed = new Set(pairs.map(({ problem }) => problem));
  return revisions
    .flatMap(({ unreadable }) => [...unreadable.values()])
    .filter((problem) => !claimed.has(problem));
}

function nothingToCheck({ flags }: Call, revisions: readonly Revision[]): Problem {
  const scope = flags.namespace === undefined ? '' : ` in the namespace ${flags.namespace}`;
  return new Problem('WRONG_KIND', {
    where: revisions.flatMap(({ paths }) => paths).join(', '),
    detail: `the files contain no Shoot and no profile${scope}`,
    help: 'pass the folders that hold the manifests, and add -R to read subfolders',
  });
}
