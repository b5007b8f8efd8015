// Reads from a single machine and its node whether the machine is protected from deletion.
// `isPreserved` looks only at the expiry time in the Machine's status. `isKept` also counts a
// request, the annotation `preserve`, to which the provider has not responded yet.
import { type Machine, marks, type Node } from '@gardener-inplace/api';

/** The value of the annotation `preserve` that `autoPreserveFailedMachineMax` gives a machine. */
export const autoPreserved = 'auto-preserved';

/** The values of the annotation `preserve` that keep a failed machine. */
const preservationRequests: readonly string[] = ['now', 'when-failed', autoPreserved];

/**
 * The annotation in which the provider copies the node's request to the machine. The copy shows
 * that a request has been removed from the node.
 */
const lastNodeRequest = 'node.machine.sapcloud.io/last-applied-node-preserve-value';

/**
 * Whether a machine is kept for inspection: its `preserveExpiryTime` has not passed yet.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function isPreserved(machine: Machine, now: string): boolean {
  return preservedUntil(machine, now) !== undefined;
}

/**
 * Returns when a machine's preservation ends, in milliseconds since the epoch, or undefined if it
 * is not preserved.
 */
export function preservedUntil(machine: Machine, now: string): number | undefined {
  const expiryTime = machine.status?.currentStatus?.preserveExpiryTime;
  if (expiryTime === undefined) return undefined;

  const expiry = Date.parse(expiryTime);
  return expiry > Date.parse(now) ? expiry : undefined;
}

/**
 * Whether a machine must not be deleted for having failed, and goes last in a scale-down.
 *
 * @source machine-controller-manager, shouldFailedMachineBeTerminated
 */
export function isKept(machine: Machine, node: Node | undefined, now: string): boolean {
  const { phase, preserveExpiryTime } = machine.status?.currentStatus ?? {};
  if (preserveExpiryTime !== undefined) {
    // An expiry that cannot be read has not passed.
    const hasExpired = Date.parse(preserveExpiryTime) <= Date.parse(now);
    return !hasExpired;
  }

  // The provider sets the expiry only some time after the failure. Until then the request counts.
  const request = requestOn(isDecidedByNode(machine, node) ? node : machine);
  return phase === 'Failed' ? preservationRequests.includes(request) : request === 'now';
}

/**
 * Whether the node's annotation overrides the machine's. It does so even after a user has removed
 * it from the node, which then means that nothing is requested.
 */
function isDecidedByNode(machine: Machine, node: Node | undefined): boolean {
  if (node === undefined) return false;
  return requestOn(node) !== '' || Boolean(machine.metadata?.annotations?.[lastNodeRequest]);
}

/** Returns the value of the annotation `preserve`, or an empty string if there is none. */
function requestOn(object: Machine | Node | undefined): string {
  return object?.metadata?.annotations?.[marks.preserve] ?? '';
}

export function isAutoPreserved(machine: Machine): boolean {
  return requestOn(machine) === autoPreserved;
}

/** Whether a machine has failed, and neither it nor its node says anything about preservation. */
export function mayBeAutoPreserved(machine: Machine, node: Node | undefined): boolean {
  const { phase, preserveExpiryTime } = machine.status?.currentStatus ?? {};
  if (phase !== 'Failed' || preserveExpiryTime !== undefined) return false;
  if (isDecidedByNode(machine, node)) return false;

  const request = requestOn(machine);
  return request !== 'false' && !preservationRequests.includes(request);
}
