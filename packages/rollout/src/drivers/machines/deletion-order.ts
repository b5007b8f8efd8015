import { type Machine, type MachineDeployment, marks } from '@gardener-inplace/api';
import { isAutoPreserved, isJustMoved, isPreserved, preservedUntil } from './preserved.js';
import { scaledDownMachines } from './scaled-down.js';

const deletionMark = 'machine.sapcloud.io/marked-for-deletion-time';
const phaseRank = [
  'Terminating',
  'Failed',
  'CrashLoopBackOff',
  'Unknown',
  'Pending',
  'Available',
  'Running',
];

type SortKey = (machine: Machine) => number | string;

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
  const chosen = deployment === undefined ? new Set<string>() : scaledDownMachines(deployment);
  const isChosen: SortKey = ({ metadata }) => (chosen.has(metadata?.name ?? '') ? 0 : 1);
  const preservation: SortKey = (machine) => {
    if (!isPreserved(machine, now)) return 0;
    return isAutoPreserved(machine) ? 1 : 2;
  };
  const keys: readonly SortKey[] = [
    preservation,
    (machine) => preservedUntil(machine, now) ?? 0,
    isChosen,
    parseMachinePriority,
    markedAt,
    rankByPhase,
    rankByAge,
  ];
  const keyed = machines
    .filter((machine) => !isJustMoved(machine))
    .map((machine) => ({ machine, values: keys.map((key) => key(machine)) }));
  return keyed.sort((a, b) => compareSortValues(a.values, b.values)).map(({ machine }) => machine);
}

function compareSortValues(
  a: readonly (number | string)[],
  b: readonly (number | string)[],
): number {
  const at = a.findIndex((value, index) => value !== b[index]);
  if (at < 0) return 0;
  return a[at]! < b[at]! ? -1 : 1;
}

const defaultPriority = 3;

const parseMachinePriority = ({ metadata }: Machine): number => {
  const priority = Number.parseInt(metadata?.annotations?.[marks.machinePriority] ?? '', 10);
  return Number.isNaN(priority) ? defaultPriority : priority;
};

/**
 * Whether a user or an autoscaler set the machine's priority below the default, so that it goes
 * first in a scale-down.
 */
export const isMarkedToGo = (machine: Machine): boolean =>
  parseMachinePriority(machine) < defaultPriority;

const markedAt: SortKey = ({ metadata }) => {
  const moment = Date.parse(metadata?.annotations?.[deletionMark] ?? '');
  return Number.isNaN(moment) ? Number.POSITIVE_INFINITY : moment;
};

const rankByPhase: SortKey = ({ status }) => {
  const { phase = '' } = status?.currentStatus ?? {};
  // A machine without a phase runs nothing yet.
  const rank = phase === '' ? 0 : phaseRank.indexOf(phase);
  return rank < 0 ? phaseRank.length : rank;
};

const rankByAge: SortKey = ({ metadata }) =>
  `${metadata?.creationTimestamp ?? ''}/${metadata?.name ?? ''}`;
