// The order in which a scale-down deletes machines.
import { type Machine, type MachineDeployment, marks } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { isJustMoved } from './machine-state.js';
import { creationSortKey } from './ownership.js';
import { isAutoPreserved, isPreserved, preservedUntil } from './preserved.js';
import { scaledDownMachines } from './scaled-down.js';

const defaultPriority = 3;
const markedForDeletionAnnotation = 'machine.sapcloud.io/marked-for-deletion-time';

/** The phases of a Machine, from the least healthy to the healthiest. */
const phasesByHealth = [
  'Terminating',
  'Failed',
  'CrashLoopBackOff',
  'Unknown',
  'Pending',
  'Available',
  'Running',
];

/** The values by which a machine is sorted, the most important first. Lower values go first. */
type SortKey = readonly (number | string)[];

/**
 * Sorts machines in the order in which a scale-down deletes them. The criteria, in order: not
 * preserved, preserved automatically, preservation ends soonest, chosen by the cluster autoscaler,
 * lowest priority, marked for deletion first, least healthy, oldest. A machine that is being
 * updated ranks as the healthiest. Those that were just moved are left out.
 *
 * @param deployment the machines' deployment, which lists the autoscaler's choices. Default: none
 *   were chosen.
 * @source machine-controller-manager, controller_utils.go
 */
export function deletionOrder(
  machines: readonly Machine[],
  now: string,
  deployment?: MachineDeployment,
): readonly Machine[] {
  const scaledDown = deployment === undefined ? new Set<string>() : scaledDownMachines(deployment);
  return machines
    .filter((machine) => !isJustMoved(machine))
    .map((machine) => ({ machine, key: buildSortKey(machine, scaledDown, now) }))
    .sort((a, b) => compareSortKeys(a.key, b.key))
    .map(({ machine }) => machine);
}

/**
 * Whether a user or an autoscaler has set the machine's priority below the default, so that it goes
 * first in a scale-down.
 */
export function hasLowPriority(machine: Machine): boolean {
  return parsePriority(machine) < defaultPriority;
}

function buildSortKey(machine: Machine, scaledDown: ReadonlySet<string>, now: string): SortKey {
  return [
    rankByPreservation(machine, now),
    preservedUntil(machine, now) ?? 0,
    scaledDown.has(nameOf(machine)) ? 0 : 1,
    parsePriority(machine),
    markedForDeletionAt(machine),
    rankByHealth(machine),
    creationSortKey(machine),
  ];
}

function rankByPreservation(machine: Machine, now: string): number {
  if (!isPreserved(machine, now)) return 0;
  return isAutoPreserved(machine) ? 1 : 2;
}

function parsePriority({ metadata }: Machine): number {
  const priority = Number.parseInt(metadata?.annotations?.[marks.machinePriority] ?? '', 10);
  return Number.isNaN(priority) ? defaultPriority : priority;
}

/** Returns when the machine was marked for deletion, or Infinity if it was not. */
function markedForDeletionAt({ metadata }: Machine): number {
  const time = Date.parse(metadata?.annotations?.[markedForDeletionAnnotation] ?? '');
  return Number.isNaN(time) ? Infinity : time;
}

function rankByHealth({ status }: Machine): number {
  const { phase = '' } = status?.currentStatus ?? {};
  // A machine without a phase runs nothing yet.
  if (phase === '') return 0;

  const rank = phasesByHealth.indexOf(phase);
  return rank < 0 ? phasesByHealth.length : rank;
}

function compareSortKeys(a: SortKey, b: SortKey): number {
  const firstDifference = a.findIndex((value, index) => value !== b[index]);
  if (firstDifference < 0) return 0;
  return a[firstDifference]! < b[firstDifference]! ? -1 : 1;
}
