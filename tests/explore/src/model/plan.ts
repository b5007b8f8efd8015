import { marks } from '@gardener-inplace/api';
import type { PoolSnapshot } from '@gardener-inplace/rollout';
import type { Content, Stored } from '../store/content.js';
import { once } from '../store/once.js';
import type { Stores } from '../store/perform.js';
import { writesWithoutStall } from '../store/stall.js';
import { longAgo, timeOf } from '../store/time.js';
import { type Version, versionOf } from '../store/version.js';
import { policyOf } from './configuration.js';
import { classNameOf, type Decided, type Model, versionOfClass } from './model.js';
import { liveCount, type Order, orderOf, whatIsLeft } from './order.js';
import type { Refusals } from './refusals.js';
import type { State } from './state.js';

/** A moment that no state reaches. */
const later = '2026-12-31T00:00:00.000Z';

/** Counts and conditions are left out, as no decision reads them. */
export function decide(
  { subject, configuration }: Model,
  view: Stores,
  refusals: Refusals,
  clock: number,
): Decided {
  function isStored(record: string, name: string): boolean {
    const stored = view.control.contents.get(`MachineDeployment/${name}`)?.object.metadata
      .annotations?.[marks.poolRecord];
    return stored === undefined ? record.endsWith('"selected":{}}') : record === stored;
  }
  const decisions = subject
    .planPool(snapshotOf(view, refusals), policyOf(configuration), timeOf(clock))
    .map((decision) => ({
      ...decision,
      writes: writesWithoutStall(decision.writes, marks.poolRecord, isStored),
    }))
    .filter(({ kind, writes }) => kind !== 'status' && writes.length > 0);
  return { decisions, reliesOn: decisions.flatMap(({ reliesOn = [] }) => reliesOn) };
}

/** By views, answers and time; the older half is forgotten from time to time. */
interface Plans {
  recent: Map<string, Decided>;
  earlier: Map<string, Decided>;
}

const plansOf = once((_: Model): Plans => ({ recent: new Map(), earlier: new Map() }));
const rememberedPlans = 100_000;

/** What is decided on the views given, as far as it could still be accepted now. */
export const ordersFor = (model: Model, state: State, view: Stores): readonly Order[] =>
  liveOrders(planFor(model, view, state.refusals, state.clock).decisions, state);

/**
 * The views with the nodes that a plan on them relies on, and their pods, read from the server: the
 * controller then plans again.
 */
export function withLiveNodes(model: Model, state: State, cached: Stores): Stores {
  if (cached.target === state.target) return cached;
  const names = planFor(model, cached, state.refusals, state.clock).reliesOn;
  if (names.length === 0) return cached;
  const isLive = ({ object: { kind, metadata, spec } }: Content): boolean =>
    names.includes(String(kind === 'Node' ? metadata.name : spec?.['nodeName']));
  const kept = [...cached.target.contents.values()].filter((content) => !isLive(content));
  return {
    ...cached,
    target: versionOf([...kept, ...[...state.target.contents.values()].filter(isLive)]),
  };
}

export function planFor(model: Model, view: Stores, refusals: Refusals, clock: number): Decided {
  const cache = plansOf(model);
  const key = `${view.control.id},${view.target.id},${clock},${refusals.id}`;
  const known = cache.recent.get(key) ?? cache.earlier.get(key);
  if (known !== undefined) return known;
  const { decisions, ...rest } = model.world.decide(model, view, refusals, clock);
  const plan = { ...rest, decisions: decisions.map(({ kind, writes }) => ({ kind, writes })) };
  if (cache.recent.size >= rememberedPlans) {
    cache.earlier = cache.recent;
    cache.recent = new Map();
  }
  cache.recent.set(key, plan);
  return plan;
}

const liveOrders = (decisions: Decided['decisions'], now: Stores): readonly Order[] =>
  whatIsLeft(decisions, ({ kind, writes }) => {
    const count = liveCount(writes, now);
    return count === 0 ? undefined : orderOf(kind, writes, count);
  });

const objects = (version: Version, kind: string): readonly Stored[] => {
  const matches: Stored[] = [];
  for (const { object } of version.contents.values()) {
    if (object.kind === kind) matches.push(object);
  }
  return matches;
};

/**
 * Ranks cannot measure how long evictions have been attempted, so every drain is shown as one that
 * has attempted them all the time.
 */
const withoutGaps = once((node: Stored): Stored => {
  const { annotations = {} } = node.metadata;
  const since = annotations[marks.selectedSince];
  if (since === undefined) return node;
  const stored = JSON.parse(annotations[marks.drain] ?? '{}') as { readonly since?: string };
  const note = JSON.stringify({ since, askedAt: later, ...(stored.since === since && stored) });
  return {
    ...node,
    metadata: { ...node.metadata, annotations: { ...annotations, [marks.drain]: note } },
  };
});

export function snapshotOf({ control, target }: Stores, { byPod }: Refusals): PoolSnapshot {
  const deployments = objects(control, 'MachineDeployment');
  const evictions = Object.fromEntries(
    Object.entries(byPod).map(([uid, { attempts, isTooEarly }]) => [
      uid,
      { outcome: 'blocked', detail: 'refused', attempts, retryAt: isTooEarly ? later : longAgo },
    ]),
  );
  return {
    deployments,
    machineSets: objects(control, 'MachineSet'),
    machines: objects(control, 'Machine'),
    nodes: objects(target, 'Node').map(withoutGaps),
    pods: objects(target, 'Pod'),
    evictions,
    expected: { kubeletVersion: versionOfClass(classNameOf(deployments[0])) },
  } as unknown as PoolSnapshot;
}
