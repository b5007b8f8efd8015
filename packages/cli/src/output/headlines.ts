// Writes the first lines of `status`: one sentence for each unfinished pool, with its state and the
// cause.
import { listed } from '@gardener-inplace/api/internal';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import {
  type Blocker,
  blockerCodes,
  type NodeReport,
  type PoolStatus,
} from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import type { Block } from './block.js';
import { cutShort, findFailure, isBeingResolved, shortCause } from './failure.js';
import { displayName, nodeNameOf, reasonCodeOf } from './node-report.js';
import { createPoolTitleFormatter } from './pool-titles.js';
import { isStuck } from './stuck-drains.js';
import { counted } from './summarize.js';

/** The states of a pool, in the order in which they are printed: the most urgent comes first. */
const states = ['stopped', 'waiting', 'paused', 'updating'] as const;

interface Headline {
  readonly state: (typeof states)[number];
  readonly cause: string;
}

const maxNamesInHeadline = 3;

/**
 * Formats a headline for each unfinished pool.
 *
 * @example 'reboot: stopped. Deployment default/web crashes on updated node metal-1.'
 */
export function headlineBlocks(pools: readonly ReportedPool[]): readonly Block[] {
  const titleOf = createPoolTitleFormatter(pools);
  const lines = pools
    .filter(isUnfinished)
    .map((pool) => ({ pool, ...describePool(pool) }))
    .toSorted((a, b) => states.indexOf(a.state) - states.indexOf(b.state))
    .map(({ pool, state, cause }) => `${titleOf(pool)}: ${state}. ${asSentence(cause, pool)}`);
  return lines.length === 0 ? [] : [lines];
}

/**
 * Whether the rollout cannot continue because of a confirmed failure, or because of something else
 * that needs manual action.
 */
export const isStopped = (pool: ReportedPool): boolean => describePool(pool).state === 'stopped';

function isUnfinished({ report }: ReportedPool): boolean {
  if (report.isComplete) return false;
  return report.isRolling === true || report.poolStatus.state !== 'done';
}

/** Chooses the most important fact about a pool. The cases are in order of priority. */
function describePool(pool: ReportedPool): Headline {
  const { poolStatus } = pool.report;
  const { blocker, needsPerson } = poolStatus;
  const isMoving = poolStatus.state === 'rolling';

  const failure = findFailure(poolStatus, (name) => findNode(pool, name)?.blocker);
  if (failure !== undefined && stopsForFailures(pool)) return describeFailure(pool, failure);

  if (needsPerson !== undefined) {
    const cause = describeManualAction(pool, needsPerson);
    if (isMoving) return { state: 'updating', cause: `${cause}, which needs manual action` };
    return { state: 'stopped', cause };
  }

  if (failure !== undefined) {
    return { state: isMoving ? 'updating' : 'waiting', cause: shortCause(failure) };
  }

  const silent = pool.report.nodes.find(({ waitsFor }) => waitsFor === 'UPDATE_SILENT');
  if (silent !== undefined) return { state: 'waiting', cause: silent.blocker.cause };
  if (blocker?.code === 'PAUSED') return { state: 'paused', cause: describeProgress(pool) };
  if (pool.absence !== undefined) return { state: 'waiting', cause: pool.absence.summary };
  if (isMoving) return describeMovingPool(pool);
  return { state: 'waiting', cause: describeWait(pool) };
}

/**
 * Whether an unhealthy node stops the pool. Only `roll` and this project's controller stop for one,
 * while Gardener's machine-controller-manager continues.
 */
function stopsForFailures({ orchestration, report, unseenProgram }: ReportedPool): boolean {
  const hasOurController =
    orchestration !== 'Unknown' && report.leader !== 'machine-controller-manager';
  return hasOurController || unseenProgram === 'roll';
}

/** Describes a pool with a confirmed failure. It counts as stopped until a fix is under way. */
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
  if (workload === undefined) return { state, cause };
  return { state, cause: `the other nodes follow once ${workload} runs on an updated node again` };
}

/**
 * Finds a node whose update could end the stop, but is blocked. That is the node on which the
 * workload failed, if it has its own reason not to start, or else a node whose drain is stuck.
 */
function findBlockedFix(pool: ReportedPool, { code, action }: Blocker): NodeReport | undefined {
  if (action?.workload !== undefined) {
    const affected = findNode(pool, action.node);
    const expectedWaits = [code, 'SET_ASIDE', 'SLOT'];
    if (affected?.phase === 'Candidate' && !expectedWaits.includes(affected.waitsFor)) {
      return affected;
    }
  }
  return pool.report.nodes.find((node) => isUnderWay(node) && isStuck(node));
}

/** Says why the pool needs manual action. */
function describeManualAction(
  { report }: ReportedPool,
  need: NonNullable<PoolStatus['needsPerson']>,
): string {
  // The pool's blocker only counts or names its failed updates. Their nodes say what went wrong.
  const failed = report.poolStatus.nodes.filter(
    ({ reason }) => reason === 'FAILED' || reason === 'OVERDUE',
  );
  if (failed.length > 0 && need.action?.type === 'retry') return describeFailedUpdates(failed);

  const cause = shortCause(need);
  if (need.node === undefined || cause.includes(need.node)) return cause;
  return `on ${need.node}, ${cause}`;
}

/**
 * Names the failed nodes, with the agent's message if they all have the same one.
 *
 * @example 'the update of os-1 failed: disk full'
 */
function describeFailedUpdates(failed: PoolStatus['nodes']): string {
  const names = failed.map(({ name }) => name);
  const summary = `the update of ${listed(names, maxNamesInHeadline)} failed`;

  const messages = new Set(failed.map(({ detail }) => detail?.trim()));
  const [message] = messages;
  return message && messages.size === 1 ? `${summary}: ${cutShort(message)}` : summary;
}

/**
 * Describes a pool that the planner calls rolling. The planner also does so while a drain is
 * refused or a node's health is in doubt, which the headline calls waiting.
 */
function describeMovingPool(pool: ReportedPool): Headline {
  const underWay = pool.report.nodes.filter(isUnderWay);

  const awaitedPod = describeAwaitedPod(pool, underWay);
  if (awaitedPod !== undefined) return { state: 'waiting', cause: awaitedPod };

  const [first] = underWay;
  if (first !== undefined && underWay.every(isStuck)) {
    return {
      state: 'waiting',
      cause: `the drain of ${first.node} is held up by ${shortCause(first.blocker)}`,
    };
  }

  const { blocker } = pool.report.poolStatus;
  const waitsForHealth = blocker !== undefined && isAboutHealth(blocker);
  if (waitsForHealth && stopsForFailures(pool)) {
    return { state: 'waiting', cause: shortCause(blocker) };
  }
  return { state: 'updating', cause: describeProgress(pool) };
}

/**
 * Describes a pod that fails on an updated node, and so keeps a PodDisruptionBudget from allowing
 * the next drain.
 *
 * @example 'on updated node a, pod lab/web-a is crash-looping'
 */
function describeAwaitedPod(
  { report }: ReportedPool,
  underWay: readonly NodeReport[],
): string | undefined {
  for (const { node, isUpdated, podProblems = [] } of report.nodes) {
    if (!isUpdated) continue;

    const problem = podProblems.find((podProblem) =>
      underWay.some(({ blocker }) => blocker.about?.podProblems?.includes(podProblem)),
    );
    if (problem !== undefined) return `on updated node ${node}, ${problem}`;
  }
  return undefined;
}

/** A blocker's code may be unknown here, so the table is read with any string. */
const knownCodes: Readonly<Record<string, (typeof blockerCodes)[keyof typeof blockerCodes]>> =
  blockerCodes;

/** Whether the pool waits for its updated nodes to prove healthy. */
const isAboutHealth = ({ code }: Blocker): boolean =>
  code === 'CANARY_TRIAL' || knownCodes[code]?.traits?.includes('proof') === true;

/** The causes of these codes make no sense without their nodes, so the headline rewords them. */
const phrasesByCode: Readonly<Record<string, string>> = {
  MANUAL: 'not selected yet',
  SELECTION: 'not selected yet',
  HELD: 'held',
  START: 'about to be marked for the update',
};

/** Matches a cause about a node that it does not name: "the node is unreachable, and ...". */
const unnamedNode = /\b(the|its) (node|agent|kubelet)\b/;

/**
 * Says what a pool waits for. If nothing blocks the pool as a whole, its blocker is that of the
 * first waiting node, so the headline adds the nodes to which the blocker applies.
 *
 * @example 'gpu-1, gpu-2 are not selected yet'
 */
function describeWait(pool: ReportedPool): string {
  const { nodes, poolStatus } = pool.report;

  // A pool whose strategy is unknown has no blocker while its nodes wait to be selected.
  const blocker =
    poolStatus.blocker ?? nodes.find(({ waitsFor }) => waitsFor === 'SELECTION')?.blocker;
  if (blocker === undefined) return describeProgress(pool);
  if (blocker.code === 'SOAKING') return describeSoak(pool, blocker);

  const cause = shortCause(blocker);
  const waiting = nodes.filter(({ isUpdated }) => !isUpdated);
  const affected = waiting.filter((node) => shortCause(node.blocker) === cause);
  const [first] = affected;
  if (first === undefined) return cause;

  const phrase = phrasesByCode[blocker.code];
  if (phrase !== undefined) return `${nodesAre(affected)} ${phrase}`;

  const isAboutSomeNodes = affected.length < waiting.length || unnamedNode.test(cause);
  const needsNames = isAboutSomeNodes && !cause.includes(displayName(first));
  return needsNames ? `${cause} (${listNodeNames(affected)})` : cause;
}

/**
 * Describes a soak, and the first pod problem on its canaries. The soak continues until a failure
 * is confirmed, so its own cause may not mention the problem.
 */
function describeSoak({ report }: ReportedPool, soak: Blocker): string {
  const cause = shortCause(soak);
  const canaries = report.nodes.filter(({ node }) => soak.about?.nodes?.includes(node));

  const [problem] = canaries.flatMap(({ podProblems = [] }) => podProblems);
  if (problem === undefined || cause.includes(problem)) return cause;
  return `${cause}, and ${problem} there`;
}

/**
 * Counts the updated nodes, and names those that are being updated or set aside.
 *
 * @example '0 of 3 nodes are updated, and os-1 is being updated'
 */
function describeProgress({ report, total }: ReportedPool): string {
  const updated = `${report.updated} of ${counted(total, 'node')} ${isOrAre(report.updated)} updated`;

  const underWay = report.nodes.filter((node) => isUnderWay(node) && node.waitsFor !== 'SET_ASIDE');
  if (underWay.length > 0) return `${updated}, and ${nodesAre(underWay)} being updated`;

  const setAside = report.nodes.filter(({ waitsFor }) => waitsFor === 'SET_ASIDE');
  if (setAside.length > 0) return `${updated}, and ${nodesAre(setAside)} set aside`;
  return updated;
}

/** Matches "the" in "the update of os-1 failed", but not "os-1" or "maxUnavailable". */
const lowerCaseWord = /^[a-z]+$/;

/** Adds a capital letter and a period. The name of a node or a field keeps its case. */
function asSentence(cause: string, pool: ReportedPool): string {
  const [firstWord = ''] = cause.split(/[ ,:]/);
  const isOrdinaryWord = lowerCaseWord.test(firstWord) && findNode(pool, firstWord) === undefined;
  const sentence = isOrdinaryWord ? cause.charAt(0).toUpperCase() + cause.slice(1) : cause;
  return sentence.endsWith('.') ? sentence : `${sentence}.`;
}

/** Whether the node's update has begun and has not failed. */
function isUnderWay({ phase, waitsFor }: NodeReport): boolean {
  if (phase === 'Failed') return false;
  return phase === 'Selected' ? waitsFor !== 'HELD_BY_POD' : holdsSlot(phase);
}

const findNode = ({ report }: ReportedPool, name: string | undefined): NodeReport | undefined =>
  report.nodes.find((node) => nodeNameOf(node) === name);

const nodesAre = (nodes: readonly NodeReport[]): string =>
  `${listNodeNames(nodes)} ${isOrAre(nodes.length)}`;

const listNodeNames = (nodes: readonly NodeReport[]): string =>
  listed(nodes.map(displayName), maxNamesInHeadline);

const isOrAre = (count: number): string => (count === 1 ? 'is' : 'are');
