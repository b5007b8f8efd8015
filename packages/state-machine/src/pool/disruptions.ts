import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import {
  allowedBy,
  asksBudgets,
  blockerOf,
  budgetName,
  type DrainBlocker,
  exhaustedSince,
  indexBudgets,
  passesUnready,
} from '../drain/budgets.js';
import { clocksDifferByMilliseconds, podName } from '../drain/pods.js';
import { lastUpdateTimes } from '../node/update-times.js';
import { nameOf } from './decision.js';
import { hasSlot, type Member, type PoolView } from './view.js';

/** A pod that the API does not evict now. */
export interface BlockedPod {
  readonly pod: Pod;
  readonly blocker: DrainBlocker;
  /** Since when its budget allows nothing, where that is known. */
  readonly since: string | undefined;
}

/** Evictions that the pods of a node ask of each budget, by its name. */
type Needs = ReadonlyMap<string, number>;

/** What disruption budgets say about the pods of a pool; each node is looked at once for a plan. */
export interface Disruptions {
  readonly blockedOn: (node: string) => readonly BlockedPod[];
  /** A pod of the node whose budget has no room left beside `taken` and what nodes that are being emptied ask of it. */
  readonly short: (node: string, taken?: Needs) => { readonly pod: string; readonly budget: string } | undefined;
  readonly needsOf: (node: string) => Needs;
  /** The finished update that was under way at a time (RFC 3339); of several, the one that ended last. */
  readonly updateAt: (time: string) => { readonly node: string; readonly ended: number } | undefined;
}

interface Covered {
  readonly pod: Pod;
  readonly budgets: readonly PodDisruptionBudget[];
  readonly blocker: DrainBlocker | undefined;
}

export function disruptionsOf(view: PoolView): Disruptions {
  const { budgets = [] } = view.snapshot;
  if (budgets.length === 0) return { blockedOn: () => [], short: () => undefined, needsOf: () => new Map(), updateAt: () => undefined };
  const budgetsFor = indexBudgets(budgets);
  const claims = new Map(view.members.map(({ node, state }) => [node === undefined ? '' : nameOf(node), state?.marks.claim?.since]));
  const coveredOn = remember((node): readonly Covered[] =>
    view.podsOf(node).flatMap((pod) => {
      const own = asksBudgets(pod, claims.get(node)) ? budgetsFor(pod) : [];
      return own.length === 0 || (own.length === 1 && passesUnready(pod, own[0]!))
        ? []
        : [{ pod, budgets: own, blocker: blockerOf(pod, own) }];
    }),
  );
  const needsOf = remember((node) => {
    const needs = new Map<string, number>();
    for (const budget of coveredOn(node).flatMap((each) => each.budgets)) add(needs, [[budgetName(budget), 1]]);
    return needs;
  });
  const beingEmptied = remember(() => {
    const needs = new Map<string, number>();
    for (const { node, phase } of view.members.filter((member) => hasSlot(view, member)))
      if (phase === 'Draining' || phase === 'Candidate' || phase === 'Selected') add(needs, needsOf(nameOf(node!)));
    return needs;
  });
  const updatesAt = remember((time) => finishedUpdatesAt(view, Date.parse(time)));
  return {
    needsOf,
    updateAt: (time) => updatesAt(time)[0],
    blockedOn: (node) =>
      coveredOn(node).flatMap(({ pod, budgets: own, blocker }) =>
        blocker === undefined ? [] : [{ pod, blocker, since: own.length === 1 ? exhaustedSince(own[0]!) : undefined }],
      ),
    short: (node, taken = new Map()) => {
      for (const { pod, budgets: own, blocker } of coveredOn(node)) {
        // Several budgets, or one that never allows anything, are no question of room.
        if (blocker !== undefined && blocker.code !== 'BUDGET_USED_UP') continue;
        const [budget] = own as [PodDisruptionBudget];
        const name = budgetName(budget);
        const left = (allowedBy(budget) ?? Infinity) - (beingEmptied('').get(name) ?? 0) - (taken.get(name) ?? 0);
        if (left <= 0) return { pod: podName(pod), budget: name };
      }
      return undefined;
    },
  };
}

const finishedUpdatesAt = ({ members }: PoolView, time: number) =>
  members
    .flatMap(({ node, state, phase }) => {
      const times = phase === 'Idle' && state !== undefined ? lastUpdateTimes(state.marks) : undefined;
      const isWithin = times !== undefined && time >= times.begun - clocksDifferByMilliseconds && time <= times.ended;
      return isWithin ? [{ node: nameOf(node!), ended: times.ended }] : [];
    })
    .sort((a, b) => b.ended - a.ended);

function add(sum: Map<string, number>, needs: Iterable<readonly [string, number]>): void {
  for (const [name, count] of needs) sum.set(name, (sum.get(name) ?? 0) + count);
}

/** For the length of one plan: several steps ask the same of a node. */
function remember<T>(find: (key: string) => T): (key: string) => T {
  const found = new Map<string, T>();
  return (key) => {
    const value = found.get(key) ?? find(key);
    found.set(key, value);
    return value;
  };
}

/** Those, in their order, whose pods find room in their budgets beside each other. */
export function fitting({ disruptions }: { readonly disruptions: Disruptions }, members: readonly Member[]): readonly Member[] {
  const taken = new Map<string, number>();
  return members.filter(({ node }) => {
    const name = node === undefined ? '' : nameOf(node);
    if (taken.size > 0 && disruptions.short(name, taken) !== undefined) return false;
    add(taken, disruptions.needsOf(name));
    return true;
  });
}
