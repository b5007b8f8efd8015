import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  adaptPlanToPool,
  choosePlanWarnings,
  isGardenerNode,
  reportAbandonedRollout,
} from '../../../src/drivers/nodes/labelled-pool.js';
import type { Decision, NodesPlan } from '../../../src/index.js';
import { blocked } from '../../../src/objects/blocker.js';
import { annotateNode } from '../../../src/objects/write.js';
import { nodesPlan } from '../../replicas/builders.js';

const emptyPlan = nodesPlan({ nodes: [], blocker: blocked('NOTHING_TO_SELECT', 'no nodes') });
const gardenerNode = { metadata: { name: 'g', labels: { [marks.pool]: 'gpu' } } };

const decision = (kind: Decision['kind'], annotations = {}): Decision => ({
  kind,
  subject: 'Node/a',
  why: '',
  writes: [annotateNode({ metadata: { name: 'a' } }, annotations)],
});

it.each([
  { what: "with Gardener's pool label", node: gardenerNode, expected: true },
  { what: 'without it', node: { metadata: { name: 'a' } }, expected: false },
])('isGardenerNode is $expected for a node $what', ({ node, expected }) => {
  expect(isGardenerNode(node)).toBe(expected);
});

describe('adaptPlanToPool', () => {
  const decisions = [
    decision('select'),
    decision('fail-overdue'),
    decision('repair', { [marks.attempt]: '{}' }),
  ];
  const stopped = {
    isComplete: false,
    blocker: { code: 'MANAGED_ELSEWHERE' },
    poolStatus: { state: 'stopped' },
  };

  it.each([
    {
      rule: 'names the labels of an empty pool',
      plan: emptyPlan,
      pool: {},
      adapted: {
        blocker: { cause: 'the pool has no nodes, because none has the labels pool=metal' },
      },
    },
    {
      rule: "updates the other nodes before it mentions Gardener's",
      plan: nodesPlan(),
      pool: { gardenerNodes: [gardenerNode] },
      adapted: { blocker: undefined },
    },
    {
      rule: "is never complete while it matches Gardener's nodes",
      plan: nodesPlan({ isComplete: true }),
      pool: { gardenerNodes: [gardenerNode] },
      adapted: stopped,
    },
    {
      rule: "stops a pool that has only Gardener's nodes",
      plan: emptyPlan,
      pool: { gardenerNodes: [gardenerNode] },
      adapted: stopped,
    },
    {
      rule: 'keeps all decisions if agents update the nodes',
      plan: nodesPlan({ decisions }),
      pool: {},
      adapted: { decisions },
    },
    {
      rule: 'leaves deadlines and attempts to the caller of update',
      plan: nodesPlan({ decisions }),
      pool: { callsUpdate: true },
      adapted: { decisions: [{ kind: 'select' }] },
    },
  ])('$rule', ({ plan, pool, adapted }) => {
    const defaults = { labels: { pool: 'metal' }, gardenerNodes: [], callsUpdate: false };
    expect(adaptPlanToPool(plan, { ...defaults, ...pool })).toMatchObject(adapted);
  });
});

it('the report of an abandoned rollout stops the pool, and changes nothing', () => {
  const plan = nodesPlan({ decisions: [decision('select')], reliesOn: ['a'] });
  expect(reportAbandonedRollout(plan, { target: 'v2', record: 'old' }, 'v1')).toMatchObject({
    record: 'old',
    decisions: [],
    calls: [],
    reliesOn: [],
    blocker: {
      help: 'start a replica with v2 to finish it, or restart this one to return the pool to v1',
    },
    poolStatus: { state: 'stopped' },
  });
});

describe('choosePlanWarnings', () => {
  const warningPlan = (code: string) =>
    nodesPlan({ warnings: [{ code, detail: 'what', help: 'how' }] as NodesPlan['warnings'] });
  const failedPlan = (node: string) =>
    nodesPlan(
      {},
      {
        needsPerson: blocked('NODES_FAILED', `${node} failed`, { action: { type: 'retry', node } }),
      },
    );

  it.each([
    {
      rule: "repeats the planner's warnings",
      before: warningPlan('OTHER'),
      plan: warningPlan('OTHER'),
      warnings: ['what; how'],
    },
    {
      rule: 'leaves out the warning of deletions',
      before: nodesPlan(),
      plan: warningPlan('DELETES_PROTECTED_PODS'),
      warnings: [],
    },
    { rule: 'reports an empty pool', before: nodesPlan(), plan: emptyPlan, warnings: ['no nodes'] },
    {
      rule: 'reports a need for manual action',
      before: nodesPlan(),
      plan: failedPlan('a'),
      warnings: ['a failed'],
    },
    { rule: 'does not repeat it', before: failedPlan('a'), plan: failedPlan('a'), warnings: [] },
    {
      rule: 'reports it for another node',
      before: failedPlan('a'),
      plan: failedPlan('b'),
      warnings: ['b failed'],
    },
  ])('$rule', ({ before, plan, warnings }) => {
    const { alertKey } = choosePlanWarnings(before, undefined);
    expect(choosePlanWarnings(plan, alertKey).warnings).toEqual(warnings);
  });
});
