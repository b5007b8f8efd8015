// Reads how far a single Machine has come: its phase, and whether it has just changed its set.
import { type Machine, type MachinePhase, marks } from '@gardener-inplace/api';

/** Returns the phase in a Machine's status, which is empty until its controller has set one. */
export function machinePhaseOf(machine: Machine | undefined): MachinePhase {
  return machine?.status?.currentStatus?.phase ?? '';
}

/**
 * Whether machine-controller-manager marked the machine as just moved. It is never surplus while it
 * has that label, because its new set may not count it yet.
 *
 * @source machine-controller-manager, machineset.go
 */
export function isJustMoved({ metadata }: Machine): boolean {
  return metadata?.labels?.[marks.updateResult] === 'successful';
}
