// What becomes of a node with our marks that has left its pool.
import { marks, type Node } from '@gardener-inplace/api';
import { poolAnnotation } from '@gardener-inplace/node-state/internal';
import { describe, expect, it } from '@jest/globals';
import { describeDepartureWait } from '../../../src/drivers/nodes/departed-nodes.js';
import { createNodesRollout, type NodesRollout } from '../../../src/drivers/nodes/driver.js';
import { formatNodesRecord } from '../../../src/drivers/nodes/record.js';
import { type NodesSnapshot, planNodes } from '../../../src/index.js';
import { resolvePolicy } from '../../../src/policy/policy.js';
import { candidate, since } from '../../support/builders.js';
import { draining, failed, now, plainNode, updating } from './updating-nodes.js';

interface Situation extends Pick<NodesSnapshot, 'setAside' | 'unwritable'> {
  readonly node: Node;
  readonly time?: string;
}

/** The caller names no node any more. The record has a slot for `a`, with the target `v1`. */
function observe({ node: departed, time = now, ...facts }: Situation): NodesRollout {
  const selected = { a: { uid: 'a', target: 'v1', since } };
  const record = formatNodesRecord({ id: 'ours', templateHash: 'v2', selected }, true);
  const objects = { nodes: [], otherNodes: [departed], pods: [], budgets: [] };

  const snapshot = { ...objects, target: 'v2', record, ...facts };
  return createNodesRollout(snapshot, resolvePolicy({}), time, {});
}

const candidateOf = (pool: string): Node =>
  plainNode({ labels: candidate, annotations: { [poolAnnotation]: pool } });

const asksToReboot = { [marks.reboot]: 'asked' };
const setAside = { a: { as: 'repair' } } as const;

describe('a node that the caller no longer names', () => {
  const staysInPool = { members: 1, departed: 0 };
  const isGivenBack = { members: 0, departed: 1 };
  const isIgnored = { members: 0, departed: 0 };

  it.each([
    { rule: "is ours with the slot's target", node: draining({ target: 'v1' }), is: isGivenBack },
    { rule: "is ours with the record's target", node: draining(), is: isGivenBack },
    { rule: 'is not ours with another target', node: draining({ target: 'v3' }), is: isIgnored },
    { rule: 'is ours as our candidate', node: candidateOf('ours'), is: isGivenBack },
    { rule: "is not ours as another pool's candidate", node: candidateOf('other'), is: isIgnored },
    { rule: 'stays in the pool if it has failed', node: failed(), is: staysInPool },
    {
      rule: 'stays in the pool while it waits to reboot',
      node: updating({ annotations: asksToReboot }),
      is: staysInPool,
    },
    { rule: 'keeps its failure if it is set aside', node: failed(), setAside, is: isIgnored },
  ])('$rule', ({ is, rule: _, ...situation }) => {
    const { rollout, departed } = observe(situation);

    expect({ members: rollout.nodes.length, departed: departed.length }).toEqual(is);
  });
});

it('a departed node counts against the limit while its agent is at work', () => {
  const { limit } = observe({ node: updating() }).rollout.driver;

  expect(limit).toMatchObject({ replicas: 1, selected: 1, free: 0 });
});

describe('the record of a pool whose rollout is over', () => {
  it.each([
    {
      rule: 'keeps the id for a departed candidate',
      otherNodes: [candidateOf('ours')],
      id: 'ours',
    },
    { rule: 'drops the id without one', otherNodes: [], id: undefined },
    { rule: 'is not read if it has another version', otherNodes: [], version: 2, id: 'ours' },
  ])('$rule', ({ otherNodes, version = 1, id }) => {
    const record = JSON.stringify({ version, id: 'ours', templateHash: 'v2', selected: {} });
    const snapshot = { nodes: [], otherNodes, pods: [], budgets: [], target: 'v2', record };

    const next = JSON.parse(planNodes(snapshot, {}, now).record) as { id?: string };

    expect(next.id).toBe(id);
  });
});

describe('the wait for a departed node', () => {
  it.each([
    {
      rule: 'is a cleanup if the node only has to be given back',
      node: draining(),
      wait: { isAgentAtWork: false, pendingCleanup: 'AGENT' },
    },
    { rule: 'lasts while its agent is at work', node: updating(), wait: { isAgentAtWork: true } },
    {
      rule: 'raises an alert when the update has timed out',
      node: updating(),
      time: '2026-12-02T12:00:00Z',
      wait: { isAgentAtWork: true, alert: 'AGENT' },
    },
    {
      rule: 'raises an alert if the start of the update is unknown',
      node: updating({ annotations: { [marks.readySince]: 'malformed' } }),
      wait: { isAgentAtWork: true, alert: 'AGENT' },
    },
    { rule: 'ends when a user sets the node aside', node: updating(), setAside, wait: {} },
  ])('$rule', ({ wait, rule: _, ...situation }) => {
    const { rollout, departed } = observe(situation);
    const { isAgentAtWork, pendingCleanup, alert } = describeDepartureWait(rollout, departed) ?? {};

    expect({ isAgentAtWork, pendingCleanup: pendingCleanup?.code, alert: alert?.code }).toEqual(
      wait,
    );
  });
});
