// Reads and cleans up the annotation in which the cluster autoscaler lists the machines of a
// MachineDeployment that it has chosen for deletion.
import { type Machine, type MachineDeployment, marks } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { Decision } from '../../objects/write.js';
import { deploymentPatch } from './writes.js';

/**
 * Returns the names of the machines that the cluster autoscaler chose for deletion. The autoscaler
 * writes them and the lower `replicas` in one update, so they are deleted even if `replicas` has
 * been raised again since.
 *
 * @source machine-controller-manager, computeMachineTriggerDeletionData; gardener/autoscaler,
 *   scaleDownMachineDeployment
 */
export function scaledDownMachines(deployment: MachineDeployment): ReadonlySet<string> {
  return new Set(readDeletionList(deployment).map(parseMachineName).filter(Boolean));
}

/**
 * Removes the machines that are gone or being deleted (`isGoing`) from the autoscaler's list. That
 * is the job of the controller that deletes them. Returns undefined if the list has none.
 */
export function pruneDeletionList(
  deployment: MachineDeployment,
  members: readonly { readonly machine: Machine; readonly isGoing: boolean }[],
): Decision | undefined {
  const entries = readDeletionList(deployment);
  if (entries.length === 0) return undefined;

  const living = members.filter(({ isGoing }) => !isGoing);
  const livingNames = new Set(living.map(({ machine }) => nameOf(machine)));
  const remaining = entries.filter((entry) => livingNames.has(parseMachineName(entry)));
  if (remaining.length === entries.length) return undefined;

  // In a merge patch, null removes the annotation.
  const list = remaining.length === 0 ? null : remaining.join(',');
  return {
    kind: 'record',
    subject: `MachineDeployment/${nameOf(deployment)}`,
    // This says why the machines were listed. Their entries are removed because the deletion that
    // the autoscaler asked for has begun or is over.
    why: 'the cluster autoscaler selected these machines for deletion',
    writes: [
      deploymentPatch(deployment, { metadata: { annotations: { [marks.triggerDeletion]: list } } }),
    ],
  };
}

function readDeletionList({ metadata }: MachineDeployment): readonly string[] {
  return metadata?.annotations?.[marks.triggerDeletion]?.split(',') ?? [];
}

/**
 * Returns the name in an entry of the form `name~time`, where the time is that of the autoscaler's
 * decision. machine-controller-manager also accepts a name alone.
 */
function parseMachineName(entry: string): string {
  const [name = ''] = entry.split('~', 1);
  return name.trim();
}
