// What the Leases of the kubelets prove. A Node stays Ready for 50 seconds after its kubelet has
// stopped, and for as long as kube-controller-manager is down.
import { type Input, type Node, requireTimestamp } from '@gardener-inplace/api';
import { isMoment } from '@gardener-inplace/api/helpers';
import type { NodeMarks, ObjectInput } from '@gardener-inplace/node-state';
import { integer, object, readableNode, readAs, text } from '@gardener-inplace/node-state/internal';
import { isReady, nameOf, own } from '../objects/helpers.js';
import { minute } from '../objects/time.js';

/** What successive reads have shown of one kubelet's Lease. Times are RFC 3339. */
interface Heartbeat {
  /** The last renewal, by the host's clock. */
  readonly renewTime: string;
  /** The first and the latest read that showed it. */
  readonly seenAt: string;
  readonly readAt: string;
  /**
   * The last read that showed another, so the kubelet was alive after this time. Absent until a
   * renewal has been observed.
   */
  readonly aliveAfter?: string | undefined;
  /** The Lease is stale. */
  readonly isSilent: boolean;
}

/** The result of {@link observeLeases}, by node name. */
export type Heartbeats = Readonly<Record<string, Heartbeat>>;

interface NodeLease {
  readonly metadata?: { readonly name?: string };
  readonly spec?: { readonly renewTime?: string | Date; readonly leaseDurationSeconds?: number };
}

const leaseShape = object({
  metadata: object({ name: text }),
  spec: object({ leaseDurationSeconds: integer }),
});

/** The kubelet's default. */
const usualSeconds = 40;

/**
 * Follows the Leases in `kube-node-lease`, for the field `heartbeats` of a snapshot. Call it at
 * least every 30 seconds during a rollout. An observed renewal proves life whatever the host's
 * clock says. Until there is one, only a recent `renewTime` does.
 *
 * @param nodes all nodes. One that is not Ready, or has no Lease, gets no entry and is judged by
 *   its Node alone.
 * @param before the last result
 * @example heartbeats = observeLeases(leases, nodes, heartbeats, new Date());
 */
export function observeLeases(
  leases: readonly Input<NodeLease>[],
  nodes: readonly ObjectInput<Node>[],
  before: Heartbeats | undefined,
  time: string | Date,
): Heartbeats {
  const now = requireTimestamp(time, 'observeLeases: now');
  const ready = new Set(nodes.map(readableNode).filter(isReady).map(nameOf));
  const entries = leases.flatMap((lease) => {
    const { metadata: { name = '' } = {}, spec } = readAs<NodeLease>(lease, leaseShape).value ?? {};
    if (!ready.has(name)) return [];
    const rawRenewTime: unknown = lease.spec?.renewTime;
    const written = rawRenewTime instanceof Date ? rawRenewTime.toJSON() : rawRenewTime;
    const renewTime = typeof written === 'string' && isMoment(written) ? written : '';
    const last = own(before, name);
    const { seenAt = now, aliveAfter } =
      last?.renewTime === renewTime ? last : { seenAt: now, aliveAfter: last?.readAt };
    const lifetime = Math.max(usualSeconds, spec?.leaseDurationSeconds ?? 0) * 1000;
    const isNear = (a = '', b: string): boolean =>
      Math.abs(Date.parse(a) - Date.parse(b)) <= lifetime;
    const isAlive = isNear(seenAt, now) && (isNear(aliveAfter, seenAt) || isNear(renewTime, now));
    return [[name, { renewTime, seenAt, readAt: now, aliveAfter, isSilent: !isAlive }] as const];
  });
  return Object.fromEntries(entries);
}

export const isSilent = (heartbeats: Heartbeats | undefined, node: string): boolean =>
  own(heartbeats, node)?.isSilent === true;

/**
 * Whether the kubelet is silent, and not only because its clock is wrong and no renewal has been
 * observed yet. Only such silence is blamed on an update.
 */
export function isDead(heartbeats: Heartbeats | undefined, node: string): boolean {
  const { seenAt = '', readAt = '' } = own(heartbeats, node) ?? {};
  return (
    isSilent(heartbeats, node) &&
    Date.parse(readAt) - Date.parse(seenAt) >= (usualSeconds / 2) * 1000
  );
}

/**
 * A Lease that is still being renewed cannot be this much older than an update, unless the host's
 * clock was set back in between.
 */
const clockStep = 5 * minute;

/**
 * Whether the kubelet is known to have run since the node's last update ended, or there is no Lease
 * to tell. A boot ID other than the one that the update began with shows that too, and saves
 * waiting for a renewal.
 */
export function hasShownLife(
  heartbeats: Heartbeats | undefined,
  node: Node,
  { attempt }: NodeMarks,
): boolean {
  const heartbeat = own(heartbeats, nameOf(node));
  if (heartbeat === undefined) return true;
  const { ended, bootID } = attempt ?? {};
  const hasBooted = (node.status?.nodeInfo?.bootID || bootID) !== bootID;
  const isLater = (time = ''): boolean => Date.parse(time) >= Date.parse(ended ?? '');
  // The host dates the end and the renewal. Our own clock would take the last renewal of a host
  // that is behind for a new one.
  const wasSetBack =
    Date.parse(ended ?? '') - Date.parse(heartbeat.renewTime) > clockStep &&
    isLater(heartbeat.aliveAfter);
  return (
    !heartbeat.isSilent &&
    (!isMoment(ended ?? '') || hasBooted || isLater(heartbeat.renewTime) || wasSetBack)
  );
}
