// The error for a command that needs MachineDeployments and cannot list them. Most often, its user
// owns a Shoot and has no access to the seed.
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { stepsToStopAutomaticPool, stepsToStopRoll } from '../pools/automatic-pools.js';
import { explainFailure } from '../problem/explain-failure.js';
import { Problem } from '../problem/problem.js';

interface Situation {
  readonly command: string;
  /** Whether the cluster that refused the list has nodes of Gardener's worker pools. */
  readonly isShoot: boolean;
}

/** What the owner of a Shoot can do instead of each command. */
const alternativesByCommand: Readonly<Record<string, readonly string[]>> = {
  plan: ["in a Shoot's cluster, use status or simulate instead"],
  pause: [
    `to stop a manual pool, ${stepsToStopRoll}`,
    `to stop an automatic pool, ${stepsToStopAutomaticPool}`,
  ],
  resume: ['to continue a manual pool, start roll again'],
};

/** Returns the error to throw after a list of MachineDeployments was answered with 403 or 404. */
export function explainMissingMachines(refusal: unknown, { command, isShoot }: Situation): unknown {
  // In a Shoot, a 403 need not mean a missing permission: a cluster also gives that answer to most
  // users for a kind that it does not have.
  const isForbidden = isKubeError(refusal) && refusal.code === 403;
  if (isForbidden && !isShoot) return refusal;

  const where = 'API server';
  const consequence =
    command === 'pause' && isShoot
      ? '; nothing was paused, and Gardener keeps updating an automatic pool'
      : '';
  const help = "use the seed's kubeconfig, or else:";
  const remedies = alternativesByCommand[command] ?? [];

  if (!isForbidden) {
    const detail = `this command needs MachineDeployments, which this cluster does not have${consequence}`;
    return new Problem('NO_MACHINES', { where, detail, help, remedies });
  }

  const { code, facts } = explainFailure(refusal);
  const askForAccess = `if this cluster has the machines, ${facts.help}`;
  return new Problem(code, {
    where,
    detail: facts.detail + consequence,
    help,
    remedies: [...remedies, askForAccess],
  });
}
