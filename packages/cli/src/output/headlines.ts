// The first lines of `status`: the state and the cause of each pool that is not complete, in one
// sentence.
import { listed } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import {
  type Blocker,
  blockerCodes,
  type NodeReport,
  type PoolStatus,
} from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import type { Block } from './block.js';
import { cutShort, findFailure, isBeingResolved, shortCause } from './failure.js';
import { poolTitles, reasonCodeOf } from './pool-report.js';
import { displayName } from './reasons.js';
import { isStuck } from './stuck-drains.js';
import { counted } from './summarize.js';

/** The most urgent comes first. */
const states = ['stopped', 'waiting', 'paused', 'updating'] as const;

interface Headline {
  readonly state: (typeof states)[number];
  readonly cause: string;
}

/** @example 'reboot: stopped. Deployment default/web crashes on updated node metal-1.' */
export function headlineBlocks(pools: readonly ReportedPool[]): readonly Block[] {
  const titleOf = poolTitles(pools);
  const unfinished = pools.filter(
    ({ report }) =>
      !report.isComplete && (report.isRolling === true || report.poolStatus.state !== 'done'),
  );
  const lines = unfinished
    .map((pool) => ({ pool, ...describePool(pool) }))
    .toSorted((a, b) => states.indexOf(a.state) - states.indexOf(b.state))
    .map(({ pool, state, cause }) => `${titleOf(pool)}: ${state}. ${asSentence(cause, pool)}`);
  return lines.length === 0 ? [] : [lines];
}

/**
 * Whether the rollout cannot go on because of a confirmed failure, or of something else that needs
 * manual action.
 */
export const isStopped = (pool: ReportedPool): boolean => describePool(pool).state === 'stopped';

function describePool(pool: ReportedPool): Headline {
  const { poolStatus } = pool.report;
  const { state, blocker, needsPerson } = poolStatus;
  const failure = findFailure(poolStatus, (name) => reportOfNode(pool, name)?.blocker);
  if (failure !== undefined && !isLeftToGardener(pool)) return describeFailure(pool, failure);

  const isMoving = state === 'rolling';
  if (needsPerson !== undefined) {
    const cause = describeNeed(pool, needsPerson);
    return isMoving
      ? { state: 'updating', cause: `${cause}, which needs manual action` }
      : { state: 'stopped', cause };
  }
  if (failure !== undefined) {
    return { state: isMoving ? 'updating' : 'waiting', cause: shortCause(failure) };
  }
  if (blocker?.code === 'PAUSED') return { state: 'paused', cause: progress(pool) };
  if (pool.absence !== undefined) return { state: 'waiting', cause: pool.absence.summary };
  return isMoving ? describeMovingPool(pool) : { state: 'waiting', cause: describePoolWait(pool) };
}

/** A pool stays stopped until a fix is on its way. */
function describeFailure(pool: ReportedPool, failure: Blocker): Headline {
  const { poolStatus } = pool.report;
  const cause = shortCause(failure);
  const blocked = findBlockedFix(pool, failure);
  if (blocked !== undefined) {
    return {
      state: 'stopped',
      cause: `${cause}, and the update of ${blocked.node} is blocked (${reasonCodeOf(blocked)})`,
    };
  }
  if (!isBeingResolved(poolStatus, failure)) return { state: 'stopped', cause };
  const state = poolStatus.state === 'rolling' ? 'updating' : 'waiting';
  const workload = failure.action?.workload;
  return {
    state,
    cause:
      workload === undefined
        ? cause
        : `the other nodes follow once ${workload} runs on an updated node again`,
  };
}

/**
 * The node that is to end the stop, if its drain is refused or it has a reason of its own not to
 * start.
 */
function findBlockedFix(pool: ReportedPool, failure: Blocker): NodeReport | undefined {
  const refused = pool.report.nodes.find((node) => isUnderWay(node) && isStuck(node));
  const unhealthy =
    failure.action?.workload === undefined ? undefined : reportOfNode(pool, failure.action.node);
  const hasOwnReason =
    unhealthy?.phase === 'Candidate' &&
    ![failure.code, 'SET_ASIDE', 'SLOT'].includes(unhealthy.waitsFor);
  return hasOwnReason ? unhealthy : refused;
}

/**
 * The blocker of a pool only counts or names its failed updates. Their nodes say what went wrong.
 */
function describeNeed(
  { report }: ReportedPool,
  need: NonNullable<PoolStatus['needsPerson']>,
): string {
  const failed = report.poolStatus.nodes.filter(
    ({ reason }) => reason === 'FAILED' || reason === 'OVERDUE',
  );
  if (failed.length === 0 || need.action?.type !== 'retry') {
    const cause = shortCause(need);
    return need.node === undefined || cause.includes(need.node)
      ? cause
      : `on ${need.node}, ${cause}`;
  }
  const names = failed.map(({ name }) => name);
  const [message = '', ...otherMessages] = new Set(failed.map(({ detail }) => detail?.trim()));
  const failure = `the update of ${listed(names, 3)} failed`;
  return message === '' || otherMessages.length > 0 ? failure : `${failure}: ${cutShort(message)}`;
}

/** The soak goes on until a failure on the canary is confirmed. */
function describeSoak({ report }: ReportedPool, soak: Blocker): string {
  const cause = shortCause(soak);
  const words = cause.split(/[ ,]/);
  const [problem] = report.nodes
    .filter(({ node }) => words.includes(node))
    .flatMap(({ podProblems = [] }) => podProblems);
  return problem === undefined || cause.includes(problem)
    ? cause
    : `${cause}, and ${problem} there`;
}

/** A node counts as being updated while its drain is refused, and while its health is in doubt. */
function describeMovingPool(pool: ReportedPool): Headline {
  const { blocker } = pool.report.poolStatus;
  const underWay = pool.report.nodes.filter(isUnderWay);
  const podProblem = findAwaitedPod(pool, underWay);
  if (podProblem !== undefined) return { state: 'waiting', cause: podProblem };
  const [first] = underWay;
  if (first !== undefined && underWay.every(isStuck)) {
    return {
      state: 'waiting',
      cause: `the drain of ${first.node} is held up by ${shortCause(first.blocker)}`,
    };
  }
  if (blocker !== undefined && isAboutHealth(blocker) && !isLeftToGardener(pool)) {
    return { state: 'waiting', cause: shortCause(blocker) };
  }
  return { state: 'updating', cause: progress(pool) };
}

/**
 * A pod that fails on an updated node, and so keeps a PodDisruptionBudget from allowing the next
 * drain.
 */
function findAwaitedPod(
  { report }: ReportedPool,
  underWay: readonly NodeReport[],
): string | undefined {
  for (const { node, isUpdated, podProblems = [] } of report.nodes) {
    if (!isUpdated) continue;
    for (const problem of podProblems) {
      const [, pod] = problem.split(' ');
      if (underWay.some(({ blocker }) => blocker.cause.includes(` ${pod} (`))) {
        return `on updated node ${node}, ${problem}`;
      }
    }
  }
  return undefined;
}

/** Only `roll` and this project's controller stop for an unhealthy node. */
function isLeftToGardener({ orchestration, report, unseenProgram }: ReportedPool): boolean {
  const hasOurController =
    orchestration !== 'Unknown' && report.leader !== 'machine-controller-manager';
  return !hasOurController && unseenProgram !== 'roll';
}

const codes: Readonly<Record<string, (typeof blockerCodes)[keyof typeof blockerCodes]>> =
  blockerCodes;

const isAboutHealth = ({ code }: Blocker): boolean =>
  code === 'CANARY_TRIAL' || codes[code]?.traits?.includes('proof') === true;

const isUnderWay = ({ phase }: NodeReport): boolean =>
  phase === 'Selected' || (holdsSlot(phase) && phase !== 'Failed');

const reportOfNode = ({ report }: ReportedPool, name: string | undefined): NodeReport | undefined =>
  report.nodes.find(({ node, missingNode = node }) => missingNode === name);

function progress({ report, total }: ReportedPool): string {
  const updated = `${report.updated} of ${counted(total, 'node')} ${report.updated === 1 ? 'is' : 'are'} updated`;
  const underWay = report.nodes.filter((node) => isUnderWay(node) && node.waitsFor !== 'SET_ASIDE');
  const setAside = report.nodes.filter(({ waitsFor }) => waitsFor === 'SET_ASIDE');
  if (underWay.length > 0) return `${updated}, and ${nodesAre(underWay)} being updated`;
  return setAside.length > 0 ? `${updated}, and ${nodesAre(setAside)} set aside` : updated;
}

const listNodeNames = (nodes: readonly NodeReport[]): string => listed(nodes.map(displayName), 3);

const nodesAre = (nodes: readonly NodeReport[]): string =>
  `${listNodeNames(nodes)} ${nodes.length === 1 ? 'is' : 'are'}`;

/** The causes of these codes are no sentence without their nodes. */
const phrases: Readonly<Record<string, string>> = {
  MANUAL: 'not selected yet',
  SELECTION: 'not selected yet',
  HELD: 'held',
  START: 'about to be marked for the update',
};

/**
 * If nothing blocks the pool as a whole, its blocker is the reason of the first node that waits.
 */
function describePoolWait(pool: ReportedPool): string {
  const { report } = pool;
  // A pool whose strategy is unknown has no blocker while its nodes wait to be selected.
  const blocker =
    report.poolStatus.blocker ??
    report.nodes.find(({ waitsFor }) => waitsFor === 'SELECTION')?.blocker;
  if (blocker === undefined) return progress(pool);
  if (blocker.code === 'SOAKING') return describeSoak(pool, blocker);
  const cause = shortCause(blocker);
  const waiting = report.nodes.filter(({ isUpdated }) => !isUpdated);
  const affected = waiting.filter((node) => shortCause(node.blocker) === cause);
  const [first] = affected;
  if (first === undefined) return cause;
  const phrase = phrases[blocker.code];
  if (phrase !== undefined) return `${nodesAre(affected)} ${phrase}`;
  const isAboutSomeNodes =
    affected.length < waiting.length || /\b(the|its) (node|agent|kubelet)\b/.test(cause);
  return isAboutSomeNodes && !cause.includes(displayName(first))
    ? `${cause} (${listNodeNames(affected)})`
    : cause;
}

/** The name of a node or a field keeps its case. */
function asSentence(cause: string, pool: ReportedPool): string {
  const [firstWord = ''] = cause.split(/[ ,:]/);
  const isOrdinaryWord = /^[a-z]+$/.test(firstWord) && reportOfNode(pool, firstWord) === undefined;
  const sentence = isOrdinaryWord ? cause.charAt(0).toUpperCase() + cause.slice(1) : cause;
  return sentence.endsWith('.') ? sentence : `${sentence}.`;
}
