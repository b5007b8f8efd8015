import { type Machine, marks, type Node } from '@gardener-inplace/api';

/**
 * Whether a machine is kept for inspection: its `preserveExpiryTime` has not passed yet.
 *
 * @source machine-controller-manager, machine_util.go
 */
export const isPreserved = (machine: Machine, now: string): boolean =>
  preservedUntil(machine, now) !== undefined;

/**
 * When a machine's preservation ends, in milliseconds since the epoch. Undefined if it is not
 * preserved.
 */
export const preservedUntil = (machine: Machine, now: string): number | undefined => {
  const until = machine.status?.currentStatus?.preserveExpiryTime;
  const moment = until === undefined ? Number.NaN : Date.parse(until);
  return moment > Date.parse(now) ? moment : undefined;
};

export const autoPreserved = 'auto-preserved';
const preservationRequests: readonly string[] = ['now', 'when-failed', autoPreserved];
/**
 * The provider's copy of the node's annotation. It shows that the annotation was removed from the
 * node.
 */
const lastNodeRequest = 'node.machine.sapcloud.io/last-applied-node-preserve-value';

const requestOn = (object: Machine | Node | undefined): string =>
  object?.metadata?.annotations?.[marks.preserve] ?? '';

/** The node's annotation overrides the machine's, even once it has been removed. */
const isDecidedByNode = (machine: Machine, node: Node | undefined): boolean =>
  node !== undefined &&
  (requestOn(node) !== '' || Boolean(machine.metadata?.annotations?.[lastNodeRequest]));

/**
 * Whether a machine must not be deleted for having failed, and goes last in a scale-down. The
 * provider sets the expiry only some time after the failure; until then the annotation counts. An
 * expiry that cannot be read has not passed.
 *
 * @source machine-controller-manager, shouldFailedMachineBeTerminated
 */
export function isKept(machine: Machine, node: Node | undefined, now: string): boolean {
  const { phase, preserveExpiryTime } = machine.status?.currentStatus ?? {};
  if (preserveExpiryTime !== undefined) return !(Date.parse(preserveExpiryTime) <= Date.parse(now));
  const request = requestOn(isDecidedByNode(machine, node) ? node : machine);
  return request === 'now' || (phase === 'Failed' && preservationRequests.includes(request));
}

export const isAutoPreserved = (machine: Machine): boolean => requestOn(machine) === autoPreserved;

/** Whether a machine has failed, and neither it nor its node says anything about preservation. */
export const mayBeAutoPreserved = (machine: Machine, node: Node | undefined): boolean =>
  machine.status?.currentStatus?.phase === 'Failed' &&
  machine.status.currentStatus.preserveExpiryTime === undefined &&
  !isDecidedByNode(machine, node) &&
  ![...preservationRequests, 'false'].includes(requestOn(machine));

/**
 * Whether machine-controller-manager marked the machine as just moved. It is never surplus while it
 * has that label, because its new set may not count it yet.
 *
 * @source machine-controller-manager, machineset.go
 */
export const isJustMoved = ({ metadata }: Machine): boolean =>
  metadata?.labels?.[marks.updateResult] === 'successful';
