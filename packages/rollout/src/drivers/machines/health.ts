// Decides what happens to a machine that stays unhealthy for longer than its health timeout, as
// machine-controller-manager does.
import type { Machine, MachineLastOperation, MachinePhase, Node } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { isHealthyNode } from '../../node/taints.js';
import { isTerminating } from '../../objects/helpers.js';
import { parseTimeout } from '../../objects/time.js';
import { machinePhaseOf } from './machine-state.js';
import { isPreserved } from './preserved.js';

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

/** The phases of a machine that is neither being created nor being replaced. */
const steadyPhases: readonly MachinePhase[] = [
  'Running',
  'Unknown',
  'InPlaceUpdating',
  'InPlaceUpdateSuccessful',
  'InPlaceUpdateFailed',
];

/**
 * Decides what happens to a machine whose health timeout has expired, and returns undefined until
 * then. A machine that was updated but never became healthy turns `Unknown`. One whose update
 * failed, or that stayed `Unknown`, turns `Failed` and is replaced.
 *
 * Machines are replaced one at a time, and not at all during a meltdown. A machine that is being
 * updated in place does not delay a replacement.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function judgeHealth(input: HealthInput): HealthVerdict | undefined {
  const { machine, node } = input;
  const { phase = '', lastUpdateTime } = machine.status?.currentStatus ?? {};
  if (!isHealthTimeoutRunning(machine, node)) return undefined;
  if (lastUpdateTime === undefined || !hasTimedOut(input, lastUpdateTime)) return undefined;

  const operation: HealthVerdict['operation'] = {
    type: 'HealthCheck',
    state: 'Failed',
    description: `The machine has not been healthy since ${lastUpdateTime}`,
  };
  if (phase === 'InPlaceUpdateSuccessful') return { phase: 'Unknown', operation };

  const blocked = whyReplacementWaits(input);
  return blocked === undefined ? { phase: 'Failed', operation } : { phase, operation, blocked };
}

function isHealthTimeoutRunning(machine: Machine, node: Node | undefined): boolean {
  if (machine.spec.disableHealthTimeout === true) return false;

  switch (machinePhaseOf(machine)) {
    case 'InPlaceUpdateFailed':
      // A success that the agent reports late still counts.
      return node === undefined || decodeNode(node).phase !== 'Succeeded';
    case 'InPlaceUpdateSuccessful':
    case 'Unknown':
      return !isHealthy(machine, node);
    default:
      return false;
  }
}

/** Whether a node is ready and shows none of the conditions that its machine lists as problems. */
export function isHealthy({ spec }: Machine, node: Node | undefined): boolean {
  return node !== undefined && isHealthyNode(node, spec.nodeConditions);
}

/** A malformed time never counts as expired. */
function hasTimedOut(input: HealthInput, since: string): boolean {
  const timeout = parseTimeout(input.machine.spec.healthTimeout, input.healthTimeoutMilliseconds);
  return Date.parse(input.now) - Date.parse(since) > timeout;
}

function whyReplacementWaits(input: HealthInput): string | undefined {
  const { machine, machines, now } = input;
  if (input.isMeltdown) return 'too many nodes are down at once';
  if (input.missing > 0) return 'missing machines are created first';

  const replaced = machines.find((other) => other !== machine && isBeingReplaced(other, now));
  return replaced && `machine ${replaced.metadata?.name} is being replaced`;
}

function isBeingReplaced(machine: Machine, now: string): boolean {
  if (isTerminating(machine)) return true;
  return !steadyPhases.includes(machinePhaseOf(machine)) && !isPreserved(machine, now);
}
