// Recognises outages that are larger than one node: many nodes that are down, or many kubelets that
// are silent. Acting on single nodes would make such an outage worse.
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import { isUnreachable } from '../../drain/force.js';
import { isSilent } from '../../node/heartbeats.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, lazy } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Budget, RolloutContext, RolloutPool } from '../types.js';

/**
 * Whether more nodes are down than a rollout could account for, as when a zone or a network is out.
 * A single node is never a meltdown.
 */
export function isMeltdown(nodes: readonly RolloutNode[], { maxUnavailable }: Budget): boolean {
  const down = countWhere(nodes, (member) => !member.isReady && !mayBeRestarting(member));
  return down > Math.max(1, maxUnavailable);
}

/** Once a node with a slot is past its drain, its agent may restart the kubelet or the host. */
const mayBeRestarting = ({ phase }: RolloutNode): boolean =>
  holdsSlot(phase) && phase !== 'Draining';

/** Returns a function that says whether the kubelet of a node, or most kubelets, are silent. */
export function createSilenceCheck(pool: RolloutPool): RolloutContext['silenceOn'] {
  const generalSilence = lazy(() => mostKubeletsSilent(pool));
  return (name) => generalSilence() ?? kubeletSilent(pool, name);
}

/**
 * Most kubelets are silent if they have lost their API server. Gardener's dependency-watchdog then
 * stops the controllers, and every Node stays Ready. A single kubelet is never "most".
 */
function mostKubeletsSilent({ nodes, setAside, cluster }: RolloutPool): Blocker | undefined {
  const heartbeats = Object.entries(cluster.heartbeats ?? {});
  if (heartbeats.length === 0) return undefined;

  const isSilentByNode = new Map(heartbeats.map(([name, heartbeat]) => [name, heartbeat.isSilent]));
  for (const { name, node } of nodes) {
    if (isUnreachable(node)) isSilentByNode.set(name, true);
  }

  // These nodes count neither as silent nor towards the total.
  for (const member of nodes) {
    if (mayBeRestarting(member) || setAside.has(member.name)) isSilentByNode.delete(member.name);
  }

  const total = isSilentByNode.size;
  const silent = countWhere([...isSilentByNode.values()], Boolean);
  if (silent <= Math.max(1, total / 2)) return undefined;
  return blocked('KUBELET_SILENT', `${silent} of ${total} kubelets have not renewed their Leases`);
}

function kubeletSilent({ cluster }: RolloutPool, name: string): Blocker | undefined {
  if (!isSilent(cluster.heartbeats, name)) return undefined;
  return blocked('KUBELET_SILENT', 'its kubelet has not renewed its Lease');
}
