// Counts how many of a pool's nodes can be away at once before an evicted pod finds no room. It
// goes by the requests of the pods and by the nodes that they may run on. No plan depends on it.
import type { Pod } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { compareStrings, controllerOf, podName, zoneOf } from '../../objects/helpers.js';
import { selectedPods, staysBecause } from '../pods.js';
import type { ClusterModel } from './cluster-model.js';
import { type Demand, Demands } from './demands.js';
import { maximumSteps } from './effort.js';
import type { NodeInfo } from './node-info.js';
import { describeUnknownRoom } from './notes.js';
import { findShortfall, placePods, type PodCounts, type Shortfall } from './packing.js';
import { listWorstOrders, type Loads } from './worst-orders.js';

/** How many nodes of a pool or a zone the cluster can do without. */
export interface SpareCount {
  /** The nodes that are in service and are to be drained. */
  readonly nodes: number;
  /** How many of them can be away at once, if they are those whose absence hurts most. */
  readonly spare: number;
  /** The count has stopped at `spare`, and more nodes may be spare. */
  readonly isAtLeast?: true;
  /** What happens if one more is away. Absent if that is not what limits `spare`. */
  readonly shortage?: string;
}

export interface SpareNodes extends SpareCount {
  /** `spare` assumes that no zone exceeds its own count. Nodes without a zone have the zone ''. */
  readonly zones: readonly (SpareCount & { readonly zone: string })[];
  /** The pods that can run only on their own node, or may return to it. They are not counted. */
  readonly tiedPods: number;
  /** What the count had to do without. */
  readonly unknown: readonly string[];
}

/** Nodes of which only a limited number is away at once. */
export interface NodeGroupLimit {
  readonly nodes: ReadonlySet<string>;
  readonly limit: number;
}

/** The drains of one rollout. */
interface Drains {
  /** The nodes that take pods now. */
  readonly inService: readonly NodeInfo[];
  /** The other nodes. They offer no room, and their pods need some. */
  readonly outOfService: readonly NodeInfo[];
  readonly podSelector: string | undefined;
  /** Whether the pod's node waits until the pod has finished. */
  readonly endsInPlace: (pod: Pod) => boolean;
  /** The count stops at this number of nodes, because large waves take long to try. */
  readonly enough: number;
}

interface Count extends Pick<Drains, 'enough'> {
  readonly cluster: ClusterModel;
  readonly demands: Demands;
  readonly movingPodsOn: (node: NodeInfo) => readonly Pod[];
  /** The pods that need a node even before a drain begins. */
  readonly displacedPods: PodCounts;
  /** The waves that were found to fit. A part of such a wave needs no try. */
  readonly fittingWaves: ReadonlySet<NodeInfo>[];
}

/** Returns undefined if the count would take too long. */
export function countSpareNodes(cluster: ClusterModel, drains: Drains): SpareNodes | undefined {
  const { inService, outOfService, podSelector, endsInPlace, enough } = drains;
  const demands = new Demands(cluster);
  const movingPodsOn = (node: NodeInfo): readonly Pod[] =>
    selectedPods(cluster.podsOn(node.name), podSelector).filter(
      (pod) => isCreatedAgain(pod) && !endsInPlace(pod),
    );
  const listDemands = (pods: readonly Pod[]): readonly Demand[] =>
    pods.flatMap((pod) => (isOutOfSteps(cluster) ? [] : (demands.of(pod) ?? [])));

  const movingPods = inService.flatMap(movingPodsOn);
  const loads = new Map(inService.map((node) => [node, listDemands(movingPodsOn(node))]));
  const displaced = [
    ...cluster.unscheduledPods().filter(awaitsScheduler),
    ...outOfService.flatMap(movingPodsOn),
  ];
  const displacedPods = countPlaceable(cluster, listDemands(displaced));
  const count = { cluster, demands, movingPodsOn, displacedPods, enough, fittingWaves: [] };
  const counts = searchPoolAndZones(count, loads);
  if (isOutOfSteps(cluster)) return undefined;

  return {
    ...counts,
    tiedPods: [...loads.values()].reduce((rest, load) => rest - load.length, movingPods.length),
    unknown: describeUnknownRoom(cluster, movingPods),
  };
}

function searchPoolAndZones(count: Count, loads: Loads): SpareCount & Pick<SpareNodes, 'zones'> {
  // In a large cluster, a whole pool can often be spared, which saves every other try.
  if (loads.size <= count.enough) tryWave(count, loads, [...loads.keys()]);

  const zones = [...groupBy([...loads], ([node]) => zoneOf(node.object))]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([zone, entries]) => ({
      zone,
      names: new Set(entries.map(([node]) => node.name)),
      result: searchSpare(count, new Map(entries), []),
    }));
  const limits = zones.map(({ names, result }) => ({ nodes: names, limit: result.spare }));
  const [onlyZone] = zones.length === 1 ? zones : [];
  return {
    ...(onlyZone?.result ?? searchSpare(count, loads, limits)),
    zones: zones.map(({ zone, result }) => ({ zone, ...result })),
  };
}

const isCreatedAgain = (pod: Pod): boolean =>
  controllerOf(pod) !== undefined && staysBecause(pod) === undefined;

/** The scheduler ignores a gated pod, such as one in Kueue's queue. */
function awaitsScheduler(pod: Pod): boolean {
  const isGated = pod.status?.conditions?.some(({ reason }) => reason === 'SchedulingGated');
  return pod.status?.phase === 'Pending' && isCreatedAgain(pod) && isGated !== true;
}

const isOutOfSteps = ({ effort }: ClusterModel): boolean => effort.steps > maximumSteps;

/** Counts the pods that would find a node now. The others are no worse off during a rollout. */
function countPlaceable({ effort }: ClusterModel, displaced: readonly Demand[]): PodCounts {
  // A pod with a single host is probably waiting for that node to return from its update.
  const counts = addPods(
    new Map(),
    displaced.filter(({ hosts }) => hosts.length > 1),
  );
  for (const { demand, podCount } of placePods(new Map(counts), new Set(), 'spread', effort)) {
    counts.set(demand, (counts.get(demand) ?? 0) - podCount);
  }
  return counts;
}

function addPods(counts: Map<Demand, number>, pods: readonly Demand[]): Map<Demand, number> {
  for (const demand of pods) counts.set(demand, (counts.get(demand) ?? 0) + 1);
  return counts;
}

/** Lowers the count for each order of the nodes, until the first nodes of that order can leave. */
function searchSpare(count: Count, loads: Loads, limits: readonly NodeGroupLimit[]): SpareCount {
  const { cluster, enough } = count;
  const allNodes = [...loads.keys()];
  if (isKnownToFit(count, allNodes)) return { nodes: loads.size, spare: loads.size };

  let spare = Math.min(takeWithinLimits(allNodes, limits).length, enough);
  let failure: { readonly wave: readonly NodeInfo[]; readonly shortfall: Shortfall } | undefined;

  for (const order of listWorstOrders(loads, cluster.effort)) {
    const nodes = takeWithinLimits(order, limits);
    // Most orders lower nothing, so the binary search begins with the count so far.
    let size = spare;
    let fittingSize = 0;
    while (fittingSize < spare && !isOutOfSteps(cluster)) {
      const wave = nodes.slice(0, size);
      const shortfall = tryWave(count, loads, wave);
      if (shortfall === undefined) {
        fittingSize = size;
      } else {
        spare = size - 1;
        failure = { wave, shortfall };
      }
      size = Math.ceil((fittingSize + spare) / 2);
    }
    if (spare === 0 || isOutOfSteps(cluster)) break;
  }

  const result = { nodes: loads.size, spare };
  if (failure !== undefined) {
    return { ...result, shortage: describeShortfall(count, failure.wave, failure.shortfall) };
  }
  return spare === enough && spare < loads.size ? { ...result, isAtLeast: true } : result;
}

const isKnownToFit = ({ fittingWaves }: Count, wave: readonly NodeInfo[]): boolean =>
  fittingWaves.some((fitting) => wave.every((node) => fitting.has(node)));

function tryWave(count: Count, loads: Loads, wave: readonly NodeInfo[]): Shortfall | undefined {
  if (isKnownToFit(count, wave)) return undefined;

  const pods = new Map(count.displacedPods);
  for (const node of wave) addPods(pods, loads.get(node) ?? []);
  const away = new Set(wave);
  const shortfall = findShortfall(pods, away, count.cluster.effort);
  if (shortfall === undefined) count.fittingWaves.push(away);
  return shortfall;
}

/** Takes the nodes in their order, and skips each one that would exceed the limit of a group. */
export function takeWithinLimits(
  nodes: readonly NodeInfo[],
  limits: readonly NodeGroupLimit[],
): readonly NodeInfo[] {
  const freeSlots = new Map(limits.map((group) => [group, group.limit]));
  return nodes.filter(({ name }) => {
    const groups = limits.filter((group) => group.nodes.has(name));
    if (groups.some((group) => (freeSlots.get(group) ?? 0) <= 0)) return false;
    for (const group of groups) freeSlots.set(group, (freeSlots.get(group) ?? 0) - 1);
    return true;
  });
}

function describeShortfall(
  { demands, movingPodsOn }: Count,
  wave: readonly NodeInfo[],
  { demand, shortage = 'no suitable node' }: Shortfall,
): string {
  const pod = wave.flatMap(movingPodsOn).find((each) => demands.of(each) === demand);
  return `${shortage} for ${pod === undefined ? 'a pod that has no node now' : `pod ${podName(pod)}`}`;
}
