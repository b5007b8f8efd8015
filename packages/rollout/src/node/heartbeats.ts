// Tells from the Leases of the kubelets whether they are alive. The Node does not show that: it
// stays Ready for 50 seconds after its kubelet has stopped, and for as long as
// kube-controller-manager is down.
import type { Input, Node } from '@gardener-inplace/api';
import { isMoment, requireTimestamp } from '@gardener-inplace/api/internal';
import type { NodeMarks, ObjectInput } from '@gardener-inplace/node-state';
import { integer, object, readableNode, readAs, text } from '@gardener-inplace/node-state/internal';
import { isReady, nameOf, own } from '../objects/helpers.js';
import { requireListOf } from '../objects/read.js';
import { minute, parseTime } from '../objects/time.js';

/**
 * What successive reads have shown of one kubelet's Lease. Times are RFC 3339. `renewTime` comes
 * from the host's clock, which may be wrong. The other times come from our own clock.
 */
interface Heartbeat {
  /** The last renewal. Empty if the Lease has no valid time. */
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
  requireListOf('Node', nodes, 'nodes');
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

/** The `renewTime` of a Lease whose time is missing or malformed. */
const unknownRenewTime = '';

function readRenewTime(lease: Input<NodeLease>): string {
  const value: unknown = lease.spec?.renewTime;
  const time = value instanceof Date ? value.toJSON() : value;
  return typeof time === 'string' && isMoment(time) ? time : unknownRenewTime;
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
  const { renewTime, seenAt, readAt, aliveAfter } = renewal;
  const areClose = (a: string | undefined, b: string): boolean => {
    const first = parseTime(a);
    const second = parseTime(b);
    // A time that is missing or malformed proves nothing.
    if (first === undefined || second === undefined) return false;
    return Math.abs(first - second) <= leaseSeconds * 1000;
  };

  // We have watched the Lease for longer than its duration, and it has not been renewed.
  const hasExpired = !areClose(seenAt, readAt);
  if (hasExpired) return false;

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

  // Without the end of the update to compare with, a Lease that is not stale is enough.
  const { ended, bootID: bootIDBefore } = attempt ?? {};
  if (ended === undefined || !isMoment(ended)) return true;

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
function hasRenewedSince(heartbeat: Heartbeat, updateEnd: number): boolean {
  const renewedAt = parseTime(heartbeat.renewTime);
  if (renewedAt === undefined) return false;

  // Normally, compare two times of the host. If its clock is behind ours, a renewal from before the
  // end of the update would look like a later one by our own clock.
  if (renewedAt >= updateEnd) return true;

  const wasClockSetBack = updateEnd - renewedAt > clockStepMilliseconds;
  if (!wasClockSetBack) return false;

  // The host's clock was set back after the update, so its two times cannot be compared. Only in
  // this case do we mix the clocks, and go by when we observed a renewal.
  const aliveAfter = parseTime(heartbeat.aliveAfter);
  return aliveAfter !== undefined && aliveAfter >= updateEnd;
}
