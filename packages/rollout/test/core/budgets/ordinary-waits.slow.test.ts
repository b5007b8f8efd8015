// Two replicas on one node leave in turn. That is shown as a plain drain, unless the wait lasts or
// has another cause.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect } from '@jest/globals';
import { type Kind, kinds } from '../../stories/kinds.js';
import { first, notReady, type Rollout, unready } from '../../stories/world.js';
import { matrix } from '../../support/matrix.js';
import { budget, member } from './workloads.js';

const noon = '2026-11-30T12:00:00Z';
const usedUp = budget({ most: 1, missing: 1, closed: noon });
const openAgain = mergePatch(budget({ most: 1 }), {
  status: { conditions: [{ type: 'DisruptionAllowed', status: 'True', lastTransitionTime: noon }] },
}) as PodDisruptionBudget;

/** The drain of the first node has begun at noon, and these pods are left on it. */
function draining(
  kind: Kind,
  budgets: readonly PodDisruptionBudget[],
  pods: readonly Pod[] = [member(1)],
): Rollout {
  const pool = kinds[kind]({}, 2);
  pool.pods = pods;
  for (let round = 0; round < 20 && pool.node(first).spec?.unschedulable !== true; round += 1) {
    pool.step();
  }
  pool.budgets = budgets;
  return pool;
}

function reasonAfter(pool: Rollout, minutes: number): string {
  pool.after(minutes);
  const { code, shownAs } = pool.report().nodes[0]!.blocker;
  return shownAs === undefined ? code : `${code} as ${shownAs}`;
}

describe.each(matrix(Object.keys(kinds) as Kind[]))('%s', (kind, it) => {
  it('shows a budget that the drain has used up as part of the drain, for five minutes', () => {
    const pool = draining(kind, [usedUp]);
    expect(reasonAfter(pool, 1)).toBe('BUDGET_USED_UP as DRAIN');
    expect(pool.report().poolStatus.nodes[0]?.reason).toBe('DRAIN');
    expect(pool.said()).toContain('db/store');
    expect(pool.said()).not.toMatch(/get the other pods|is canceled/);
    expect(reasonAfter(pool, 5)).toBe('BUDGET_USED_UP');
    expect(pool.said()).toContain('get the other pods of the PodDisruptionBudget ready again');
  });

  const unreadyPod = mergePatch(member(1), { status: unready }) as Pod;
  const unplacedPod: Pod = {
    ...member(3),
    spec: {},
    status: {
      phase: 'Pending',
      conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
    },
  };
  const otherPod = member(2, first, { labels: { app: 'other' } });
  const otherBudget = mergePatch(budget({ name: 'other', most: 1, missing: 1 }), {
    spec: { selector: { matchLabels: { app: 'other' } } },
  }) as PodDisruptionBudget;

  it.each<[string, PodDisruptionBudget[], Pod[]]>([
    [
      'was used up before the drain',
      [budget({ most: 1, missing: 1, closed: '2026-11-30T11:59:00Z' })],
      [member(1)],
    ],
    ['does not say when it was used up', [budget({ most: 1, missing: 1 })], [member(1)]],
    [
      'was used up in the future',
      [budget({ most: 1, missing: 1, closed: '2026-11-30T13:00:00Z' })],
      [member(1)],
    ],
    [
      'lacks more pods than evictions explain',
      [budget({ most: 1, missing: 3, closed: noon })],
      [member(1)],
    ],
    ['lacks a pod for which no node has room', [usedUp], [member(1), unplacedPod]],
    [
      'refuses a pod that is not ready',
      [budget({ most: 1, missing: 2, closed: noon })],
      [unreadyPod],
    ],
    ['is not the only one in the way', [usedUp, otherBudget], [member(1), otherPod]],
  ])('does not play down a budget that %s', (_, budgets, pods) => {
    expect(reasonAfter(draining(kind, budgets, pods), 1)).toBe('BUDGET_USED_UP');
  });

  it('does not play down a budget that refuses with all pods healthy, or two budgets on one pod', () => {
    expect(reasonAfter(draining(kind, [budget({ most: 0, closed: noon })]), 1)).toBe(
      'IMPOSSIBLE_BUDGET',
    );
    expect(reasonAfter(draining(kind, [usedUp, budget({ name: 'second', most: 1 })]), 1)).toBe(
      'SEVERAL_BUDGETS',
    );
  });

  it('does not play down the drain of a node that is unreachable', () => {
    const pool = draining(kind, [usedUp]).change(first, notReady);
    expect(reasonAfter(pool, 1)).toBe(
      kind === 'selecting conductor' ? 'BUDGET_USED_UP' : 'NODE_UNREACHABLE',
    );
  });

  // Gardener drains for a selecting conductor, which therefore sees neither refusals nor progress.
  if (kind === 'selecting conductor') return;

  it('shows a refusal as part of the drain once its budget has room again', () => {
    const pool = draining(kind, [usedUp]);
    pool.evictions = {};
    pool.after(0);
    pool.budgets = [openAgain];
    expect(reasonAfter(pool, 0)).toBe('EVICTION_BLOCKED as DRAIN');
  });

  it('does not play down a budget that keeps closing again while no pod leaves', () => {
    const pool = draining(kind, [usedUp]);
    pool.after(0);
    pool.budgets = [budget({ most: 1, missing: 1, closed: pool.time(6) })];
    expect(reasonAfter(pool, 6)).toBe('BUDGET_USED_UP');
  });

  it('does not play down a refusal by a budget whose status is out of date', () => {
    const pool = draining(kind, [usedUp]);
    pool.evictions = {};
    pool.after(0);
    pool.budgets = [{ ...usedUp, metadata: { ...usedUp.metadata, generation: 2 } }];
    expect(reasonAfter(pool, 0)).not.toContain('DRAIN');
  });

  it('does not play down a webhook that refuses too', () => {
    const pool = draining(kind, [usedUp]);
    pool.evictions = {};
    pool.refusal = () => 'admission webhook "guard.example.com" denied the request: not now';
    expect(reasonAfter(pool, 1)).toBe('BUDGET_USED_UP');
  });
});
