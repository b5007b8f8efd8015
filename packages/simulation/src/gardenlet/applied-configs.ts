import { marks, type Node, resources, type Secret } from '@gardener-inplace/api';
import type { GardenletOptions } from './options.js';

const isTainted = ({ spec }: Node): boolean =>
  spec?.taints?.some(
    ({ key, effect }) => key === marks.preferNoSchedule && effect === 'PreferNoSchedule',
  ) === true;

/**
 * Whether every node has applied the config of its pool. gardenlet skips the nodes with the taint
 * of a rollout, which is why a manual pool does not hold up a reconciliation. Simulated agents
 * report no checksum, so their nodes are skipped too.
 *
 * @source Gardener, `OperatingSystemConfigUpdatedForAllWorkerPools`
 */
export async function areConfigsApplied(
  { target }: GardenletOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const { items: secrets } = await target.list<Secret>(resources.secrets, {
    namespace: 'kube-system',
    signal,
  });
  const { items: nodes } = await target.list<Node>(resources.nodes, { signal });
  const checksums = new Map(
    secrets.map(({ metadata }) => [metadata?.name, metadata?.annotations?.[marks.secretChecksum]]),
  );
  return nodes.every((node) => {
    const wanted = checksums.get(node.metadata?.labels?.[marks.nodeAgentSecretName]);
    const applied = node.metadata?.annotations?.[marks.appliedChecksum];
    return wanted === undefined || applied === undefined || applied === wanted || isTainted(node);
  });
}
