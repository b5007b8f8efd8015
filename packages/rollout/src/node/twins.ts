// Finds the second Node object of a machine that has registered under two names.
import type { Node } from '@gardener-inplace/api';
import { groupByNonEmptyKey, isReady, lazy, nameOf } from '../objects/helpers.js';
import { sortByNamespaceAndName } from '../objects/read.js';

/** Another Node object of the same machine. */
export interface Twin {
  readonly node: Node;
  readonly by: 'provider ID' | 'system UUID';
}

/**
 * Returns a function that finds the twin of a node that is not ready. A machine registers a second
 * Node when an update changes its host name.
 */
export function indexTwins(nodes: readonly Node[]): (node: Node) => Twin | undefined {
  const byProviderID = lazy(() => groupByNonEmptyKey(sortByNamespaceAndName(nodes), providerIDOf));
  const bySystemUUID = lazy(() => groupByNonEmptyKey(nodes, systemUUIDOf));

  return (node) => {
    if (isReady(node)) return undefined;

    const [sameProviderID] = findOthersWithKey(node, providerIDOf(node), byProviderID);
    if (sameProviderID !== undefined) return { node: sameProviderID, by: 'provider ID' };

    // Cloned machines can share a system UUID. So it counts only if just these two nodes have it,
    // and their provider IDs do not differ.
    const [sameUUID, ...clones] = findOthersWithKey(node, systemUUIDOf(node), bySystemUUID);
    if (sameUUID === undefined || clones.length > 0) return undefined;
    if (providerIDOf(node) && providerIDOf(sameUUID)) return undefined;
    return { node: sameUUID, by: 'system UUID' };
  };
}

const providerIDOf = ({ spec }: Node): string | undefined => spec?.providerID;

const systemUUIDOf = ({ status }: Node): string | undefined =>
  status?.nodeInfo?.systemUUID?.toLowerCase();

function findOthersWithKey(
  node: Node,
  key: string | undefined,
  index: () => ReadonlyMap<string, readonly Node[]>,
): readonly Node[] {
  if (!key) return [];
  const nodesWithKey = index().get(key) ?? [];
  return nodesWithKey.filter((other) => nameOf(other) !== nameOf(node));
}
