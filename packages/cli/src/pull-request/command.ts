// `kubectl inplace impact` for a pull request: one answer for all Shoots and profiles of its files.
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { print, requireOutputFormat } from '../output/print.js';
import { grouped } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
import { readStoredObjects } from '../profile-impact/command.js';
import { assessInGarden } from '../shoots/assess-change.js';
import { readProfileFlag } from '../shoots/profiles.js';
import { formatShootName } from '../shoots/shoot-files.js';
import { isStored, uncheckedInGarden } from '../shoots/unchecked.js';
import { type Answers, answerFromFiles, type Calls } from './from-files.js';
import { joinMessages, recordMessages } from './messages.js';
import { isShoot, type Pair, pairObjects } from './pairs.js';
import { reportProfilesInGarden } from './profile-reports.js';
import { isAllowed, type Report, reportData } from './report.js';
import { reportBlocks, reportComment } from './report-blocks.js';
import { pathOf, type Revision } from './revision.js';
import { reportShoot, reportUnreadableFile, type ShootReport } from './shoot-reports.js';
import { listUnreadParts, listUnreadProblems } from './unread.js';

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
  printReport(call, report);
  return isAllowed(report) ? 0 : 1;
}

/** A pipeline posts the comment or reads the JSON even if no Shoot could be checked. */
export function printRefusal(call: Call, problem: Problem): void {
  if (['table', 'wide'].includes(requireOutputFormat(call))) return;
  const lists = { removed: [], profiles: [], order: [], split: [], unchecked: [] };
  printReport(call, { ...lists, shoots: [reportUnreadableFile(problem)], warnings: [], notes: [] });
}

function printReport(call: Call, report: Report): void {
  print(call, {
    data: reportData(report),
    blocks: ({ isWide }) => reportBlocks(report, isWide),
    comment: () => reportComment(report),
  });
}

async function buildReport(
  plainCall: Call,
  pullRequest: PullRequest,
  options: JudgeShootOptions,
): Promise<Report> {
  const { call, messages } = recordMessages(plainCall);
  const { base, head, stored } = separateExport(pullRequest, await readStoredObjects(call));
  const revisions = base === undefined ? [head] : [base, head];
  const pairs = pairObjects(call, { base, head, stored });
  const claimed = new Set(pairs.map(({ problem }) => problem));
  const unread = listUnreadProblems(base, head).filter((problem) => !claimed.has(problem));
  if (pairs.length === 0 && unread.length === 0) throw nothingToCheck(call, revisions);

  const calls = { call, plainCall };
  const files = { pairs, base: base?.objects ?? [], stored, fromFlag: await readProfileFlag(call) };
  const answers =
    base === undefined
      ? await askGarden(calls, pairs, options)
      : await answerFromFiles(calls, files, options);

  const unchecked = [...listUnreadParts(base, head), ...answers.unchecked];
  const removed = pairs.filter((pair) => isShoot(pair) && pair.isRemoved);
  return {
    ...answers,
    shoots: [...answers.shoots, ...unread.map(reportUnreadableFile)],
    removed: removed.map(({ object, isOutside = false }) => ({
      title: formatShootName(object),
      where: object.where(),
      isOutside,
    })),
    unchecked: grouped(unchecked, ({ code }) => code).map(([first]) => first),
    ...joinMessages([...revisions.map((revision) => revision.messages), messages]),
  };
}

/**
 * The files of `--shoots` may lie inside a branch. They are an export if the garden has stored
 * their objects, and otherwise just the manifests of that branch.
 */
function separateExport({ base, head }: PullRequest, fromFlag: readonly FileObject[]) {
  const pathsIn = (object: FileObject): readonly string[] =>
    [base, head]
      .flatMap((revision) => (revision ? pathOf(revision, object) : []))
      .filter((path) => !path.startsWith('..'));
  const stored = fromFlag.filter((object) => isStored(object) || pathsIn(object).length === 0);
  const exportPaths = new Set(stored.flatMap(pathsIn).filter((path) => path !== ''));

  const withoutExport = (revision: Revision): Revision => ({
    ...revision,
    objects: revision.objects.filter((object) => !exportPaths.has(pathOf(revision, object))),
  });
  return { base: base && withoutExport(base), head: withoutExport(head), stored };
}

async function askGarden(
  { call, plainCall }: Calls,
  pairs: readonly Pair[],
  options: JudgeShootOptions,
): Promise<Answers> {
  const shoots: ShootReport[] = [];
  for (const pair of pairs.filter(isShoot)) {
    const assess = (shootCall: Call) => assessInGarden(shootCall, pair.object, options);
    shoots.push(await reportShoot(plainCall, pair, assess));
  }
  const profilePairs = pairs.filter((pair) => !isShoot(pair));
  const profiles = await reportProfilesInGarden(call, profilePairs, options);
  const unchecked = [...profiles.flatMap(({ answer }) => answer.unchecked), ...uncheckedInGarden];
  return { shoots, profiles, order: [], split: [], unchecked };
}

function nothingToCheck({ flags }: Call, revisions: readonly Revision[]): Problem {
  const scope = flags.namespace === undefined ? '' : ` in the namespace ${flags.namespace}`;
  return new Problem('WRONG_KIND', {
    where: revisions.flatMap(({ paths }) => paths).join(', '),
    detail: `the files contain no Shoot and no profile${scope}`,
    help: 'pass the folders that hold the manifests',
  });
}
