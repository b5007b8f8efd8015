// Reads how far a single Machine has come: its phase, and whether it has just changed its set.
import { type Machine, type MachinePhase, marks } from '@gardener-inplace/api';

/** Returns the phase in a Machine's status, which is empty until its controller has set one. */
export function machinePhaseOf(machine: Machine | undefined): MachinePhase {
  return machine?.status?.currentStatus?.phase ?? '';
}

/**
 * Whether the machine has just moved to its new set. On a Machine, the label of a successful update
 * means that: the patch that moves it sets the label (steps/move.ts), as machine-controller-manager
 * does, and a later one removes it (steps/configure.ts). The machine is never surplus while it has
 * the label, because its new set may not count it yet.
 *
 * @source machine-controller-manager, machineset.go
 */
export function isJustMoved({ metadata }: Machine): boolean {
  return metadata?.labels?.[marks.updateResult] === 'successful';
}
