import { type Machine, type MachineDeployment, marks } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { Decision } from '../../objects/write.js';
import { deploymentPatch } from './writes.js';

const parseDeletionList = ({ metadata }: MachineDeployment): readonly string[] =>
  metadata?.annotations?.[marks.triggerDeletion]?.split(',') ?? [];

/**
 * An entry is `name~time`, with the time of the autoscaler's decision. machine-controller-manager
 * also accepts a name alone.
 */
const parseMachineName = (entry: string): string => entry.split('~', 1)[0]!.trim();

/**
 * Names of the machines that the cluster autoscaler chose for deletion. It writes them and the
 * lower `replicas` in one update, so they are deleted even if `replicas` has been raised again
 * since.
 *
 * @source machine-controller-manager, computeMachineTriggerDeletionData; gardener/autoscaler,
 *   scaleDownMachineDeployment
 */
export const scaledDownMachines = (deployment: MachineDeployment): ReadonlySet<string> =>
  new Set(parseDeletionList(deployment).map(parseMachineName).filter(Boolean));

/**
 * Removes deleted and terminating machines from the autoscaler's list. That is the job of the
 * controller that deletes them.
 */
export function forgetDeleted(
  deployment: MachineDeployment,
  members: readonly { readonly machine: Machine; readonly isGoing: boolean }[],
): readonly Decision[] {
  const entries = parseDeletionList(deployment);
  if (entries.length === 0) return [];
  const living = new Set(
    members.filter(({ isGoing }) => !isGoing).map(({ machine }) => nameOf(machine)),
  );
  const left = entries.filter((entry) => living.has(parseMachineName(entry)));
  if (left.length === entries.length) return [];
  const value = left.length === 0 ? null : left.join(',');
  return [
    {
      kind: 'record',
      subject: `MachineDeployment/${nameOf(deployment)}`,
      why: 'the cluster autoscaler selected these machines for deletion',
      writes: [
        deploymentPatch(deployment, {
          metadata: { annotations: { [marks.triggerDeletion]: value } },
        }),
      ],
    },
  ];
}
