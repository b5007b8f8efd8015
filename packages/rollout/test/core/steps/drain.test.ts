import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type Drain, planDrainStep } from '../../../src/core/steps/drain.js';
import type { Write } from '../../../src/objects/write.js';
import {
  at,
  closingWindow,
  denial,
  type DrainFacts,
  draining,
  pod,
  response,
  since,
  toMinutes,
} from './drain-builders.js';

type Row<Expected> = DrainFacts & { readonly rule: string; readonly expected: Expected };

function planStep(facts: DrainFacts): Drain {
  const { rollout, member } = draining(facts);
  return planDrainStep(rollout, member)!;
}

const names = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata?.name);
const readyCondition = (status: 'False' | 'Unknown', changedAt: number) => ({
  conditions: [{ type: 'Ready', status, lastTransitionTime: at(changedAt) }],
});

const timeout = { drainTimeout: '10m' } as const;
/** A Machine whose own timeout deletes pods. */
const limit = { settings: timeout } as const;
const giveBack = { ...timeout, onDrainTimeout: 'give-back' } as const;
const force = { ...timeout, onDrainTimeout: 'force' } as const;
const wait = { ...timeout, onDrainTimeout: 'wait' } as const;
const override = { drainDespiteImpossibleBudgets: true } as const;

const usedUp = pod('web', { budget: 'used-up' });
const impossible = pod('web', { budget: 'impossible' });
const critical = pod('dns', { isCritical: true });
const usedUpCause =
  'pod shop/web: its disruption budget allows no further eviction now (shop/used-up)';
const openAttempt = { target: 'v2', started: at(-60), bootID: 'boot-1' };
const forcedByUser = { settings: { isDrainForced: true } };

describe('a pod in a drain that times out at minute 10', () => {
  it.each<Row<string | undefined>>([
    { rule: 'is not stuck before its first eviction', now: 5, expected: undefined },
    { rule: 'is stuck if its budget allows no eviction', pods: [usedUp], expected: usedUpCause },
    {
      rule: 'is stuck after a recent error',
      now: 5,
      responses: { web: response(4.1, { outcome: 'error' }) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is not stuck once the retry has been due for a minute',
      now: 5,
      responses: { web: response(4, { outcome: 'error' }) },
      expected: undefined,
    },
    {
      rule: 'stays stuck if the error was recent at the deadline',
      now: 30,
      responses: { web: response(9.5, { outcome: 'error' }) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is not stuck if its second attempt was accepted',
      now: 5,
      responses: { web: response(5, { outcome: 'accepted', attempts: 2 }) },
      expected: undefined,
    },
    {
      rule: 'is stuck if it still runs although its third attempt was accepted',
      now: 5,
      responses: { web: response(5, { outcome: 'accepted', attempts: 3 }) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is stuck while it waits to retry at a budget that has opened',
      now: 5,
      pods: [pod('web', { budget: 'open' })],
      responses: { web: response(5.1) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is not stuck once that retry is due',
      now: 5,
      pods: [pod('web', { budget: 'open' })],
      responses: { web: response(5) },
      expected: undefined,
    },
    {
      rule: 'is stuck after an error although its budget is open',
      now: 5,
      pods: [pod('web', { budget: 'open' })],
      responses: { web: response(5, { outcome: 'error' }) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is stuck at the deadline if an unknown budget refuses it',
      now: 10,
      responses: { web: response(10) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'gets a last try after the deadline if a budget has refused it',
      now: 10.1,
      responses: { web: response(11) },
      expected: undefined,
    },
    {
      rule: 'gets no try that is due more than a minute after the deadline',
      now: 10.1,
      responses: { web: response(11.1) },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'gets no last try if a webhook has denied it',
      now: 10.1,
      responses: { web: response(11, { detail: denial }) },
      expected: `pod shop/web: ${denial}`,
    },
    {
      rule: 'is quoted in full up to 400 characters',
      responses: { web: response(0, { detail: 'x'.repeat(400) }) },
      expected: `pod shop/web: ${'x'.repeat(400)}`,
    },
    {
      rule: 'is quoted with at most 400 characters',
      responses: { web: response(0, { detail: 'x'.repeat(401) }) },
      expected: `pod shop/web: ${'x'.repeat(400)}...`,
    },
    {
      rule: 'is stuck after the deadline if it is newer than the last progress',
      now: 10.1,
      pods: [pod('web', { createdAt: 9 })],
      note: { steps: 2, at: at(0) },
      expected: 'pod shop/web: it came back despite the cordon',
    },
    {
      rule: 'is not stuck for being new before the drain has timed out',
      now: 10,
      pods: [pod('web', { createdAt: 9 })],
      note: { steps: 2, at: at(0) },
      expected: undefined,
    },
    {
      rule: 'is not stuck for being as old as the last progress',
      now: 10.1,
      pods: [pod('web', { createdAt: 0 })],
      note: { steps: 2, at: at(0) },
      expected: undefined,
    },
    {
      rule: 'may terminate until a minute after its grace period, whatever was refused before',
      now: 5,
      pods: [pod('web', { graceEndsAt: 4 })],
      responses: { web: response(5, { outcome: 'error' }) },
      expected: undefined,
    },
    {
      rule: 'is stuck if it terminates for longer',
      now: 5.1,
      pods: [pod('web', { graceEndsAt: 4 })],
      expected: 'pod shop/web: terminating',
    },
    {
      rule: 'is stuck while its controller moves it',
      pods: [pod('web', { isMoving: true })],
      expected: 'pod shop/web: its own controller is moving it',
    },
    {
      rule: 'is not stuck by the note if responses are kept',
      now: 5,
      note: { steps: 2, at: at(0), refusal: { pod: 'shop/web', outcome: 'error', detail: 'no' } },
      expected: undefined,
    },
    {
      rule: 'is stuck by the noted refusal if responses are not kept',
      responses: 'not kept',
      note: { refusal: { pod: 'shop/web', outcome: 'error', detail: 'no' } },
      expected: 'pod shop/web: no',
    },
    {
      rule: 'is stuck a minute after the noted progress if responses are not kept',
      now: 5,
      responses: 'not kept',
      note: { steps: 2, at: at(4) },
      expected: 'pod shop/web: it has not left',
    },
    {
      rule: 'is not stuck sooner if responses are not kept',
      now: 4.9,
      responses: 'not kept',
      note: { steps: 2, at: at(4) },
      expected: undefined,
    },
    {
      rule: 'is not stuck without any note if responses are not kept',
      now: 5,
      responses: 'not kept',
      expected: undefined,
    },
  ])('$rule', (row) => {
    expect(planStep({ policy: giveBack, ...row }).stuck[0]?.cause).toBe(row.expected);
  });
});

describe('a node whose drain times out at minute 10', () => {
  it.each<Row<string | undefined>>([
    { rule: 'is not given back at the deadline', now: 10, expected: undefined },
    { rule: 'is given back after the deadline', expected: usedUpCause },
    {
      rule: 'is not given back while another pod can still leave',
      pods: [usedUp, pod('db', { graceEndsAt: 60 })],
      expected: undefined,
    },
    {
      rule: 'is given back although a critical pod waits for its turn',
      pods: [pod('web', { graceEndsAt: 1 }), critical],
      expected: 'pod shop/web: terminating',
    },
    { rule: 'is not given back if it is empty', pods: [], expected: undefined },
    { rule: 'is not given back under wait', policy: wait, expected: undefined },
    {
      rule: 'is not given back if it may be half updated',
      attempt: openAttempt,
      expected: undefined,
    },
    {
      rule: 'is given back despite an attempt under another orchestrator',
      attempt: { started: at(-60), bootID: 'boot-1' },
      member: { phase: 'Failed' },
      expected: usedUpCause,
    },
    { rule: 'is not given back if it is forced', member: forcedByUser, expected: undefined },
    {
      rule: 'is not given back one timeout after its window while a pod can leave',
      now: 15,
      policy: { ...giveBack, window: closingWindow },
      pods: [usedUp, pod('db', { graceEndsAt: 60 })],
      expected: undefined,
    },
    {
      rule: 'is given back later than that',
      now: 15.1,
      policy: { ...giveBack, window: closingWindow },
      pods: [usedUp, pod('db', { graceEndsAt: 60 })],
      expected: 'the drain has outlasted its window',
    },
    {
      rule: "is given back with the budget's refusal first, and a webhook's as a quote",
      pods: [pod('db'), usedUp],
      responses: { db: response(11, { detail: denial }) },
      expected: `${usedUpCause}; pod shop/db: ${denial}`,
    },
    {
      rule: "is given back without a quote of the budget's own response",
      responses: { web: response(11) },
      expected: usedUpCause,
    },
    {
      rule: "is given back with a webhook's refusal only once",
      pods: [pod('web')],
      responses: { web: response(11, { detail: denial }) },
      expected: `pod shop/web: ${denial}`,
    },
    {
      rule: 'is given back with the pod whose replacement has no node',
      pods: [pod('db', { budget: 'impossible' }), usedUp],
      unplacedPods: [pod('new', { budget: 'used-up' })],
      expected: `${usedUpCause}, and pod shop/new has no node yet`,
    },
  ])('$rule', (row) => {
    const { plan, canceledDrain } = planStep({
      now: 10.1,
      policy: giveBack,
      pods: [usedUp],
      ...row,
    });
    expect(plan.givenUp).toBe(row.expected);
    expect(canceledDrain?.message).toBe(row.expected);
  });
});

interface Deletions {
  readonly force?: string;
  readonly withGrace?: readonly string[];
  readonly atOnce?: readonly string[];
}

describe('a drain whose evictions have been refused until now', () => {
  it.each<Row<Deletions>>([
    { rule: 'deletes nothing by default', now: 500, expected: {} },
    { rule: 'deletes nothing under wait', now: 500, policy: wait, expected: {} },
    { rule: 'deletes nothing at the deadline for force', now: 10, policy: force, expected: {} },
    {
      rule: 'deletes with a grace period after the deadline for force',
      now: 10.1,
      policy: force,
      expected: { force: 'deadline', withGrace: ['web'] },
    },
    {
      rule: 'overrides an impossible budget by force',
      now: 10.1,
      policy: force,
      pods: [impossible],
      expected: { force: 'deadline', withGrace: ['web'] },
    },
    {
      rule: 'is not forced if the node is empty at the deadline for force',
      now: 10.1,
      policy: force,
      pods: [],
      expected: {},
    },
    {
      rule: 'deletes a terminating pod at once by force',
      now: 10.1,
      policy: force,
      pods: [pod('web', { graceEndsAt: 1 })],
      expected: { force: 'deadline', atOnce: ['web'] },
    },
    {
      rule: 'deletes nothing while a limit leaves more time than the pod needs',
      now: 8.9,
      member: limit,
      expected: {},
    },
    {
      rule: 'deletes early enough for the grace period under a limit',
      now: 9,
      member: limit,
      expected: { withGrace: ['web'] },
    },
    {
      rule: 'deletes at once after a limit',
      now: 10.1,
      member: limit,
      expected: { force: 'deadline', atOnce: ['web'] },
    },
    {
      rule: 'counts as forced after a limit even if the node is empty',
      now: 10.1,
      member: limit,
      pods: [],
      expected: { force: 'deadline' },
    },
    {
      rule: 'leaves a gap out of a limit',
      now: 10.1,
      member: limit,
      note: { askedAt: at(10), gaps: [{ from: at(2), to: at(5) }] },
      expected: {},
    },
    {
      rule: 'deletes nothing after a limit while evictions fail with errors',
      now: 30,
      member: limit,
      responses: { web: response(30, { outcome: 'error' }) },
      expected: {},
    },
    {
      rule: 'deletes nothing after a limit if one budget is impossible',
      now: 30,
      member: limit,
      pods: [impossible, pod('db')],
      expected: {},
    },
    {
      rule: 'deletes the pod of an overridden budget, with a grace period after recent progress',
      now: 121,
      policy: override,
      pods: [impossible],
      note: { askedAt: at(121), steps: 2, at: at(2) },
      expected: { force: 'deadline', withGrace: ['web'] },
    },
    {
      rule: 'deletes that pod at once a timeout after the last progress',
      now: 122,
      policy: override,
      pods: [impossible],
      note: { askedAt: at(122), steps: 2, at: at(2) },
      expected: { force: 'deadline', atOnce: ['web'] },
    },
    {
      rule: 'overrides nothing while one of the other pods may have to stay',
      now: 121,
      policy: override,
      pods: [impossible, pod('db'), pod('old', { graceEndsAt: 122 })],
      expected: {},
    },
    {
      rule: 'overrides a budget while another pod terminates in time',
      now: 121,
      policy: override,
      pods: [impossible, pod('db', { graceEndsAt: 122 })],
      expected: { force: 'deadline', atOnce: ['web'] },
    },
    {
      rule: 'overrides nothing while another pod is stuck terminating',
      now: 121,
      policy: override,
      pods: [impossible, pod('db', { graceEndsAt: 5 })],
      expected: {},
    },
    {
      rule: 'overrides nothing if the impossible budget is not listed',
      now: 121,
      policy: { drainDespiteImpossibleBudgets: ['shop/other'] },
      pods: [impossible],
      expected: {},
    },
    {
      rule: 'does not override a budget that is only used up',
      now: 121,
      policy: override,
      expected: {},
    },
    {
      rule: 'is not forced by an override if the node is empty',
      now: 121,
      policy: override,
      pods: [],
      expected: {},
    },
    {
      rule: 'deletes at once if a user asks for it',
      now: 1,
      member: forcedByUser,
      expected: { force: 'asked', atOnce: ['web'] },
    },
    {
      rule: "deletes at once on a Machine's node that has been down for five minutes",
      now: 6,
      member: { settings: { isForcedIfBroken: true } },
      nodeStatus: readyCondition('False', 0),
      expected: { force: 'not-ready', atOnce: ['web'] },
    },
    {
      rule: 'deletes nothing on an unreachable node',
      now: 30,
      member: limit,
      nodeStatus: readyCondition('Unknown', 0),
      expected: {},
    },
    {
      rule: 'deletes on an unreachable node if a user asks for it',
      now: 1,
      member: forcedByUser,
      nodeStatus: readyCondition('Unknown', 0),
      expected: { force: 'asked', atOnce: ['web'] },
    },
    {
      rule: "deletes nothing once the kubelet's Lease has expired",
      now: 30,
      member: limit,
      hasExpiredLease: true,
      expected: { force: 'deadline' },
    },
  ])('$rule', (row) => {
    const { now = 0 } = row;
    const refused = { note: { askedAt: at(now) }, responses: { web: response(now + 0.1) } };
    const { plan } = planStep({ pods: [usedUp], ...refused, ...row });

    expect({ force: plan.force, withGrace: names(plan.end), atOnce: names(plan.remove) }).toEqual({
      withGrace: [],
      atOnce: [],
      ...row.expected,
    });
  });
});

describe('whether a running pod is protected', () => {
  it.each<Row<boolean>>([
    { rule: 'it is by default', expected: true },
    { rule: 'it is not under a limit', member: limit, expected: false },
    { rule: 'it is not if a user forces the drain', member: forcedByUser, expected: false },
    {
      rule: 'it is beside a terminating pod',
      pods: [usedUp, pod('db', { graceEndsAt: 60 })],
      expected: true,
    },
    {
      rule: 'there is none if the last pod is terminating',
      pods: [pod('web', { graceEndsAt: 1 })],
      expected: false,
    },
  ])('$rule', (row) => {
    expect(planStep(row).hasProtectedPod).toBe(row.expected);
  });
});

describe('the deadline of a drain that made progress at minute 3', () => {
  it.each<Row<number>>([
    { rule: 'counts from the progress under give-back', policy: giveBack, expected: 13 },
    { rule: 'never comes under wait', policy: wait, expected: Infinity },
    { rule: 'counts from the progress under force, plus the gaps', policy: force, expected: 15 },
    { rule: 'counts from the start under a limit, plus the gaps', member: limit, expected: 12 },
    { rule: 'is not known during a gap', now: 12, member: limit, expected: Infinity },
    {
      rule: 'ignores gaps on an unreachable node under force',
      now: 12,
      policy: force,
      nodeStatus: readyCondition('Unknown', 0),
      expected: 13,
    },
    {
      rule: 'ignores gaps on an unreachable node under a limit',
      now: 12,
      member: limit,
      nodeStatus: readyCondition('Unknown', 0),
      expected: 10,
    },
    {
      rule: 'does not run while the node leaves its load balancers',
      member: limit,
      annotations: { [marks.drainNotBefore]: at(9) },
      expected: Infinity,
    },
  ])('$rule', (row) => {
    const note = { steps: 2, at: at(3), askedAt: at(8), gaps: [{ from: at(4), to: at(6) }] };
    expect(toMinutes(planStep({ now: 8, note, ...row }).deadline)).toBe(row.expected);
  });
});

describe('the time at which the node may be given back', () => {
  it.each<Row<string | undefined>>([
    { rule: 'is announced once a pod is stuck', pods: [usedUp], expected: at(120) },
    { rule: 'is not announced while no pod is stuck', expected: undefined },
    { rule: 'is not announced under wait', pods: [usedUp], policy: wait, expected: undefined },
  ])('$rule', (row) => {
    expect(planStep(row).plan.asksUntil).toBe(row.expected);
  });
});

describe('whether an empty node counts as drained', () => {
  it.each<Row<boolean>>([
    { rule: 'it does if its kubelet responds', expected: true },
    { rule: 'it does if only the Lease has expired', hasExpiredLease: true, expected: true },
    {
      rule: 'it does not if it is unreachable',
      nodeStatus: readyCondition('Unknown', 0),
      expected: false,
    },
    {
      rule: 'it does if it became unreachable during an attempt that has not ended',
      nodeStatus: readyCondition('Unknown', 0),
      attempt: openAttempt,
      expected: true,
    },
    {
      rule: 'it does if it became unreachable within ten minutes of an attempt',
      nodeStatus: readyCondition('Unknown', -20),
      attempt: { ...openAttempt, ended: at(-30) },
      expected: true,
    },
    {
      rule: 'it does not if it became unreachable later',
      nodeStatus: readyCondition('Unknown', -19),
      attempt: { ...openAttempt, ended: at(-30) },
      expected: false,
    },
  ])('$rule', (row) => {
    expect(planStep({ pods: [], ...row }).plan.isDrained).toBe(row.expected);
  });
});

describe('whether pods are evicted', () => {
  it.each<Row<boolean>>([
    { rule: 'they are if the kubelet responds', expected: true },
    { rule: 'they are not once its Lease has expired', hasExpiredLease: true, expected: false },
    {
      rule: 'they are not on an unreachable node, even during an attempt',
      nodeStatus: readyCondition('Unknown', 0),
      attempt: openAttempt,
      expected: false,
    },
  ])('$rule', (row) => {
    expect(planStep(row).plan.evict.length > 0).toBe(row.expected);
  });
});

describe('whether a drain that made progress at minute 3 waits for a volume', () => {
  it.each<Row<boolean>>([
    {
      rule: 'it does until two minutes after its deadline',
      now: 15,
      policy: giveBack,
      expected: true,
    },
    { rule: 'it does not after that', now: 15.1, policy: giveBack, expected: false },
    { rule: 'it does not wait for ever under wait', now: 15.1, policy: wait, expected: false },
    { rule: 'it does until two minutes after a limit', now: 12, member: limit, expected: true },
    {
      rule: 'it does not after that, despite the progress',
      now: 12.1,
      member: limit,
      expected: false,
    },
    {
      rule: 'it does until two minutes after force has begun',
      now: 15,
      policy: force,
      expected: true,
    },
    { rule: 'it does not after those two minutes', now: 15.1, policy: force, expected: false },
    {
      rule: 'it does until two minutes after the timeout if a user forces it',
      now: 12,
      policy: giveBack,
      member: forcedByUser,
      expected: true,
    },
    {
      rule: 'it does not count from the progress if a user forces it',
      now: 12.1,
      policy: giveBack,
      member: forcedByUser,
      expected: false,
    },
  ])('$rule', (row) => {
    const note = { steps: 2, at: at(3), askedAt: at(row.now ?? 0) };
    const { plan } = planStep({ note, nodeStatus: { volumesInUse: ['disk'] }, ...row });
    expect(plan.volumes.includes('disk')).toBe(row.expected);
  });
});

describe('whether a critical pod is evicted before another pod has left', () => {
  it.each<Row<boolean>>([
    {
      rule: 'it is not within a minute of a refusal',
      now: 0.9,
      pods: [impossible, critical],
      expected: false,
    },
    {
      rule: 'it is after a minute without progress',
      now: 1,
      pods: [impossible, critical],
      expected: true,
    },
    {
      rule: 'it is not within a minute of progress',
      now: 5,
      pods: [impossible, critical],
      note: { steps: 4, at: at(4.5) },
      expected: false,
    },
    {
      rule: "it is not while the other pod's budget can recover",
      now: 29,
      pods: [usedUp, critical],
      expected: false,
    },
    {
      rule: 'it is after waiting 30 minutes for that budget',
      now: 30,
      pods: [usedUp, critical],
      expected: true,
    },
    {
      rule: 'it is after half of a shorter timeout',
      now: 5,
      policy: giveBack,
      pods: [usedUp, critical],
      expected: true,
    },
    {
      rule: 'it is not while the other pod is being moved',
      now: 29,
      pods: [pod('vm', { isMoving: true }), critical],
      expected: false,
    },
    {
      rule: 'it is not while the other pod is terminating',
      now: 60,
      pods: [pod('web', { graceEndsAt: 1 }), critical],
      expected: false,
    },
    {
      rule: 'it is not while the other pod has not been refused',
      now: 60,
      pods: [pod('web'), critical],
      expected: false,
    },
  ])('$rule', (row) => {
    expect(names(planStep(row).plan.evict).includes('dns')).toBe(row.expected);
  });
});

describe('a pod without a response just after a limit', () => {
  it.each<Row<string>>([
    { rule: 'is evicted first if a budget covers it', pods: [usedUp], expected: 'evicted' },
    { rule: 'is deleted if no budget covers it', expected: 'deleted' },
    {
      rule: 'is deleted if responses are not kept',
      pods: [usedUp],
      responses: 'not kept',
      expected: 'deleted',
    },
  ])('$rule', (row) => {
    const { plan } = planStep({ now: 10.1, member: limit, note: { askedAt: at(10) }, ...row });
    const actions = [...plan.evict.map(() => 'evicted'), ...plan.end.map(() => 'deleted')];
    expect(actions).toEqual([row.expected]);
  });
});

const denied = { pod: 'shop/web', outcome: 'blocked', detail: denial };
const otherDenial = 'admission webhook "other" denied the request: no';

describe('the refusal that is quoted', () => {
  it.each<Row<object | undefined>>([
    {
      rule: 'is the last response',
      responses: { web: response(0, { detail: denial }) },
      expected: denied,
    },
    {
      rule: 'is the noted one if there is no response',
      note: { refusal: denied },
      expected: denied,
    },
    {
      rule: 'is none after an accepted eviction',
      note: { refusal: denied },
      responses: { web: response(0, { outcome: 'accepted' }) },
      expected: undefined,
    },
    {
      rule: 'is none for a terminating pod',
      pods: [pod('web', { graceEndsAt: 1 })],
      responses: { web: response(0) },
      expected: undefined,
    },
    {
      rule: 'is none from an earlier drain',
      responses: { web: response(-0.1) },
      expected: undefined,
    },
    {
      rule: 'is none about a pod that is gone',
      pods: [pod('db')],
      note: { refusal: denied },
      expected: undefined,
    },
    {
      rule: 'keeps its words while the same webhook refuses',
      note: { refusal: denied },
      responses: { web: response(0, { detail: `${denial}, really` }) },
      expected: denied,
    },
    {
      rule: 'changes if another webhook refuses',
      note: { refusal: denied },
      responses: { web: response(0, { detail: otherDenial }) },
      expected: { ...denied, detail: otherDenial },
    },
    {
      rule: "is a webhook's rather than a budget's",
      pods: [pod('db'), pod('web')],
      responses: { db: response(0), web: response(0, { detail: denial }) },
      expected: denied,
    },
    {
      rule: 'stays the noted one among equals',
      pods: [pod('db'), pod('web')],
      note: { refusal: denied },
      responses: { db: response(0, { detail: denial }) },
      expected: denied,
    },
  ])('$rule', (row) => {
    expect(planStep(row).refusal).toEqual(row.expected);
  });
});

/** Reads the note from the patch of a node. */
function noteIn([write]: readonly Write[]): unknown {
  if (write === undefined) return undefined;
  const { body } = write as { body: { metadata: { annotations: Record<string, string> } } };
  return JSON.parse(body.metadata.annotations[marks.drain]!);
}

describe('the note of a drain', () => {
  it.each<Row<{ before?: object; after?: object }>>([
    { rule: 'is not written in a quick drain', now: 4.9, expected: {} },
    {
      rule: 'gets the progress every five minutes',
      now: 5,
      expected: { after: { since, steps: 2, at: at(5) } },
    },
    {
      rule: 'gets the progress four times within a short timeout',
      now: 2.5,
      policy: giveBack,
      expected: { after: { since, steps: 2, at: at(2.5) } },
    },
    {
      rule: 'is not written again within five minutes',
      now: 7,
      note: { steps: 3, at: at(3) },
      expected: {},
    },
    {
      rule: 'is not written without progress',
      now: 9,
      note: { steps: 2, at: at(0) },
      expected: {},
    },
    {
      rule: 'gets no progress under a limit',
      now: 5,
      member: limit,
      note: { askedAt: at(5) },
      expected: {},
    },
    {
      rule: 'gets the progress at once if all pods are stuck',
      pods: [usedUp],
      expected: { after: { since, steps: 2, at: at(0) } },
    },
    {
      rule: 'is not written on an unwritable node',
      pods: [usedUp],
      isUnwritable: true,
      expected: {},
    },
    {
      rule: 'is not begun if only volumes are left',
      now: 9,
      pods: [],
      nodeStatus: { volumesInUse: ['disk'] },
      expected: {},
    },
    {
      rule: 'is brought up to date if only volumes are left',
      now: 2,
      note: { steps: 2, at: at(1) },
      pods: [],
      nodeStatus: { volumesInUse: ['disk'] },
      expected: { after: { since, steps: 0, at: at(2) } },
    },
    {
      rule: 'is not written once the node is drained',
      now: 2,
      pods: [],
      note: { steps: 2, at: at(1) },
      expected: {},
    },
    {
      rule: "gets a webhook's refusal at once",
      pods: [pod('db'), pod('web')],
      responses: { web: response(0, { detail: denial }) },
      expected: { after: { since, refusal: denied } },
    },
    {
      rule: 'does not get the same refusal again',
      pods: [pod('db'), pod('web')],
      note: { refusal: denied },
      responses: { web: response(0, { detail: denial }) },
      expected: {},
    },
    {
      rule: "is not begun for a budget's refusal",
      pods: [pod('db'), pod('web')],
      responses: { web: response(0) },
      expected: {},
    },
    {
      rule: "gets a budget's refusal once it has progress",
      pods: [pod('db'), pod('web')],
      note: { steps: 4, at: at(0) },
      responses: { web: response(0) },
      expected: { after: { since, steps: 4, at: at(0), refusal: { ...denied, detail: 'no' } } },
    },
    {
      rule: 'gets the time of an attempt after the evictions',
      now: 1,
      member: limit,
      expected: { after: { since, askedAt: at(1) } },
    },
    {
      rule: 'gets that time before the evictions if responses are not kept',
      now: 1,
      member: limit,
      responses: 'not kept',
      expected: { before: { since, askedAt: at(1) } },
    },
    {
      rule: 'gets progress after the evictions even if responses are not kept',
      now: 5,
      responses: 'not kept',
      expected: { after: { since, steps: 2, at: at(5) } },
    },
    {
      rule: 'gets a deadlocked budget before the evictions',
      pods: [impossible, pod('db')],
      isOnlyNode: true,
      expected: { before: { since, deadlocks: ['shop/impossible'] } },
    },
    {
      rule: 'does not get the same deadlock again',
      pods: [impossible, pod('db')],
      isOnlyNode: true,
      note: { deadlocks: ['shop/impossible'] },
      expected: {},
    },
  ])('$rule', (row) => {
    const { before, after } = planStep(row);
    expect({ before: noteIn(before), after: noteIn(after) }).toEqual(row.expected);
  });
});
