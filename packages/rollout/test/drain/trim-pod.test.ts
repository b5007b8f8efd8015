import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { trimPod } from '../../src/drain/trim-pod.js';

const noon = '2026-12-01T12:00:00Z';

describe('the start time of a trimmed pod', () => {
  const holdFor = (value: string) => ({ annotations: { 'karpenter.sh/do-not-disrupt': value } });

  it.each([
    {
      rule: 'is dropped if the pod started within a minute',
      metadata: { creationTimestamp: '2026-12-01T11:59:00Z' },
      kept: undefined,
    },
    {
      rule: 'is kept if the pod started later',
      metadata: { creationTimestamp: '2026-12-01T11:58:59Z' },
      kept: noon,
    },
    { rule: 'is kept for an annotation that expires', metadata: holdFor('2h'), kept: noon },
    { rule: 'is dropped for a permanent annotation', metadata: holdFor('true'), kept: undefined },
  ])('$rule', ({ metadata, kept }) => {
    expect(trimPod({ metadata, status: { startTime: noon } }).status?.startTime).toBe(kept);
  });
});

describe('the spec of a trimmed pod', () => {
  const rules = {
    tolerations: [{ key: 'gpu' }],
    nodeSelector: { zone: 'z1' },
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [] } },
    },
  };

  it.each([
    {
      rule: 'keeps the scheduling rules of a replica',
      kind: 'ReplicaSet',
      spec: rules,
      kept: rules,
    },
    { rule: 'drops the scheduling rules of a DaemonSet', kind: 'DaemonSet', spec: rules, kept: {} },
    { rule: 'drops the default restart policy', spec: { restartPolicy: 'Always' }, kept: {} },
    {
      rule: 'keeps another restart policy',
      spec: { restartPolicy: 'Never' },
      kept: { restartPolicy: 'Never' },
    },
  ])('$rule', ({ kind = 'ReplicaSet', spec, kept }) => {
    const owner = { apiVersion: 'apps/v1', kind, name: 'web', uid: 'web', controller: true };
    expect(trimPod({ metadata: { ownerReferences: [owner] }, spec } as Pod).spec).toEqual(kept);
  });
});

it('a trimmed pod keeps only the annotations that plans read', () => {
  const kept = { 'kubernetes.io/config.mirror': 'hash', 'karpenter.sh/do-not-disrupt': 'true' };
  const { metadata } = trimPod({ metadata: { annotations: { ...kept, checksum: 'abc' } } });
  expect(metadata?.annotations).toEqual(kept);
});

describe('the status of a trimmed pod', () => {
  const details = { reason: 'Why', message: 'details', lastTransitionTime: noon };
  const condition = (type: string, status: string) => ({
    conditions: [{ type, status, ...details }],
  });
  const exited = (terminated: object) => [{ state: { terminated } }];
  const crashed = { restartCount: 2, lastState: { terminated: { exitCode: 1, finishedAt: noon } } };
  const waiting = [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }];

  it.each<{ rule: string; status: object; kept: object }>([
    {
      rule: 'drops the time at which the pod became ready',
      status: condition('Ready', 'True'),
      kept: { conditions: [{ type: 'Ready', status: 'True' }] },
    },
    {
      rule: 'keeps the time at which the pod became unready',
      status: condition('Ready', 'False'),
      kept: { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: noon }] },
    },
    {
      rule: 'keeps the reason of a disruption',
      status: condition('DisruptionTarget', 'True'),
      kept: { conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'Why' }] },
    },
    { rule: 'drops other conditions', status: condition('Initialized', 'True'), kept: {} },
    {
      rule: 'drops a healthy container',
      status: { containerStatuses: [{ ready: true }] },
      kept: {},
    },
    {
      rule: 'keeps a running container that has crashed repeatedly',
      status: { containerStatuses: [crashed] },
      kept: { containerStatuses: [crashed] },
    },
    {
      rule: 'keeps the reason of an exit that a reboot may have caused',
      status: { containerStatuses: exited({ exitCode: 255, reason: 'Error' }) },
      kept: { containerStatuses: exited({ exitCode: 255, reason: 'Error' }) },
    },
    {
      rule: 'drops the reason of any other exit',
      status: { containerStatuses: exited({ exitCode: 1, reason: 'Error' }) },
      kept: { containerStatuses: exited({ exitCode: 1 }) },
    },
    {
      rule: 'keeps an init container that waits',
      status: { initContainerStatuses: waiting },
      kept: { initContainerStatuses: waiting },
    },
    {
      rule: 'drops an init container that has terminated',
      status: { initContainerStatuses: exited({ exitCode: 0 }) },
      kept: {},
    },
    {
      rule: "keeps the reason and time of the kubelet's rejection",
      status: { phase: 'Failed', reason: 'OutOfcpu', message: 'details', startTime: noon },
      kept: { phase: 'Failed', reason: 'OutOfcpu', message: 'Pod was rejected', startTime: noon },
    },
    {
      rule: 'drops the reason and time of any other failure',
      status: { phase: 'Failed', reason: 'Evicted', message: 'details', startTime: noon },
      kept: { phase: 'Failed' },
    },
  ])('$rule', ({ status, kept }) => {
    expect(trimPod({ status } as Pod).status).toEqual(kept);
  });
});
