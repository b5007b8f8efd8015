import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import {
  diagnosePod,
  hasProblem,
  nothingStarts,
  type PodProblem,
} from '../../../src/core/observe/pod-problems.js';
import { describeRejections, findCanaryProblems } from '../../../src/core/observe/pod-traces.js';
import { identifyWorkload } from '../../../src/core/observe/workload-names.js';
import { node, ownedBy, pod } from '../../support/builders.js';
import { crashingPod, minutesAgo, now, readyPod, startingPod } from '../start-builders.js';
import { crashedPod, daemon, job, unreadyPod, withMetadata } from './workload-builders.js';

const time = Date.parse(now);
const createdAgo = (minutes: number, original: Pod): Pod =>
  withMetadata(original, { creationTimestamp: minutesAgo(minutes) });

describe('a pod', () => {
  it.each<{ rule: string; pod: Pod; problem?: Pick<PodProblem, 'kind' | 'stage'> }>([
    { rule: 'has no problem while it is Ready', pod: readyPod('a') },
    { rule: 'has none while its readiness is not reported', pod: pod('a') },
    { rule: 'of a Job need not be Ready', pod: job(unreadyPod('a', 60)) },
    {
      rule: 'is starting when it is new',
      pod: startingPod('a'),
      problem: { kind: 'fails', stage: 'starting' },
    },
    {
      rule: 'without an error may load for 30 minutes',
      pod: createdAgo(29, startingPod('a')),
      problem: { kind: 'fails', stage: 'slow' },
    },
    {
      rule: 'without an error has failed after 30 minutes',
      pod: createdAgo(30, startingPod('a')),
      problem: { kind: 'fails', stage: 'failed' },
    },
    {
      rule: 'of a DaemonSet gets only five minutes',
      pod: daemon(createdAgo(5, startingPod('a'))),
      problem: { kind: 'fails', stage: 'failed' },
    },
    {
      rule: 'with an error is slow at once',
      pod: crashingPod('a', now),
      problem: { kind: 'fails', stage: 'slow' },
    },
    {
      rule: 'gets five minutes from when it turned unready',
      pod: unreadyPod('a', 4),
      problem: { kind: 'unready', stage: 'starting' },
    },
    {
      rule: 'gains nothing from a host whose clock is far ahead',
      pod: unreadyPod('a', -5),
      problem: { kind: 'unready', stage: 'failed' },
    },
    {
      rule: 'without any time has only just begun',
      pod: { status: { phase: 'Pending' } },
      problem: { kind: 'fails', stage: 'starting' },
    },
  ])('$rule', (row) => {
    const problem = diagnosePod(row.pod, time, undefined);
    expect(problem && { kind: problem.kind, stage: problem.stage }).toEqual(row.problem);
  });

  it.each<{ rule: string; pod: Pod; kind: PodProblem['kind']; has: boolean }>([
    { rule: 'that crashes is also unready', pod: crashingPod('a'), kind: 'unready', has: true },
    { rule: 'on standby does not fail', pod: unreadyPod('a', 60), kind: 'fails', has: false },
    { rule: 'that starts does not fail', pod: startingPod('a'), kind: 'fails', has: false },
    { rule: 'fails between two crashes', pod: crashedPod('a', 9), kind: 'fails', has: true },
    { rule: 'recovers in ten minutes', pod: crashedPod('a', 10), kind: 'fails', has: false },
  ])('$rule', (row) => {
    expect(hasProblem(row.pod, row.kind, time)).toBe(row.has);
  });

  it.each([
    { kind: 'Job', name: 'backup-29000000', workload: { kind: 'Job', name: 'shop/backup' } },
    { kind: 'Node', name: 'a', workload: { kind: 'static pod', name: 'shop/web' } },
    { kind: 'ReplicaSet', name: 'web-bcdf45', workload: { kind: 'workload', name: 'shop/web' } },
    { kind: 'StatefulSet', name: 'db', workload: { kind: 'StatefulSet', name: 'shop/db' } },
  ])('of the $kind $name belongs to $workload.name', ({ kind, name, workload }) => {
    expect(identifyWorkload(pod('a', { metadata: ownedBy(kind, name) }))).toEqual(workload);
  });
});

describe('that nothing starts on a node', () => {
  const ofSet = (name: string): Pod => withMetadata(startingPod('a'), ownedBy('ReplicaSet', name));
  const two = [ofSet('web-1'), ofSet('api-1')];

  it.each([
    { rule: 'is shown by two workloads that are down', pods: two, isShown: true },
    { rule: 'is shown beside a DaemonSet', pods: [...two, daemon(readyPod('a'))], isShown: true },
    { rule: 'is refuted by a ready pod', pods: [...two, readyPod('a')], isShown: false },
    { rule: 'is not shown by releases', pods: [ofSet('web-1'), ofSet('web-2')], isShown: false },
    {
      rule: 'is not shown by a Job',
      pods: [ofSet('web-1'), job(crashingPod('a'))],
      isShown: false,
    },
    { rule: 'is not shown by an empty node', pods: [], isShown: false },
  ])('$rule', ({ pods, isShown }) => {
    expect(nothingStarts(pods, 2)).toBe(isShown);
  });
});

const rejected = (minutes: number): Pod =>
  createdAgo(minutes, pod('a', { status: { phase: 'Failed', reason: 'OutOfcpu' } }));
const startedAt = Date.parse(minutesAgo(60));

describe('rejected pods', () => {
  const three = [rejected(30), rejected(20), rejected(10)];

  it.each([
    { rule: 'count while one is fresh', pods: [rejected(30), rejected(4)], count: true },
    { rule: 'stop counting after five minutes', pods: [rejected(30), rejected(5)], count: false },
    { rule: 'keep counting if there are three', pods: [...three, readyPod('a')], count: true },
    {
      rule: 'stop counting once a newer pod runs',
      pods: [...three, createdAgo(9, readyPod('a'))],
      count: false,
    },
    { rule: 'do not count from before the update', pods: [61, 62, 63].map(rejected), count: false },
  ])('$rule', ({ pods, count }) => {
    expect(describeRejections(pods, startedAt, time) !== undefined).toBe(count);
  });
});

describe('the traces on a canary', () => {
  it.each([
    { rule: 'include a crash', pod: crashedPod('a', 20), isFault: true, times: [minutesAgo(20)] },
    { rule: 'include a rejection', pod: rejected(9), isFault: false, times: [minutesAgo(9)] },
    { rule: 'leave out an unrelated crash', pod: crashedPod('a', 20), isFault: false, times: [] },
    { rule: 'leave out a healthy pod', pod: readyPod('a'), isFault: true, times: [] },
  ])('$rule', (row) => {
    const { others } = findCanaryProblems(node('a'), [row.pod], startedAt, () => row.isFault);
    expect(others.map((problem) => new Date(problem.time).toISOString())).toEqual(row.times);
  });
});
