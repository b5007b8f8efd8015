import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  explain,
  explainNodePool,
  nodePools,
  type PoolSnapshot,
  rolloutHistory,
} from '../../src/index.js';
import { candidate, node, type NodeTraits, selected, since } from '../support/builders.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

const now = '2026-12-01T14:00:00Z';
const running = (node: Node, version: number): Node => ({
  ...node,
  status: {
    ...node.status,
    nodeInfo: { kubeletVersion: `v1.${version}.0`, osImage: `Linux ${version}` },
  },
});
const change = (from: readonly number[], to?: number) => ({
  kubelet: { from: from.map((each) => `1.${each}.0`), ...(to && { to: `1.${to}.0` }) },
  os: { from: from.map((each) => `Linux ${each}`), ...(to && { to: `Linux ${to}` }) },
});

describe('the versions of a pool, from its nodes alone', () => {
  const at = (version: number, traits: NodeTraits = {}, time = since): Node =>
    JSON.parse(JSON.stringify(running(node('', traits), version)).replaceAll(since, time)) as Node;
  const waiting = (version: number): Node =>
    at(version, { labels: candidate, reason: 'CandidateForUpdate' });
  const done = (version: number, time = '2026-12-01T13:00:00Z'): Node =>
    at(version, { reason: 'UpdateSuccessful' }, time);
  const lastMonth = '2026-11-01T00:00:00Z';
  const left = at(34, { labels: candidate, reason: 'CandidateForUpdate' }, lastMonth);
  const annotations = { [marks.updatingOsVersion]: '36' };
  const installing = at(35, { labels: selected, reason: 'ReadyForUpdate', annotations });
  const failed = at(36, {
    labels: { ...selected, [marks.updateResult]: 'failed' },
    reason: 'UpdateFailed',
    annotations,
  });

  it.each<[string, readonly Node[], unknown]>([
    ['no node reports any', [node('', { labels: candidate })], undefined],
    ['no node is updated yet', [waiting(34), waiting(35)], change([34, 35])],
    ['one node is updated', [done(36), waiting(35)], change([35], 36)],
    ['a node joined with the new versions', [at(36), waiting(35)], change([35], 36)],
    ['a node is not labelled yet', [done(35, lastMonth), waiting(35)], change([35])],
    [
      'one is updated and another is not labelled yet',
      [done(36), done(35, lastMonth), waiting(35)],
      change([35], 36),
    ],
    [
      'a node that is not labelled yet runs older versions',
      [done(9, lastMonth), waiting(35)],
      change([35]),
    ],
    [
      'a second rollout begins while a node is left from the first',
      [left, done(35, '2026-11-02T00:00:00Z'), waiting(35)],
      change([34, 35]),
    ],
    ['a node was updated to older versions', [done(34), waiting(35)], change([35], 34)],
    ['the update changes neither', [done(35), waiting(35)], change([35], 35)],
    ['updated nodes disagree', [done(36), done(37), waiting(35)], change([35])],
    ['a failed node is half updated', [failed, waiting(35)], change([35])],
    [
      'the first node is installing',
      [installing, waiting(35)],
      { ...change([35]), os: { from: ['Linux 35'], to: '36' } },
    ],
    ['every node is updated', [done(36), done(36)], change([], 36)],
    [
      'a rolling update is replacing nodes',
      [at(35, { taint: marks.preferNoSchedule }), at(36)],
      change([35], 36),
    ],
  ])('%s', (_, given, versions) => {
    const nodes = given.map((node, index) => ({
      ...node,
      metadata: { ...node.metadata, name: `n${index}`, uid: `n${index}` },
    }));
    const [pool] = nodePools({ nodes });
    expect([
      explainNodePool(pool!, { now }).versions,
      rolloutHistory(pool!, { now }).versions,
    ]).toEqual([versions, versions]);
  });
});

describe('the versions of a pool with machines', () => {
  const before = poolBeforeUpdate({ nodes: 2, zones: 2 });
  const pool = { ...before, nodes: before.nodes.map((each, index) => running(each, 35 + index)) };
  const [first, second] = pool.deployments;
  const updated = {
    ...second!,
    spec: { ...second!.spec, template: pool.machineSets[1]!.spec.template! },
  };
  const nodeTemplate = { metadata: { labels: { [marks.kubernetesVersion]: '1.37.0' } } };
  const labelled = pool.deployments.map((deployment) => ({
    ...deployment,
    spec: {
      ...deployment.spec,
      template: {
        ...deployment.spec.template,
        spec: { ...deployment.spec.template.spec, nodeTemplate },
      },
    },
  }));
  const withConfiguredKubelet = { ...change([35, 36]), kubelet: change([35, 36], 37).kubelet };

  it.each<[string, Partial<PoolSnapshot>, unknown]>([
    ['a newer node is no target while its machine is outdated', {}, change([35, 36])],
    ['a machine has the desired template', { deployments: [first!, updated] }, change([35], 36)],
    ['the template names the kubelet', { deployments: labelled }, withConfiguredKubelet],
    [
      'the caller names the kubelet',
      { expected: { kubeletVersion: 'v1.37.0' } },
      withConfiguredKubelet,
    ],
  ])('%s', (_, changes, versions) => {
    expect(explain({ ...pool, ...changes }, {}, now).versions).toEqual(versions);
  });
});
