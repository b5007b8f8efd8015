// Tells from the Leases of the kubelets whether they are alive. The Node does not show that: it
// stays Ready for 50 seconds after its kubelet has stopped, and for as long as
// kube-controller-manager is down.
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
  /** The first read that showed this `renewTime`. */
  readonly seenAt: string;
  /** The latest read. */
  readonly readAt: string;
  /**
   * The last read that showed another `renewTime`, so the kubelet was alive after this time. Absent
   * until a renewal has been observed.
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

/** The kubelet's default for the duration of its Lease. */
const defaultLeaseSeconds = 40;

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
  const readyNodes = new Set(nodes.map(readableNode).filter(isReady).map(nameOf));

  const heartbeats = new Map<string, Heartbeat>();
  for (const lease of leases) {
    const { metadata, spec } = readAs<NodeLease>(lease, leaseShape).value ?? {};
    const { name = '' } = metadata ?? {};
    if (!readyNodes.has(name)) continue;

    const renewal = followRenewal(own(before, name), readRenewTime(lease), now);
    const leaseSeconds = Math.max(defaultLeaseSeconds, spec?.leaseDurationSeconds ?? 0);
    heartbeats.set(name, { ...renewal, isSilent: !isRecent(renewal, leaseSeconds) });
  }
  return Object.fromEntries(heartbeats);
}

/** Returns the time of the Lease's last renewal. It is empty if that is missing or malformed. */
function readRenewTime(lease: Input<NodeLease>): string {
  const value: unknown = lease.spec?.renewTime;
  const time = value instanceof Date ? value.toJSON() : value;
  return typeof time === 'string' && isMoment(time) ? time : '';
}

type Renewal = Omit<Heartbeat, 'isSilent'>;

/**
 * Adds a read of the Lease to what the earlier reads have shown.
 *
 * @param last comes from the caller and has not been checked, so it may lack fields
 */
function followRenewal(
  last: Partial<Heartbeat> | undefined,
  renewTime: string,
  now: string,
): Renewal {
  if (last?.renewTime !== renewTime) {
    return { renewTime, seenAt: now, readAt: now, aliveAfter: last?.readAt };
  }

  const { seenAt = now, aliveAfter } = last;
  return { renewTime, seenAt, readAt: now, aliveAfter };
}

/** Whether the renewal is recent enough to prove that the kubelet is alive. */
function isRecent(renewal: Renewal, leaseSeconds: number): boolean {
  const { renewTime, seenAt, readAt, aliveAfter = '' } = renewal;
  const areClose = (a: string, b: string): boolean =>
    Math.abs(Date.parse(a) - Date.parse(b)) <= leaseSeconds * 1000;

  const isStillValid = areClose(seenAt, readAt);
  if (!isStillValid) return false;

  // A renewal between two reads that are close together is recent, whatever the host's clock says.
  const wasObserved = areClose(aliveAfter, seenAt);
  return wasObserved || areClose(renewTime, readAt);
}

/** Whether the Lease of the node's kubelet is stale. */
export function isSilent(heartbeats: Heartbeats | undefined, node: string): boolean {
  return own(heartbeats, node)?.isSilent === true;
}

/**
 * Whether the kubelet is silent, and its Lease has been watched for long enough to see a renewal.
 * Before that, a wrong clock makes a live kubelet look silent, so no update is blamed for it.
 */
export function isDead(heartbeats: Heartbeats | undefined, node: string): boolean {
  const heartbeat = own(heartbeats, node);
  if (heartbeat?.isSilent !== true) return false;

  const unchangedMilliseconds = Date.parse(heartbeat.readAt) - Date.parse(heartbeat.seenAt);
  return unchangedMilliseconds >= (defaultLeaseSeconds / 2) * 1000;
}

/**
 * Whether the kubelet is known to have run since the node's last update ended. Without a Lease to
 * tell, that is assumed.
 */
export function hasShownLife(
  heartbeats: Heartbeats | undefined,
  node: Node,
  { attempt }: NodeMarks,
): boolean {
  const heartbeat = own(heartbeats, nameOf(node));
  if (heartbeat === undefined) return true;
  if (heartbeat.isSilent) return false;

  const { ended = '', bootID: bootIDBefore } = attempt ?? {};
  if (!isMoment(ended)) return true;

  // The kubelet has reported a new boot ID, which saves the wait for a renewal.
  const bootID = node.status?.nodeInfo?.bootID;
  if (bootID && bootID !== bootIDBefore) return true;

  return hasRenewedSince(heartbeat, Date.parse(ended));
}

/**
 * A Lease that is still being renewed cannot be this much older than an update, unless the host's
 * clock was set back in between.
 */
const clockStepMilliseconds = 5 * minute;

/** Whether the Lease was renewed after an update, which ended at this time by the host's clock. */
function hasRenewedSince({ renewTime, aliveAfter = '' }: Heartbeat, updateEnd: number): boolean {
  // Both times are the host's. By our own clock, the last renewal of a host that is behind would
  // pass for a new one.
  const renewedAt = Date.parse(renewTime);
  if (renewedAt >= updateEnd) return true;

  const wasClockSetBack = updateEnd - renewedAt > clockStepMilliseconds;
  return wasClockSetBack && Date.parse(aliveAfter) >= updateEnd;
}
