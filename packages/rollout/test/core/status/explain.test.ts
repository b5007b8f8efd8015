import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { Starts, UnreleasedSlot } from '../../../src/core/outcome.js';
import {
  phaseReason,
  recordedReason,
  whyNoNodeIsSelected,
} from '../../../src/core/status/explain.js';
import { drainReason } from '../../../src/core/status/reasons.js';
import { blocked, type Blocker, type BlockerCode } from '../../../src/objects/blocker.js';
import { candidate, selected } from '../../support/builders.js';
import { member } from '../start-builders.js';
import { denial, type DrainFacts, draining, pod, response } from '../steps/drain-builders.js';
import {
  acknowledged,
  annotated,
  failed,
  now,
  ready,
  rolloutIn,
  type Situation,
  updating,
} from '../steps/update-builders.js';

const startsWith = (fields: Partial<Starts> = {}): Starts => ({
  start: [],
  blocker: undefined,
  skipped: new Map(),
  unreleasedSlots: new Map(),
  reliesOn: [],
  calls: [],
  soaking: [],
  requeueAt: undefined,
  drains: { fixes: [] },
  progress: undefined,
  ...fields,
});

const soaking = blocked('SOAKING', 'soaking');
const closed = blocked('WINDOW_CLOSED', 'closed');
const skipped = new Map([['a', blocked('HELD_BY_POD', 'a job runs')]]);

describe('the selection of a pool', () => {
  it.each<{ rule: string; pool?: BlockerCode; starts?: Partial<Starts>; code?: string }>([
    { rule: 'is not stopped without a blocker' },
    { rule: 'is stopped by the policy', starts: { blocker: closed }, code: 'POLICY' },
    { rule: 'ends if all nodes are skipped', starts: { skipped }, code: 'NOTHING_TO_SELECT' },
    { rule: 'goes on if another node starts', starts: { skipped, start: ['b'] } },
    { rule: 'names a pause first', pool: 'PAUSED', starts: { blocker: closed }, code: 'PAUSED' },
    {
      rule: 'names the policy before the limit',
      pool: 'NO_FREE_SLOT',
      starts: { blocker: closed },
      code: 'POLICY',
    },
    {
      rule: 'names the limit while a node is coming up',
      pool: 'NO_FREE_SLOT',
      starts: { blocker: blocked('NODE_WORSE', 'starting', { until: now }) },
      code: 'NO_FREE_SLOT',
    },
    {
      rule: 'names a soak even without candidates',
      pool: 'NOTHING_TO_SELECT',
      starts: { blocker: soaking },
      code: 'POLICY',
    },
    {
      rule: 'names no window without candidates',
      pool: 'NOTHING_TO_SELECT',
      starts: { blocker: closed },
      code: 'NOTHING_TO_SELECT',
    },
  ])('$rule', ({ pool, starts, code }) => {
    const rollout = rolloutIn({
      node: {},
      rollout: {
        selectionBlocker: () => pool && blocked(pool, 'no'),
        starts: () => startsWith(starts),
      },
    });
    expect(whyNoNodeIsSelected(rollout)?.code).toBe(code);
  });
});

describe('the record', () => {
  const slot = (isFailed: boolean) => ({
    unreleasedSlots: new Map<string, UnreleasedSlot>([
      ['a', { code: 'NODE_WORSE', cause: 'has no GPU', isFailed }],
    ]),
  });
  const inUpdate = { phase: 'Updating' } as const;
  const reliedOn = { blocker: soaking, reliesOn: ['a'] };

  it.each<{
    rule: string;
    starts?: Partial<Starts>;
    facts?: Situation['member'];
    isAbsent?: boolean;
    isUnwritable?: boolean;
    othersWait?: boolean;
    code?: string;
  }>([
    { rule: 'says nothing about an ordinary node' },
    { rule: 'explains a degraded node', starts: slot(false), code: 'NODE_WORSE' },
    { rule: 'explains an absent node', starts: slot(false), isAbsent: true, code: 'NODE_WORSE' },
    { rule: 'leaves it to a running update', starts: slot(false), facts: inUpdate },
    { rule: 'reports a failed slot', starts: slot(true), facts: inUpdate, code: 'NODE_WORSE' },
    { rule: 'is silent if the node starts again', starts: { ...slot(true), start: ['a'] } },
    { rule: 'names refused writes', isUnwritable: true, code: 'NODES_SKIPPED' },
    { rule: 'does not hide a failure behind them', isUnwritable: true, facts: { phase: 'Failed' } },
    { rule: 'shows the soak on a node that it relies on', starts: reliedOn, code: 'SOAKING' },
    { rule: 'does not show it on another node', starts: { blocker: soaking } },
    { rule: 'leaves the soak to the nodes that wait', starts: reliedOn, othersWait: true },
  ])('$rule', ({ starts, facts = {}, isAbsent, isUnwritable, othersWait, code }) => {
    const a = member('a', 'done', { facts });
    const rollout = {
      ...rolloutIn({ node: {} }),
      nodes: othersWait ? [a, member('z', 'waiting')] : [a],
      cluster: { nodes: [], unwritable: isUnwritable ? { a: 'denied' } : undefined },
    };
    const reason = recordedReason(rollout, startsWith(starts), 'a', isAbsent ? undefined : a);
    expect(reason?.code).toBe(code);
  });
});

describe('a node', () => {
  const waiting = { labels: candidate };
  const byUser = { node: { labels: selected }, member: { selection: 'by-user' } } as const;
  const blocker = blocked('NO_FREE_SLOT', 'full', { shownAs: 'QUEUED' });
  const fullGroup = {
    groupOf: () => ({ free: 0, coversUnavailable: false, remaining: 1, blocker }),
  };
  const confirmed = { judgeSuccess: () => ({ is: 'confirmed', target: 'v2' }) as const };

  it.each<Situation & { rule: string; starts?: Partial<Starts>; stop?: Blocker; shown: string }>([
    { rule: 'becomes a candidate', node: {}, shown: 'START' },
    { rule: 'does not in a pause', node: {}, member: { isPaused: true }, shown: 'PAUSED' },
    { rule: 'is about to be selected', node: waiting, shown: 'SLOT' },
    { rule: "has its pool's blocker", node: waiting, stop: closed, shown: 'WINDOW_CLOSED' },
    {
      rule: 'has its own blocker first',
      node: waiting,
      stop: closed,
      starts: { skipped },
      shown: 'HELD_BY_POD',
    },
    {
      rule: 'only lacks a slot if another node is lost',
      node: waiting,
      stop: blocked('NODE_LOST', 'b is lost'),
      shown: 'NO_FREE_SLOT',
    },
    {
      rule: 'names the limit of its group',
      node: waiting,
      driver: fullGroup,
      stop: blocked('NO_FREE_SLOT', 'full'),
      shown: 'QUEUED',
    },
    {
      rule: 'names a stop of the pool before that',
      node: waiting,
      driver: fullGroup,
      stop: closed,
      shown: 'WINDOW_CLOSED',
    },
    { rule: 'waits for a user to select it', ...byUser, node: waiting, shown: 'MANUAL' },
    { rule: 'then ignores the window', ...byUser, starts: { blocker: closed }, shown: 'SLOT' },
    {
      rule: 'then still waits for checks',
      ...byUser,
      starts: { blocker: blocked('CHECK_FAILED', 'no') },
      shown: 'CHECK_FAILED',
    },
    {
      rule: 'then queues behind manualMaximumParallel',
      ...byUser,
      policy: { manualMaximumParallel: 1 },
      starts: { start: ['b'] },
      shown: 'QUEUED',
    },
    { rule: 'is updating once its agent has begun', node: updating, shown: 'UPDATING' },
    {
      rule: 'counts as updating right after its ready mark',
      node: annotated(ready, { [marks.readySince]: now }),
      shown: 'UPDATING',
    },
    { rule: 'waits for an agent that is late', node: ready, shown: 'AGENT' },
    {
      rule: 'is being deleted',
      node: updating,
      member: { isBeingDeleted: true },
      shown: 'DELETION',
    },
    { rule: 'has failed', node: failed, shown: 'FAILED' },
    { rule: 'returns after a success', node: acknowledged, driver: confirmed, shown: 'MOVE' },
    {
      rule: 'does not return before it is Ready',
      node: { ...acknowledged, ready: false },
      driver: confirmed,
      shown: 'NODE_NOT_READY',
    },
    { rule: 'is done', node: {}, member: { isUpdated: true }, shown: 'DONE' },
  ])('$rule', ({ starts, stop, shown, ...situation }) => {
    const rollout = rolloutIn({ ...situation, rollout: { starts: () => startsWith(starts) } });
    const { code, shownAs } = phaseReason(rollout, rollout.nodes[0]!, stop);
    expect(shownAs ?? code).toBe(shown);
  });
});

describe('a drain', () => {
  it.each<DrainFacts & { rule: string; code: string; cause: string }>([
    { rule: 'counts the pods that it evicts', code: 'DRAIN', cause: '1 pod is evicted next' },
    {
      rule: 'names a blocked pod before one that can leave',
      pods: [pod('web'), pod('db', { budget: 'used-up' })],
      code: 'BUDGET_USED_UP',
      cause: 'shop/db',
    },
    {
      rule: 'blames no budget for throttling',
      responses: { web: response(1, { outcome: 'throttled' }) },
      code: 'EVICTION_THROTTLED',
      cause: 'pod shop/web: no',
    },
    {
      rule: "takes a webhook's denial for a refusal, whatever its status",
      responses: { web: response(1, { outcome: 'forbidden', detail: denial }) },
      code: 'EVICTION_BLOCKED',
      cause: denial,
    },
    {
      rule: 'names a pod that was created after the cordon',
      now: 2,
      pods: [pod('web', { createdAt: 1 })],
      code: 'PODS_LEAVING',
      cause: 'came back despite the cordon',
    },
    {
      rule: 'allows for clock skew in that',
      now: 2,
      pods: [pod('web', { createdAt: 5 / 60 })],
      code: 'DRAIN',
      cause: 'evicted next',
    },
    {
      rule: 'names a terminating pod before the critical ones',
      pods: [pod('web', { graceEndsAt: 1 }), pod('dns', { isCritical: true })],
      code: 'PODS_LEAVING',
      cause: 'critical pods leave last: shop/dns',
    },
    { rule: 'ends without a target', pods: [], code: 'START', cause: 'get the new target' },
    {
      rule: 'waits for an unreachable node',
      nodeStatus: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
      code: 'NODE_UNREACHABLE',
      cause: 'may still be running',
    },
  ])('$rule', ({ code, cause, ...facts }) => {
    const drain = draining(facts);
    expect(drainReason(drain.rollout, drain.member)).toMatchObject({
      code,
      cause: expect.stringContaining(cause),
    });
  });
});
