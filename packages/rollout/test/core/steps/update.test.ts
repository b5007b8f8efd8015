import { describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import type { Starts } from '../../../src/core/outcome.js';
import type { SuccessVerdict, UpdateDriver } from '../../../src/core/steps/driver.js';
import { planCanceledDrains, planCancellationsByHold } from '../../../src/core/steps/give-back.js';
import { planExclusionAfterDrain } from '../../../src/core/steps/load-balancers.js';
import { planUpdates } from '../../../src/core/steps/update.js';
import { holdPatch } from '../../../src/node/hold.js';
import { blocked } from '../../../src/objects/blocker.js';
import { budget, controlPlane, node, pod, selected, since } from '../../support/builders.js';
import {
  acknowledged,
  annotated,
  changed,
  draining,
  failed,
  now,
  outcomeOf,
  ready,
  rolloutIn,
  type Situation,
  succeeded,
  updating,
} from './update-builders.js';

/** `expected` is a part of the node's decision, or `nothing` if there must be no decision. */
type Row = Situation & { readonly rule: string; readonly expected: Record<string, unknown> };

const nothing = { kind: 'none' };

function expectStep({ expected, ...situation }: Row, step = planUpdates): void {
  expect(outcomeOf(step(rolloutIn(situation))) ?? nothing).toMatchObject(expected);
}

const applied = (configuration: 'wanted' | 'stale'): Partial<UpdateDriver> => ({
  appliedConfiguration: () => configuration,
});
const judged = (verdict: SuccessVerdict): Partial<UpdateDriver> => ({
  judgeSuccess: () => verdict,
});
/** A driver that records each milestone with a write whose verb is `create`. */
const withOwnObjects: Partial<UpdateDriver> = {
  mirror: (_, name) => [
    { verb: 'create', store: 'control', resource: resources.machines, object: { name }, body: {} },
  ],
};

const cancelingHold = holdPatch({ cancelDrain: true }).metadata.annotations as Record<
  string,
  string
>;
const drainOfGardener = { labels: selected, reason: 'SelectedForUpdate', cordoned: true };
const healthyPeers = [node('b', { labels: controlPlane }), node('c', { labels: controlPlane })];
const peersWithOneDown = [
  node('b', { labels: controlPlane, ready: false }),
  node('c', { labels: controlPlane }),
];
const drainOrders = (orders: Partial<Starts['drains']>) => ({
  starts: () => ({ drains: { fixes: [], ...orders } }) as unknown as Starts,
});

describe('a draining node', () => {
  it.each<Row>([
    {
      rule: 'has its pods evicted',
      node: draining,
      pods: [pod('a')],
      expected: { kind: 'drain', verbs: expect.arrayContaining(['evict']) },
    },
    {
      rule: 'gets its ready mark after a live read of its pods, and after the driver has written',
      node: draining,
      driver: withOwnObjects,
      expected: {
        kind: 'mark-ready',
        verbs: ['check-drained', 'create', 'patch'],
        reliesOn: ['a'],
      },
    },
    {
      rule: 'waits for its cordon',
      node: changed(draining, { cordoned: false }),
      expected: nothing,
    },
    {
      rule: 'is left alone while it is being deleted',
      node: draining,
      member: { isBeingDeleted: true },
      expected: nothing,
    },
    { rule: 'is left alone without our claim', node: drainOfGardener, expected: nothing },
    {
      rule: 'is left to a machine controller that drains it',
      node: changed(draining, drainOfGardener),
      driver: { hasMachineController: true },
      expected: nothing,
    },
    {
      rule: 'is drained by us if that controller is gone',
      node: changed(draining, drainOfGardener),
      expected: { kind: 'mark-ready' },
    },
    {
      rule: 'goes no further if its drain is canceled',
      node: annotated(draining, cancelingHold),
      expected: nothing,
    },
    {
      rule: 'is claimed again for a new target',
      node: draining,
      member: { target: 'v3' },
      expected: {
        kind: 'select',
        annotations: { [marks.target]: 'v3', [marks.selectedSince]: now },
      },
    },
    {
      rule: 'goes no further if the pool has returned to its version',
      node: draining,
      member: { target: 'v1', isUpdated: true },
      expected: nothing,
    },
    {
      rule: 'is claimed again if an attempt has ended under its claim',
      node: annotated(draining, {
        [marks.attempt]: JSON.stringify({
          target: 'v2',
          bootID: 'b',
          started: since,
          ended: '2026-12-01T12:10:00Z',
        }),
      }),
      expected: { kind: 'select', annotations: { [marks.selectedSince]: now } },
    },
    {
      rule: 'succeeds without a drain if it has the configuration',
      node: draining,
      pods: [pod('a')],
      driver: applied('wanted'),
      expected: { labels: { [marks.updateResult]: 'successful' } },
    },
    {
      rule: 'gets no ready mark while the new target is unknown',
      node: draining,
      member: { target: undefined },
      expected: nothing,
    },
    {
      rule: 'gets no ready mark while a workload begins to fail',
      node: draining,
      rollout: drainOrders({ suspectedFailure: blocked('CANARY_TRIAL', 'web fails') }),
      expected: nothing,
    },
    {
      rule: 'gets no ready mark while another control plane node is down',
      node: changed(draining, { labels: controlPlane }),
      peers: peersWithOneDown,
      expected: nothing,
    },
    {
      rule: 'must ask before its reboot if it has control plane peers',
      node: changed(draining, { labels: controlPlane }),
      peers: healthyPeers,
      expected: { annotations: { [marks.reboot]: 'ask' }, reliesOn: ['a', 'b', 'c'] },
    },
    {
      rule: 'need not ask as the only control plane node',
      node: changed(draining, { labels: controlPlane }),
      expected: {
        annotations: expect.not.objectContaining({ [marks.reboot]: 'ask' }),
        reliesOn: ['a'],
      },
    },
    {
      rule: 'need not ask as a worker',
      node: draining,
      peers: healthyPeers,
      expected: { annotations: expect.not.objectContaining({ [marks.reboot]: 'ask' }) },
    },
  ])('$rule', (row) => expectStep(row));
});

describe('a drain with a loadBalancerDelay of two minutes', () => {
  const withDelay = { policy: { loadBalancerDelay: '2m' }, peers: [node('b')] };
  const excluded = changed(draining, {
    labels: { [marks.excludeFromLoadBalancers]: 'true' },
    annotations: { [marks.excludedByUs]: 'true' },
  });
  const endingAt = (time: string) => ({ [marks.drainNotBefore]: `2026-12-01T${time}Z` });
  const waitsAnew = { kind: 'drain', resourceVersion: '1', annotations: endingAt('12:32:00') };
  const goesOn = { kind: 'mark-ready' };

  it.each<Row>([
    {
      rule: 'begins with the exclusion',
      node: draining,
      expected: { ...waitsAnew, labels: { [marks.excludeFromLoadBalancers]: 'true' } },
    },
    {
      rule: 'waits until the stored end',
      node: annotated(excluded, endingAt('12:30:01')),
      expected: nothing,
    },
    {
      rule: 'goes on at the stored end',
      node: annotated(excluded, endingAt('12:30:00')),
      expected: goesOn,
    },
    {
      rule: 'allows a minute for clock skew',
      node: annotated(excluded, endingAt('12:33:00')),
      expected: nothing,
    },
    {
      rule: 'shortens a longer wait',
      node: annotated(excluded, endingAt('12:33:01')),
      expected: waitsAnew,
    },
    { rule: 'waits anew if our label has no end', node: excluded, expected: waitsAnew },
    {
      rule: 'does not wait if our label is from an earlier attempt',
      node: annotated(excluded, endingAt('11:00:00')),
      expected: goesOn,
    },
    {
      rule: 'does not put back a removed label',
      node: annotated(draining, endingAt('12:00:01')),
      expected: goesOn,
    },
    {
      rule: 'sets the label if the stored end is from an earlier drain',
      node: annotated(draining, endingAt('12:00:00')),
      expected: waitsAnew,
    },
    {
      rule: 'does not wait if another party has set the label',
      node: changed(draining, { labels: { [marks.excludeFromLoadBalancers]: '' } }),
      expected: goesOn,
    },
    {
      rule: 'does not exclude the last node that takes traffic',
      node: draining,
      peers: [node('b', { cordoned: true })],
      expected: goesOn,
    },
    {
      rule: 'does not wait for a node that is down',
      node: draining,
      member: { isReady: false },
      expected: goesOn,
    },
    {
      rule: 'does not wait if it is forced',
      node: draining,
      member: { settings: { isDrainForced: true } },
      expected: goesOn,
    },
  ])('$rule', (row) => expectStep({ ...withDelay, ...row }));

  it.each<Situation & { rule: string; writes: number }>([
    { rule: 'excludes the node again after the drain', node: ready, writes: 1 },
    {
      rule: 'does not if only the label was removed',
      node: annotated(ready, endingAt('11:00:00')),
      writes: 0,
    },
    {
      rule: 'does not if the node is uncordoned',
      node: changed(ready, { cordoned: false }),
      writes: 0,
    },
    { rule: 'does not if the delay was turned off', node: ready, policy: {}, writes: 0 },
  ])('$rule', ({ writes, ...situation }) => {
    const rollout = rolloutIn({ ...withDelay, ...situation });
    expect(planExclusionAfterDrain(rollout, rollout.nodes[0]!)).toHaveLength(writes);
  });
});

describe('giving back a draining node', () => {
  const held = annotated(draining, cancelingHold);
  const uncordoned = { kind: 'give-up', spec: { unschedulable: false } };
  const stuck = {
    node: changed(draining, { labels: selected }),
    pods: [pod('a', { metadata: { labels: { app: 'web' } } })],
    budgets: [budget(0, 0)],
  };
  const timedOut = {
    ...stuck,
    policy: { drainTimeout: '5m', onDrainTimeout: 'give-back' },
  } as const;

  describe.each([planCanceledDrains, planCancellationsByHold])('in %p', (step) => {
    it.each<Row>([
      {
        rule: 'follows a hold that cancels the drain, and stores no refusal',
        node: held,
        expected: {
          ...uncordoned,
          annotations: expect.not.objectContaining({ [marks.drainRefused]: expect.anything() }),
        },
      },
      { rule: 'needs a reason', node: draining, expected: nothing },
      {
        rule: 'needs our claim',
        node: annotated(drainOfGardener, cancelingHold),
        expected: nothing,
      },
      {
        rule: 'skips a node that is being deleted',
        node: held,
        member: { isBeingDeleted: true },
        expected: nothing,
      },
      {
        rule: 'skips a node that has its ready mark',
        node: annotated(ready, cancelingHold),
        expected: nothing,
      },
      {
        rule: 'skips a node that may be half updated',
        node: annotated(held, {
          [marks.attempt]: JSON.stringify({ target: 'v2', bootID: 'b', started: since }),
        }),
        expected: nothing,
      },
    ])('$rule', (row) => expectStep(row, step));
  });

  it.each<Row>([
    {
      rule: 'follows a stop',
      node: draining,
      rollout: drainOrders({ cancelReason: 'web fails' }),
      expected: { why: 'web fails; the node is uncordoned without an update' },
    },
    {
      rule: 'follows the timeout, and stores the refusal',
      ...timedOut,
      expected: {
        ...uncordoned,
        labels: { [marks.selected]: null },
        annotations: { [marks.drainRefused]: expect.stringContaining(now) },
      },
    },
    {
      rule: "keeps a user's selection at the timeout",
      ...timedOut,
      member: { selection: 'by-user' },
      expected: { ...uncordoned, labels: undefined },
    },
    {
      rule: 'skips the drain of a machine controller',
      ...timedOut,
      driver: { hasMachineController: true },
      expected: nothing,
    },
  ])('$rule', (row) => expectStep(row, planCanceledDrains));

  it('has no other reason than a hold if the pool cannot be read', () => {
    const rollout = rolloutIn({ node: draining, member: { needsNoUpdate: true } });
    expect(planCancellationsByHold(rollout)).toEqual([]);
  });
});

describe('a node whose ready mark is ten minutes old', () => {
  const timedOut = { policy: { updateTimeout: '9m59s' } };
  const fails = { kind: 'fail-overdue', labels: { [marks.updateResult]: 'failed' } };

  it.each<Row>([
    {
      rule: 'waits for a timeout of ten minutes',
      node: ready,
      policy: { updateTimeout: '10m' },
      expected: nothing,
    },
    { rule: 'fails after a shorter timeout', node: ready, ...timedOut, expected: fails },
    { rule: 'fails while its agent is running too', node: updating, ...timedOut, expected: fails },
    {
      rule: 'follows a timeout of its own',
      node: ready,
      ...timedOut,
      member: { settings: { updateTimeout: '1h' } },
      expected: nothing,
    },
    {
      rule: 'keeps its marks if the driver records the failure',
      node: ready,
      ...timedOut,
      driver: withOwnObjects,
      expected: { kind: 'fail-overdue', verbs: ['create'] },
    },
    {
      rule: 'does not fail while its configuration may be stale',
      node: ready,
      ...timedOut,
      driver: applied('stale'),
      expected: nothing,
    },
    {
      rule: 'fails despite that once its agent has started',
      node: updating,
      ...timedOut,
      driver: applied('stale'),
      expected: fails,
    },
    {
      rule: 'succeeds if it has the configuration',
      node: ready,
      driver: applied('wanted'),
      expected: { labels: { [marks.updateResult]: 'successful' } },
    },
    {
      rule: 'waits for the result once its agent has started',
      node: updating,
      driver: applied('wanted'),
      expected: nothing,
    },
    {
      rule: 'lets the driver record the wait',
      node: ready,
      driver: {
        whileUpdating: () => ({ kind: 'status', subject: 'Node/a', why: 'updating', writes: [] }),
      },
      expected: { why: 'updating' },
    },
  ])('$rule', (row) => expectStep(row));
});

describe('a request to reboot', () => {
  const request = (value: string, base = updating) =>
    changed(base, { labels: controlPlane, annotations: { [marks.reboot]: value } });
  const seen = { annotations: { [marks.reboot]: `seen ${now}` } };

  it.each<Row>([
    { rule: 'is first answered with the time', node: request('asked'), expected: seen },
    {
      rule: 'is then granted, and the timeout starts again',
      node: request(`seen ${since}`),
      expected: {
        annotations: { [marks.reboot]: 'agreed', [marks.readySince]: now },
        reliesOn: ['a', 'b', 'c'],
      },
    },
    {
      rule: 'may have been seen a minute ahead of our clock',
      node: request('seen 2026-12-01T12:31:00Z'),
      expected: { annotations: { [marks.reboot]: 'agreed' } },
    },
    {
      rule: 'gets a new time if that is further ahead',
      node: request('seen 2026-12-01T12:31:01Z'),
      expected: seen,
    },
    {
      rule: 'waits without a timeout while a peer is down',
      node: request(`seen ${since}`),
      peers: peersWithOneDown,
      policy: { updateTimeout: '1m' },
      expected: nothing,
    },
    {
      rule: 'is answered on an overdue node',
      node: request('asked'),
      member: { phase: 'Failed', isOverdue: true },
      expected: seen,
    },
    {
      rule: 'is not answered if no attempt is running',
      node: request('asked', ready),
      member: { phase: 'Failed', isOverdue: true },
      expected: nothing,
    },
    {
      rule: 'is not answered before the agent has made it',
      node: request('ask'),
      member: { phase: 'Failed', isOverdue: true },
      expected: nothing,
    },
  ])('$rule', (row) => expectStep({ peers: healthyPeers, ...row }));
});

const losesReadyMark = { kind: 'acknowledge', labels: { [marks.readyForUpdate]: null } };

describe('a success', () => {
  const confirmed = judged({ is: 'confirmed', target: 'v2' });
  const forAnotherTarget = judged({ is: 'for another target' });

  it.each<Row>([
    {
      rule: 'is acknowledged if it is confirmed',
      node: succeeded,
      driver: { ...confirmed, ...withOwnObjects },
      expected: { ...losesReadyMark, verbs: ['create', 'patch'] },
    },
    { rule: 'is acknowledged only once', node: acknowledged, driver: confirmed, expected: nothing },
    {
      rule: 'waits for confirmation on a claimed node',
      node: succeeded,
      driver: judged({ is: 'unconfirmed' }),
      expected: nothing,
    },
    {
      rule: 'does not wait for that without a claim',
      node: { ...succeeded, annotations: {} },
      driver: judged({ is: 'unconfirmed' }),
      expected: losesReadyMark,
    },
    {
      rule: 'leads to a new claim if it is outdated',
      node: succeeded,
      member: { target: 'v3' },
      driver: judged({ is: 'outdated' }),
      expected: { annotations: { [marks.target]: 'v3' } },
    },
    {
      rule: 'waits until the new target is known',
      node: succeeded,
      member: { target: undefined },
      driver: judged({ is: 'outdated' }),
      expected: nothing,
    },
    {
      rule: 'is rejected three times if it is for another target',
      node: annotated(succeeded, { [marks.rejectedResults]: '2' }),
      driver: forAnotherTarget,
      expected: {
        labels: { [marks.updateResult]: null },
        annotations: { [marks.rejectedResults]: '3' },
      },
    },
    {
      rule: 'fails the update the fourth time',
      node: annotated(succeeded, { [marks.rejectedResults]: '3' }),
      driver: forAnotherTarget,
      expected: {
        annotations: {
          [marks.updateFailedReason]:
            'The agent keeps reporting success for no target instead of v2',
        },
      },
    },
  ])('$rule', (row) => expectStep(row));
});

describe('a failure', () => {
  const retryRequest = {
    type: 'InPlaceUpdate',
    status: 'True',
    reason: 'ReadyForUpdate',
    message: 'Retrying failed in-place update',
  } as const;
  const withRetryRequest = {
    node: { ...node('a', failed), status: { conditions: [retryRequest] } },
  };

  it.each<Row>([
    { rule: 'is acknowledged', node: failed, expected: losesReadyMark },
    {
      rule: 'leaves the ready mark on an overdue node',
      node: ready,
      member: { phase: 'Failed', isOverdue: true },
      expected: nothing,
    },
    {
      rule: 'is retried for a new target',
      node: failed,
      member: { target: 'v3' },
      expected: { kind: 'select', annotations: { [marks.target]: 'v3' } },
    },
    {
      rule: 'is not retried for a new target in a manual pool',
      node: failed,
      member: { target: 'v3', selection: 'by-user' },
      expected: losesReadyMark,
    },
    {
      rule: 'is retried on request',
      node: failed,
      member: withRetryRequest,
      expected: { kind: 'select', why: 'a user asked for a retry' },
    },
    {
      rule: 'is not retried on request without a claim',
      node: { ...failed, annotations: {} },
      member: withRetryRequest,
      expected: losesReadyMark,
    },
    {
      rule: 'is not retried on request while the target is unknown',
      node: failed,
      member: { ...withRetryRequest, target: undefined },
      expected: losesReadyMark,
    },
  ])('$rule', (row) => expectStep(row));
});
