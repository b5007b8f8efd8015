import { marks, type Node, type Pod, type Taint } from '@gardener-inplace/api';
import { podSelectsNode } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import { indexHosts, permanentTaints, schedulingFailure } from '../../src/drain/placement.js';

const taint = (key: string, effect: Taint['effect'] = 'NoSchedule'): Taint => ({ key, effect });

describe('a node with 8 GPUs', () => {
  const node: Node = { metadata: { name: 'a', labels: { gpus: '8' } } };
  const gpus = (operator: string, value: string): object => ({
    key: 'gpus',
    operator,
    values: [value],
  });
  const named = (name: string): object => ({
    key: 'metadata.name',
    operator: 'In',
    values: [name],
  });
  const affinity = (...nodeSelectorTerms: object[]): object => ({
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    },
  });
  const requiring = (...matchExpressions: object[]): object => affinity({ matchExpressions });

  it.each([
    { rule: 'fits a pod without constraints', spec: {}, fits: true },
    { rule: 'fits a selector for 8', spec: { nodeSelector: { gpus: '8' } }, fits: true },
    { rule: 'does not fit a selector for 4', spec: { nodeSelector: { gpus: '4' } }, fits: false },
    { rule: 'fits Gt 7', spec: requiring(gpus('Gt', '7')), fits: true },
    { rule: 'does not fit Gt 8', spec: requiring(gpus('Gt', '8')), fits: false },
    { rule: 'fits Lt 10', spec: requiring(gpus('Lt', '10')), fits: true },
    { rule: 'does not fit Lt 8', spec: requiring(gpus('Lt', '8')), fits: false },
    {
      rule: 'must meet every expression of a term',
      spec: requiring(gpus('In', '8'), gpus('In', '4')),
      fits: false,
    },
    {
      rule: 'needs to match only one term',
      spec: affinity({ matchFields: [named('b')] }, { matchFields: [named('a')] }),
      fits: true,
    },
    {
      rule: 'must meet every field of a term',
      spec: affinity({ matchFields: [named('a'), named('b')] }),
      fits: false,
    },
    { rule: 'does not fit an empty term', spec: affinity({}), fits: false },
  ])('$rule', ({ spec, fits }) => {
    expect(podSelectsNode({ spec }, node)).toBe(fits);
  });
});

describe('the permanent taints of a node', () => {
  const selected = { labels: { [marks.candidate]: 'true', [marks.selected]: 'true' } };

  it.each<{ rule: string; node: Node; keys: string[] }>([
    { rule: 'include a hard taint', node: { spec: { taints: [taint('db')] } }, keys: ['db'] },
    {
      rule: "include a user's cordon",
      node: { spec: { unschedulable: true } },
      keys: ['node.kubernetes.io/unschedulable'],
    },
    {
      rule: 'exclude a preference',
      node: { spec: { taints: [taint('db', 'PreferNoSchedule')] } },
      keys: [],
    },
    {
      rule: 'exclude the taint against new jobs',
      node: { spec: { taints: [taint(marks.closed)] } },
      keys: [],
    },
    {
      rule: 'exclude a startup taint',
      node: { spec: { taints: [taint('node.cilium.io/agent-not-ready')] } },
      keys: [],
    },
    {
      rule: "exclude Kubernetes' own taints on a selected node",
      node: {
        metadata: selected,
        spec: {
          unschedulable: true,
          taints: [taint('node.kubernetes.io/unreachable'), taint('db')],
        },
      },
      keys: ['db'],
    },
    {
      rule: 'exclude the cordon of a running update',
      node: {
        spec: { unschedulable: true },
        status: {
          conditions: [{ type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' }],
        },
      },
      keys: [],
    },
  ])('$rule', ({ node, keys }) => {
    expect(permanentTaints(node).map(({ key }) => key)).toEqual(keys);
  });
});

describe('the nodes that could take a pod', () => {
  // The rows share one index, so a wrong cache key gives a row the result of an earlier one.
  const hostsOf = indexHosts(() => [
    { metadata: { name: 'plain' } },
    { metadata: { name: 'ssd', labels: { disk: 'ssd' } } },
    { metadata: { name: 'tainted' }, spec: { taints: [taint('db'), taint('gpu')] } },
  ]);
  const tolerating = (...keys: string[]): Pod => ({
    spec: { tolerations: keys.map((key) => ({ key, operator: 'Exists' })) },
  });

  it.each([
    { rule: 'exclude a tainted node', pod: {}, hosts: ['plain', 'ssd'] },
    {
      rule: 'exclude it if one taint is not tolerated',
      pod: tolerating('db'),
      hosts: ['plain', 'ssd'],
    },
    {
      rule: 'include it if all taints are tolerated',
      pod: tolerating('db', 'gpu'),
      hosts: ['plain', 'ssd', 'tainted'],
    },
    {
      rule: 'match its selector',
      pod: { spec: { nodeSelector: { disk: 'ssd' } } },
      hosts: ['ssd'],
    },
  ])('$rule', ({ pod, hosts }) => {
    expect(hostsOf(pod)).toEqual(hosts);
  });
});

describe("the scheduler's failure", () => {
  const condition = { type: 'PodScheduled', status: 'False' } as const;

  it.each([
    { rule: 'is reported for a pod without a node', spec: {}, expected: condition },
    {
      rule: 'is not reported once the pod has a node',
      spec: { nodeName: 'a' },
      expected: undefined,
    },
  ])('$rule', ({ spec, expected }) => {
    expect(schedulingFailure({ spec, status: { conditions: [condition] } })).toEqual(expected);
  });
});
