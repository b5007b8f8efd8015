import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { DrainStepInput, EvictionAnswer } from '../../src/drain/plan-types.js';
import { planDrain } from '../../src/drain/plan.js';
import { isLeftForLast } from '../../src/drain/pod-step.js';

// The drain begins at second 0 and times out at second 600. A pod has 30 seconds of grace.
const at = (second: number): string =>
  new Date(Date.parse('2026-12-01T12:00:00Z') + second * 1000).toISOString();

const pod = (name: string, { metadata, spec }: Pod = {}): Pod => ({
  metadata: { namespace: 'shop', name, uid: name, ...metadata },
  spec: { ...spec },
});
const moving = {
  metadata: { annotations: { 'descheduler.alpha.kubernetes.io/eviction-in-progress': '' } },
};
const critical = { spec: { priority: 2_000_000_000 } };
const terminating = (graceEnd: number, metadata: Pod['metadata'] = {}): Pod => ({
  metadata: { deletionTimestamp: at(graceEnd), ...metadata },
});

const refusal = (answer: Partial<EvictionAnswer> = {}): EvictionAnswer => ({
  outcome: 'blocked',
  retryAt: at(0),
  detail: 'refused',
  ...answer,
});
const refused = (answer?: Partial<EvictionAnswer>) => ({ evictions: { web: refusal(answer) } });
const held = (name: string, { isGuarded = false } = {}) => {
  const pods = new Set([`shop/${name}`]);
  return isGuarded ? { protectedPods: pods } : { budgetedPods: pods };
};
const withBudget = held('web');
const protection = held('web', { isGuarded: true });
const timedOut = { force: 'deadline' } as const;
const noTime = { time: undefined };
const zeroTimeout = { ...timedOut, time: { since: at(0), timeoutMilliseconds: 0 } };

interface Facts extends Partial<Omit<DrainStepInput, 'time'>> {
  readonly time?: DrainStepInput['time'] | undefined;
  readonly second?: number;
  /** The traits of the pod `web`. */
  readonly web?: Pod;
  readonly others?: readonly Pod[];
  readonly podsNotWaitedFor?: readonly Pod[];
  readonly isStalled?: boolean;
  readonly timeoutSince?: string;
}

function plan({
  second = 100,
  web,
  others = [],
  podsNotWaitedFor = [],
  isStalled = false,
  ...facts
}: Facts) {
  const { time, timeoutSince, ...input } = {
    time: { since: at(0), timeoutMilliseconds: 600_000 },
    ...facts,
  };
  return planDrain(
    {
      pods: [pod('web', web), ...others],
      evictions: {},
      force: undefined,
      limits: { attemptMilliseconds: 600_000, evictions: 3 },
      now: at(second),
      maximumParallel: 10,
      protectedPods: new Set(),
      budgetedPods: new Set(),
      ...(time && { time }),
      ...input,
    },
    { podsNotWaitedFor, isStalled, ...(timeoutSince && { timeoutSince }) },
  );
}

const namesOf = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata?.name);

/** A rule about the pod `web`. `step` is the list of the plan that has the pod. */
interface Rule extends Facts {
  readonly rule: string;
  readonly step: 'evict' | 'end' | 'remove' | 'waiting';
}

function checkRules(rules: readonly Rule[]): void {
  it.each(rules)('$rule', ({ rule: _, step, ...facts }) => {
    const result = plan(facts);
    const lists: string[] = (['evict', 'end', 'remove'] as const).filter((list) =>
      namesOf(result[list]).includes('web'),
    );
    if (result.waiting.some((each) => each.pod === 'shop/web')) lists.push('waiting');
    expect(lists).toEqual([step]);
  });
}

describe('long before the timeout, a pod', () => {
  const usedUp = refused({ attempts: 3 });

  checkRules([
    { rule: 'is evicted', step: 'evict' },
    {
      rule: 'is evicted whatever its grace period, if it has no deletionTimestamp',
      web: { metadata: { deletionGracePeriodSeconds: 0 } },
      step: 'evict',
    },
    { rule: 'waits for its retry', ...refused({ retryAt: at(101) }), step: 'waiting' },
    { rule: 'is evicted when its retry is due', ...refused({ retryAt: at(100) }), step: 'evict' },
    { rule: 'is evicted while it has attempts left', ...refused({ attempts: 2 }), step: 'evict' },
    { rule: 'is removed after its last attempt', ...usedUp, step: 'remove' },
    { rule: 'is not removed if it is protected', ...usedUp, ...protection, step: 'evict' },
    {
      rule: 'is not removed for errors',
      ...refused({ attempts: 3, outcome: 'error' }),
      step: 'evict',
    },
    {
      rule: 'is removed if accepted evictions have no effect',
      ...refused({ attempts: 3, outcome: 'accepted' }),
      step: 'remove',
    },
    {
      rule: 'is not removed for the attempts of an earlier drain',
      ...usedUp,
      second: 59,
      step: 'evict',
    },
    {
      rule: 'is removed once its attempts fit into this drain',
      ...usedUp,
      second: 60,
      step: 'remove',
    },
    {
      rule: 'has all attempts counted if the start is unknown',
      ...usedUp,
      ...noTime,
      second: 0,
      step: 'remove',
    },
  ]);
});

describe('shortly before the timeout, a refused pod', () => {
  const slow = { spec: { terminationGracePeriodSeconds: 3600 } };

  checkRules([
    { rule: 'is evicted while there is time', ...refused(), second: 539, step: 'evict' },
    {
      rule: 'is deleted once only its grace period and 30 seconds are left',
      ...refused(),
      second: 540,
      step: 'end',
    },
    {
      rule: 'is evicted for half of the timeout, whatever its grace period',
      ...refused(),
      web: slow,
      second: 299,
      step: 'evict',
    },
    {
      rule: 'is deleted then if its grace period is long',
      ...refused(),
      web: slow,
      second: 300,
      step: 'end',
    },
    {
      rule: 'is not deleted if it is protected',
      ...refused(),
      ...protection,
      second: 540,
      step: 'evict',
    },
    {
      rule: 'is not deleted if the timeout was postponed',
      ...refused(),
      timeoutSince: at(1),
      second: 540,
      step: 'evict',
    },
  ]);
});

describe('after the timeout, a pod', () => {
  const late = { ...timedOut, second: 601 };
  const forgetful = { isForgetful: true };

  checkRules([
    { rule: 'is removed if its eviction was refused', ...late, ...refused(), step: 'remove' },
    {
      rule: 'is evicted again if it is protected',
      ...late,
      ...refused(),
      ...protection,
      step: 'evict',
    },
    {
      rule: 'is removed even if the caller declares the timeout early',
      ...timedOut,
      ...refused(),
      step: 'remove',
    },
    { rule: 'gets a first eviction if it has a budget', ...late, ...withBudget, step: 'evict' },
    { rule: 'is deleted with grace if it has no budget', ...timedOut, second: 629, step: 'end' },
    {
      rule: 'is evicted if the caller has ignored that for a grace period',
      ...timedOut,
      second: 630,
      step: 'evict',
    },
    {
      rule: 'is deleted with grace if the caller keeps no responses',
      ...late,
      ...withBudget,
      ...forgetful,
      step: 'end',
    },
    {
      rule: 'is removed if such a caller has ignored that',
      ...timedOut,
      ...forgetful,
      second: 630,
      step: 'remove',
    },
    {
      rule: 'is evicted in the first 20 seconds, even with a timeout of 0',
      ...zeroTimeout,
      ...forgetful,
      second: 19,
      step: 'evict',
    },
    {
      rule: 'is removed after those 20 seconds',
      ...zeroTimeout,
      ...forgetful,
      second: 20,
      step: 'remove',
    },
    {
      rule: 'keeps its grace period for a second timeout if it is critical',
      ...timedOut,
      ...refused(),
      web: critical,
      second: 1229,
      step: 'end',
    },
    {
      rule: 'is removed after that even if it is critical',
      ...timedOut,
      ...refused(),
      web: critical,
      second: 1230,
      step: 'remove',
    },
    {
      rule: 'is removed despite its protection if the caller gives no `time`',
      ...late,
      ...noTime,
      ...protection,
      step: 'remove',
    },
  ]);
});

describe('a drain that is forced for another reason', () => {
  checkRules([
    { rule: 'removes a protected pod', force: 'asked', ...protection, step: 'remove' },
    {
      rule: 'removes a terminating pod',
      force: 'not-ready',
      web: terminating(130),
      step: 'remove',
    },
    {
      rule: 'does not remove a pod twice',
      force: 'asked',
      web: terminating(90, { deletionGracePeriodSeconds: 0 }),
      step: 'waiting',
    },
  ]);
});

describe('a terminating pod', () => {
  const late = { ...timedOut, second: 610 };
  // This pod was deleted at second 100.
  const slow = terminating(3700, { deletionGracePeriodSeconds: 3600 });

  checkRules([
    {
      rule: 'may overrun its grace period before the timeout',
      web: terminating(30),
      second: 599,
      step: 'waiting',
    },
    {
      rule: 'keeps its grace period after the timeout',
      ...late,
      web: terminating(611),
      step: 'waiting',
    },
    { rule: 'is removed when both are over', ...late, web: terminating(610), step: 'remove' },
    {
      rule: 'is not removed if it is protected',
      ...late,
      ...protection,
      web: terminating(610),
      step: 'waiting',
    },
    {
      rule: 'gets as much grace as the timeout is long',
      ...timedOut,
      web: slow,
      second: 699,
      step: 'waiting',
    },
    { rule: 'gets no more grace than that', ...timedOut, web: slow, second: 700, step: 'remove' },
  ]);

  it.each([
    { metadata: {}, why: 'terminating' },
    {
      metadata: { finalizers: ['a', 'b'] },
      why: 'terminating, and kept afterwards by its finalizer a, b, which has to be removed by its owner',
    },
    {
      metadata: { finalizers: ['a'], deletionGracePeriodSeconds: 0 },
      why: 'deleted, and kept by its finalizer a, which has to be removed by its owner',
    },
  ])('is reported as "$why"', ({ metadata, why }) => {
    expect(plan({ web: terminating(130, metadata) }).waiting).toEqual([{ pod: 'shop/web', why }]);
  });
});

describe('a pod that its controller is moving', () => {
  const late = { ...timedOut, second: 601 };

  checkRules([
    { rule: 'is left alone until the timeout', web: moving, second: 599, step: 'waiting' },
    { rule: 'is removed after the timeout', web: moving, ...late, step: 'remove' },
    {
      rule: 'is not removed if it is protected',
      web: moving,
      ...late,
      ...protection,
      step: 'waiting',
    },
    {
      rule: 'is evicted in a stalled drain if it is protected',
      web: moving,
      isStalled: true,
      ...protection,
      step: 'evict',
    },
    {
      rule: 'is left alone in a stalled drain otherwise',
      web: moving,
      isStalled: true,
      step: 'waiting',
    },
  ]);
});

describe('a critical pod', () => {
  const app = pod('app');

  checkRules([
    { rule: 'waits for an ordinary pod', web: critical, others: [app], step: 'waiting' },
    {
      rule: 'waits for it after the timeout too',
      web: critical,
      others: [app],
      ...timedOut,
      second: 601,
      step: 'waiting',
    },
    {
      rule: 'does not wait for a pod that it may pass',
      web: critical,
      others: [app],
      podsNotWaitedFor: [app],
      step: 'evict',
    },
    { rule: 'waits for volumes', web: critical, volumes: ['v'], step: 'waiting' },
    {
      rule: 'does not wait for volumes in a stalled drain',
      web: critical,
      volumes: ['v'],
      isStalled: true,
      step: 'evict',
    },
  ]);

  it('is the only kind of pod that is left for last', () => {
    const result = plan({ web: critical, others: [pod('vm', moving)] });
    expect({
      web: isLeftForLast(result, pod('web')),
      vm: isLeftForLast(result, pod('vm')),
    }).toEqual({ web: true, vm: false });
  });
});

describe('the evictions of one plan', () => {
  const pods = [pod('a'), pod('b'), pod('c')];
  const movedAway = pod('vm', terminating(130, moving.metadata));

  it.each<Facts & { rule: string; evicted: string[] }>([
    { rule: 'are limited by maximumParallel', pods, evicted: ['a', 'b'] },
    { rule: 'are not limited in a stalled drain', pods, isStalled: true, evicted: ['a', 'b', 'c'] },
    { rule: 'leave room for a moving pod', pods: [...pods, pod('vm', moving)], evicted: ['a'] },
    {
      rule: 'are not reduced by a moving pod that is terminating',
      pods: [...pods, movedAway],
      evicted: ['a', 'b'],
    },
    {
      rule: 'begin with the untried pod, then the one that is due longest',
      pods,
      evictions: { a: refusal({ retryAt: at(50) }), b: refusal({ retryAt: at(40) }) },
      evicted: ['c', 'b'],
    },
  ])('$rule', ({ rule: _, evicted, ...facts }) => {
    expect(namesOf(plan({ maximumParallel: 2, ...facts }).evict)).toEqual(evicted);
  });
});

describe('with maximumParallel: 1, the next pod', () => {
  const volume = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
  const scratch = { volumes: [{ name: 'tmp', emptyDir: {} }] };
  const leaving = (graceEnd: number, metadata: Pod['metadata'] = {}): Pod =>
    pod('db', { ...terminating(graceEnd, metadata), spec: volume });
  const finished = (given: Pod): Pod => ({ ...given, status: { phase: 'Succeeded' } });
  const running = pod('db', { spec: volume });
  const response = (outcome: 'accepted' | 'blocked') => ({
    evictions: { db: refusal({ outcome, retryAt: at(101) }) },
  });
  // It was evicted at second 0.
  const slow = leaving(7200, { deletionGracePeriodSeconds: 7200 });
  const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'db', uid: 'db' };
  const daemon = { ownerReferences: [{ ...owner, controller: true }] };

  it.each<[string, Pod, Facts]>([
    ['a terminating pod with a volume', leaving(130), {}],
    ['one that has finished, but is not gone', finished(leaving(130)), {}],
    ['one whose eviction was just accepted', running, response('accepted')],
    ['one that is almost two minutes late', leaving(30), { second: 149 }],
    ['a slow one, for half of the timeout', slow, { second: 299 }],
    ['a slow one, for half an hour', slow, { ...noTime, second: 1799 }],
    ['one in a stalled drain', leaving(130), { isStalled: true }],
  ])('waits for %s, which is named', (_, other, facts) => {
    const result = plan({ maximumParallel: 1, web: { spec: volume }, others: [other], ...facts });
    expect(result.evict).toEqual([]);
    expect(result.waiting).toMatchObject([{ pod: 'shop/db' }]);
  });

  it.each<[string, Pod, Facts]>([
    ['a pod with only an emptyDir', pod('db', { ...terminating(130), spec: scratch }), {}],
    ['a pod whose eviction was refused', running, response('blocked')],
    ['a finished pod that is not being deleted', finished(running), {}],
    ["a DaemonSet's pod", leaving(130, daemon), {}],
    ['a pod that only finalizers keep', leaving(100, { deletionGracePeriodSeconds: 0 }), {}],
    ['a pod that is two minutes late', leaving(30), { second: 150 }],
    ['a slow pod after half of the timeout', slow, { second: 300 }],
    ['a slow pod after half an hour', slow, { ...noTime, second: 1800 }],
    ['any pod after the timeout', leaving(630), { second: 601, ...timedOut, ...withBudget }],
    [
      'a moving pod in a stalled drain',
      pod('db', { ...moving, spec: volume }),
      { isStalled: true },
    ],
    ['a volume in a stalled drain, if it has none', leaving(130), { isStalled: true, web: {} }],
  ])('does not wait for %s', (_, other, facts) => {
    const result = plan({ maximumParallel: 1, web: { spec: volume }, others: [other], ...facts });
    expect(namesOf(result.evict)).toEqual(['web']);
  });
});

describe('a plan', () => {
  it('lists refused pods before the others that wait', () => {
    expect(plan({ others: [pod('vm', moving)], ...refused({ retryAt: at(101) }) }).waiting).toEqual(
      [
        { pod: 'shop/web', why: 'refused', answer: 'blocked' },
        { pod: 'shop/vm', why: 'its own controller is moving it', answer: undefined },
      ],
    );
  });

  it.each([
    { rule: 'is drained without pods and volumes', pods: [], volumes: [], isDrained: true },
    { rule: 'is not drained while a volume is left', pods: [], volumes: ['v'], isDrained: false },
    {
      rule: 'is not drained while a pod terminates',
      pods: [pod('a', terminating(130))],
      volumes: [],
      isDrained: false,
    },
  ])('$rule', ({ pods, volumes, isDrained }) => {
    expect(plan({ pods, volumes }).isDrained).toBe(isDrained);
  });
});
