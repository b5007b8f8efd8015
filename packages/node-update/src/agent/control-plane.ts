// The agent refuses the control plane of a self-hosted Shoot. Those nodes must take turns through a
// Lease, or etcd loses its quorum, and they need steps that only gardener-node-agent has.
import { marks, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { readConfigFile, usable } from '../journal/last-applied.js';
import { paths } from '../paths.js';
import { isForControlPlane } from '../plan/gardener-agent.js';
import type { BadConfig } from '../plan/read-config.js';
import type { FileSystem } from '../ports.js';
import { ProblemError } from '../problems/problem.js';

/** @param place the Secret or file that shows the control plane */
export const controlPlaneRefusal = (place: string): ProblemError =>
  new ProblemError({
    code: 'SELF_HOSTED_CONTROL_PLANE',
    place,
    detail:
      "this node runs the control plane of a self-hosted Shoot, which this agent cannot update without risking etcd's quorum",
    help: 'use gardener-node-agent on this node; if this agent is installed, run its command uninstall',
  });

/**
 * Returns the refusal if the Secret is that of a control plane pool. gardenlet asks for serial
 * reconciliation for exactly those pools.
 *
 * @source gardenlet, `OperatingSystemConfigSecret`
 */
export function refusalOfSecret(
  secret: Secret | undefined,
  config: OperatingSystemConfig | BadConfig | undefined,
): ProblemError | undefined {
  const { name, annotations } = secret?.metadata ?? {};
  const isSerial = annotations?.[marks.serialReconciliation] === 'true';
  if (!isSerial && !isForControlPlane(usable(config))) return undefined;
  return controlPlaneRefusal(`Secret ${name}`);
}

/** Returns the refusal if either agent has applied the config of a control plane pool. */
export async function refusalOfApplied(files: FileSystem): Promise<ProblemError | undefined> {
  for (const path of [paths.foreignLastApplied, paths.lastApplied]) {
    const config = usable(await readConfigFile(files, path));
    if (config !== undefined) {
      return isForControlPlane(config) ? controlPlaneRefusal(path) : undefined;
    }
  }
  return undefined;
}
