import { describe, expect, it } from '@jest/globals';
import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import type { RolloutNode } from '../../../src/core/node.js';
import type { UnreleasedSlot } from '../../../src/core/outcome.js';
import { awaitsItsTurn } from '../../../src/core/status/budget-turns.js';
import { createBlockerEvidence } from '../../../src/core/status/evidence.js';
import { countUnavailableNodes } from '../../../src/core/status/report.js';
import { areAhead } from '../../../src/core/status/versions.js';
import { nothingStartsOnNodeWarnings } from '../../../src/core/status/warnings.js';
import type { RolloutContext } from '../../../src/core/types.js';
import { indexTwins } from '../../../src/node/twins.js';
import { blocked } from '../../../src/objects/blocker.js';
import { budget, node, pod } from '../../support/builders.js';
import { crashingPod, member, minutesAgo, now, readyPod, startingPod } from '../start-builders.js';

/** A used-up budget that lacks one of its two pods. */
const usedUp = budget(1, 0);

describe('a refused pod', () => {
  const changed = (minutes: number, status = {}): PodDisruptionBudget => ({
    ...usedUp,
    status: {
      ...usedUp.status,
      ...status,
      conditions: [
        { type: 'DisruptionAllowed', status: 'False', lastTransitionTime: minutesAgo(minutes) },
      ],
    },
  });

  it.each<{
    rule: string;
    budgets: PodDisruptionBudget[];
    drainAge?: number;
    unplaced?: Pod[];
    awaits: boolean;
  }>([
    { rule: 'awaits its turn for five minutes', budgets: [changed(5)], awaits: true },
    { rule: 'is stuck after that', budgets: [changed(6)], awaits: false },
    {
      rule: 'is stuck if the budget was used up before',
      budgets: [changed(2)],
      drainAge: 1,
      awaits: false,
    },
    { rule: 'is stuck if the budget has no condition', budgets: [usedUp], awaits: false },
    { rule: 'has no turn without a budget', budgets: [], awaits: false },
    { rule: 'has no turn under two budgets', budgets: [changed(1), changed(1)], awaits: false },
    {
      rule: 'is stuck below the minimum',
      budgets: [changed(1, { currentHealthy: 0 })],
      awaits: false,
    },
    {
      rule: 'is stuck if a replacement has no node',
      budgets: [changed(1)],
      unplaced: [pod('')],
      awaits: false,
    },
  ])('$rule', ({ budgets, drainAge = 10, unplaced = [], awaits }) => {
    const facts = { now, unscheduledPods: () => unplaced };
    expect(awaitsItsTurn(facts, { pod: readyPod('a'), budgets }, minutesAgo(drainAge))).toBe(
      awaits,
    );
  });
});

describe('the evidence about a used-up budget', () => {
  const failing = pod('b', { status: { ...crashingPod('b').status, phase: 'Pending' } });

  it.each<{ rule: string; other: Pod; lacks: string; help?: string }>([
    { rule: 'names a starting pod', other: startingPod('b'), lacks: 'shop/web-b (not ready on b)' },
    {
      rule: 'does not advise to wait for a failing pod',
      other: failing,
      lacks: 'shop/web-b (CrashLoopBackOff on b)',
      help: 'check the events and logs of the failing pod',
    },
    {
      rule: 'does not name a finished pod',
      other: pod('b', { status: { phase: 'Failed' } }),
      lacks: '1 pod that was not found',
    },
  ])('$rule', ({ other, lacks, help = 'no action needed' }) => {
    const pods = [readyPod('a')];
    const cluster = { nodes: [], pods, otherPods: [other], budgets: [usedUp] };
    const blocker = blocked('BUDGET_IN_USE', 'waits', { shownAs: 'QUEUED' });
    expect(
      createBlockerEvidence(cluster).addEvidence(blocker, { node: node('a'), pods }),
    ).toMatchObject({
      cause: `waits; disruption budget shop/web has 1 of 2 pods healthy, and lacks ${lacks}`,
      help,
    });
  });
});

describe('the evidence about an updating node', () => {
  it.each<{ rule: string; status: 'True' | 'Unknown'; changedAgo?: number; fact?: string }>([
    { rule: 'is empty while it is Ready', status: 'True', changedAgo: 1 },
    { rule: 'is empty if Ready has no reason and no time', status: 'Unknown' },
    {
      rule: 'suggests a reboot after the drain',
      status: 'Unknown',
      changedAgo: 5,
      fact: 'as during a reboot',
    },
    {
      rule: 'quotes a condition from before that',
      status: 'Unknown',
      changedAgo: 6,
      fact: 'has been Unknown since',
    },
  ])('$rule', ({ status, changedAgo, fact }) => {
    const time = changedAgo === undefined ? {} : { lastTransitionTime: minutesAgo(changedAgo) };
    const updating: Node = {
      ...node('a', { annotations: { [marks.readySince]: minutesAgo(5) } }),
      status: { conditions: [{ type: 'Ready', status, ...time }] },
    };
    const blocker = blocked('AGENT', 'waits', { shownAs: 'UPDATING' });
    const { cause } = createBlockerEvidence({ nodes: [] }).addEvidence(blocker, {
      node: updating,
      pods: [],
    });
    expect(cause).toEqual(fact === undefined ? 'waits' : expect.stringContaining(fact));
  });
});

describe('the twin of a node that is not ready', () => {
  const host = (name: string, systemUUID: string, providerID = ''): Node => ({
    metadata: { name },
    spec: { providerID },
    status: { nodeInfo: { systemUUID } },
  });

  it.each<{ rule: string; nodes: Node[]; by?: string }>([
    {
      rule: 'has its provider ID',
      nodes: [host('a', 'x', 'i'), host('b', 'y', 'i')],
      by: 'provider ID',
    },
    { rule: 'has its UUID', nodes: [host('a', 'x', 'i'), host('b', 'X')], by: 'system UUID' },
    { rule: 'has no other provider ID', nodes: [host('a', 'x', 'i'), host('b', 'x', 'j')] },
    {
      rule: 'is not one of several clones',
      nodes: [host('a', 'x'), host('b', 'x'), host('c', 'x')],
    },
    { rule: 'is not found by empty fields', nodes: [host('a', ''), host('b', '')] },
  ])('$rule', ({ nodes, by }) => {
    expect(indexTwins(nodes)(nodes[0]!)?.by).toBe(by);
  });
});

describe('the warning that nothing starts', () => {
  it.each<{ rule: string; pods: Pod[]; count: number }>([
    { rule: 'is given if the only pod crashes', pods: [crashingPod('a')], count: 1 },
    { rule: 'is not given while it starts', pods: [startingPod('a')], count: 0 },
    {
      rule: 'is not given if a pod has started',
      pods: [crashingPod('a'), readyPod('a')],
      count: 0,
    },
    { rule: 'is not given for an empty node', pods: [], count: 0 },
  ])('$rule', ({ pods, count }) => {
    expect(nothingStartsOnNodeWarnings(member('a', 'done'), pods, now, true)).toHaveLength(count);
  });
});

describe('the limit of a pool', () => {
  const working = member('a', 'done');

  it.each<{
    rule: string;
    nodes: RolloutNode[];
    slot?: string;
    missingCount?: number;
    counts: object;
  }>([
    { rule: 'is free without slots', nodes: [working], counts: { down: 0, free: 2 } },
    { rule: 'counts a degraded node', nodes: [working], slot: 'a', counts: { down: 1, free: 1 } },
    {
      rule: 'does not count it again if it is down',
      nodes: [{ ...working, isWorking: false }],
      slot: 'a',
      counts: { down: 0 },
    },
    { rule: 'counts a lost node', nodes: [], slot: 'a', counts: { down: 1, free: 1 } },
    { rule: 'does not count it twice', nodes: [], slot: 'a', missingCount: 1, counts: { down: 0 } },
    {
      rule: 'counts a closed node as selected',
      nodes: [member('a', 'waiting', { taint: marks.closed })],
      counts: { selected: 1, free: 1 },
    },
  ])('$rule', ({ nodes, slot, missingCount, counts }) => {
    const slots = new Map(slot === undefined ? [] : [[slot, {} as UnreleasedSlot]]);
    const driver = { limit: { selected: 0, down: 0, free: 2 }, missingCount };
    expect(
      countUnavailableNodes(slots, { nodes, driver } as unknown as RolloutContext),
    ).toMatchObject({
      ...counts,
    });
  });
});

describe('a node is ahead of one with kubelet 1.9 and OS 2', () => {
  const running = (kubeletVersion: string, osImage: string) => [
    { node: { status: { nodeInfo: { kubeletVersion, osImage } } }, phase: 'Idle' as const },
  ];

  it.each([
    { rule: 'with a newer kubelet', kubelet: '1.10', os: '2', isAhead: true },
    { rule: 'with a newer OS', kubelet: '1.9', os: '3', isAhead: true },
    { rule: 'not with the same versions', kubelet: '1.9', os: '2', isAhead: false },
    { rule: 'not if one version is older', kubelet: '1.10', os: '1', isAhead: false },
    { rule: 'not if it reports none', kubelet: '', os: '', isAhead: false },
  ])('$rule', ({ kubelet, os, isAhead }) => {
    expect(areAhead(running(kubelet, os), running('1.9', '2'))).toBe(isAhead);
  });

  it('not together with a node that is newer still', () => {
    const others = [...running('1.9', '2'), ...running('1.11', '2')];
    expect(areAhead(running('1.10', '2'), others)).toBe(false);
  });
});
