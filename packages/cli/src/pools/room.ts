// Finds out how many nodes of a pool the cluster can spare, and formats the result.
import { listed } from '@gardener-inplace/api/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import {
  forecastRoom,
  passReadingOn,
  type RoomForecast,
  type WaveLimit,
} from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { counted } from '../output/summarize.js';
import type { ClusterObjects } from './cluster-objects.js';
import { createFeatureReader, type DrainRules } from './drain-risks.js';

/** The nodes of one rollout, by name, and its rules. */
interface DrainedNodes extends Pick<DrainRules, 'podHolds'> {
  readonly members: readonly string[];
  readonly pending: readonly string[];
  readonly policy: PoolPolicy;
  readonly limit: WaveLimit | undefined;
}

const maxListedZones = 10;

export function findRoom(call: Call, objects: ClusterObjects, drained: DrainedNodes): RoomForecast {
  const { nodes, pods = [], budgets = [], volumes = [] } = objects;
  const { inPlacePools = [], leases = [], deployments, gaps = [] } = objects;
  const room = forecastRoom(
    { ...passReadingOn(objects), nodes, pods, budgets, volumes },
    {
      ...drained,
      setAsideIn: [...inPlacePools, ...leases, ...deployments],
      requiredFeatures: createFeatureReader(call, nodes),
    },
  );
  return { ...room, unknown: [...room.unknown, ...gaps] };
}

/** @param title names the pool. Undefined for nodes that are in no pool. */
export function formatRoom(
  title: string | undefined,
  room: RoomForecast,
  { isWide }: { readonly isWide: boolean },
): readonly string[] {
  const { nodes = 0, spare, zones = [], tiedPods = 0, unknown, assumes, warning } = room;
  const subject = title === undefined ? 'Room' : `Room for pool ${title}`;
  if (spare === undefined) return [`${subject}: unknown, because ${unknown.join('; ')}.`];
  if (nodes === 0) return [`${subject}: none of the nodes to drain is in service.`];

  const verb = unknown.length === 0 ? 'can spare' : 'can perhaps spare';
  const lines = [
    `${subject}: the cluster ${verb} ${formatSpare(room)} of ${counted(nodes, 'node')} at once.`,
  ];
  if (zones.length > 1) {
    const counts = zones.map(
      (each) => `${formatSpare(each)} of ${each.nodes} in ${each.zone || 'no zone'}`,
    );
    lines.push(`  In each zone at most: ${listed(counts, isWide ? Infinity : maxListedZones)}.`);
  }
  lines.push(`  This is an estimate. It assumes ${assumes}.`);
  if (unknown.length > 0) lines.push(`  Unknown: ${unknown.join('; ')}.`);
  if (room.maxUnavailable === undefined) {
    lines.push('  No maxUnavailable is known; to check one, pass it with --policy.');
  }
  if (tiedPods > 0) {
    lines.push(
      `  Leaves out ${counted(tiedPods, 'pod')} that can run on only one node, or may return to a cordoned one.`,
    );
  }
  if (warning === undefined) return lines;
  return [...lines, `  ${warning.code}: ${warning.detail}`, `  help: ${warning.help}`];
}

const formatSpare = ({ spare, isAtLeast }: Pick<RoomForecast, 'spare' | 'isAtLeast'>): string =>
  isAtLeast ? `at least ${spare}` : `${spare}`;
