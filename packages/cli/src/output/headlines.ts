// The first lines of `status`: the state and the cause of each pool that is not complete, in one sentence.
import { listed } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { type Blocker, blockerCodes, type NodeReport, type PoolStatus } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import type { Block } from './block.js';
import { findFailure, shortCause } from './failure.js';
import { poolTitles, reasonOf } from './pool-report.js';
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
  const unfinished = pools.filter(({ report }) => !report.isComplete && (report.isRolling === true || report.poolStatus.state !== 'done'));
  const lines = unfinished
    .map((pool) => ({ pool, ...describePool(pool) }))
    .toSorted((a, b) => states.indexOf(a.state) - states.indexOf(b.state))
    .map(({ pool, state, cause }) => `${titleOf(pool)}: ${state}. ${asSentence(cause, pool)}`);
  return lines.length === 0 ? [] : [lines];
}

/** Whether the rollout cannot go on because of a confirmed failure, or of something else that needs manual action. */
export const isStopped = (pool: ReportedPool): boolean => describePool(pool).state === 'stopped';

function describePool(pool: ReportedPool): Headline {
  const { state, blocker, needsPerson } = pool.report.poolStatus;
  const isMoving = state === 'rolling';
  const failure = findFailure(pool.report.poolStatus, (name) => reportOfNode(pool, name)?.blocker);

  if (failure !== undefined && !isLeftToGardener(pool)) return { state: 'stopped', cause: shortCause(failure) + aboutFix(pool, failure) };
  if (needsPerson !== undefined && !isMoving) return { state: 'stopped', cause: describeNeed(pool, needsPerson) };
  if (needsPerson !== undefined) return { state: 'updating', cause: `${describeNeed(pool, needsPerson)}, which needs manual action` };
  if (failure !== undefined) return { state: isMoving ? 'updating' : 'waiting', cause: shortCause(failure) };
  if (blocker?.code === 'PAUSED') return { state: 'paused', cause: progress(pool) };
  if (pool.absence !== undefined) return { state: 'waiting', cause: pool.absence.summary };
  if (blocker?.code === 'SOAKING' && !isMoving) return { state: 'waiting', cause: describeSoak(pool, blocker) };
  if (!isMoving) return { state: 'waiting', cause: blocker === undefined ? progress(pool) : describeWait(pool, blocker) };
  return describeMovingPool(pool);
}

/** The blocker of a pool only counts or names its failed updates. Their nodes say what went wrong. */
function describeNeed({ report }: ReportedPool, need: NonNullable<PoolStatus['needsPerson']>): string {
  const failed = report.nodes.filter(({ waitsFor }) => waitsFor === 'FAILED' || waitsFor === 'OVERDUE');
  const [first] = failed;
  if (first !== undefined && need.action?.type === 'retry') return `the update of ${namesOf(failed)} failed: ${shortCause(first.blocker)}`;
  const cause = shortCause(need);
  return need.node === undefined || cause.includes(need.node) ? cause : `on ${need.node}, ${cause}`;
}

/** The soak goes on until a failure on the canary is confirmed. */
function describeSoak({ report }: ReportedPool, soak: Blocker): string {
  const cause = shortCause(soak);
  const words = cause.split(/[ ,]/);
  const [problem] = report.nodes.filter(({ node }) => words.includes(node)).flatMap(({ podProblems = [] }) => podProblems);
  return problem === undefined || cause.includes(problem) ? cause : `${cause}, and ${problem} there`;
}

/** A node counts as being updated while its drain is refused, and while its health is in doubt. */
function describeMovingPool(pool: ReportedPool): Headline {
  const { blocker } = pool.report.poolStatus;
  if (blocker !== undefined && isAboutHealth(blocker) && !isLeftToGardener(pool)) return { state: 'waiting', cause: shortCause(blocker) };
  const underWay = pool.report.nodes.filter(isUnderWay);
  const [first] = underWay;
  const podProblem = findAwaitedPod(pool, underWay);
  if (podProblem !== undefined) return { state: 'waiting', cause: podProblem };
  if (first === undefined || !underWay.every(isStuck)) return { state: 'updating', cause: progress(pool) };
  return { state: 'waiting', cause: `the drain of ${first.node} is held up by ${shortCause(first.blocker)}` };
}

/** A pod that fails on an updated node, and so keeps a PodDisruptionBudget from allowing the next drain. */
function findAwaitedPod({ report }: ReportedPool, underWay: readonly NodeReport[]): string | undefined {
  for (const { node, isUpdated, podProblems = [] } of report.nodes) {
    if (!isUpdated) continue;
    for (const problem of podProblems) {
      const [, pod] = problem.split(' ');
      if (underWay.some(({ blocker }) => blocker.cause.includes(` ${pod} (`))) return `on updated node ${node}, ${problem}`;
    }
  }
  return undefined;
}

/** Only `roll` and this project's controller stop for an unhealthy node. */
function isLeftToGardener({ orchestration, report, unseenProgram }: ReportedPool): boolean {
  const hasOurController = orchestration !== 'Unknown' && report.leader !== 'machine-controller-manager';
  return !hasOurController && unseenProgram !== 'roll';
}

const codes: Readonly<Record<string, (typeof blockerCodes)[keyof typeof blockerCodes]>> = blockerCodes;

const isAboutHealth = ({ code }: Blocker): boolean => code === 'CANARY_TRIAL' || codes[code]?.traits?.includes('proof') === true;

const isUnderWay = ({ phase }: NodeReport): boolean => phase === 'Selected' || (holdsSlot(phase) && phase !== 'Failed');

const reportOfNode = ({ report }: ReportedPool, name: string | undefined): NodeReport | undefined =>
  report.nodes.find(({ node, missingNode = node }) => missingNode === name);

/** What has become of the update that may repair the node on which a workload has failed. */
function aboutFix(pool: ReportedPool, failure: Blocker): string {
  const report = failure.action?.workload === undefined ? undefined : reportOfNode(pool, failure.action.node);
  if (report === undefined || report.phase === 'Idle' || report.waitsFor === 'SET_ASIDE') return '';
  if (isUnderWay(report) && !isStuck(report)) return ', whose next update is under way';
  return report.waitsFor === failure.code ? '' : `, whose next update is blocked (${reasonOf(report)})`;
}

function progress({ report, total }: ReportedPool): string {
  const updated = `${report.updated} of ${counted(total, 'node')} ${report.updated === 1 ? 'is' : 'are'} updated`;
  const underWay = report.nodes.filter((node) => isUnderWay(node) && node.waitsFor !== 'SET_ASIDE');
  const setAside = report.nodes.filter(({ waitsFor }) => waitsFor === 'SET_ASIDE');
  if (underWay.length > 0) return `${updated}, and ${nodesAre(underWay)} being updated`;
  return setAside.length > 0 ? `${updated}, and ${nodesAre(setAside)} set aside` : updated;
}

const namesOf = (nodes: readonly NodeReport[]): string => listed(nodes.map(displayName), 3);

const nodesAre = (nodes: readonly NodeReport[]): string => `${namesOf(nodes)} ${nodes.length === 1 ? 'is' : 'are'}`;

/** The causes of these codes are no sentence without their nodes. */
const phrases: Readonly<Record<string, string>> = {
  MANUAL: 'not selected yet',
  SELECTION: 'not selected yet',
  HELD: 'held',
  START: 'about to be marked for the update',
};

/** If nothing blocks the pool as a whole, its blocker is the reason of the first node that waits. */
function describeWait({ report }: ReportedPool, blocker: Blocker): string {
  const cause = shortCause(blocker);
  const waiting = report.nodes.filter(({ isUpdated }) => !isUpdated);
  const affected = waiting.filter((node) => shortCause(node.blocker) === cause);
  const [first] = affected;
  if (first === undefined) return cause;
  const phrase = phrases[blocker.code];
  if (phrase !== undefined) return `${nodesAre(affected)} ${phrase}`;
  const isAboutSomeNodes = affected.length < waiting.length || /\b(the|its) (node|agent|kubelet)\b/.test(cause);
  return isAboutSomeNodes && !cause.includes(displayName(first)) ? `${cause} (${namesOf(affected)})` : cause;
}

/** The name of a node or a field keeps its case. */
function asSentence(cause: string, pool: ReportedPool): string {
  const [firstWord = ''] = cause.split(/[ ,:]/);
  const isOrdinaryWord = /^[a-z]+$/.test(firstWord) && reportOfNode(pool, firstWord) === undefined;
  const sentence = isOrdinaryWord ? cause.charAt(0).toUpperCase() + cause.slice(1) : cause;
  return sentence.endsWith('.') ? sentence : `${sentence}.`;
}
