import type { Machine, MachineLastOperation, MachinePhase, Node } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { isHealthyNode } from '../../node/taints.js';
import { parseTimeout } from '../../objects/time.js';
import { isPreserved } from './preserved.js';

/** Whether a node is ready and shows none of the conditions that its machine lists as problems. */
export const isHealthy = ({ spec }: Machine, node: Node | undefined): boolean =>
  node !== undefined && isHealthyNode(node, spec.nodeConditions);

/** What `judgeHealth` needs to know about a machine and its pool. */
export interface HealthInput {
  readonly machine: Machine;
  readonly node: Node | undefined;
  /** RFC 3339. */
  readonly now: string;
  /** Timeout for machines that specify none, in milliseconds. */
  readonly healthTimeoutMilliseconds: number;
  /** All machines of the pool. */
  readonly machines: readonly Machine[];
  /** Number of missing machines. They are created before any is replaced. */
  readonly missing: number;
  /** Whether so many nodes are down that the cause must be elsewhere. */
  readonly isMeltdown: boolean;
}

/** What happens to a machine whose health timeout has expired. */
export interface HealthVerdict {
  readonly phase: MachinePhase;
  readonly operation: Required<Pick<MachineLastOperation, 'type' | 'state' | 'description'>>;
  /** Why the machine is left alone although the timeout has expired. */
  readonly blocked?: string;
}

/**
 * What happens to a machine whose health timeout has expired; undefined until then. A machine that
 * was updated but never became healthy turns `Unknown`. One whose update failed, or that stayed
 * `Unknown`, turns `Failed` and is replaced.
 *
 * Machines are replaced one at a time, and not at all during a meltdown. A machine that is being
 * updated in place does not delay a replacement.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function judgeHealth(input: HealthInput): HealthVerdict | undefined {
  const { machine, node, now, healthTimeoutMilliseconds, machines, missing, isMeltdown } = input;
  const { phase = '', lastUpdateTime } = machine.status?.currentStatus ?? {};
  const isOver =
    phase === 'InPlaceUpdateFailed' ||
    ((phase === 'Unknown' || phase === 'InPlaceUpdateSuccessful') && !isHealthy(machine, node));
  if (!isOver || machine.spec.disableHealthTimeout === true || lastUpdateTime === undefined) {
    return undefined;
  }
  if (
    phase === 'InPlaceUpdateFailed' &&
    node !== undefined &&
    decodeNode(node).phase === 'Succeeded'
  ) {
    return undefined;
  }
  const timeout = parseTimeout(machine.spec.healthTimeout, healthTimeoutMilliseconds);
  // A malformed time never counts as expired.
  if (!(Date.parse(now) - Date.parse(lastUpdateTime) > timeout)) return undefined;
  const operation = {
    type: 'HealthCheck',
    state: 'Failed' as const,
    description: `The machine has not been healthy since ${lastUpdateTime}`,
  };
  if (phase === 'InPlaceUpdateSuccessful') return { phase: 'Unknown', operation };
  if (isMeltdown) return { phase, operation, blocked: 'too many nodes are down at once' };
  if (missing > 0) return { phase, operation, blocked: 'missing machines are created first' };
  const replaced = machines.find((other) => other !== machine && isBeingReplaced(other, now));
  if (replaced !== undefined) {
    return { phase, operation, blocked: `machine ${replaced.metadata?.name} is being replaced` };
  }
  return { phase: 'Failed', operation };
}

const steady: readonly string[] = [
  'Running',
  'Unknown',
  'InPlaceUpdating',
  'InPlaceUpdateSuccessful',
  'InPlaceUpdateFailed',
];

const isBeingReplaced = (machine: Machine, now: string): boolean =>
  machine.metadata?.deletionTimestamp !== undefined ||
  (!steady.includes(machine.status?.currentStatus?.phase ?? '') && !isPreserved(machine, now));
