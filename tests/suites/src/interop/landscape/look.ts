import { createViews, viewedKinds, type Views } from '@gardener-inplace-tests/cluster';
import type { ResourceType } from '@gardener-inplace/api';
import { listAll } from '@gardener-inplace/kube-runtime';
import type { Clusters } from './clusters.js';

const onTarget: readonly string[] = ['nodes', 'pods', 'poddisruptionbudgets'];

/** What stands in both clusters now. */
export async function look(clusters: Clusters): Promise<Views> {
  const read = async (kind: ResourceType) => {
    const { client } = onTarget.includes(kind.plural) ? clusters.target : clusters.control;
    return [kind, (await listAll(client, kind)).items] as const;
  };
  const lists = new Map(await Promise.all(viewedKinds.map(read)));
  return createViews((kind) => lists.get(kind) ?? []);
}
