import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { planRepairs } from '../../../src/core/steps/repair.js';
import { candidate, selected, since } from '../../support/builders.js';
import {
  acknowledged,
  annotated,
  changed,
  claim,
  draining,
  failed,
  now,
  outcomeOf,
  ready,
  rolloutIn,
  type Situation,
  updating,
} from './update-builders.js';

const repair = (situation: Situation) => outcomeOf(planRepairs(rolloutIn(situation)));

const ourCordon = { cordoned: true, annotations: { [marks.cordonOwner]: 'gardener-inplace' } };
const ourExclusion = {
  labels: { [marks.excludeFromLoadBalancers]: 'true' },
  annotations: { [marks.excludedByUs]: 'true' },
};
const labeledDrain = changed(draining, { labels: selected });
const staleReadyMark = { annotations: { [marks.readyFor]: `v1@${since}` } };
const machineController = { hasMachineController: true };

describe('a repair', () => {
  it.each<Situation & { rule: string; expected: Record<string, unknown> }>([
    {
      rule: 'drops a claim that machine-controller-manager has left behind, and sets no cordon',
      node: { annotations: claim, reason: 'UpdateSuccessful' },
      expected: {
        annotations: { [marks.target]: null, [marks.lastUpdate]: `v2@${since}` },
        spec: undefined,
      },
    },
    {
      rule: 'removes the ready mark of an earlier claim, and resets the condition',
      node: changed(ready, { ...staleReadyMark, reason: 'UpdateFailed' }),
      expected: { labels: { [marks.readyForUpdate]: null }, condition: 'CandidateForUpdate' },
    },
    {
      rule: 'removes such a ready mark, but keeps the condition of a node with a result',
      node: changed(failed, { ...staleReadyMark, reason: 'UpdateFailed' }),
      expected: { labels: { [marks.readyForUpdate]: null }, condition: undefined },
    },
    {
      rule: 'replaces the condition ReadyForUpdate on a node without a slot',
      node: { labels: candidate, reason: 'ReadyForUpdate' },
      expected: { condition: 'CandidateForUpdate' },
    },
    {
      rule: 'replaces a malformed time of the ready mark',
      node: annotated(ready, { [marks.readySince]: 'soon' }),
      expected: { annotations: { [marks.readySince]: now } },
    },
    {
      rule: 'replaces that time during the update too',
      node: annotated(updating, { [marks.readySince]: '' }),
      expected: { annotations: { [marks.readySince]: now } },
    },
    {
      rule: 'removes the selected label before a machine controller acts on it',
      node: { labels: selected },
      driver: machineController,
      expected: { labels: { [marks.selected]: null } },
    },
    {
      rule: 'removes the selected label during our drain',
      node: labeledDrain,
      driver: machineController,
      expected: { labels: { [marks.selected]: null } },
    },
    {
      rule: 'removes the selected label if the machine controller that began the drain is gone',
      node: changed(labeledDrain, { reason: 'SelectedForUpdate' }),
      expected: { labels: { [marks.selected]: null } },
    },
    {
      rule: 'removes our cordon from an idle node',
      node: ourCordon,
      expected: { spec: { unschedulable: false } },
    },
    {
      rule: 'removes our cordon from a candidate',
      node: { ...ourCordon, labels: candidate },
      expected: { spec: { unschedulable: false } },
    },
    {
      rule: 'returns an uncordoned node to its load balancers',
      node: ourExclusion,
      expected: { labels: { [marks.excludeFromLoadBalancers]: null } },
    },
    {
      rule: 'does so as soon as the update has succeeded',
      node: changed(acknowledged, { ...ourExclusion, cordoned: false }),
      expected: { labels: { [marks.excludeFromLoadBalancers]: null } },
    },
    {
      rule: 'drains a node again that was uncordoned before its agent started',
      node: changed(ready, { cordoned: false }),
      expected: { labels: { [marks.readyForUpdate]: null }, spec: { unschedulable: true } },
    },
    {
      rule: 'only restores the cordon once the agent has started, and keeps the exclusion',
      node: changed(updating, { ...ourExclusion, cordoned: false }),
      expected: { labels: undefined, spec: { unschedulable: true } },
    },
    {
      rule: 'restores the candidate label of a claimed node',
      node: { ...draining, labels: {} },
      expected: { labels: { [marks.candidate]: 'true' } },
    },
    {
      rule: 'stops owning an exclusion label that was removed',
      node: annotated(draining, ourExclusion.annotations),
      expected: { labels: undefined, annotations: { [marks.excludedByUs]: null } },
    },
  ])('$rule', ({ expected, ...situation }) => {
    expect(repair(situation)).toMatchObject({ kind: 'repair', ...expected });
  });
});

describe('no repair is planned for', () => {
  it.each<Situation & { what: string }>([
    { what: 'an idle node', node: {} },
    { what: 'a node that we drain and have excluded', node: changed(draining, ourExclusion) },
    { what: 'a current ready mark', node: changed(ready, { reason: 'ReadyForUpdate' }) },
    { what: 'a selected label without a machine controller', node: { labels: selected } },
    { what: "a user's selection", node: labeledDrain, member: { selection: 'by-user' } },
    {
      what: 'the selected label in a drain that a machine controller has begun',
      node: changed(labeledDrain, { reason: 'SelectedForUpdate' }),
      driver: machineController,
    },
    {
      what: 'the selected label in a drain without our claim',
      node: { labels: selected, reason: 'SelectedForUpdate' },
    },
    {
      what: 'a cordon with another owner',
      node: annotated(ourCordon, { [marks.cordonOwner]: 'kured' }),
    },
    { what: 'our cordon on a selected node', node: { ...ourCordon, labels: selected } },
    {
      what: 'our cordon on a node with a slot in the record',
      node: ourCordon,
      rollout: { slots: new Map([['a', { uid: 'a', target: 'v2', since }]]) },
    },
    {
      what: 'a node that was uncordoned after its success',
      node: changed(acknowledged, { cordoned: false }),
    },
    {
      what: 'an updated node without the candidate label',
      node: { ...draining, labels: {} },
      member: { isUpdated: true },
    },
  ])('$what', (situation) => {
    expect(repair(situation)).toBeUndefined();
  });
});
