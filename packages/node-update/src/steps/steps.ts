import { containerdUnit } from '../containerd/settings.js';
import { awaitKubelet, awaitKubeletAfterBoot } from './await-kubelet.js';
import { awaitNodeStatus } from './await-node-status.js';
import { commandUnits } from './command-units.js';
import { configureContainerd, configureMirrors } from './configure-containerd.js';
import { rebootstrapKubelet } from './rebootstrap-kubelet.js';
import { recordApplied } from './record-applied.js';
import { recordAttempt } from './record-attempt.js';
import { renewAgentCredentials } from './renew-agent-credentials.js';
import { report } from './report.js';
import { reloadAgentCredentials, restartAgent } from './restart-agent.js';
import { earlyRewriteSteps, rewriteSteps } from './rewrite-config.js';
import { listPods, restartPods } from './restart-pods.js';
import type { Step } from './step.js';
import { syncTokens } from './sync-tokens.js';
import { updateOs } from './update-os.js';
import { removeFiles, writeFiles } from './write-files.js';
import { writeUnits } from './write-units.js';

/**
 * An agent whose update fails after its credentials were renewed must not live on with the old
 * ones.
 */
const reloadRenewedCredentials: Step = {
  ...reloadAgentCredentials,
  isNeeded: ({ done }) => done.includes('renew-agent-credentials'),
  isDueAfterFailure: true,
};

/**
 * A boot extends the plan to the whole config. That is work for the rewrite steps, not for a step
 * that had nothing to do before.
 */
const beforeOsUpdate = (step: Step): Step => ({
  ...step,
  isNeeded: (run) => run.osUpdate === undefined && step.isNeeded(run),
});

/**
 * The step records a plan before it changes containerd's config. A restart that an earlier run made
 * does not cover that change.
 */
const configureContainerdAnew: Step = {
  ...configureContainerd,
  carryOut: ({ record, ...context }) => {
    const jobs = context.run().jobs?.filter(({ unit }) => unit !== containerdUnit);
    return configureContainerd.carryOut({
      ...context,
      record: (change) => record({ ...change, jobs }),
    });
  },
};

const commandUnitsOnce: Step = {
  ...commandUnits,
  isNeeded: (run) =>
    (run.order === undefined || run.writtenOn === undefined) && commandUnits.isNeeded(run),
};

/**
 * A run, in order. Kubelet and credentials come before the operating system, so a rollback of the
 * latter finds the node as the config wants it, and the new one begins with credentials that last.
 * After its boot the whole config is written again. What was applied is on disk before pods
 * restart, and pods restart before the result is told.
 *
 * @source gardener-node-agent, `Reconcile` and `performInPlaceUpdate`
 */
export const steps: readonly Step[] = [
  recordAttempt,
  ...[configureContainerdAnew, writeFiles, writeUnits].map(beforeOsUpdate),
  restartAgent,
  ...earlyRewriteSteps,
  commandUnitsOnce,
  awaitKubelet,
  removeFiles,
  syncTokens,
  renewAgentCredentials,
  rebootstrapKubelet,
  updateOs,
  ...rewriteSteps,
  awaitKubeletAfterBoot,
  awaitNodeStatus,
  configureMirrors,
  recordApplied,
  reloadRenewedCredentials,
  listPods,
  restartPods,
  report,
];
