import type { Pod } from '@gardener-inplace/api';
import { allowedBy, budgetName, type DrainBlocker, exhaustedSince } from '../drain/budgets.js';
import { type Eviction, type Evictions, indexEvictions, Reservations } from '../drain/evictions.js';
import { type Override, standingBlocker } from '../drain/override.js';
import { clocksDifferByMilliseconds } from '../drain/pods.js';
import { wantedOf } from '../drivers/machines/template.js';
import { hasSlot, type Member, type PoolView } from '../drivers/machines/view.js';
import { lastUpdateTimes } from '../node/history.js';
import { groupBy, nameOf, podName } from '../objects/helpers.js';
import type { PoolPolicy } from '../policy/policy.js';

/** A pod that the API does not evict now. */
export interface BlockedPod {
  readonly pod: Pod;
  readonly blocker: DrainBlocker;
  /** Since when its budget allows nothing, where that is known. */
  readonly since: string | undefined;
}

/** What disruption budgets say about the pods of a pool; each node is looked at once for a plan. */
export interface Disruptions extends Evictions {
  readonly blockedOn: (node: string) => readonly BlockedPod[];
  /** Why waiting will not let a pod leave, unless the policy overrides that. */
  readonly standing: (eviction: Eviction) => DrainBlocker | undefined;
  /** A pod of the node whose budget has no room left beside what the nodes that are being drained, in any pool, ask of it. */
  readonly short: Reservations['shortage'];
  /** A fresh copy of those reservations, to add nodes to. */
  readonly reservations: () => Reservations;
  /** The finished update that was under way at a time (RFC 3339); of several, the one that ended last. */
  readonly updateAt: (time: string) => { readonly node: string; readonly ended: number } | undefined;
}

export function disruptionsOf(view: PoolView, policy: PoolPolicy): Disruptions {
  const { nodes, budgets = [], volumes, awayElsewhere = [], otherPods = [] } = view.snapshot;
  const members = budgets.length === 0 ? [] : view.members;
  const claims = new Map(members.map(({ node, state }) => [node?.metadata?.name, state?.marks.claim?.since]));
  const elsewhere = groupBy(awayElsewhere.length === 0 ? [] : otherPods, ({ spec }) => spec?.nodeName);
  const podsOn = (node: string): readonly Pod[] => elsewhere.get(node) ?? view.podsOf(node);
  const evictions = indexEvictions({ nodes, podsOn, budgets, volumes, drainSince: (node) => claims.get(node) });
  const override: Override = { budgets: policy.drainDespiteImpossibleBudgets, rolloutStart: rolloutStart(view) };
  const draining = members
    .filter((member) => hasSlot(view, member) && ['Draining', 'Candidate', 'Selected'].includes(member.phase))
    .map(({ node }) => nameOf(node!));
  const reservations = (): Reservations =>
    new Reservations((node) => evictions.on(node).filter(takesRoom), [...draining, ...awayElsewhere]);
  const reserved = reservations();
  const updates = new Map<string, ReturnType<Disruptions['updateAt']>[]>();
  return {
    ...evictions,
    reservations,
    standing: (eviction) => standingBlocker(eviction, override),
    updateAt: (time) => (updates.get(time) ?? updates.set(time, finishedUpdatesAt(view, Date.parse(time))).get(time))?.[0],
    blockedOn: (node) => evictions.on(node).flatMap((eviction) => blockedPodOf(eviction) ?? []),
    short(node) {
      const usedUp = evictions.on(node).find(({ blocker }) => blocker?.code === 'BUDGET_USED_UP');
      return usedUp === undefined ? reserved.shortage(node) : { pod: podName(usedUp.pod), budget: budgetName(usedUp.budgets[0]!) };
    },
  };
}

export const blockedPodOf = ({ pod, budgets, blocker }: Eviction): BlockedPod | undefined =>
  blocker && { pod, blocker, since: budgets.length === 1 ? exhaustedSince(budgets[0]!) : undefined };

/** Several budgets, one that never allows anything and one that has not been computed are no question of room. */
const takesRoom = ({ blocker, budgets }: Eviction): boolean =>
  (blocker === undefined || blocker.code === 'BUDGET_USED_UP') && allowedBy(budgets[0]!) !== undefined;

/** When the first template that is still being rolled out became the desired one. A change in the middle continues the rollout. */
function rolloutStart({ deployments }: PoolView): number {
  const sets = deployments.flatMap(({ sets: all, newSet, owned }) => {
    const outdated = all.filter((set) => set !== newSet && (owned.get(set) ?? 0) > 0);
    return outdated.length === 0 || newSet === undefined ? [] : [newSet, ...outdated.slice(1)];
  });
  return Math.min(...sets.map((set) => Date.parse(wantedOf(set)?.since ?? set.metadata?.creationTimestamp ?? '') || Infinity));
}

const finishedUpdatesAt = ({ members }: PoolView, time: number) =>
  members
    .flatMap(({ node, state, phase }) => {
      const times = phase === 'Idle' && state !== undefined ? lastUpdateTimes(state.marks) : undefined;
      const isWithin = times !== undefined && time >= times.begun - clocksDifferByMilliseconds && time <= times.ended;
      return isWithin ? [{ node: nameOf(node!), ended: times.ended }] : [];
    })
    .sort((a, b) => b.ended - a.ended);

/** Those, in their order, whose pods find room in their budgets beside each other. Only members that `take` accepts use up room. */
export function fitting(
  { disruptions }: { readonly disruptions: Disruptions },
  members: readonly Member[],
  take: (member: Member) => boolean = () => true,
): readonly Member[] {
  const reservations = disruptions.reservations();
  let isFirst = true;
  return members.filter((member) => {
    const name = member.node?.metadata?.name ?? '';
    // The first has been checked already, and may be one that is forced or has its turn to be asked.
    if ((!isFirst && reservations.shortage(name) !== undefined) || !take(member)) return false;
    reservations.reserve(name);
    isFirst = false;
    return true;
  });
}
