// Computes the one status of a pool, from which reports, conditions, metrics and Events are all
// derived. It also advances the stall clock: how long the pool has waited without progress.
import type { Phase } from '@gardener-inplace/node-state';
import type { Blocker } from '../../objects/blocker.js';
import { countWhere, lazy } from '../../objects/helpers.js';
import { rebootRequest } from '../gates/control-plane.js';
import { isAboutHealth } from '../gates/policy.js';
import { buildWayBack } from '../gates/way-back.js';
import type { WayBack } from '../outcome.js';
import { takesNoSlot } from '../record/set-aside.js';
import { followStall, type StallClock, stuckMilliseconds } from '../record/stall.js';
import type { RolloutContext } from '../types.js';
import { observeActivity } from './activity.js';
import { createBlockerEvidence } from './evidence.js';
import type { StatusLine } from './lines.js';
import { findManualAction } from './manual-action.js';
import { nodeReasons } from './node-reasons.js';
import { classifyWait, isAboutNodes, type PoolWait, type StatusInput } from './wait.js';

/** The state of a pool. It has the same meaning for every kind of pool. */
export interface PoolStatus {
  /**
   * `done`: every node is updated and has passed all checks, or is set aside. `rolling`: nodes are
   * being updated. `waiting`: nothing runs, but that may change by itself. `held`: only a pause,
   * holds or a user's selection are left. `stopped`: it needs manual action, and nothing moves.
   */
  readonly state: 'done' | 'rolling' | 'waiting' | 'held' | 'stopped';
  /** Why no further node starts, or why the pool is not done although none is left to start. */
  readonly blocker: Blocker | undefined;
  /**
   * What needs manual action: a failure or an invalid pool at once, a workload that fails on
   * updated nodes after ten minutes, an unplanned wait once the pool has made no progress for an
   * hour, and a pod that has held its node for six hours. No decision depends on it. It has a
   * `node` if it is about one.
   */
  readonly needsPerson: (Blocker & { readonly node?: string }) | undefined;
  /** Only while an application fails on updated nodes, or a cordon of its way back is left. */
  readonly wayBack?: WayBack;
  /** How many `nodes` there are, and how many of them are `done`, `updating` and `failed`. */
  readonly counts: {
    readonly nodes: number;
    readonly updated: number;
    readonly updating: number;
    readonly failed: number;
  };
  /** Includes nodes that were lost. One that is set aside unfinished is `waiting`. */
  readonly nodes: readonly {
    readonly name: string;
    /** `Failed` also if the node is overdue, or has been degraded or lost for too long. */
    readonly phase: Phase;
    readonly state: 'waiting' | 'updating' | 'failed' | 'done';
    /** Why it failed. */
    readonly detail?: string;
    /**
     * The code, as users are shown it, of why it has failed, is unhealthy or is unavailable. Absent
     * for a node that only waits, and in a pool that is done. Of the nodes that have not failed and
     * are not unhealthy, at most 100 have it.
     */
    readonly reason?: Blocker['code'];
    /** It has been unhealthy since its update, so no other node starts. */
    readonly isIll?: boolean;
  }[];
}

/** What `judgePool` concludes about a pool. */
export interface PoolJudgment {
  /** Whether every node is done or set aside, and the pool has nothing else to wait for. */
  readonly isComplete: boolean;
  /** The clock of the pool's wait, for the driver to store. */
  readonly clock: StallClock;
  /**
   * When the pool will be stuck or its clock has to be stored, in milliseconds since the epoch.
   * Infinity means never.
   */
  readonly requeueAt: number;
  /** Computes the status when it is first called. */
  readonly status: () => PoolStatus;
}

/** What every plan finds out about a pool, whether or not it is asked for the status. */
interface PoolFacts {
  readonly input: StatusInput;
  /** The driver's lines with their final states. */
  readonly lines: readonly StatusLine[];
  /** The nodes that are not done and not set aside. */
  readonly openLines: readonly StatusLine[];
  /** What the updated nodes still have to prove. */
  readonly healthBlocker: Blocker | undefined;
  readonly isComplete: boolean;
  /** Undefined if the pool has no work. */
  readonly wait: PoolWait | undefined;
  readonly clock: StallClock;
}

export function judgePool(rollout: RolloutContext, input: StatusInput): PoolJudgment {
  const facts = observePool(rollout, input);
  return {
    isComplete: facts.isComplete,
    clock: facts.clock,
    requeueAt: findRequeueTime(rollout, facts),
    status: lazy(() => buildStatus(rollout, facts)),
  };
}

function observePool(rollout: RolloutContext, input: StatusInput): PoolFacts {
  const { setAside, driver, record, now } = rollout;
  const lines = withFinalStates(rollout, input);
  const openLines = lines.filter(
    ({ state, name }) => state !== 'done' && !takesNoSlot(setAside, name),
  );

  const policyBlocker = input.starts?.blocker;
  const healthBlocker = isAboutHealth(policyBlocker) ? policyBlocker : undefined;
  const remainingBlocker = healthBlocker ?? input.completionBlocker ?? driver.unreadable;
  const isComplete = openLines.length === 0 && remainingBlocker === undefined;

  const wait = classifyWait(rollout, input, openLines, healthBlocker);
  const activity = wait === undefined ? undefined : observeActivity(rollout, input, wait);
  const clock = followStall(record?.stall, activity, now);
  return { input, lines, openLines, healthBlocker, isComplete, wait, clock };
}

/** Corrects the state of the nodes that start now, are set aside, or are degraded or lost. */
function withFinalStates(
  { setAside }: RolloutContext,
  { lines, starts, starting = [] }: StatusInput,
): readonly StatusLine[] {
  const corrections = setAside.size + starting.length + (starts?.unreleasedSlots.size ?? 0);
  if (corrections === 0) return lines;

  const startingNodes = new Set(starting);
  return lines.map((line) => {
    if (startingNodes.has(line.name)) return { ...line, state: 'updating', isStarting: true };
    if (line.state !== 'done' && takesNoSlot(setAside, line.name)) {
      return { ...line, state: 'waiting' };
    }

    const slot = starts?.unreleasedSlots.get(line.name);
    if (slot === undefined) return line;
    return { ...line, state: slot.isFailed ? 'failed' : 'updating' };
  });
}

/** Returns when the pool will be stuck or its clock has to be stored. Infinity means never. */
function findRequeueTime({ now }: RolloutContext, { wait, clock }: PoolFacts): number {
  // A clock that is due already is stored with this plan.
  const storeAt = clock.isDue ? Infinity : (clock.dueAt ?? Infinity);
  if (wait?.is !== 'unplanned' || hasWaitedTooLong(clock)) return storeAt;

  const stuckAt = Date.parse(now) + stuckMilliseconds - waitedMilliseconds(clock);
  return Math.min(stuckAt, storeAt);
}

function hasWaitedTooLong(clock: StallClock): boolean {
  return waitedMilliseconds(clock) >= stuckMilliseconds;
}

function waitedMilliseconds({ stall }: StallClock): number {
  return stall?.waited ?? 0;
}

function buildStatus(rollout: RolloutContext, facts: PoolFacts): PoolStatus {
  const { input, lines, openLines } = facts;
  const explainLine = createLineExplainer(rollout);

  const needsPerson = findManualAction(rollout, {
    input,
    openLines,
    stuckOn: whyStuck(facts),
    describeLine: (line) => withNodeInText(explainLine(line), line.name),
  });
  const nodes = describeNodes(rollout, facts);
  const blocker = choosePoolBlocker(rollout, facts, explainLine);
  const counts = countNodes(lines);
  const wayBack = buildWayBack(rollout.nodes, input.starts?.wayBack);

  return {
    state: decidePoolState(rollout, facts, { needsPerson, counts }),
    blocker,
    needsPerson,
    ...(wayBack && { wayBack }),
    counts,
    nodes,
  };
}

/** Returns a function that gives the reason of a node, with what the objects show about it. */
function createLineExplainer({ cluster, podsOn }: RolloutContext): (line: StatusLine) => Blocker {
  const { addEvidence } = createBlockerEvidence(cluster);
  return ({ reason, member }) => {
    if (member === undefined) return reason();
    return addEvidence(reason(), { node: member.node, pods: podsOn(member.name) });
  };
}

/** Returns the cause of an unplanned wait that has lasted too long. */
function whyStuck({ wait, clock }: PoolFacts): StatusLine | Blocker | undefined {
  return wait?.is === 'unplanned' && hasWaitedTooLong(clock) ? wait.cause : undefined;
}

function describeNodes(
  rollout: RolloutContext,
  { input, lines, isComplete }: PoolFacts,
): PoolStatus['nodes'] {
  const reasons = isComplete ? undefined : nodeReasons(rollout, input.starts, lines);
  return lines.map(({ name, phase, state, reason }) => {
    if (state !== 'failed') return { name, phase, state, ...reasons?.get(name) };

    const failure = reason();
    return { name, phase: 'Failed', state, detail: failure.cause, reason: failure.code };
  });
}

/** Says why no further node starts, or why the pool is not done although none is left to start. */
function choosePoolBlocker(
  { driver }: RolloutContext,
  { input, openLines, healthBlocker }: PoolFacts,
  explainLine: (line: StatusLine) => Blocker,
): Blocker | undefined {
  const nextLine = findNextInLine(openLines);
  if (nextLine === undefined) return driver.unreadable ?? healthBlocker ?? input.completionBlocker;

  // No free slot would help while a node waits for the control plane to agree to its reboot.
  const awaitingReboot = openLines.find(awaitsRebootPermission);
  if (awaitingReboot !== undefined) return awaitingReboot.reason();

  const { selectionBlocker } = input;
  return isAboutNodes(selectionBlocker) ? explainLine(nextLine) : selectionBlocker;
}

/** Chooses the node whose reason is shown as the pool's if each node has a reason of its own. */
function findNextInLine(openLines: readonly StatusLine[]): StatusLine | undefined {
  for (const phase of ['Selected', 'Candidate', 'Failed']) {
    const line = openLines.find((each) => each.phase === phase);
    if (line !== undefined) return line;
  }
  return openLines[0];
}

function awaitsRebootPermission({ member, reason }: StatusLine): boolean {
  if (member === undefined || rebootRequest(member) === undefined) return false;
  return ['CONTROL_PLANE', 'TWO_ETCD_MEMBERS'].includes(reason().code);
}

function countNodes(lines: readonly StatusLine[]): PoolStatus['counts'] {
  return {
    nodes: lines.length,
    updated: countWhere(lines, ({ state }) => state === 'done'),
    updating: countWhere(lines, ({ state }) => state === 'updating'),
    failed: countWhere(lines, ({ state }) => state === 'failed'),
  };
}

function decidePoolState(
  { driver }: RolloutContext,
  facts: PoolFacts,
  { needsPerson, counts }: Pick<PoolStatus, 'needsPerson' | 'counts'>,
): PoolStatus['state'] {
  const { isComplete, wait } = facts;
  if (isComplete && needsPerson === undefined) return 'done';

  // A pool that needs manual action is still `rolling` while its other nodes go on.
  const canMakeProgress = whyStuck(facts) === undefined && driver.unreadable === undefined;
  if (counts.updating > 0 && canMakeProgress) return 'rolling';
  if (needsPerson !== undefined) return 'stopped';

  return wait?.is === 'planned' && wait.isUpToUsers ? 'held' : 'waiting';
}

/** Names the nodes that are not done. In a pool that is done, they are set aside. */
export function listUnfinishedNodes({ nodes }: PoolStatus): readonly string[] {
  return nodes.filter(({ state }) => state !== 'done').map(({ name }) => name);
}

/** Names the node in a blocker's text unless it is named already. Most reasons of a node do not. */
export function withNodeInText(blocker: Blocker, node: string | undefined): Blocker {
  if (!node) return blocker;

  const words = blocker.cause.split(/[\s,;:()]+/);
  if (words.includes(node)) return blocker;

  const prefix = `on ${node}, `;
  const named = { ...blocker, cause: prefix + blocker.cause, detail: prefix + blocker.detail };
  if (blocker.about?.summary === undefined) return named;
  return { ...named, about: { ...blocker.about, summary: prefix + blocker.about.summary } };
}
