import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import type { RolloutNode } from '../../../src/core/node.js';
import { observe } from '../../../src/core/observation.js';
import { findCurrentFaults } from '../../../src/core/observe/current-faults.js';
import type { FailedWorkload } from '../../../src/core/record/failed-workload.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import type { SetAsideNodes } from '../../../src/core/record/set-aside.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { controlPlane } from '../../support/builders.js';
import {
  crashingPod,
  member,
  type MemberTraits,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  progressWith,
  readyPod,
  startingPod,
} from '../start-builders.js';

type StoredTrack = NonNullable<RolloutProgress['tracked']>[number];
type Row<Expected> = PoolTraits & { readonly rule: string; readonly expected: Expected };

const minute = 60_000;

/** The node `a`, beside the waiting node `z`. */
const withA = (state: RolloutNode['state'], traits?: MemberTraits) => [
  member('a', state, traits),
  member('z', 'waiting'),
];
const withoutA = [member('z', 'waiting')];
const down = withA('done', { ready: false });
const degraded = withA('done', { taint: 'new' });

function updatedAgo(minutes: number, traits?: MemberTraits) {
  const { marks } = member('a', 'done');
  const success = { ...marks, reason: 'UpdateSuccessful', reasonSince: minutesAgo(minutes) };
  return withA('done', { ...traits, facts: { marks: success } });
}

const tracked = (state: StoredTrack['state'], more?: Partial<StoredTrack>) => ({
  tracked: [{ name: 'a', uid: 'a', startedAt: minutesAgo(60), state, baseline: 0, ...more }],
  baselines: [{ unready: [], node: { devices: {}, taints: [], conditions: {} } }],
});
const heldFor = (minutes: number) => tracked('worse', { since: minutesAgo(minutes) });
const setAside = (as: string) => new Map([['a', { as }]]) as SetAsideNodes;

const checks = [{ name: 'c', when: 'after', url: 'https://example.test/' }] as const;
const hooks = [{ name: 'h', url: 'https://example.test/' }];
const dueHook = [{ node: 'a', event: 'updated', since: now, due: ['h'] }] as const;
const checkResult = (isOk: boolean) => ({
  [`check/c/after/a/${minutesAgo(60)}`]: { at: now, isOk, detail: '' },
});

const observePool = ({ progress = {}, ...pool }: PoolTraits) =>
  observe(poolContext({ ...pool, progress }));

describe('the gates count a node', () => {
  it.each<Row<{ state: RolloutNode['state'] | undefined; code?: string }>>([
    {
      rule: 'as done once it is back and healthy',
      progress: tracked('updating'),
      expected: { state: 'done' },
    },
    {
      rule: 'as updating while it is degraded',
      nodes: degraded,
      progress: heldFor(29),
      expected: { state: 'updating', code: 'NODE_WORSE' },
    },
    {
      rule: 'as failed after the recovery timeout',
      nodes: degraded,
      progress: heldFor(30),
      expected: { state: 'failed', code: 'NODE_WORSE' },
    },
    {
      rule: 'as failed if a program with a shorter timeout has stored that',
      nodes: degraded,
      progress: tracked('worse', { since: minutesAgo(1), hasFailed: true }),
      expected: { state: 'failed', code: 'NODE_WORSE' },
    },
    {
      rule: 'as updating for as long as its check has no result',
      policy: { checks },
      progress: heldFor(50),
      expected: { state: 'updating', code: 'NODE_WORSE' },
    },
    {
      rule: 'as failed if its check fails after the timeout',
      policy: { checks },
      answers: checkResult(false),
      progress: heldFor(50),
      expected: { state: 'failed', code: 'NODE_WORSE' },
    },
    {
      rule: 'as done once its check passes',
      policy: { checks },
      answers: checkResult(true),
      progress: heldFor(50),
      expected: { state: 'done' },
    },
    {
      rule: 'as updating while its check waits for a hook',
      policy: { checks, hooks },
      answers: checkResult(true),
      progress: { ...heldFor(1), hooks: dueHook },
      expected: { state: 'updating', code: 'NODE_WORSE' },
    },
    {
      rule: 'as done if a check that had failed passes, whatever its hooks still have to learn',
      policy: { checks, hooks },
      answers: checkResult(true),
      progress: { ...tracked('worse', { hasFailed: true, hasFailedCheck: true }), hooks: dueHook },
      expected: { state: 'done' },
    },
    {
      rule: 'no longer if it was removed on purpose, and showed no problem',
      nodes: withoutA,
      classifyRemoval: () => 'intended',
      progress: tracked('updating'),
      expected: { state: undefined },
    },
    {
      rule: 'as lost if it was degraded when it was removed on purpose',
      nodes: withoutA,
      classifyRemoval: () => 'intended',
      progress: heldFor(1),
      expected: { state: 'updating', code: 'NODE_LOST' },
    },
    {
      rule: 'as updating if it has disappeared during its update',
      nodes: withoutA,
      progress: tracked('updating'),
      expected: { state: 'updating', code: 'NODE_LOST' },
    },
    {
      rule: 'as failed once it has been lost for the recovery timeout',
      nodes: withoutA,
      progress: tracked('lost', { since: minutesAgo(30) }),
      expected: { state: 'failed', code: 'NODE_LOST' },
    },
    {
      rule: 'no longer if it was healthy when it disappeared',
      nodes: withoutA,
      progress: tracked('back'),
      expected: { state: undefined },
    },
    {
      rule: 'as lost if it was a soaking canary, and we did not see its removal',
      nodes: withoutA,
      classifyRemoval: () => 'unseen',
      progress: { ...tracked('back'), canaries: ['a'] },
      expected: { state: 'updating', code: 'NODE_LOST' },
    },
    {
      rule: 'no longer if all other nodes are done then, as after a hibernation',
      nodes: [member('b', 'done')],
      classifyRemoval: () => 'unseen',
      progress: { ...tracked('back'), canaries: ['a'] },
      expected: { state: undefined },
    },
    {
      rule: 'no longer if it is lost and the pool has a new target',
      nodes: withoutA,
      isNewRollout: true,
      progress: tracked('lost'),
      expected: { state: undefined },
    },
    {
      rule: 'as lost in spite of a new target if it is a control plane node',
      nodes: withoutA,
      isNewRollout: true,
      progress: tracked('lost', { isControlPlane: true }),
      expected: { state: 'updating', code: 'NODE_LOST' },
    },
    {
      rule: 'as waiting if it has failed and is set aside for repair',
      nodes: withA('failed'),
      setAside: setAside('repair'),
      expected: { state: 'waiting' },
    },
    {
      rule: 'as done if it had finished before it was set aside',
      setAside: setAside('repair'),
      expected: { state: 'done' },
    },
  ])('$rule', (row) => {
    const { context, unreleasedSlots } = observePool(row);
    const state = context.nodeNamed('a')?.state;
    expect({ state, code: unreleasedSlots.get('a')?.code }).toEqual(row.expected);
  });
});

describe('an updated node', () => {
  const longAgo = 25 * 60;

  it.each<Row<'healthy' | 'unhealthy'>>([
    { rule: 'is healthy while it is ready', expected: 'healthy' },
    { rule: 'is unhealthy while it is down', nodes: down, expected: 'unhealthy' },
    {
      rule: 'may go down more than a day after its update',
      nodes: updatedAgo(longAgo, { ready: false }),
      expected: 'healthy',
    },
    {
      rule: 'may not go down even then if it is a control plane node',
      nodes: updatedAgo(longAgo, { ready: false, labels: controlPlane }),
      expected: 'unhealthy',
    },
    {
      rule: 'may be down if the policy turns the comparison off',
      nodes: down,
      policy: { compareWithBaseline: false },
      expected: 'healthy',
    },
    {
      rule: 'may not be down even then if it is a canary',
      nodes: down,
      policy: { compareWithBaseline: false },
      progress: { canaries: ['a'] },
      expected: 'unhealthy',
    },
    {
      rule: 'is not judged once a user has accepted it',
      nodes: down,
      setAside: setAside('accepted'),
      expected: 'healthy',
    },
    {
      rule: 'may be degraded for five minutes',
      nodes: degraded,
      progress: heldFor(5),
      expected: 'healthy',
    },
    {
      rule: 'is unhealthy after that',
      nodes: degraded,
      progress: heldFor(6),
      expected: 'unhealthy',
    },
    {
      rule: 'may wait longer than that for its check',
      policy: { checks },
      progress: heldFor(6),
      expected: 'healthy',
    },
    {
      rule: 'stays unhealthy during the update that may fix it',
      nodes: withA('updating'),
      progress: { ill: { a: '' } },
      expected: 'unhealthy',
    },
    {
      rule: 'stays unhealthy under a new target while it is degraded',
      nodes: withA('waiting', { taint: 'new' }),
      isNewRollout: true,
      progress: { ...heldFor(9), ill: { a: '' } },
      expected: 'unhealthy',
    },
    {
      rule: 'is unhealthy if a workload crashes there and runs on an old node',
      pods: [crashingPod('a'), readyPod('z')],
      expected: 'unhealthy',
    },
    {
      rule: 'is healthy while such a workload is only starting',
      pods: [startingPod('a'), readyPod('z')],
      expected: 'healthy',
    },
  ])('$rule', (row) => {
    const { progress, allowsOnlyFixes } = observePool(row);
    const isUnhealthy = row.expected === 'unhealthy';
    expect({ ill: progress.ill, allowsOnlyFixes }).toEqual({
      ill: isUnhealthy ? { a: '' } : undefined,
      allowsOnlyFixes: isUnhealthy,
    });
  });
});

describe('a past fault', () => {
  const fault = { node: 'a', subject: 'new', seenAt: minutesAgo(90) };
  const answered = { ...fault, isAnswered: true };
  const progress = { harms: [fault] };
  const failedCheck = (minutes: number) => ({
    ...tracked('unhealthy'),
    checks: [
      { name: 'c', when: 'after', node: 'a', isOk: false, since: minutesAgo(minutes) },
    ] as const,
  });

  it.each<Row<RolloutProgress['harms']>>([
    { rule: 'is stored for an outage', nodes: down, expected: [{ node: 'a', seenAt: now }] },
    {
      rule: 'is not stored while the node is still starting',
      nodes: updatedAgo(1, { ready: false }),
      progress: tracked('updating'),
      expected: undefined,
    },
    {
      rule: 'is stored for a check that has failed for five minutes',
      progress: failedCheck(5),
      expected: [{ node: 'a', seenAt: now }],
    },
    { rule: 'is not stored any sooner', progress: failedCheck(4), expected: undefined },
    {
      rule: 'is never older than the update of its node',
      nodes: updatedAgo(-10, { ready: false }),
      expected: [{ node: 'a', seenAt: '2026-12-01T14:10:00Z' }],
    },
    {
      rule: 'keeps its time while it lasts',
      nodes: degraded,
      progress: { ...heldFor(9), ...progress },
      expected: [fault],
    },
    {
      rule: 'gets a new time if it shows again after another update',
      nodes: updatedAgo(20, { taint: 'new' }),
      progress: { ...heldFor(9), ...progress },
      expected: [{ ...fault, seenAt: now }],
    },
    { rule: 'stays after the node has recovered', progress, expected: [fault] },
    {
      rule: 'is removed if the policy allows it',
      policy: { mayChange: ['new'] },
      progress,
      expected: undefined,
    },
    {
      rule: 'needs no new canary once its node is accepted',
      setAside: setAside('accepted'),
      progress,
      expected: [answered],
    },
    {
      rule: 'is dated again if its time is before 1970, even if its node shows no update',
      nodes: down,
      progress: { harms: [{ node: 'a', seenAt: '0001-01-01T00:00:00Z' }] },
      expected: [{ node: 'a', seenAt: now }],
    },
    { rule: 'is removed by a new target', isNewRollout: true, progress, expected: undefined },
    {
      rule: 'outlasts the new target of a recurring pool, but needs no new canary',
      isNewRollout: true,
      kind: poolKinds.inPlacePool,
      progress,
      expected: [answered],
    },
    {
      rule: 'still needs a new canary in the next round of such a pool',
      isNewRollout: true,
      isNewRound: true,
      kind: poolKinds.inPlacePool,
      progress,
      expected: [fault],
    },
  ])('$rule', (row) => expect(observePool(row).harms).toEqual(row.expected));
});

describe('a failed workload', () => {
  const web: FailedWorkload = {
    kind: 'Deployment',
    name: 'shop/web',
    lastingName: 'shop/web',
    witness: 'w',
    trouble: 'fails',
    nodes: ['a'],
    seen: 'it crashed',
    seenAt: minutesAgo(90),
  };
  const lapsed = { ...web, lapsedAt: now };

  it.each<Row<readonly object[]> & { stored: FailedWorkload[]; current?: FailedWorkload[] }>([
    {
      rule: 'is a fault of its node after five minutes',
      stored: [{ ...web, failingSince: minutesAgo(5) }],
      expected: [{ node: 'a', subject: 'shop/web' }],
    },
    {
      rule: 'is not a fault any sooner',
      stored: [{ ...web, failingSince: minutesAgo(4) }],
      expected: [],
    },
    {
      rule: 'is a fault of no particular node when its stop lapses',
      stored: [web],
      current: [lapsed],
      expected: [{ subject: 'shop/web' }],
    },
    {
      rule: 'is not a fault again in later plans',
      stored: [lapsed, { ...web, name: 'shop/db' }],
      current: [lapsed],
      expected: [],
    },
    {
      rule: 'is a fault again in each new rollout while the warning lasts',
      isNewRollout: true,
      stored: [lapsed],
      current: [lapsed],
      expected: [{ subject: 'shop/web' }],
    },
  ])('$rule', ({ stored, current = [], expected, ...pool }) => {
    const progress = progressWith({ failedWorkloads: stored });
    const facts = { findings: [], stops: [], updated: [], failedWorkloads: current };
    expect(findCurrentFaults(poolContext(pool), progress, facts)).toEqual(expected);
  });
});

describe('the progress', () => {
  const expected = resolveRules({}).expectedNodeDuration;
  const running = { expected, running: [{ name: 'a', since: minutesAgo(60) }] };

  it.each<Row<Record<string, unknown>>>([
    {
      rule: 'keeps the start time of a running update',
      nodes: withA('updating'),
      progress: running,
      expected: { running: running.running, lastWave: [] },
    },
    {
      rule: 'moves a finished node to the last wave, and measures it',
      progress: running,
      expected: {
        running: [],
        lastWave: ['a'],
        lastEndedAt: now,
        durations: [60 * minute],
        netDurations: undefined,
      },
    },
    {
      rule: 'measures up to the time when the node came back',
      nodes: withA('done', { facts: { endedAt: minutesAgo(20) } }),
      progress: running,
      expected: { durations: [40 * minute] },
    },
    {
      rule: 'subtracts a long grace period only down to the expected duration',
      progress: { expected, running: [{ name: 'a', since: minutesAgo(60), grace: 59 * minute }] },
      expected: { durations: [60 * minute], netDurations: [expected] },
    },
    {
      rule: 'does not measure a requested update',
      nodes: withA('done', { facts: { isOnRequest: true } }),
      progress: running,
      expected: { lastWave: ['a'], durations: [] },
    },
    {
      rule: 'forgets the durations when the expected duration changes',
      progress: { expected: 1, durations: [minute] },
      expected: { expected, durations: [] },
    },
    {
      rule: 'begins again if a finished node needs another update',
      nodes: withA('waiting'),
      progress: { lastWave: ['a'] },
      expected: { lastWave: [] },
    },
    {
      rule: 'goes on if that update is only a requested one',
      nodes: withA('waiting', { facts: { isOnRequest: true } }),
      progress: { lastWave: ['a'] },
      expected: { lastWave: ['a'] },
    },
    {
      rule: 'tracks an update that another program has started',
      nodes: withA('updating'),
      expected: { tracked: [{ name: 'a', state: 'updating' }], baselines: undefined },
    },
    {
      rule: 'tracks an updated node that has gone down',
      nodes: down,
      expected: { tracked: [{ name: 'a', state: 'unhealthy' }] },
    },
    {
      rule: 'does not track such a node while it is being removed',
      nodes: withA('done', { ready: false, taint: 'ToBeDeletedByClusterAutoscaler' }),
      expected: { tracked: undefined },
    },
    {
      rule: 'drops the track of a node that is back',
      progress: tracked('updating'),
      expected: { tracked: undefined },
    },
    {
      rule: 'keeps that track while the rollout waits for the pods of its wave',
      policy: { waitForPods: true },
      progress: { ...running, ...tracked('updating') },
      expected: { tracked: [{ name: 'a', state: 'back' }] },
    },
    {
      rule: 'notes since when the wave misses the pods of a workload that cannot be read',
      policy: { waitForPods: true },
      progress: { workloads: [['web', 2]] },
      expected: { unseenSince: now },
    },
    {
      rule: 'does not note that for a workload that can be read',
      policy: { waitForPods: true },
      replicas: { web: 2 },
      progress: { workloads: [['web', 2]] },
      expected: { unseenSince: undefined },
    },
  ])('$rule', (row) => expect(observePool(row).progress).toMatchObject(row.expected));
});
