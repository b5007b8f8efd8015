import { describe, expect, it } from '@jest/globals';
import { maximumParallelFixes, takesFix } from '../../../src/core/gates/fixes.js';
import { findRecovery } from '../../../src/core/gates/recovery.js';
import { planAlert } from '../../../src/core/gates/stop-alerts.js';
import {
  lapseWarnings,
  stabilizingWorkload,
  stopChangeTimes,
  versionStop,
} from '../../../src/core/gates/version-stop.js';
import { poolKinds } from '../../../src/core/kinds.js';
import { crashingPod, member, minutesAgo, now, startingPod, specWith } from '../start-builders.js';
import { stoppedPool, type StopTraits } from './stop-builders.js';

const week = 7 * 24 * 60;
const waitingZ = member('z', 'waiting');
const onlyZ = [waitingZ];
const newTarget = { hasNewTarget: true };
const goneForAWeek = {
  goneSince: minutesAgo(week),
  accused: { targets: [], kernels: [], until: 0 },
};

describe('during a stop, the update of z', () => {
  it.each<StopTraits & { rule: string; isFix: boolean }>([
    { rule: 'is no fix while the pool has the failed version', nodes: onlyZ, isFix: false },
    { rule: 'is a fix if z is unhealthy', unhealthy: 'z', isFix: true },
    { rule: 'is a fix if there is a new target', nodes: onlyZ, stop: newTarget, isFix: true },
    {
      rule: 'is no fix while another node is unhealthy',
      nodes: onlyZ,
      stop: newTarget,
      unhealthy: 'a',
      isFix: false,
    },
    { rule: 'is no fix if another node has got the new target', stop: newTarget, isFix: false },
    {
      rule: 'is no fix if another node is getting it',
      nodes: [member('a', 'updating'), waitingZ],
      stop: newTarget,
      isFix: false,
    },
    {
      rule: 'is no fix if it was only requested',
      nodes: [{ ...waitingZ, isOnRequest: true }],
      unhealthy: 'z',
      isFix: false,
    },
    {
      rule: 'is a fix in a recurring pool if z has the failed version',
      nodes: onlyZ,
      kind: poolKinds.inPlacePool,
      affected: ['z'],
      isFix: true,
    },
    {
      rule: 'is a fix after a week if no host with that version is left',
      nodes: onlyZ,
      kind: poolKinds.inPlacePool,
      stop: { seenAt: minutesAgo(week) },
      isFix: true,
    },
    {
      rule: 'is no fix within a week of the last update',
      nodes: onlyZ,
      kind: poolKinds.inPlacePool,
      stop: { seenAt: minutesAgo(week) },
      progress: { lastEndedAt: minutesAgo(week - 1) },
      isFix: false,
    },
    {
      rule: 'is no fix after a week if the pool names its version',
      nodes: onlyZ,
      kind: poolKinds.inPlacePool,
      spec: specWith({ version: '1' }),
      stop: { seenAt: minutesAgo(week) },
      isFix: false,
    },
    {
      rule: 'is a fix despite an unhealthy node if a later version would let the stop lapse',
      kind: poolKinds.inPlacePool,
      stop: goneForAWeek,
      affected: ['a', 'z'],
      unhealthy: 'a',
      isFix: true,
    },
  ])('$rule', ({ isFix, ...traits }) => {
    const observation = stoppedPool(traits);
    expect(takesFix(observation, observation.context.nodeNamed('z')!)).toBe(isFix);
  });
});

describe('fixes', () => {
  it.each<StopTraits & { rule: string; room: number }>([
    { rule: 'go to one healthy node at a time', room: 1 },
    { rule: 'go to unhealthy nodes together', unhealthy: 'a', room: Infinity },
  ])('$rule', ({ room, ...traits }) => {
    expect(maximumParallelFixes(stoppedPool(traits))).toBe(room);
  });
});

describe('the blocker of a stop', () => {
  it.each<StopTraits & { rule: string; says: string }>([
    { rule: 'names the node and the failure', says: 'on updated node a, workload shop/web failed' },
    { rule: 'calls a canary a canary', progress: { canaries: ['a'] }, says: 'on canary a,' },
    { rule: 'does without a node', stop: { nodes: [] }, says: 'on an updated node, workload' },
    {
      rule: 'advises a repair first',
      says: 'since; repair the application if shop/web is at fault',
    },
    { rule: 'says how to try the workload again', says: 'to try it again, have a new pod' },
    {
      rule: 'names the cordons that prevent such a try',
      nodes: [member('a', 'done', { cordoned: true }), waitingZ],
      says: 'to try it again, uncordon a and',
    },
    {
      rule: 'advises no try without an updated node',
      nodes: onlyZ,
      says: 'a fixed version; to accept',
    },
    {
      rule: 'asks for nothing while a fix is under way',
      stop: { unattendedSince: undefined },
      says: 'has run on an updated node; to accept',
    },
    {
      rule: 'asks for nothing once the workload runs',
      stop: { wellSince: now },
      says: 'no action',
    },
    {
      rule: 'names a cordon that holds up the fix',
      nodes: [member('z', 'waiting', { cordoned: true })],
      unhealthy: 'z',
      says: 'a fix waits until you uncordon z',
    },
    {
      rule: 'says that the limit holds up the fix',
      unhealthy: 'z',
      freeSlots: 0,
      says: 'use up maxUnavailable',
    },
    { rule: 'announces its lapse', stop: { goneSince: now }, says: 'versions at 2026-12-08T14:00' },
    {
      rule: 'says that a conductor without an updated node cannot notice a fix',
      nodes: onlyZ,
      kind: poolKinds.conductor,
      says: 'roll learns of a fixed version only from',
    },
  ])('$rule', ({ says, ...traits }) => {
    expect(versionStop(stoppedPool(traits))?.detail).toContain(says);
  });

  it.each([
    { nodes: ['a'], canaries: ['a'], code: 'CANARY_UNHEALTHY' },
    { nodes: ['a'], canaries: ['z'], code: 'PODS_NOT_STARTING' },
    { nodes: [], canaries: ['a'], code: 'PODS_NOT_STARTING' },
    { nodes: [], canaries: [''], code: 'CANARY_UNHEALTHY' },
  ])('is $code for the nodes $nodes and the canaries $canaries', ({ nodes, canaries, code }) => {
    const observation = stoppedPool({ stop: { nodes }, progress: { canaries } });
    expect(versionStop(observation)?.code).toBe(code);
  });
});

const noStop = { stands: undefined };

describe('a workload whose failure is not a stop', () => {
  it.each<StopTraits & { rule: string; holds: boolean }>([
    { rule: 'holds the pool in its first healthy minute', stop: { wellSince: now }, holds: true },
    { rule: 'does not hold it afterwards', stop: { wellSince: minutesAgo(1) }, holds: false },
    { rule: 'is left to other gates while it fails', holds: false },
  ])('$rule', ({ stop, holds }) => {
    const observation = stoppedPool({ stop: { ...noStop, ...stop } });
    expect(stabilizingWorkload(observation) !== undefined).toBe(holds);
  });

  it('is reported as a warning if its stop has lapsed', () => {
    const observation = stoppedPool({ stop: { ...noStop, ...goneForAWeek, lapsedAt: now } });
    expect(lapseWarnings(observation)).toMatchObject([{ code: 'WORKLOAD_GONE', nodes: ['a'] }]);
  });
});

const policy = {
  hooks: [{ name: 'chat', notification: true, when: 'after', url: 'https://chat.example' }],
} as const;
const callId = `hook/chat/verdict/shop/web/${minutesAgo(60)}`;
const noAlert = { isRaised: false, calls: [], notified: undefined };
const newAlert = { isRaised: true, calls: ['chat'], notified: undefined };
const sentAlert = { isRaised: true, calls: [], notified: ['chat'] };

describe('an alert', () => {
  it.each<StopTraits & { rule: string; plan: object }>([
    { rule: 'waits for ten minutes', stop: { unattendedSince: minutesAgo(9) }, plan: noAlert },
    { rule: 'is raised then', stop: { unattendedSince: minutesAgo(10) }, plan: newAlert },
    { rule: 'is not raised during a fix', stop: { unattendedSince: undefined }, plan: noAlert },
    {
      rule: 'is not raised if the workload ran in time',
      stop: { wellSince: minutesAgo(50) },
      plan: noAlert,
    },
    { rule: 'stays if it began to run later', stop: { wellSince: minutesAgo(49) }, plan: newAlert },
    {
      rule: 'stores a notification that has been answered, even with an error',
      answers: { [callId]: { isOk: false, detail: '', at: now } },
      plan: sentAlert,
    },
    { rule: 'sends no notification twice', stop: { notified: ['chat'] }, plan: sentAlert },
  ])('$rule', ({ plan, ...traits }) => {
    const { alert, calls, failedWorkloads } = planAlert(stoppedPool({ policy, ...traits }));
    expect({
      isRaised: alert !== undefined,
      calls: calls.map(({ name }) => name),
      notified: failedWorkloads?.[0]?.notified,
    }).toEqual(plan);
  });
});

describe('a stop asks for another plan', () => {
  it.each<StopTraits & { rule: string; inSeconds: readonly number[] }>([
    { rule: 'when its alert is due', stop: { unattendedSince: minutesAgo(9) }, inSeconds: [60] },
    { rule: 'soon while its workload runs', stop: { wellSince: now }, inSeconds: [15] },
    { rule: 'at no time once only a user can act', inSeconds: [] },
  ])('$rule', ({ inSeconds, ...traits }) => {
    const times = stopChangeTimes(stoppedPool(traits));
    expect(times.map((time) => (time - Date.parse(now)) / 1000)).toEqual(inSeconds);
  });
});

describe('after an alert, a workload', () => {
  it.each<StopTraits & { rule: string; isRecovering: boolean }>([
    { rule: 'is recovering if it runs', stop: { wellSince: now }, isRecovering: true },
    { rule: 'is recovering if a pod is starting', pods: [startingPod('a')], isRecovering: true },
    { rule: 'is not if that pod is on an old node', pods: [startingPod('z')], isRecovering: false },
    {
      rule: 'is not if another pod crashes',
      pods: [startingPod('a'), crashingPod('a')],
      isRecovering: false,
    },
  ])('$rule', ({ isRecovering, ...traits }) => {
    expect(findRecovery(stoppedPool(traits)).areWorkloadsRecovering).toBe(isRecovering);
  });
});

describe('after an alert, a waiting node', () => {
  it.each<StopTraits & { rule: string; due: readonly string[] }>([
    { rule: 'is due if it takes a fix', unhealthy: 'z', due: ['z'] },
    { rule: 'is not due otherwise', due: [] },
    {
      rule: 'is not due if failed updates have stopped the pool',
      nodes: [member('a', 'failed'), waitingZ],
      policy: { stopAfterFailures: 1 },
      unhealthy: 'z',
      due: [],
    },
  ])('$rule', ({ due, ...traits }) => {
    expect(findRecovery(stoppedPool(traits)).dueNodes).toEqual(due);
  });
});
