import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { RolloutNode } from '../../../src/core/node.js';
import type { Starts } from '../../../src/core/outcome.js';
import type { Stall } from '../../../src/core/record/stall.js';
import { observeActivity } from '../../../src/core/status/activity.js';
import { createStatusLine } from '../../../src/core/status/lines.js';
import { judgePool, type PoolStatus } from '../../../src/core/status/status.js';
import { classifyWait, type StatusInput } from '../../../src/core/status/wait.js';
import type { RolloutContext } from '../../../src/core/types.js';
import { holdAnnotation } from '../../../src/node/hold.js';
import { blocked, type Blocker } from '../../../src/objects/blocker.js';
import { minute } from '../../../src/objects/time.js';
import { member, minutesAgo, now, progressWith, readyPod } from '../start-builders.js';
import { rolloutIn } from '../steps/update-builders.js';

/** A pool with the one node `a`, which by default waits for a slot. */
interface Pool {
  readonly rule: string;
  readonly node?: RolloutNode;
  readonly reason?: Blocker;
  readonly driverBlocker?: Blocker;
  readonly input?: Partial<StatusInput>;
  readonly starts?: Partial<Starts>;
  readonly stall?: Stall;
  readonly rollout?: Partial<RolloutContext>;
}

function build({ node = member('a', 'waiting'), reason = blocked('SLOT', 'next'), ...pool }: Pool) {
  const rollout: RolloutContext = {
    ...rolloutIn({ node: {}, pods: [readyPod('a')] }),
    now,
    nodes: [node],
    record: { templateHash: 'v2', selected: {}, stall: pool.stall },
    targets: () => ({}),
    ...pool.rollout,
  };
  const starts = { unreleasedSlots: new Map(), skipped: new Map(), ...pool.starts } as Starts;
  const lines = [createStatusLine(node, () => reason, pool.driverBlocker)];
  return { rollout, input: { lines, selectionBlocker: undefined, starts, ...pool.input } };
}

const done = member('a', 'done');
const updating = member('a', 'updating', { facts: { phase: 'Updating' } });
const held = member('a', 'waiting', { annotations: { [holdAnnotation]: '{}' } });
const drainingWithDelay = (minutesLeft: number) =>
  member('a', 'updating', {
    annotations: { [marks.drainNotBefore]: minutesAgo(-minutesLeft) },
    facts: { phase: 'Draining', target: 'v2' },
  });
const inTime = blocked('AGENT', 'updating', { until: minutesAgo(-5) });
const delay = blocked('LEAVING_LOAD_BALANCERS', 'leaving');
const soaking = blocked('SOAKING', 'soaking');
const noReport = blocked('NO_REPORT', 'silent');
const waitedFor = (minutes: number): Stall => ({ at: now, waited: minutes * minute });

describe('the wait of a pool', () => {
  it.each<Pool & { is: string | undefined }>([
    { rule: 'is absent once every node is done', node: done, is: undefined },
    {
      rule: 'is unplanned for a cleanup',
      node: done,
      input: { pendingCleanup: noReport },
      is: 'unplanned',
    },
    { rule: 'is an update within its timeout', node: updating, reason: inTime, is: 'updating' },
    {
      rule: 'is unplanned once the timeout has passed',
      node: updating,
      reason: blocked('AGENT', 'updating'),
      is: 'unplanned',
    },
    { rule: 'is planned during a delay', node: drainingWithDelay(1), reason: delay, is: 'planned' },
    { rule: 'is unplanned after it', node: drainingWithDelay(0), reason: delay, is: 'unplanned' },
    { rule: 'is unplanned while a node is due', is: 'unplanned' },
    { rule: 'is planned if the driver says so', input: { isPlanned: true }, is: 'planned' },
    {
      rule: 'is unplanned for a silent agent, even in a paused pool',
      driverBlocker: noReport,
      rollout: { isPaused: true },
      is: 'unplanned',
    },
    { rule: 'is planned if that node is held', node: held, driverBlocker: noReport, is: 'planned' },
    {
      rule: 'is planned outside the window',
      input: { selectionBlocker: blocked('WINDOW_CLOSED', 'closed') },
      is: 'planned',
    },
    {
      rule: 'goes by the nodes if the pool only refers to them',
      input: { selectionBlocker: blocked('MANUAL', 'manual') },
      is: 'unplanned',
    },
    { rule: 'is planned during a soak', starts: { blocker: soaking }, is: 'planned' },
    {
      rule: 'is unplanned during a soak that has started over',
      starts: { blocker: soaking, progress: progressWith({ restartedBy: 'a' }) },
      is: 'unplanned',
    },
    {
      rule: 'is planned while other hosts have time to ask',
      reason: blocked('BUDGET_IN_USE', 'used', { shownAs: 'ASKING' }),
      is: 'planned',
    },
    { rule: 'is unplanned for a budget', reason: blocked('BUDGET_IN_USE', 'x'), is: 'unplanned' },
  ])('$rule', (pool) => {
    const { rollout, input } = build(pool);
    const openLines = input.lines.filter(({ state }) => state !== 'done');
    expect(classifyWait(rollout, input, openLines, undefined)?.is).toBe(pool.is);
  });
});

describe('a pool', () => {
  it.each<Pool & { state: PoolStatus['state']; blocker?: string; needsPerson?: string }>([
    { rule: 'is done with its last node', node: done, state: 'done' },
    {
      rule: 'is not done during a soak',
      node: done,
      starts: { blocker: soaking },
      state: 'waiting',
      blocker: 'SOAKING',
    },
    {
      rule: 'is not done with a node that the driver blocks',
      node: done,
      driverBlocker: noReport,
      state: 'waiting',
    },
    { rule: 'rolls during an update', node: updating, reason: inTime, state: 'rolling' },
    { rule: 'rolls as soon as a node starts', input: { starting: ['a'] }, state: 'rolling' },
    { rule: 'is held by a hold on its last node', node: held, state: 'held' },
    { rule: 'is held by a pause', rollout: { isPaused: true }, state: 'held' },
    {
      rule: 'is held until a user selects a node',
      node: member('a', 'waiting', { facts: { phase: 'Candidate', selection: 'by-user' } }),
      state: 'held',
    },
    { rule: 'waits for 59 minutes', stall: waitedFor(59), state: 'waiting' },
    { rule: 'stops after an hour', stall: waitedFor(60), state: 'stopped', needsPerson: 'SLOT' },
    {
      rule: 'stops after an hour although a node is being updated',
      node: updating,
      stall: waitedFor(60),
      state: 'stopped',
      needsPerson: 'SLOT',
    },
    {
      rule: 'stops at once for a failed node',
      node: member('a', 'failed'),
      reason: blocked('FAILED', 'no'),
      state: 'stopped',
      needsPerson: 'FAILED',
    },
    {
      rule: 'stops at once for an urgent obstacle of a waiting node',
      rollout: { obstacleOf: () => blocked('HOST_ERROR', 'no') },
      state: 'stopped',
      needsPerson: 'HOST_ERROR',
    },
    {
      rule: 'has the reason of its next node if it selects nothing',
      input: { selectionBlocker: blocked('NOTHING_TO_SELECT', 'none') },
      state: 'waiting',
      blocker: 'SLOT',
    },
    {
      rule: 'names a reboot that is refused instead of its limit',
      node: member('a', 'updating', { annotations: { [marks.reboot]: 'asked' } }),
      reason: blocked('CONTROL_PLANE', 'quorum'),
      input: { selectionBlocker: blocked('NO_FREE_SLOT', 'full') },
      state: 'rolling',
      blocker: 'CONTROL_PLANE',
    },
  ])('$rule', (pool) => {
    const { rollout, input } = build(pool);
    const { state, blocker, needsPerson } = judgePool(rollout, input).status();
    expect({ state, blocker: blocker?.code, needsPerson: needsPerson?.code }).toEqual({
      state: pool.state,
      blocker: pool.blocker,
      needsPerson: pool.needsPerson,
    });
  });

  it('is planned again when it would be stuck', () => {
    const { rollout, input } = build({ rule: '', stall: waitedFor(50) });
    expect(judgePool(rollout, input).requeueAt).toBe(Date.parse(minutesAgo(-10)));
  });

  it('names the node on which it is stuck, and no longer advises to wait', () => {
    const reason = blocked('NO_FREE_SLOT', 'full', { shownAs: 'QUEUED' });
    const { rollout, input } = build({ rule: '', reason, stall: waitedFor(60) });
    expect(judgePool(rollout, input).status().needsPerson).toEqual({
      node: 'a',
      code: 'NO_FREE_SLOT',
      cause: 'on a, full; the pool has made no progress for an hour or more',
      help: "check that the pool's program is running, and its log",
      detail: expect.any(String),
    });
  });
});

describe('an unhealthy node', () => {
  it.each([
    {
      rule: "has the code of the pool's blocker if that names it",
      named: 'a',
      code: 'CANARY_UNHEALTHY',
    },
    { rule: 'has a code of its own otherwise', named: 'b', code: 'PODS_NOT_STARTING' },
  ])('$rule', ({ rule, named, code }) => {
    const blocker = blocked('CANARY_UNHEALTHY', 'no', { action: { type: 'inspect', node: named } });
    const starts = { blocker, progress: progressWith({ ill: { a: now } }) };
    const { rollout, input } = build({ rule, node: done, starts });
    expect(judgePool(rollout, input).status().nodes).toMatchObject([{ reason: code, isIll: true }]);
  });
});

describe('progress', () => {
  const draining = member('a', 'updating', { facts: { runsOldVersion: true } });
  const drained = (minutes: number) =>
    member('a', 'updating', { annotations: { [marks.readySince]: minutesAgo(minutes) } });
  const setAside = (minutes: number) => ({
    setAside: new Map([['z', { as: 'gone' as const, at: minutesAgo(minutes) }]]),
  });
  const stall = { ...waitedFor(0), pods: { a: 0 } };

  it.each<Pool & { at?: string; pods?: object }>([
    { rule: 'is absent while a node only waits' },
    { rule: 'counts the pods of a draining node', node: draining, pods: { a: 1 } },
    { rule: 'keeps a lower count of an earlier drain', node: draining, stall, pods: { a: 0 } },
    { rule: 'keeps the count of a node that was given back', stall, pods: { a: 0 } },
    { rule: 'includes the end of a drain', node: drained(3), at: minutesAgo(3) },
    { rule: 'allows for a clock that is five minutes ahead', node: drained(-5), at: now },
    { rule: 'ignores a later time', node: drained(-6) },
    { rule: "includes a user's decision", rollout: setAside(3), at: minutesAgo(3) },
    { rule: 'ignores a decision in the future', rollout: setAside(-1) },
  ])('$rule', (pool) => {
    const { rollout, input } = build(pool);
    const { progressAt, pods } = observeActivity(rollout, input, { is: 'planned' });
    expect({ progressAt, pods }).toEqual({
      progressAt: pool.at === undefined ? 0 : Date.parse(pool.at),
      pods: pool.pods,
    });
  });
});
