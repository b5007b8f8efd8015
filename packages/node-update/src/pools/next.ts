import { marks, type Node } from '@gardener-inplace/api';
import {
  type HostReport,
  hostReportOf,
  mayStart,
  orderOf,
  poolView,
  readiness,
  stagingOf,
  type StagingReport,
} from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { stagingBackoff } from '../decide/staging.js';
import { notesPatch } from '../notes.js';
import {
  type ObeyedPool,
  type PoolAction,
  type PoolFacts,
  save,
  wait,
  withCommand,
} from './facts.js';
import { journalFor, type PoolJournal, type PoolRun } from './journal.js';
import { reportNotes } from './node-marks.js';
import { followCommand } from './run-commands.js';
import type { PoolFailure } from './run-steps.js';
import { continuePoolRun, hasUnfinishedWork, isFirstTryOnRequest } from './run.js';
import { hour, minute, poolOf, type Work } from './work.js';

/**
 * Decides the next action of an agent that obeys InPlacePools. The result depends only on the given
 * facts.
 */
export function decidePoolAction(given: PoolFacts): PoolAction {
  const { journal, node, obeyedPools = [], answers } = given;
  if (journal.command !== undefined) return followCommand(given, journal.command);
  if (journal.run !== undefined) return continuePoolRun(given, journal.run);
  if (node === undefined) return wait(Infinity);
  const obeyed = obeyedPools.map(({ work }) => poolOf(work));
  const factsFor = (work: Work): PoolFacts => ({
    ...given,
    journal: journalFor(journal, poolOf(work), obeyed),
  });
  const claimed = obeyedPools.find(({ isClaimed }) => isClaimed);
  const run = claimed && orderedRun(factsFor(claimed.work), node, claimed);
  if (run !== undefined) return begin(given, { ...factsFor(run.work).journal, run });
  const unasked = obeyedPools.find(
    ({ work }) => answers.get(poolOf(work))?.report.revision !== work.revision,
  );
  if (unasked !== undefined) return { do: 'ask', work: unasked.work };
  const pools = obeyedPools.map((obeyedPool) =>
    assessPool(
      factsFor(obeyedPool.work),
      poolView(node, poolOf(obeyedPool.work), obeyedPools.length > 1).node,
      obeyedPool,
    ),
  );
  const noted = pools.find((each) => each.noted !== undefined)?.noted;
  if (noted !== undefined) return save(noted);
  // The controller removes the report of a deleted pool, which the cached list may still have.
  if (given.isConfirmed !== true && pools.some(({ isMissing }) => isMissing)) {
    return { do: 'confirm' };
  }
  const body = notesPatch(node, reportNotes(node, pools, true));
  if (body !== undefined) return { do: 'patch', body };
  // Questions come last, or slow ones of several pools would leave no time for anything else.
  const due = pools.find(({ dueIn }) => dueIn <= 0)?.work;
  if (due !== undefined) return begin(given, withCommand(factsFor(due), 'prepare', due));
  const [next] = pools.toSorted((a, b) => a.untilNextCheck - b.untilNextCheck);
  if (next !== undefined && next.untilNextCheck <= 0) return { do: 'ask', work: next.work };
  return wait(Math.min(...pools.flatMap(({ untilNextCheck, dueIn }) => [untilNextCheck, dueIn])));
}

/**
 * The host's state for one pool whose `upToDate` check has a result. Times are in milliseconds from
 * now.
 */
function assessPool(
  facts: PoolFacts,
  node: Node,
  { work, isPaused, isClaimed, request }: ObeyedPool,
) {
  const answer = facts.answers.get(poolOf(work))!;
  const report = shownReport(facts, answer.report, request);
  // The pool that has claimed the node must not wait for the downloads of another.
  const isKeptBack =
    isPaused || (!isClaimed && facts.obeyedPools!.some((other) => other.isClaimed));
  const { staging, dueIn = Infinity } = stagingFor(facts, node, work, report, isKeptBack);
  return {
    pool: poolOf(work),
    work,
    report,
    staging,
    dueIn,
    noted: afterAnswer(facts, work, report),
    isMissing: hostReportOf(node) === undefined,
    untilNextCheck:
      answer.since +
      (report.state === 'error' ? Math.min(work.interval, minute) : work.interval) -
      facts.monotonicNow,
  };
}

/**
 * A host that is up to date still needs the update if a run has left something undone, or on
 * request.
 */
function shownReport(
  facts: PoolFacts,
  report: HostReport,
  request: string | undefined,
): HostReport {
  if (report.state !== 'up-to-date') return report;
  if (hasUnfinishedWork(facts)) return { ...report, state: 'outdated' };
  return request === undefined ? report : { ...report, state: 'outdated', onRequest: true };
}

/** A cached pool may have been changed or deleted since. */
const begin = ({ isConfirmed }: PoolFacts, journal: PoolJournal): PoolAction =>
  isConfirmed === true ? { do: 'begin', journal } : { do: 'confirm' };

/** The run that the Node's marks ask for, if any. */
function orderedRun(facts: PoolFacts, node: Node, obeyedPool: ObeyedPool): PoolRun | undefined {
  const { journal, bootID, monotonicNow, now } = facts;
  const { work, isClaimedOnRequest: isOnRequest } = obeyedPool;
  const { ready, result, target, attempt } = readiness(node);
  if (!ready || result !== undefined || target === undefined) return undefined;
  const run = {
    work,
    isOnRequest,
    order: orderOf(node, { now: new Date(now), bootID }),
    bootID,
    since: monotonicNow,
    starts: { prepare: 0, apply: 0 },
  };
  const claimedAt = Date.parse(readMarks(node).claim?.since ?? '') || 0;
  const isLost =
    attempt?.target === target &&
    attempt.ended === undefined &&
    Date.parse(attempt.started) >= claimedAt;
  if (isLost) return { ...run, order: { ...run.order, attempt }, step: 'report', failure: lostRun };
  if (!mayStart(node)) return undefined;
  const isFirstTry = isFirstTryOnRequest(node, run);
  if (isFirstTry && facts.answers.get(poolOf(work))?.report.state === 'outdated') return undefined;
  const request = obeyedPool.request ?? (isFirstTry ? '' : undefined);
  const isLooping = journal.success?.revision === work.revision && journal.success.relapses > 1;
  return { ...run, request, step: 'record', failure: isLooping ? looping : undefined };
}

const lostRun: PoolFailure =
  'JOURNAL_LOST: an update has begun on this node, but the journal does not show how far it came; check the host, then retry';
const looping: PoolFailure =
  'UPDATE_DOES_NOT_LAST: the host asked for the update again soon after each of two successful runs, so it was not run a third time; find out why upToDate exits with 1 again, then retry';

/** The journal after a result of `upToDate`. Undefined if the result changes nothing. */
function afterAnswer(
  { journal, now }: PoolFacts,
  { revision, interval }: Work,
  { state, onRequest }: HostReport,
): PoolJournal | undefined {
  const { staged, success } = journal;
  // The next round may need other downloads.
  if (staged !== undefined && (state === 'up-to-date' || staged.revision !== revision)) {
    return { ...journal, staged: undefined };
  }
  const ofHost = onRequest === true ? 'up-to-date' : state;
  // Someone else has brought the host up to date since its relapse.
  if (ofHost === 'up-to-date' && success !== undefined && success.at === undefined) {
    return { ...journal, success: undefined };
  }
  if (ofHost !== 'outdated' || success?.at === undefined) return undefined;
  const isSoon = success.revision === revision && now - success.at <= Math.max(hour, 2 * interval);
  return { ...journal, success: isSoon ? { revision, relapses: success.relapses + 1 } : undefined };
}

/**
 * What the Node shows of `prepare`, and in how many milliseconds it is to run. It may break a node,
 * so it waits for the rollout's request.
 */
function stagingFor(
  { journal: { staged }, now }: PoolFacts,
  node: Node,
  { prepare, revision: checksum }: Work,
  { state }: HostReport,
  isKeptBack: boolean,
): { readonly staging?: StagingReport; readonly dueIn?: number } {
  if (prepare === undefined || state === 'up-to-date') return {};
  if (staged?.failures === 0) return { staging: { state: 'staged', checksum, os: 'begun' } };
  if (node.metadata?.annotations?.[marks.stagingMode] === 'never') {
    return { staging: { state: 'skipped', checksum, detail: `${marks.stagingMode} is never` } };
  }
  const isAsked = stagingOf(node).request?.checksum === checksum;
  const isWanted = state === 'outdated' && !isKeptBack && isAsked;
  if (staged !== undefined) {
    // No rollout asks a node that shows a failure.
    if (!isAsked) return { staging: { state: 'waiting', checksum, os: 'begun' } };
    // The failure stays on the Node during a retry, so that the node is not drained meanwhile.
    const staging = { state: 'failed', checksum, detail: staged.detail, os: 'begun' } as const;
    const dueIn = now < staged.at ? 0 : staged.at + stagingBackoff(staged.failures) - now;
    return isWanted ? { staging, dueIn } : { staging };
  }
  if (isWanted) {
    return {
      staging: { state: 'staging', checksum, detail: 'running prepare', os: 'begun' },
      dueIn: 0,
    };
  }
  return { staging: { state: 'waiting', checksum, os: 'wanted' } };
}
