import { marks, type Node } from '@gardener-inplace/api';
import { blocked } from '../../objects/blocker.js';
import { compareStrings, nameOf, own, zoneOf } from '../../objects/helpers.js';
import { minute, timestamp } from '../../objects/time.js';
import { type CandidateView, type PoolPolicy, settingOf } from '../../policy/policy.js';
import { automatic, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { isCanaryNext } from '../proof/canaries.js';
import type { RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { isAnnounced } from '../calls/hooks.js';
import { markedPod } from './pod-marks.js';

interface Candidate {
  readonly view: CandidateView;
  readonly createdAt: string;
}

const isNodeSelected = (node: Node): boolean =>
  node.metadata?.labels?.[marks.selected] !== undefined;

export const waitingSince = ({ metadata }: Node): number | undefined =>
  Date.parse(metadata?.annotations?.[marks.waitingSince] ?? '') || undefined;
/** Hosts that ask within this time have asked together, and go in the policy's order. */
const together = 2 * minute;

function createComparator(order: PoolPolicy['order']): (a: Candidate, b: Candidate) => number {
  if (typeof order === 'function') return (a, b) => order(a.view, b.view);
  if (order === 'fewest-pods') return (a, b) => a.view.pods - b.view.pods;
  return (a, b) => compareStrings(a.createdAt, b.createdAt);
}

/**
 * Candidates in the order in which they get slots. The longest waiter goes first. The name decides
 * last, so the order is total.
 */
export function orderCandidates(
  candidates: readonly Node[],
  context: Pick<StartContext, 'nodes' | 'policy' | 'podsOn'>,
): readonly Node[] {
  const order = settingOf(context.policy, 'order');
  const inFlight = new Map<string, number>();
  for (const { node, state } of context.nodes) {
    if (state === 'updating' || state === 'failed') {
      inFlight.set(zoneOf(node), (inFlight.get(zoneOf(node)) ?? 0) + 1);
    }
  }
  const earliest = candidates.reduce(
    (least, node) => Math.min(least, waitingSince(node) ?? Infinity),
    Infinity,
  );
  // A node is compared many times, so its keys are read beforehand.
  const keyed = candidates.map((node) => {
    const name = nameOf(node);
    const zone = zoneOf(node);
    const view = {
      node,
      zone,
      zoneInFlight: inFlight.get(zone) ?? 0,
      pods: context.podsOn(name).length,
    };
    const turn = Math.floor(((waitingSince(node) ?? earliest) - earliest) / together) || 0;
    return {
      view,
      name,
      turn,
      isSelected: isNodeSelected(node),
      createdAt: node.metadata?.creationTimestamp ?? '',
    };
  });
  const byPolicy = createComparator(order);
  const sorted = keyed
    // Nodes that a user selected go first.
    .sort(
      (a, b) =>
        Number(b.isSelected) - Number(a.isSelected) ||
        a.turn - b.turn ||
        byPolicy(a, b) ||
        compareStrings(a.name, b.name),
    )
    .map(({ view }) => view);
  return (order === 'zone-balanced' ? balanceZones(sorted) : sorted).map(({ node }) => node);
}

/** Takes turns between zones, beginning where the fewest nodes are unavailable. */
function balanceZones(candidates: readonly CandidateView[]): readonly CandidateView[] {
  const turns = new Map<string, number>();
  return candidates
    .map((candidate) => {
      const turn = turns.get(candidate.zone) ?? candidate.zoneInFlight;
      turns.set(candidate.zone, turn + 1);
      return { candidate, turn };
    })
    .sort((a, b) => a.turn - b.turn || compareStrings(a.candidate.zone, b.candidate.zone))
    .map(({ candidate }) => candidate);
}

/** Whether the node still has a version that the pool has left in the middle of its rollout. */
export const isLeftBehind = ({ tracks }: Observation, node: Node): boolean =>
  tracks.get(nameOf(node))?.state === 'waiting';

const goesAfterWorkers = ({ controlPlane }: StartContext, name: string): boolean =>
  controlPlane?.get(name)?.goesLast === true;

/**
 * Why the only control plane node waits: a version that breaks it would also end every means of
 * repair (kairos#4108). It does not wait for workers that cannot start, nor once its own turn has
 * begun or it needs a repair.
 *
 * @param canStart whether a waiting worker could start as soon as a slot is free
 * @param turns the nodes that are closed to new pods
 */
export function workersFirst(
  observation: Observation,
  node: Node,
  canStart: () => boolean,
  turns: ReadonlyMap<string, unknown>,
) {
  const { context, progress, tracks } = observation;
  const name = nameOf(node);
  if (!goesAfterWorkers(context, name) || isAnnounced(context, name) || turns.has(name)) {
    return undefined;
  }
  if (tracks.has(name) || own(progress.ill, name) !== undefined) return undefined;
  const wait = (help: string, until?: string) =>
    blocked('CONTROL_PLANE', `${name} is the only control plane node, so workers go first`, {
      help,
      until,
    }) as unknown as BlockerOfPolicy;
  const workers = context.nodes.filter((each) => each.name !== name);
  if (workers.some(({ state }) => state === 'updating') || canStart()) {
    return wait('it starts when no worker can');
  }
  const hasWorkerPassed = [
    ...observation.updated.map((each) => each.name),
    ...progress.lastWave,
  ].some((each) => each !== name);
  if (hasWorkerPassed) return undefined;
  if (workers.some(({ state }) => state === 'failed')) {
    return wait('retry the worker that has failed, or set it aside');
  }
  // The agents of a recurring pool report one by one, so a worker's request may be on its way.
  const end = (waitingSince(node) ?? 0) + together;
  const isEarly = context.time < end && end <= context.time + together;
  const mayAsk =
    isEarly &&
    context.members?.some((each) => each.name !== name && each.phase === 'Idle') === true;
  return mayAsk ? wait('it waits a moment for their agents to answer', timestamp(end)) : undefined;
}

/** A zone keeps its turn until all its nodes are done, failed or held. */
export function currentZone(
  context: StartContext,
  { zone }: RolloutProgress,
  waiting: () => readonly RolloutNode[],
) {
  const { policy, nodes } = context;
  if (policy.order !== 'zone-by-zone') return undefined;
  const updating = automatic(nodes).filter(({ state }) => state === 'updating');
  const next = updating.length > 0 ? updating : withoutLast(context, waiting());
  const zones = [...new Set(next.map(({ node }) => zoneOf(node)))];
  return zone !== undefined && zones.includes(zone) ? zone : zones.sort()[0];
}

/** The only control plane node does not give its zone a turn while a worker can start. */
function withoutLast(
  context: StartContext,
  waiting: readonly RolloutNode[],
): readonly RolloutNode[] {
  const others = waiting.filter(({ name }) => !goesAfterWorkers(context, name));
  return others.length < waiting.length && others.some(({ node }) => !context.isBlocked?.(node))
    ? others
    : waiting;
}

/**
 * Nodes that were left behind go first: little is lost on them, and they show whether this version
 * is the fix.
 */
export function sortByTurn(
  observation: Observation,
  nodes: readonly Node[],
  {
    turns,
    first,
    loaded,
  }: {
    readonly turns: ReadonlyMap<string, unknown>;
    readonly first: ReadonlySet<Node>;
    readonly loaded?: ReadonlySet<Node>;
  },
): readonly Node[] {
  const { context, tracks } = observation;
  const ordered = orderCandidates(nodes, context);
  const picksCanary = isCanaryNext(observation);
  const rankOf = (node: Node): number => {
    // A node that was announced to the hooks or closed to new pods keeps its turn.
    if (isAnnounced(context, nameOf(node))) return 0;
    if (turns.has(nameOf(node))) return 1;
    // Someone else's cordon stays after the update, and a canary has to take pods.
    if (picksCanary && node.spec?.unschedulable === true && !tracks.has(nameOf(node))) return 6;
    if (markedPod(context, node) !== undefined) return 5;
    if (tracks.has(nameOf(node))) return 2;
    return loaded?.has(node) ? 3 : 4;
  };
  return ordered
    .map((node) => ({ node, rank: rankOf(node), isFirst: first.has(node) }))
    .sort((a, b) => a.rank - b.rank || Number(b.isFirst) - Number(a.isFirst))
    .map(({ node }) => node);
}
