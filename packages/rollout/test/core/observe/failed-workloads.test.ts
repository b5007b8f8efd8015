import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import { followAffectedNodes } from '../../../src/core/observe/affected-nodes.js';
import {
  carryWorkloadsToNewRollout,
  followFailedWorkloads,
} from '../../../src/core/observe/failed-workloads.js';
import { followFailedVersions } from '../../../src/core/observe/later-versions.js';
import { createWorkloadHealth } from '../../../src/core/observe/workload-health.js';
import type { FailedVersions, FailedWorkload } from '../../../src/core/record/failed-workload.js';
import { shortHash } from '../../../src/objects/helpers.js';
import {
  crashingPod,
  member,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  progressWith,
  readyPod,
} from '../start-builders.js';
import {
  accepted,
  crashedPod,
  failedWeb,
  millisecondsAgo,
  updatedNode,
  webKey,
} from './workload-builders.js';

type Row<Expected> = PoolTraits & { rule: string } & Expected;

/** By default, the nodes `a` and `b` are updated and `z` is old. `web` had two ready pods. */
function follow(before: FailedWorkload | undefined, traits: PoolTraits) {
  const nodes = [updatedNode('a', 60), updatedNode('b', 60), member('z', 'waiting')];
  const context = poolContext({ nodes, ...traits });
  const workloadHealth = createWorkloadHealth(
    context,
    { wasReady: { [webKey]: 2 } },
    { isOld: (name) => name === 'z', isNew: ({ name }) => name !== 'z', mayBeNew: () => false },
  );
  const updated = context.nodes.filter(({ state }) => state === 'done');

  return followFailedWorkloads(context, before === undefined ? [] : [before], {
    findings: updated.flatMap((node) =>
      workloadHealth.regressionsOn(node.name).map((regression) => ({ ...regression, node })),
    ),
    workloadHealth,
    updated,
    isAffected: (name) => name === 'a',
    harms: [],
    roles: { soaking: [], onTrial: [], workloadTrialNode: undefined },
  });
}

const week = 7 * 24 * 60;
const versions = (target: string): FailedVersions => ({
  targets: [shortHash(target)],
  kernels: [shortHash('k1')],
  until: millisecondsAgo(65),
});
const stop = (fields: Partial<FailedWorkload> = {}) => failedWeb({ stands: true, ...fields });
const healthyStop = stop({ wellSince: minutesAgo(1) });
const forLaterVersion = { hasNewTarget: true, accused: versions('v1') };

function stateOf(workload: FailedWorkload | undefined): string {
  if (workload === undefined) return 'none';
  if (workload.stands === true) return 'stop';
  return workload.lapsedAt === undefined ? 'suspected' : 'warning';
}

describe('a workload', () => {
  it.each<Row<{ before?: FailedWorkload; state: string }>>([
    { rule: 'gets no entry while it runs', pods: [readyPod('a')], state: 'none' },
    { rule: 'gets one with its first error', pods: [crashingPod('a', now)], state: 'suspected' },
    { rule: 'gets a stop once a pod has failed', pods: [crashingPod('a')], state: 'stop' },
    {
      rule: 'gets a stop once its failures add up to five minutes',
      before: failedWeb({ failedFor: 180_000, failingSince: minutesAgo(2) }),
      pods: [crashingPod('a', now)],
      state: 'stop',
    },
    {
      rule: 'loses its entry if it fails on old nodes too',
      before: failedWeb(),
      pods: [crashingPod('z')],
      state: 'none',
    },
    { rule: 'keeps a stop even then', before: stop(), pods: [crashingPod('z')], state: 'stop' },
    { rule: 'keeps its stop without pods', before: stop(), state: 'stop' },
    {
      rule: 'keeps it when it starts to run',
      before: stop(),
      pods: [readyPod('a')],
      state: 'stop',
    },
    { rule: 'ends it after a minute', before: healthyStop, pods: [readyPod('a')], state: 'none' },
    { rule: 'does not on an old node', before: healthyStop, pods: [readyPod('z')], state: 'stop' },
    {
      rule: 'does not between two crashes',
      before: healthyStop,
      pods: [crashedPod('a', 2)],
      state: 'stop',
    },
    {
      rule: 'does not with an unaffected pod',
      before: { ...healthyStop, bystandersUntil: millisecondsAgo(120) },
      pods: [readyPod('b')],
      state: 'stop',
    },
    {
      rule: 'does not on a host of a recurring pool that lacks the version',
      before: healthyStop,
      kind: poolKinds.inPlacePool,
      pods: [readyPod('b')],
      state: 'stop',
    },
    {
      rule: 'does on any such host once the version has been replaced',
      before: { ...healthyStop, hasNewTarget: true },
      kind: poolKinds.inPlacePool,
      pods: [readyPod('b')],
      state: 'none',
    },
    { rule: 'ends it with accepted nodes', before: stop(), setAside: accepted('a'), state: 'none' },
    {
      rule: 'ends it if it may change',
      before: stop(),
      policy: { mayChange: ['shop/web'] },
      state: 'none',
    },
    {
      rule: 'that has been gone for a week only warns a later version',
      before: stop({ ...forLaterVersion, goneSince: minutesAgo(week) }),
      state: 'warning',
    },
    {
      rule: 'that has been gone for less still blocks it',
      before: stop({ ...forLaterVersion, goneSince: minutesAgo(week - 1) }),
      state: 'stop',
    },
    {
      rule: 'blocks the failed version again if that comes back',
      before: failedWeb({ hasNewTarget: true, accused: versions('v2'), lapsedAt: now }),
      state: 'stop',
    },
    {
      rule: 'keeps its warning during the rollout',
      before: failedWeb({ ...forLaterVersion, lapsedAt: minutesAgo(week) }),
      state: 'warning',
    },
    {
      rule: 'loses its warning a week later, once the rollout is over',
      before: failedWeb({ ...forLaterVersion, lapsedAt: minutesAgo(week) }),
      nodes: [updatedNode('a', 60)],
      state: 'none',
    },
  ])('$rule', ({ before, state, ...traits }) => {
    expect(stateOf(follow(before, traits)[0])).toBe(state);
  });
});

describe('a stop', () => {
  it.each<Row<{ before?: FailedWorkload; fields: Record<string, unknown> }>>([
    { rule: 'notes that no fix is under way', fields: { unattendedSince: now } },
    {
      rule: 'takes the update of a failed node for a fix',
      before: stop({ unattendedSince: now }),
      nodes: [member('a', 'updating')],
      fields: { unattendedSince: undefined },
    },
    {
      rule: 'takes a pod that runs on a new target for a fix',
      before: stop({ hasNewTarget: true }),
      pods: [readyPod('a')],
      fields: { unattendedSince: undefined, hasNewTarget: true },
    },
    {
      rule: 'is about the new target too once the workload fails on it',
      before: stop({ hasNewTarget: true }),
      pods: [crashingPod('a')],
      fields: { hasNewTarget: undefined, accused: versions('v2') },
    },
    {
      rule: 'keeps its trials while no host is updated',
      before: stop({ accused: versions('v2'), trials: 2 }),
      fields: { trials: 2 },
    },
    {
      rule: 'counts them anew after an update to another kernel',
      before: stop({ accused: versions('v2'), trials: 2 }),
      nodes: [updatedNode('a', 10, 'k2')],
      fields: { trials: undefined },
    },
    { rule: 'notes that its workload is gone', fields: { goneSince: now } },
    { rule: 'notes an outage on old nodes', pods: [crashingPod('z')], fields: { goneSince: now } },
    { rule: 'notes none if they run it', pods: [readyPod('z')], fields: { goneSince: undefined } },
    {
      rule: 'tells failed pods from unaffected ones',
      pods: [crashingPod('a'), readyPod('b')],
      fields: { failedPods: [shortHash('shop/web-a')], bystandersUntil: millisecondsAgo(120) },
    },
  ])('$rule', ({ before = stop(), fields, ...traits }) => {
    const after: Record<string, unknown> = { ...follow(before, traits)[0] };
    const actual = Object.fromEntries(Object.keys(fields).map((key) => [key, after[key]]));
    expect({ stands: after['stands'], ...actual }).toEqual({ stands: true, ...fields });
  });

  it.each<Row<{ carried: FailedWorkload[] }>>([
    { rule: 'may be fixed by a new target', carried: [stop({ hasNewTarget: true })] },
    {
      rule: 'that is accepted ends with a new target',
      setAside: accepted('shop/web'),
      carried: [],
    },
    { rule: 'stays as it is in a new round', isNewRound: true, carried: [stop()] },
    {
      rule: 'that is accepted stays in a new round while a pod is down',
      isNewRound: true,
      setAside: accepted('shop/web'),
      pods: [crashingPod('a')],
      carried: [stop()],
    },
  ])('$rule', ({ carried, ...traits }) => {
    expect(carryWorkloadsToNewRollout(poolContext(traits), [stop()])).toEqual(carried);
  });
});

describe('a failed version', () => {
  it.each([
    { rule: 'is left when its host gets another kernel', kernel: 'k2', isLeft: true },
    { rule: 'is not left with the same kernel', kernel: 'k1' },
    { rule: 'is not left by a host that reports no kernel', kernel: '' },
    { rule: 'is not left by a host that never had it', kernel: 'k2', wasAffected: false },
    { rule: 'stays left with another kernel', kernel: 'k2', wasLeft: true, isLeft: true },
    { rule: 'comes back with its kernel', kernel: 'k1', wasLeft: true },
  ])('$rule', ({ kernel, wasAffected = true, wasLeft, isLeft }) => {
    const context = poolContext({
      nodes: [updatedNode('a', 10, kernel)],
      kind: poolKinds.inPlacePool,
    });
    const before = stop({ accused: { ...versions('v2'), isLeft: wasLeft } });
    expect(followFailedVersions(context, before, [], () => wasAffected).isLeft).toBe(isLeft);
  });

  it.each([
    { rule: 'is on every node that is done', kind: poolKinds.nodes, names: ['a', 'b', 'c'] },
    {
      rule: 'is not on the hosts of earlier rounds',
      kind: poolKinds.inPlacePool,
      names: ['a', 'b'],
    },
  ])('$rule', ({ kind, names }) => {
    const earlier = [updatedNode('b', 60), updatedNode('c', 61)].map((node) => ({
      ...node,
      isOfThisRollout: false,
    }));
    const nodes = [updatedNode('a', 60), ...earlier, member('z', 'waiting')];
    expect(followAffectedNodes(poolContext({ nodes, kind }), progressWith(), [stop()])).toEqual(
      names.map(shortHash).sort(),
    );
  });
});
