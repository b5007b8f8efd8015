import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { wayBackOwner } from '@gardener-inplace/node-state/internal';
import { buildWayBack, wayBackSteps } from '../../../src/core/gates/way-back.js';
import type { RolloutNode } from '../../../src/core/node.js';
import { candidate, since } from '../../support/builders.js';
import { crashingPod, member, readyPod, startingPod } from '../start-builders.js';
import { stoppedPool, type StopTraits } from './stop-builders.js';

const updatedA = member('a', 'done');
const oldZ = member('z', 'waiting');
const crashing = crashingPod('a');
const wayBackCordon = { cordoned: true, annotations: { [marks.cordonOwner]: wayBackOwner } };
const cordonedA = member('a', 'done', wayBackCordon);

/** The nodes `a` and `z`, and the node `b` which we have claimed and cordoned. */
const withClaimedB = (facts: Partial<RolloutNode>): readonly RolloutNode[] => [
  updatedA,
  member('b', 'updating', {
    labels: candidate,
    cordoned: true,
    annotations: {
      [marks.target]: 'v2',
      [marks.selectedSince]: since,
      [marks.cordonOwner]: 'gardener-inplace',
    },
    facts,
  }),
  oldZ,
];

const nothing = { cordon: [], pods: [], notes: [] };
const moveFromA = { cordon: ['a'], pods: [{ namespace: 'shop', name: 'web-a' }], notes: [] };
const noted = (words: string) => [expect.stringContaining(words)];

describe('the way back', () => {
  it.each<StopTraits & { rule: string; steps: object | undefined }>([
    { rule: 'cordons the updated node, and deletes the failing pod', steps: moveFromA },
    { rule: 'is not offered during a fix', stop: { unattendedSince: undefined }, steps: undefined },
    { rule: 'leaves a pod that works', pods: [readyPod('a')], steps: nothing },
    { rule: 'leaves a pod that is starting', pods: [startingPod('a')], steps: nothing },
    { rule: 'leaves a failing pod on an old node', pods: [crashingPod('z')], steps: nothing },
    {
      rule: 'takes over the cordon of a node that is being updated',
      nodes: withClaimedB({}),
      steps: { ...moveFromA, cordon: ['a', 'b'] },
    },
    {
      rule: 'leaves a node whose drain the stop cancels',
      nodes: withClaimedB({ runsOldVersion: true }),
      steps: moveFromA,
    },
    {
      rule: 'only names a node that machine-controller-manager will uncordon',
      nodes: [updatedA, member('b', 'updating', { facts: { selection: 'handed-over' } }), oldZ],
      steps: { ...moveFromA, notes: noted('so look again then: b') },
    },
    {
      rule: 'goes on cordoning updated nodes after the pods have left',
      nodes: [cordonedA, member('b', 'done'), oldZ],
      pods: [],
      steps: { ...nothing, cordon: ['b'] },
    },
    {
      rule: 'stops doing so once the pool has a new target',
      nodes: [cordonedA, member('b', 'done'), oldZ],
      pods: [],
      stop: { hasNewTarget: true },
      steps: nothing,
    },
    {
      rule: 'is impossible without an old node',
      nodes: [updatedA],
      steps: { ...nothing, notes: noted('the pool has no old node left') },
    },
    {
      rule: 'is impossible for a pod that tolerates the cordon',
      pods: [{ ...crashing, spec: { nodeName: 'a', tolerations: [{ operator: 'Exists' }] } }],
      steps: { ...nothing, notes: noted('its pods tolerate a cordon') },
    },
    {
      rule: 'is impossible if someone has cordoned the old node',
      nodes: [updatedA, member('z', 'waiting', { cordoned: true })],
      steps: {
        ...nothing,
        notes: [...noted('no old node is ready'), ...noted('has to uncordon them: z')],
      },
    },
  ])('$rule', ({ steps, ...traits }) => {
    expect(wayBackSteps(stoppedPool({ pods: [crashing], ...traits }))).toEqual(steps);
  });
});

describe('the undo of the way back', () => {
  it.each([
    { rule: 'is absent without cordons', node: updatedA, steps: undefined, uncordon: undefined },
    { rule: 'includes the cordons to come', node: updatedA, steps: moveFromA, uncordon: ['a'] },
    { rule: 'outlasts the stop', node: cordonedA, steps: undefined, uncordon: ['a'] },
  ])('$rule', ({ node, steps, uncordon }) => {
    expect(buildWayBack([node], steps)?.uncordon).toEqual(uncordon);
  });
});
