import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout, second } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const statuses = {
  open: { desiredHealthy: 5, currentHealthy: 6, disruptionsAllowed: 1 },
  'used up': { desiredHealthy: 5, currentHealthy: 5, disruptionsAllowed: 0 },
  closed: { desiredHealthy: 6, currentHealthy: 6, disruptionsAllowed: 0 },
};
type State = keyof typeof statuses;

function budget(state: State, lastTransitionTime: string): PodDisruptionBudget {
  const conditions = [
    { type: 'DisruptionAllowed', status: state === 'open' ? 'True' : 'False', lastTransitionTime },
  ] as const;
  return {
    metadata: { namespace: 'apps', name: 'search', generation: 1 },
    spec: { selector: { matchLabels: { app: 'search' } } },
    status: { observedGeneration: 1, expectedPods: 6, ...statuses[state], conditions },
  };
}

function member(name: string, node: string, startTime: string): Pod {
  const app = name.replace(/-\d$/, '');
  const pod = podOf('StatefulSet', app, node, {}, name);
  return {
    ...pod,
    metadata: { ...pod.metadata, labels: { app }, creationTimestamp: startTime },
    status: { ...pod.status, startTime },
  };
}

interface Facts {
  readonly state: State;
  /** The minute since which the budget refuses. The drain begins at 0. */
  readonly since: number;
  readonly pods?: number;
  readonly peerRestartedAt?: number;
  readonly isForgetful?: boolean;
}

/** The drain of the first node waits for the budget. */
function waiting(
  kind: Kind,
  { state, since, pods = 1, peerRestartedAt = -5000, isForgetful }: Facts,
): Rollout {
  const pool = kinds[kind]({}, 2);
  const { refusal } = pool;
  const namesOn = (from: number) =>
    Array.from({ length: pods }, (_, index) => `search-${from + index}`);
  pool.pods = [
    ...namesOn(0).map((name) => member(name, first, pool.time(-5000))),
    ...namesOn(pods).map((name) => member(name, second, pool.time(peerRestartedAt))),
  ];
  Object.assign(pool, { evictions: isForgetful ? undefined : {}, refusal: () => 'no' }).after(0);
  Object.assign(pool, { refusal, budgets: [budget(state, pool.time(since))] });
  expect(pool.stateAfter(0)).toBe('away 1');
  return pool;
}

function givenBack(kind: Kind, facts: Facts): Rollout {
  const pool = waiting(kind, facts);
  expect(pool.stateAfter(121)).toBe('');
  return pool;
}

const open = (pool: Rollout): Rollout =>
  Object.assign(pool, { budgets: [budget('open', pool.time())] });
const remove = (pool: Rollout): Rollout => Object.assign(pool, { budgets: [] });
const recovering: Facts = { state: 'closed', since: -20, peerRestartedAt: -20 };

describe.each(matrix(['Machines', 'conductor', 'planNodes', 'InPlacePool']))('%s', (kind, it) => {
  describe.each([
    ['opens', open],
    ['is deleted', remove],
  ])('a budget that %s', (_, lift) => {
    it.each<[string, Facts, number]>([
      ['during the longer timeout for operators', recovering, 180],
      ['between the last eviction and the timeout', { state: 'used up', since: 0 }, 120],
    ])('%s lets the drain finish', (_when, facts, minute) => {
      const pool = waiting(kind, facts);
      pool.after(minute);
      lift(pool).after(1);
      expect(pool.drained()).toEqual([first]);
    });

    it('does not keep the node cordoned if the server goes on refusing', () => {
      const pool = Object.assign(lift(waiting(kind, recovering)), { refusal: () => 'no' });
      expect([462, 29].map((minutes) => pool.stateAfter(minutes))).toEqual(['', '']);
    });
  });

  it.each<[string, Facts, number]>([
    ['was closed before the drain', { state: 'closed', since: -20 }, 1],
    ['was used up before the drain', { state: 'used up', since: -20 }, 1],
    ['closed during the drain', { state: 'closed', since: 0 }, 10],
    ['waited for a slow replacement', { state: 'used up', since: 0, pods: 2 }, 10],
  ])('starts again as soon as a budget opens that %s', (_, facts, minutes) => {
    const pool = givenBack(kind, facts);
    expect(pool.stateAfter(minutes)).toBe('');
    expect(open(pool).stateAfter(0)).toBe('away 1');
  });

  it('keeps the backoff once a second drain has closed the budget again', () => {
    const pool = givenBack(kind, { state: 'used up', since: 0 });
    pool.refusal = () => 'no';
    pool.after(10);
    expect(open(pool).stateAfter(0)).toBe('away 1');
    pool.budgets = [budget('used up', pool.time())];
    expect([0, 121, 10].map((minutes) => pool.stateAfter(minutes))).toEqual(['away 1', '', '']);
    expect([open(pool).stateAfter(0), pool.stateAfter(50)]).toEqual(['', 'away 1']);
  });

  it.each<[string, State, number, string[]]>([
    ['an operator opens the budget after the uncordon', 'closed', 1, []],
    ['the pods of the budget recover after the uncordon', 'used up', 1, []],
    ['a pod of the budget has returned to the node', 'used up', 25, ['search-5']],
    ['the budget opens once another pod runs on the node again', 'used up', 15, ['database-0']],
  ])('keeps the backoff if %s', (_, state, minutes, returned) => {
    const pool = givenBack(kind, { state, since: 0 });
    pool.after(minutes);
    pool.pods = [...pool.pods, ...returned.map((name) => member(name, first, pool.time(121)))];
    pool.pods = [...pool.pods, member('search-4', second, pool.time(-5000))];
    open(pool);
    expect([0, 29 - minutes, 1].map((each) => pool.stateAfter(each))).toEqual(['', '', 'away 1']);
  });
});

it('a caller that keeps no answers finishes the drain too when an operator opens the budget', () => {
  const pool = waiting('planNodes', { ...recovering, isForgetful: true });
  pool.after(180);
  open(pool).after(1);
  expect(pool.drained()).toEqual([first]);
});
