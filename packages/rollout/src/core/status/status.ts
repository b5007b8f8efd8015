// The one status of a pool. Reports, conditions, metrics and Events are projections of it.
import type { Phase } from '@gardener-inplace/node-state';
import { type Blocker, createBlocker, hasTrait } from '../../objects/blocker.js';
import { countWhere, lazy } from '../../objects/helpers.js';
import { awaitedAgreement, rebootRequest } from '../gates/control-plane.js';
import { isAboutHealth } from '../gates/policy.js';
import { buildWayBack } from '../gates/way-back.js';
import type { WayBack } from '../outcome.js';
import { isLeftOut } from '../record/set-aside.js';
import { followStall, stuckMilliseconds } from '../record/stall.js';
import type { RolloutContext } from '../types.js';
import { createBlockerEvidence } from './evidence.js';
import { nodeReasons } from './node-reasons.js';
import {
  observeActivity,
  isAboutNodes,
  type Line,
  type StatusInput,
  classifyWait,
} from './wait.js';

/** The state of a pool. It has the same meaning for every kind of pool. */
export interface PoolStatus {
  /**
   * `done`: every node is updated and has passed all checks. `rolling`: nodes are being updated.
   * `waiting`: nothing runs, but that may change by itself. `held`: only a pause, holds or a
   * user's selection are left. `stopped`: it needs manual action, and nothing moves.
   */
  readonly state: 'done' | 'rolling' | 'waiting' | 'held' | 'stopped';
  /** Why no further node starts, or why the pool is not done although none is left to start. */
  readonly blocker: Blocker | undefined;
  /**
   * What needs manual action: a failure or an invalid pool at once, a workload that fails on
   * updated nodes after ten minutes, and an unplanned wait once the pool has made no progress for
   * an hour. No decision depends on it. It has a `node` if it is about one.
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

/** The status, and the clock to store. The status is computed when it is asked for. */
export function judgePool(rollout: RolloutContext, input: StatusInput) {
  const lines = withStates(rollout, input);
  const open = lines.filter(
    ({ state, name }) => state !== 'done' && !isLeftOut(rollout.setAside, name),
  );
  const proof = isAboutHealth(input.starts?.blocker) ? input.starts?.blocker : undefined;
  const isComplete =
    open.length === 0 && (proof ?? input.unfinished ?? rollout.driver.unreadable) === undefined;
  const wait = classifyWait(rollout, input, open, proof);
  const clock = followStall(
    rollout.record?.stall,
    wait && observeActivity(rollout, input, wait),
    rollout.now,
  );
  const waited = wait?.is === 'unplanned' ? (clock.stall?.waited ?? 0) : undefined;

  function status(): PoolStatus {
    const { explained } = createBlockerEvidence(rollout.cluster);
    const explainLine = ({ reason, member }: Line): Blocker =>
      member === undefined
        ? reason()
        : explained(reason(), { node: member.node, pods: rollout.podsOn(member.name) });
    const named = (line: Line): Blocker =>
      withNodeField(withNode(explainLine(line), line.name), line.name);
    const urgent = urgentCause(rollout, input, open, named);
    const cause = wait?.is === 'unplanned' && waited! >= stuckMilliseconds ? wait.cause : undefined;
    const stuck = cause && ('reason' in cause ? named(cause) : cause);
    const problem = urgent ?? (stuck && { ...stuck, ...asStuck(stuck) });
    const needsPerson = problem && withNodeField(withoutShownAs(problem), problem.action?.node);
    const reasons = isComplete ? undefined : nodeReasons(rollout, input.starts, lines);
    const nodes = lines.map(({ name, phase, state, reason }) => {
      if (state !== 'failed') return { name, phase, state, ...reasons?.get(name) };
      const { code, cause: detail } = reason();
      return { name, phase: 'Failed' as const, state, detail, reason: code };
    });
    const count = (wanted: Line['state']): number =>
      countWhere(lines, ({ state }) => state === wanted);
    const counts = {
      nodes: lines.length,
      updated: count('done'),
      updating: count('updating'),
      failed: count('failed'),
    };
    const isMoving = counts.updating > 0 && (stuck ?? rollout.driver.unreadable) === undefined;
    const poolState = (): PoolStatus['state'] => {
      if (isComplete && needsPerson === undefined) return 'done';
      if (isMoving) return 'rolling';
      if (needsPerson !== undefined) return 'stopped';
      return wait?.is === 'planned' && wait.isHeld ? 'held' : 'waiting';
    };
    const first = firstInLine(open);
    // No free slot would help while a node waits for the control plane to agree to its reboot.
    const awaitingReboot = open.find(
      ({ member, reason }) =>
        member &&
        rebootRequest(member) !== undefined &&
        ['CONTROL_PLANE', 'TWO_ETCD_MEMBERS'].includes(reason().code),
    );
    const whyNoneStarts = (): Blocker | undefined => {
      if (!isAboutNodes(input.stop)) return input.stop;
      return first === undefined ? proof : explainLine(first);
    };
    const startBlocker = awaitingReboot?.reason() ?? whyNoneStarts();
    const blocker =
      open.length === 0 ? (rollout.driver.unreadable ?? proof ?? input.unfinished) : startBlocker;
    const wayBack = buildWayBack(rollout.nodes, input.starts?.wayBack);
    return {
      state: poolState(),
      blocker: isComplete ? undefined : blocker,
      needsPerson,
      ...(wayBack && { wayBack }),
      counts,
      nodes,
    };
  }

  /** When the pool is stuck unless something changes, in milliseconds. */
  const stuckAt =
    waited === undefined || waited >= stuckMilliseconds
      ? Infinity
      : Date.parse(rollout.now) + stuckMilliseconds - waited;
  return {
    isComplete,
    clock,
    requeueAt: Math.min(stuckAt, clock.isDue ? Infinity : (clock.dueAt ?? Infinity)),
    status: lazy(status),
  };
}

/** Advice to wait no longer holds. */
function asStuck(blocker: Blocker): Blocker {
  const cause = `${blocker.cause}; the pool has made no progress for an hour or more`;
  const hasOwnHelp = blocker.detail !== blocker.cause;
  if (blocker.help === 'no action needed') {
    const help = "check that the pool's program is running, and its log";
    return createBlocker({ ...blocker, cause, help });
  }
  return createBlocker({ ...blocker, cause, help: hasOwnHelp ? blocker.help : undefined });
}

function withStates(
  { setAside }: RolloutContext,
  { lines, starts, starting = [] }: StatusInput,
): readonly Line[] {
  if (setAside.size + starting.length + (starts?.unreleasedSlots.size ?? 0) === 0) return lines;
  const granted = new Set(starting);
  return lines.map((line) => {
    const unreleasedSlot = starts?.unreleasedSlots.get(line.name);
    if (granted.has(line.name)) return { ...line, state: 'updating', isStarting: true };
    if (line.state !== 'done' && isLeftOut(setAside, line.name)) {
      return { ...line, state: 'waiting' };
    }
    if (unreleasedSlot === undefined) return line;
    return { ...line, state: unreleasedSlot.isFailed ? 'failed' : 'updating' };
  });
}

/** With nothing to select, a node that is not finished says why. */
const firstInLine = (open: readonly Line[]): Line | undefined =>
  ['Selected', 'Candidate', 'Failed']
    .map((wanted) => open.find(({ phase }) => phase === wanted))
    .find(Boolean) ?? open[0];

/** A failure or an invalid pool, even while other nodes go on. */
function urgentCause(
  rollout: RolloutContext,
  { stop, starts, alert }: StatusInput,
  open: readonly Line[],
  named: (line: Line) => Blocker,
) {
  const ofPool = [rollout.driver.unreadable, stop, starts?.blocker].find((each) =>
    hasTrait(each, 'urgent'),
  );
  if (ofPool !== undefined) return ofPool;
  const failed = open.find(({ state }) => state === 'failed');
  if (failed !== undefined) return named(failed);
  for (const { name, doubt, member, state } of open) {
    const obstacle =
      doubt ?? (state === 'waiting' && member ? rollout.obstacleOf(member) : undefined);
    if (obstacle !== undefined && hasTrait(obstacle, 'urgent')) {
      return withNodeField(obstacle, name);
    }
  }
  return alert ?? starts?.alert ?? awaitedAgreement(rollout, starts);
}

/** What needs manual action is not an ordinary wait. */
const withoutShownAs = ({ shownAs: _, ...blocker }: Blocker): Blocker => blocker;

/** Notes which node a blocker is about, unless that is noted already. */
const withNodeField = (
  blocker: Blocker,
  node: string | undefined,
): NonNullable<PoolStatus['needsPerson']> => (node === undefined ? blocker : { node, ...blocker });

/** Most reasons of a node do not name it. */
export const withNode = (blocker: Blocker, node: string | undefined): Blocker =>
  !node || blocker.cause.split(/[\s,;:()]+/).includes(node)
    ? blocker
    : {
        ...blocker,
        cause: `on ${node}, ${blocker.cause}`,
        detail: `on ${node}, ${blocker.detail}`,
      };
