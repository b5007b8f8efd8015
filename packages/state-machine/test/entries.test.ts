import { expect, it } from '@jest/globals';
import * as nodeState from '@gardener-inplace/node-state';
import * as agent from '@gardener-inplace/node-state/agent';
import * as diagrams from '@gardener-inplace/node-state/diagrams';
import * as marks from '@gardener-inplace/node-state/marks';
import * as rollout from '@gardener-inplace/rollout';
import * as conductor from '@gardener-inplace/rollout/conductor';
import * as drain from '@gardener-inplace/rollout/drain';
import * as machines from '@gardener-inplace/rollout/machines';
import * as nodes from '@gardener-inplace/rollout/nodes';
import * as policy from '@gardener-inplace/rollout/policy';
import * as reading from '@gardener-inplace/rollout/reading';
import * as stateMachine from '../src/index.js';

const entries = [
  nodeState,
  agent,
  diagrams,
  marks,
  rollout,
  conductor,
  drain,
  machines,
  nodes,
  policy,
  reading,
];
const values = entries.flatMap((entry) => Object.entries<unknown>(entry));

it('has the values of both packages, and two deprecated names', () => {
  const deprecated = { isNews: rollout.hasRelevantChange, nextLook: rollout.requeueAfter };
  expect({ ...stateMachine }).toEqual({ ...Object.fromEntries(values), ...deprecated });
});

it('finds each value in one entry', () => {
  const names = values.map(([name]) => name);
  expect(names).toEqual([...new Set(names)]);
});

it.each([
  { name: 'node-state', root: nodeState, most: 15 },
  { name: 'rollout', root: rollout, most: 20 },
])('leaves at most $most values at the root of $name', ({ root, most }) => {
  expect(Object.keys(root).length).toBeLessThanOrEqual(most);
});
