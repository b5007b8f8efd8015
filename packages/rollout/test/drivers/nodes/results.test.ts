// When a node without a Machine counts as updated, and what becomes of its agent's result.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { timeoutMessage } from '@gardener-inplace/node-state/internal';
import { describe, expect, it } from '@jest/globals';
import type { RolloutNode } from '../../../src/core/node.js';
import type { UpdateContext } from '../../../src/core/steps/driver.js';
import { planBareResult } from '../../../src/drivers/nodes/bare-results.js';
import { createNodesRollout } from '../../../src/drivers/nodes/driver.js';
import { planNodes } from '../../../src/index.js';
import { resolvePolicy } from '../../../src/policy/policy.js';
import { pod, since } from '../../support/builders.js';
import {
  attemptAt,
  draining,
  failed,
  markedReady,
  now,
  plainNode,
  succeeded,
} from './updating-nodes.js';

interface Situation {
  readonly node: Node;
  readonly pods?: readonly Pod[];
  /** What the option `isUpdated` returns. Default: the caller has no such option. */
  readonly callerSays?: boolean;
}

/** The pool has one node, and the target `v2`. */
function observe(situation: Situation): { rollout: UpdateContext; member: RolloutNode } {
  const { pods = [], callerSays } = situation;
  const snapshot = { nodes: [situation.node], pods, budgets: [], target: 'v2', record: undefined };
  const options = callerSays === undefined ? {} : { isUpdated: () => callerSays };
  const policy = resolvePolicy({ vocabulary: 'gep' });

  const { rollout } = createNodesRollout(snapshot, policy, now, options);
  return { rollout, member: rollout.nodes[0]! };
}

const reached = (target: string): Record<string, string> => ({ [marks.reachedTarget]: target });

const unanswered = (targets: string): Record<string, string> => ({
  'inplace.gardener.cloud/unanswered-targets': targets,
});

describe('a node', () => {
  it.each([
    { rule: 'is outdated without a note', node: plainNode(), isUpdated: false },
    {
      rule: 'is updated with a note of the target',
      node: plainNode({ annotations: reached('v2') }),
      isUpdated: true,
    },
    {
      rule: 'is outdated after an attempt at another target',
      node: plainNode({ annotations: { ...reached('v2'), ...attemptAt('v3') } }),
      isUpdated: false,
    },
    {
      rule: 'is updated if the caller says so',
      node: plainNode(),
      callerSays: true,
      isUpdated: true,
    },
    {
      rule: 'is outdated while its agent has yet to report',
      node: markedReady(),
      callerSays: true,
      isUpdated: false,
    },
    {
      rule: 'is outdated after an interrupted update',
      node: draining({ target: 'v1', annotations: attemptAt('v1') }),
      callerSays: true,
      isUpdated: false,
    },
  ])('$rule', ({ isUpdated, ...situation }) => {
    expect(observe(situation).member.isUpdated).toBe(isUpdated);
  });
});

it('a node with a startup taint is unavailable', () => {
  const { member } = observe({ node: plainNode({ taint: 'node.cilium.io/agent-not-ready' }) });

  expect(member).toMatchObject({ isReady: true, isAvailable: false });
});

describe('the drain of a node that the caller calls updated', () => {
  it.each([
    { rule: 'is needless while pods are left', pods: [pod('a')], needsNoUpdate: true },
    { rule: 'goes on once the node is empty', pods: [], needsNoUpdate: false },
  ])('$rule', ({ pods, needsNoUpdate }) => {
    const { member } = observe({ node: draining(), pods, callerSays: true });

    expect(member.needsNoUpdate).toBe(needsNoUpdate);
  });
});

describe('a success', () => {
  it.each([
    {
      rule: 'counts for the target of its attempt',
      node: succeeded({ annotations: attemptAt('v2', now) }),
      verdict: { is: 'confirmed', target: 'v2' },
    },
    {
      rule: 'counts for a target that the pool has replaced since',
      node: succeeded({ target: 'v1', annotations: attemptAt('v1', now) }),
      verdict: { is: 'confirmed', target: 'v1' },
    },
    {
      rule: 'is outdated if only the claim names that target',
      node: succeeded({ target: 'v1' }),
      verdict: { is: 'outdated' },
    },
    {
      rule: 'does not count if its attempt names another target than the claim',
      node: succeeded({ annotations: attemptAt('v1', now) }),
      verdict: { is: 'for another target' },
    },
    {
      rule: 'is not judged by an attempt that ended before the claim',
      node: succeeded({ annotations: attemptAt('v1', '2026-12-01T11:00:00Z') }),
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'waits while the caller calls the node outdated',
      node: succeeded({ annotations: attemptAt('v2', now) }),
      callerSays: false,
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'waits for the caller even after its ready mark is gone',
      node: draining({
        labels: { [marks.updateSuccessful]: 'true' },
        annotations: attemptAt('v2', now),
      }),
      callerSays: false,
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'is left over if it has neither an attempt nor a ready mark',
      node: draining({ labels: { [marks.updateSuccessful]: 'true' } }),
      verdict: { is: 'for another target' },
    },
  ])('$rule', ({ verdict, ...situation }) => {
    const { rollout, member } = observe(situation);

    expect(rollout.driver.judgeSuccess(member)).toEqual(verdict);
  });
});

describe('with an agent that only sets labels,', () => {
  it.each([
    {
      rule: 'a success beside the ready mark gets an attempt',
      node: succeeded(),
      why: 'its agent has set the success label',
    },
    {
      rule: 'the value "false" is not a success',
      node: succeeded({ labels: { [marks.updateSuccessful]: 'false' } }),
      why: undefined,
    },
    {
      rule: 'an open attempt at another target is not overwritten',
      node: succeeded({ annotations: attemptAt('v1') }),
      why: undefined,
    },
    {
      rule: 'a success is rejected while an earlier target is unanswered',
      node: succeeded({ annotations: unanswered('v1') }),
      why: 'the success may answer an earlier target',
    },
    {
      rule: 'a late success answers its own target',
      node: succeeded({ annotations: unanswered('v2') }),
      why: 'its agent has answered',
    },
    {
      rule: 'a timeout leaves its target unanswered',
      node: failed({ annotations: { [marks.updateFailureMessage]: timeoutMessage } }),
      why: 'its agent may still be at work',
    },
    {
      rule: 'a failure removes the note of the last target',
      node: failed({ annotations: reached('v1') }),
      why: 'it may no longer run v1',
    },
    {
      rule: 'that note stays if an attempt shows the failed update',
      node: failed({ annotations: { ...reached('v1'), ...attemptAt('v2', now) } }),
      why: undefined,
    },
  ])('$rule', ({ why, ...situation }) => {
    const { rollout, member } = observe(situation);

    expect(planBareResult(rollout, member)?.why).toBe(why);
  });
});

it('an attempt that is recorded for an agent ends after the claim', () => {
  const { rollout, member } = observe({ node: succeeded() });
  const decision = planBareResult({ ...rollout, now: since }, member);

  expect(JSON.stringify(decision?.writes)).toContain('2026-12-01T12:00:00.001Z');
});

describe('a report', () => {
  it.each([
    {
      rule: 'calls an idle node with the target updated',
      node: plainNode({ annotations: reached('v2') }),
      isUpdated: true,
    },
    {
      rule: 'does not call a node updated before it is released',
      node: succeeded({ annotations: reached('v2') }),
      isUpdated: false,
    },
    {
      rule: 'does not call a node without the target updated',
      node: plainNode(),
      isUpdated: false,
    },
  ])('$rule', ({ node, isUpdated }) => {
    const snapshot = { nodes: [node], pods: [], budgets: [], target: 'v2', record: undefined };

    expect(planNodes(snapshot, { vocabulary: 'gep' }, now).nodes).toMatchObject([{ isUpdated }]);
  });
});

describe('the outages of a pool', () => {
  it.each([
    { rule: 'leave out a healthy node', node: plainNode(), outages: [] },
    { rule: 'leave out a node that has a slot', node: draining(), outages: [] },
    {
      rule: 'name a node that is not ready',
      node: plainNode({ ready: false }),
      outages: ['a (not ready)'],
    },
  ])('$rule', ({ node, outages }) => {
    expect(observe({ node }).rollout.driver.describeOutages()).toEqual(outages);
  });
});
