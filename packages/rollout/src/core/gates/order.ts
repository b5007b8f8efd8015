// The order in which waiting nodes get their slots. `orderCandidates` applies the policy's `order`,
// `sortByTurn` adds the exceptions to it, and `currentZone` chooses the zone for `zone-by-zone`.
import { marks, type Node } from '@gardener-inplace/api';
import { isUnlimited } from '../../drain/pod-holds.js';
import { compareStrings, nameOf, zoneOf } from '../../objects/helpers.js';
import { minute, parseTime } from '../../objects/time.js';
import { type CandidateView, type PoolPolicy, settingOf } from '../../policy/policy.js';
import { isAnnounced } from '../calls/hooks.js';
import { automaticNodes, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { isCanaryNext } from '../proof/canaries.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { listHolds } from './holding-pods.js';
import { hasOutlivedTurn } from './long-waits.js';

/** Hosts that ask for an update within this time have asked together. */
export const askedTogetherMilliseconds = 2 * minute;

/** Nodes with a lower rank go first. */
const ranks = {
  // A node that was announced to the hooks or closed to new pods keeps its turn.
  announced: 0,
  closed: 1,
  // The record still tracks the node's last update, for example because it left the node degraded.
  // Little is lost on such a node, and it shows whether this version is the fix.
  tracked: 2,
  // Its drain would be the trial of the canaries.
  triesCanary: 3,
  ordinary: 4,
  // It is closed, but waits for its jobs without a limit. So it lets the nodes pass that can start.
  closedWithoutLimit: 5,
  // It would have to wait for a pod.
  hasHoldingPod: 6,
  // Its turn would probably be wasted on a pod that has been forgotten.
  hasOldPod: 7,
  // Someone else's cordon stays after the update, and a canary has to take pods.
  cordonedCanary: 8,
};

/** What earlier stages have found out about the nodes. */
interface Preferences {
  /** The nodes that are closed to new pods, by name. */
  readonly turns: ReadonlyMap<string, unknown>;
  /** The nodes that the windows prefer. They go first within their rank. */
  readonly firstInWindow: ReadonlySet<Node>;
  /** The nodes whose drain would try the canary. */
  readonly trialNodes?: ReadonlySet<Node>;
}

/** Sorts nodes by their rank, then by the windows' preference, and then by the policy's order. */
export function sortByTurn(
  observation: Observation,
  nodes: readonly Node[],
  { turns, firstInWindow, trialNodes }: Preferences,
): readonly Node[] {
  const { context, tracks } = observation;
  const inPolicyOrder = orderCandidates(nodes, context);
  const picksCanary = isCanaryNext(observation);

  const rankNode = (node: Node): number => {
    const name = nameOf(node);
    const waitRank = rankByWaits(observation, node, turns);
    if (turns.has(name) || waitRank === ranks.announced) return waitRank;

    const isTracked = tracks.has(name);
    const isCordoned = node.spec?.unschedulable === true;
    if (picksCanary && isCordoned && !isTracked) return ranks.cordonedCanary;
    if (waitRank !== ranks.ordinary) return waitRank;
    if (isTracked) return ranks.tracked;
    return trialNodes?.has(node) ? ranks.triesCanary : ranks.ordinary;
  };

  return inPolicyOrder
    .map((node) => ({ node, rank: rankNode(node), isFirst: firstInWindow.has(node) }))
    .sort((a, b) => a.rank - b.rank || trueFirst(a.isFirst, b.isFirst))
    .map(({ node }) => node);
}

/** Sorts the nodes that users have selected. The policy's order does not apply to them. */
export function sortSelectedNodes(
  observation: Observation,
  nodes: readonly Node[],
  { turns }: Preferences,
): readonly Node[] {
  return nodes
    .map((node) => ({ node, rank: rankByWaits(observation, node, turns) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ node }) => node);
}

/** Ranks a node by the turn that it has, or else by the pods that it would have to wait for. */
function rankByWaits(
  { context, progress }: Observation,
  node: Node,
  turns: Preferences['turns'],
): number {
  const name = nameOf(node);
  if (isAnnounced(context, name)) return ranks.announced;

  const holds = listHolds(context, node);
  if (turns.has(name)) return holds.some(isUnlimited) ? ranks.closedWithoutLimit : ranks.closed;
  if (holds.some((hold) => hasOutlivedTurn(context, progress, hold))) return ranks.hasOldPod;
  return holds.length > 0 ? ranks.hasHoldingPod : ranks.ordinary;
}

const trueFirst = (a: boolean, b: boolean): number => Number(b) - Number(a);

type OrderContext = Pick<StartContext, 'nodes' | 'policy' | 'podsOn'>;

/** What a candidate is sorted by. A node is compared many times, so this is read beforehand. */
interface SortKeys {
  readonly view: CandidateView;
  readonly name: string;
  /** Hosts that have asked together are in the same batch. The longest waiters are in batch 0. */
  readonly batch: number;
  readonly isSelected: boolean;
  /** RFC 3339. Empty if unknown, which sorts as the oldest. */
  readonly createdAt: string;
}

/**
 * Sorts candidates as the policy asks. Nodes that a user has selected go first, and then those that
 * have waited longest. The policy's `order` decides among the rest. The name decides last, so the
 * order is total. `zone-balanced` then alternates between the zones, so that this order holds only
 * within each zone.
 */
export function orderCandidates(
  candidates: readonly Node[],
  context: OrderContext,
): readonly Node[] {
  const order = settingOf(context.policy, 'order');
  const compareByPolicy = createComparator(order);
  const compare = (a: SortKeys, b: SortKeys): number =>
    trueFirst(a.isSelected, b.isSelected) ||
    a.batch - b.batch ||
    compareByPolicy(a, b) ||
    compareStrings(a.name, b.name);

  const sorted = readSortKeys(candidates, context)
    .sort(compare)
    .map(({ view }) => view);
  const balanced = order === 'zone-balanced' ? balanceZones(sorted) : sorted;
  return balanced.map(({ node }) => node);
}

function createComparator(order: PoolPolicy['order']): (a: SortKeys, b: SortKeys) => number {
  if (typeof order === 'function') return (a, b) => order(a.view, b.view);
  if (order === 'fewest-pods') return (a, b) => a.view.pods - b.view.pods;
  return (a, b) => compareStrings(a.createdAt, b.createdAt);
}

function readSortKeys(candidates: readonly Node[], { nodes, podsOn }: OrderContext): SortKeys[] {
  const inFlight = countInFlightByZone(nodes);
  const firstAskedAt = candidates.reduce(
    (earliest, node) => Math.min(earliest, waitingSince(node) ?? earliest),
    Infinity,
  );

  return candidates.map((node) => {
    const name = nameOf(node);
    const zone = zoneOf(node);
    const askedAt = waitingSince(node);
    const askedLaterBy = askedAt === undefined ? 0 : askedAt - firstAskedAt;
    return {
      view: { node, zone, zoneInFlight: inFlight.get(zone) ?? 0, pods: podsOn(name).length },
      name,
      batch: Math.floor(askedLaterBy / askedTogetherMilliseconds),
      isSelected: node.metadata?.labels?.[marks.selected] !== undefined,
      createdAt: node.metadata?.creationTimestamp ?? '',
    };
  });
}

/** Counts the nodes that are being updated or have failed. */
function countInFlightByZone(nodes: readonly RolloutNode[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { node, state } of nodes) {
    if (state !== 'updating' && state !== 'failed') continue;

    const zone = zoneOf(node);
    counts.set(zone, (counts.get(zone) ?? 0) + 1);
  }
  return counts;
}

/** When the node's host asked for its update, in milliseconds. Undefined if that is unknown. */
function waitingSince({ metadata }: Node): number | undefined {
  return parseTime(metadata?.annotations?.[marks.waitingSince]) || undefined;
}

/**
 * If the node's host has only just asked for its update, returns when the wait of this length after
 * its request ends. Times are milliseconds.
 */
export function endOfWaitAfterAsking(node: Node, length: number, time: number): number | undefined {
  // A node that does not show when it asked counts as having asked long ago. A time in the future
  // comes from a wrong clock, and causes no wait either.
  const askedAt = waitingSince(node) ?? 0;
  const end = askedAt + length;
  return askedAt <= time && time < end ? end : undefined;
}

/** Alternates between the zones, beginning where the fewest nodes are unavailable. */
function balanceZones(candidates: readonly CandidateView[]): readonly CandidateView[] {
  const nextPositions = new Map<string, number>();
  const positioned = candidates.map((candidate) => {
    const position = nextPositions.get(candidate.zone) ?? candidate.zoneInFlight;
    nextPositions.set(candidate.zone, position + 1);
    return { candidate, position };
  });

  return positioned
    .sort((a, b) => a.position - b.position || compareStrings(a.candidate.zone, b.candidate.zone))
    .map(({ candidate }) => candidate);
}

/**
 * Chooses the zone whose turn it is under `zone-by-zone`. A zone keeps its turn until all its nodes
 * are done, failed or held. The first of the remaining zones in the alphabet then follows.
 *
 * @param listWaiting lists the waiting nodes that may give their zone a turn
 */
export function currentZone(
  context: StartContext,
  { zone: storedZone }: RolloutProgress,
  listWaiting: () => readonly RolloutNode[],
): string | undefined {
  if (context.policy.order !== 'zone-by-zone') return undefined;

  const updating = automaticNodes(context.nodes).filter(({ state }) => state === 'updating');
  const deciding = updating.length > 0 ? updating : preferWorkers(context, listWaiting());
  const zones = new Set(deciding.map(({ node }) => zoneOf(node)));

  if (storedZone !== undefined && zones.has(storedZone)) return storedZone;
  return [...zones].sort()[0];
}

/** The only control plane node does not give its zone a turn while a worker can start. */
function preferWorkers(
  context: StartContext,
  waiting: readonly RolloutNode[],
): readonly RolloutNode[] {
  const workers = waiting.filter(({ name }) => !goesAfterWorkers(context, name));
  if (workers.length === waiting.length) return waiting;

  const canWorkerStart = workers.some(({ node }) => !context.isBlocked(node));
  return canWorkerStart ? workers : waiting;
}

/**
 * Whether this is the only control plane node, and the workers of its pool go first. A version that
 * breaks this node also takes down the API server, which is needed for the repair.
 */
export function goesAfterWorkers({ controlPlane }: StartContext, name: string): boolean {
  return controlPlane?.get(name)?.goesLast === true;
}
