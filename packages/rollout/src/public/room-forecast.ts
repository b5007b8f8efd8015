// Compares the nodes that a cluster can spare with the nodes that a pool's rollout takes at once.
import { type Input, marks, type ObjectMeta, type Pod } from '@gardener-inplace/api';
import { cordonTaint } from '@gardener-inplace/api/internal';
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { limitText, maxSlots } from '../core/gates/limit.js';
import { findActiveSetAside, takesNoSlot } from '../core/record/set-aside.js';
import { areAllNodesKnown, type NodeObjects, readNodeObjects } from '../drain/cluster.js';
import { noFeatures } from '../drain/facts.js';
import { readVolumes } from '../drain/local-volumes.js';
import {
  isAwaitedJob,
  podHoldRulesOf,
  type PodHoldScope,
  readPodHold,
} from '../drain/pod-holds.js';
import { buildClusterModel, type ClusterModel } from '../drain/room/cluster-model.js';
import type { NodeInfo } from '../drain/room/node-info.js';
import { replaceOversizedPods } from '../drain/room/oversized.js';
import { readSchedulingSpec } from '../drain/room/pod-spec.js';
import { countSpareNodes, type SpareCount, type SpareNodes } from '../drain/room/spare-nodes.js';
import { counted, countWhere } from '../objects/helpers.js';
import { readOnce } from '../objects/shared-reading.js';
import type { PoolPolicy } from '../policy/policy.js';
import { type LargestWave, measureWaves, type WaveLimit } from './wave-limits.js';

interface RoomQuestion {
  /** The names of all nodes of the pool. */
  readonly members: readonly string[];
  /** The names of those that are to be drained. */
  readonly pending: readonly string[];
  readonly policy: PoolPolicy;
  /** The pods for which the nodes wait. Default: `none`. */
  readonly podHolds?: PodHoldScope | undefined;
  /** Undefined if the objects do not show the pool's limit. */
  readonly limit: WaveLimit | undefined;
  /** The objects that may say which nodes are set aside. */
  readonly setAsideIn: readonly Input<{ readonly metadata?: ObjectMeta }>[];
  readonly requiredFeatures?: ((pod: Pod) => readonly string[]) | undefined;
}

/** The room for one pool. If `spare` is absent, nothing was counted, and `unknown` says why. */
export interface RoomForecast extends Partial<SpareNodes> {
  readonly unknown: readonly string[];
  readonly assumes: string;
  /** The pool's limit in nodes. Absent if it is unknown. */
  readonly maxUnavailable?: number;
  /** Present if the limit lets more nodes be away than can be spared. */
  readonly warning?: RoomWarning;
}

interface RoomWarning {
  readonly code: 'WAVE_TOO_LARGE';
  readonly detail: string;
  readonly help: string;
}

const assumes =
  'no autoscaler, preemption, disruption budget or other rollout, and no rules between pods such as anti-affinity';

/** Pass the objects of the whole cluster, because the nodes of other pools offer room too. */
export function forecastRoom(objects: NodeObjects, question: RoomQuestion): RoomForecast {
  const { pending, policy, limit, requiredFeatures = noFeatures } = question;
  const checked = readNodeObjects('forecastRoom', objects);
  const { pods, note: oversizedNote } = readOnce(objects, replaceOversizedPods, checked.pods);
  const volumes = readOnce(objects, readVolumes, checked.volumes);
  const cluster = buildClusterModel({ ...checked, pods, volumes, requiredFeatures });
  const facts = { assumes, ...(limit && { maxUnavailable: limit.value }) };

  const missingData = findMissingData(cluster);
  if (missingData !== undefined) return { unknown: [missingData], ...facts };

  const nodes = findNodes(cluster, pending);
  const inService = nodes.filter((node) => !isOutOfService(node));
  const holdRules = podHoldRulesOf(policy, question.podHolds ?? 'none');
  const room = countSpareNodes(cluster, {
    inService,
    outOfService: nodes.filter(isOutOfService),
    podSelector: policy.drainPodSelector,
    endsInPlace: (pod) => isAwaitedJob(readPodHold(pod, holdRules)),
    enough: Math.max(maxSlots, limit ? limit.value + limit.surge : 0),
  });
  if (room === undefined) return { unknown: ['counting would take too long'], ...facts };

  const unknown = [...room.unknown];
  if (oversizedNote !== undefined) unknown.push('the requests of pods that are too large to read');

  const warning =
    limit &&
    findWarning(
      room,
      limit,
      countOutages(cluster, question),
      measureWaves(inService, policy, limit),
    );
  return { ...room, unknown, ...facts, ...(warning && { warning }) };
}

function findMissingData({ nodes, pods, nodesByName }: ClusterModel): string | undefined {
  const isReadable = (pod: Pod): boolean =>
    nodesByName.has(pod.spec?.nodeName ?? '') && readSchedulingSpec(pod) !== undefined;

  if (!areAllNodesKnown(nodes.map(({ object }) => object))) return 'no other node is known';
  if (!pods.some(isReadable)) return 'the requests of no pod are known';
  if (nodes.every(({ allocatable }) => !allocatable)) return 'no node shows status.allocatable';
  return undefined;
}

const findNodes = ({ nodesByName }: ClusterModel, names: readonly string[]): readonly NodeInfo[] =>
  names.flatMap((name) => nodesByName.get(name) ?? []);

/** Whether the node is not ready or cordoned, for another reason than an update. */
const isOutOfService = ({ isDown, taints }: NodeInfo): boolean =>
  isDown || taints.some(({ key }) => key === cordonTaint.key);

/** Counts the nodes that use up the pool's limit without being updated. */
function countOutages(cluster: ClusterModel, { members, limit, setAsideIn }: RoomQuestion): number {
  if (limit?.isManual === true) return 0;

  const nodes = findNodes(cluster, members);
  const setAside = findActiveSetAside(
    setAsideIn.map(readableMetadata),
    nodes.map(({ object }) => object),
    undefined,
  );
  return countWhere(nodes, (node) => isOutOfService(node) && !takesNoSlot(setAside, node.name));
}

function findWarning(
  room: SpareNodes,
  { key, value, surge }: WaveLimit,
  outages: number,
  measureWave: (slots: number) => LargestWave,
): RoomWarning | undefined {
  const slotsAt = (limit: number): number => Math.max(0, limit + surge - outages);
  const wave = measureWave(slotsAt(value));
  const excess = describeExcess(room, wave);
  if (excess === undefined) return undefined;

  let safeValue = Math.min(value - 1, room.spare + outages);
  while (safeValue > 0 && describeExcess(room, measureWave(slotsAt(safeValue)))) safeValue -= 1;
  const canLower = safeValue > 0 && slotsAt(safeValue) > 0;

  const setting =
    key === 'maxUnavailable' ? limitText({ maxUnavailable: value, surge }) : `${key} (${value})`;
  const remedies = [`lower ${key} to ${safeValue}`];
  if (!exceedsCluster(room, wave)) {
    const perZone = Math.min(...room.zones.map(({ spare }) => spare));
    remedies.unshift(`set maxUnavailablePer to {${marks.zone}: ${perZone}}`);
  }
  return {
    code: 'WAVE_TOO_LARGE',
    detail: `${setting} ${excess}`,
    help: canLower
      ? `${remedies.join(', ')} or add nodes, or evicted pods may stay Pending until a node is back`
      : 'add a node, or evicted pods may stay Pending until their node is back',
  };
}

const exceedsCluster = ({ spare, shortage }: SpareNodes, { total }: LargestWave): boolean =>
  total > spare && shortage !== undefined;

/** Says where a wave takes more nodes than can be spared, as a phrase that follows the limit. */
function describeExcess(room: SpareNodes, wave: LargestWave): string | undefined {
  const phrase = (away: number, place: string, { spare, shortage }: SpareCount): string =>
    `lets ${counted(away, 'node')}${place} be unavailable at once, but ${spare === 0 ? 'none' : `only ${spare}`} can be spared (${shortage})`;

  if (exceedsCluster(room, wave)) return phrase(wave.total, '', room);
  for (const each of room.zones) {
    const away = wave.byZone.get(each.zone) ?? 0;
    const place = each.zone ? ` in zone ${each.zone}` : ' without a zone';
    if (away > each.spare) return phrase(away, place, each);
  }
  return undefined;
}
