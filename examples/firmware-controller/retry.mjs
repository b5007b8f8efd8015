// Retries a failed update from code, as `kubectl inplace retry` does.
import { sendWrites } from '@gardener-inplace/controller';
import { retryWrite } from '@gardener-inplace/rollout';

export const nodes = { group: '', version: 'v1', plural: 'nodes', kind: 'Node', namespaced: false };

/**
 * @param {import('@gardener-inplace/kube-runtime').KubeClient} client
 * @param {string} name
 * @returns {Promise<void>}
 */
export async function retry(client, name) {
  const write = retryWrite(await client.get(nodes, { name }), { now: new Date() });
  if (!write.ok) throw new Error(write.error.detail);
  const sent = await sendWrites(write.value ? [write.value] : [], client);
  if (sent.applied) return;
  if (!sent.isConflict) throw new Error(sent.reason);
  await retry(client, name);
}
