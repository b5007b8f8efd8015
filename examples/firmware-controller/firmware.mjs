// Flashes firmware 2.4.1 on the nodes with the label `pool=metal`, one node at a time.
import { runNodeRollout } from '@gardener-inplace/controller';
import { createKubeClient } from '@gardener-inplace/kube-runtime';

/** @import { Gate } from '@gardener-inplace/rollout' */

/** @type {Gate} */
const noBackup = ({ metadata }) =>
  metadata?.labels?.['backup'] ? { code: 'BACKUP', cause: 'a backup is running' } : undefined;

/**
 * Delays a node while the node named in its `partner` label is unavailable.
 *
 * @type {Gate}
 */
const keepOneReplica = ({ metadata }, { away = [] }) =>
  away.some((other) => other.metadata?.name === metadata?.labels?.['partner'])
    ? { code: 'PARTNER', cause: 'its partner is unavailable' }
    : undefined;

/**
 * @param {(host: string, version: string, signal: AbortSignal) => Promise<unknown>} flash
 * @param {AbortSignal} signal
 * @param {string} [kubeconfig]
 */
export async function rollFirmware(flash, signal, kubeconfig) {
  const client = await createKubeClient({ kubeconfig, userAgent: 'firmware/1.0.0' });
  await runNodeRollout(
    {
      client,
      labels: { pool: 'metal' },
      lease: { namespace: 'kube-system', name: 'firmware' },
      target: '2.4.1',
      policy: { maxUnavailable: 1, updateTimeout: '45m' }, // add a window to flash at night
      gates: [noBackup, keepOneReplica],
      update: (node, version, signal) => flash(node.metadata.name, version, signal),
      isFinal: (plan) => plan.isComplete,
    },
    signal,
  ).finally(() => client.close());
}
