import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  explainNodePool,
  type NodeObjects,
  nodePools,
  planConductor,
  type PoolPolicy,
} from '../../../src/index.js';
import {
  budget,
  candidate,
  node,
  type NodeTraits,
  pod,
  selected,
  since,
} from '../../support/builders.js';

const now = '2026-12-01T12:10:00Z';
const report = (objects: NodeObjects, policy?: PoolPolicy) =>
  explainNodePool(nodePools(objects)[0]!, { now, policy });
const result = (value: string) => ({ ...selected, [marks.updateResult]: value });

describe('a node read without its machine', () => {
  it.each<[string, NodeTraits, string, string | undefined, string]>([
    ['never updated', {}, 'Idle', undefined, 'IDLE'],
    ['a candidate', { labels: candidate }, 'Candidate', undefined, 'SELECTION'],
    [
      'a candidate with an earlier success',
      { labels: candidate, reason: 'UpdateSuccessful' },
      'Candidate',
      undefined,
      'SELECTION',
    ],
    ['selected', { labels: selected }, 'Selected', 'selected', 'SLOT'],
    [
      'draining',
      { labels: selected, reason: 'SelectedForUpdate' },
      'Draining',
      'updating',
      'DRAIN',
    ],
    ['draining without labels', { reason: 'SelectedForUpdate' }, 'Draining', 'updating', 'DRAIN'],
    [
      'deselected too late',
      { labels: candidate, reason: 'ReadyForUpdate' },
      'Ready',
      'updating',
      'AGENT',
    ],
    [
      'failed',
      { labels: result('failed'), reason: 'ReadyForUpdate' },
      'Failed',
      'failed',
      'FAILED',
    ],
    [
      'failed, with the label removed',
      { labels: selected, reason: 'UpdateFailed' },
      'Failed',
      'failed',
      'FAILED',
    ],
    [
      'successful after a failure',
      { labels: result('successful'), reason: 'UpdateFailed' },
      'Succeeded',
      'updating',
      'MOVE',
    ],
    [
      'updated but tainted',
      { reason: 'UpdateSuccessful', taint: marks.criticalComponentsTaint },
      'Idle',
      'starting',
      'NODE_TAINTED',
    ],
    [
      'updated but cordoned',
      { reason: 'UpdateSuccessful', cordoned: true },
      'Idle',
      'cordoned',
      'FOREIGN_CORDON',
    ],
    [
      'updated but not Ready',
      { reason: 'UpdateSuccessful', ready: false },
      'Idle',
      'not-ready',
      'NOT_READY',
    ],
    ['finished', { reason: 'UpdateSuccessful' }, 'Idle', undefined, 'DONE'],
    [
      'selected outside a rollout',
      { labels: { [marks.selected]: 'true' } },
      'Idle',
      'selected',
      'SELECTED_WITHOUT_CANDIDATE',
    ],
    [
      'held',
      { labels: candidate, annotations: { 'inplace.gardener.cloud/hold': '{}' } },
      'Candidate',
      undefined,
      'HELD',
    ],
    [
      'held before a rollout',
      { annotations: { 'inplace.gardener.cloud/hold': '{}' } },
      'Idle',
      undefined,
      'HELD',
    ],
  ])('%s', (title, traits, phase, away, waitsFor) => {
    const nodes = [node('a', traits)];
    expect(nodePools({ nodes })[0]?.members[0]).toMatchObject({
      phase,
      away,
      isFinished: title === 'finished',
    });
    expect(report({ nodes }).nodes[0]).toMatchObject({
      waitsFor,
      detail: expect.stringMatching(/.; ./),
    });
  });
});

describe('nodePools', () => {
  it('groups by label, sorts, and skips duplicates and nodes that are in no pool', () => {
    const nodes = [
      node('c'),
      node('b', { labels: { [marks.pool]: 'cpu' } }),
      node('a'),
      node('a'),
      { metadata: { name: 'x' } },
      null as never,
    ];
    expect(
      nodePools({ nodes }).map(({ name, members }) => [
        name,
        ...members.map((member) => member.name),
      ]),
    ).toEqual([
      ['cpu', 'b'],
      ['gpu', 'a', 'c'],
    ]);
  });

  it.each([{}, { nodes: { items: [] } }])('rejects %j', (objects) => {
    expect(() => nodePools(objects as never)).toThrow(/"nodes"/);
  });
});

describe('explainNodePool', () => {
  const waiting = node('b', { labels: candidate });
  const draining = node('a', { labels: selected, reason: 'SelectedForUpdate' });

  it('reports a limit only if it knows one', () => {
    const nodes = [draining, waiting];
    expect(report({ nodes })).toMatchObject({
      unknown: ['strategy', 'limit', 'targetVersion', 'timeouts'],
      nodes: [{}, { waitsFor: 'SELECTION' }],
    });
    expect(report({ nodes }, { maxUnavailable: 1 })).toMatchObject({
      limit: 1,
      nodes: [{}, { waitsFor: 'NO_FREE_SLOT' }],
    });
  });

  it('does not count a node that a conductor would select next', () => {
    const { nodes } = report(
      { nodes: [node('a', { labels: candidate }), waiting] },
      { maxUnavailable: 1 },
    );
    expect(nodes.map(({ waitsFor }) => waitsFor)).toEqual(['SELECTION', 'SELECTION']);
  });

  it('names the window that a candidate waits for', () => {
    const [nodeReport] = report(
      { nodes: [waiting] },
      { window: { start: '22:00', end: '04:00' } },
    ).nodes;
    expect(nodeReport).toMatchObject({
      waitsFor: 'WINDOW_CLOSED',
      detail: expect.stringContaining('22:00'),
    });
  });

  it("takes the policy and deadlines from a conductor's Lease", () => {
    const before = {
      pool: 'gpu',
      lease: undefined,
      nodes: [node('a', { labels: candidate }), waiting],
      pods: [],
      budgets: [],
    };
    const { record } = planConductor(before, { canary: 1, soak: '1h' }, since);
    const lease = {
      metadata: {
        annotations: { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) },
      },
    };
    const codes = (canary: Node, time: string) =>
      explainNodePool(nodePools({ nodes: [canary, waiting] })[0]!, { lease, now: time }).nodes.map(
        ({ waitsFor }) => waitsFor,
      );
    expect(codes(node('a', { reason: 'UpdateSuccessful' }), now)).toEqual(['DONE', 'SOAKING']);
    expect(codes(draining, '2026-12-02T12:00:00Z')).toEqual(['OVERDUE', 'CANARY_FAILED']);
  });

  it.each([[draining], [waiting], [node('idle')]])(
    'names the pod and budget that block a drain (%#)',
    (givenNode) => {
      const { nodes } = report({
        nodes: [givenNode],
        pods: [pod(givenNode.metadata!.name!)],
        budgets: [budget(2, 0)],
      });
      expect(nodes[0]?.detail).toMatch(
        /pod shop\/web-.*shop\/web.*(run at least 3 replicas|add or uncordon a node)/,
      );
    },
  );

  it('warns if no pod starts on an updated node', () => {
    const nodes = [node('a', { reason: 'UpdateSuccessful' }), waiting];
    expect(
      report({ nodes, pods: [pod('a', { status: { phase: 'Pending' } })] }).warnings,
    ).toMatchObject([{ code: 'NOTHING_STARTS' }]);
    expect(report({ nodes, pods: [pod('a')] }).warnings).toEqual([]);
  });
});
