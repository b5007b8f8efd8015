import type { Node } from '@gardener-inplace/api';
import { createNodeFeatureIndex, forVersion } from '@gardener-inplace/declared-features';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';

export const feasibleNodesRow = 'feasible nodes by declared features';

const features = forVersion('latest').names;

/**
 * Nodes of a fleet that is halfway through updates: most declare everything, the rest one of a few
 * shorter lists.
 */
const fleet = (count: number): readonly Node[] =>
  Array.from({ length: count }, (_, index) => ({
    metadata: { name: `node-${index}` },
    status: {
      declaredFeatures: index % 2 === 0 ? features : features.slice(index % features.length),
    },
  }));

/**
 * The nodes where a pod can run, from the index that a scheduler keeps, against looking at every
 * node.
 */
export const feasibleNodes = (effort: Effort): Comparison => {
  const nodes = fleet(5_000);
  const index = createNodeFeatureIndex(nodes);
  const required = features.slice(0, 2);
  const ours = () => index.feasible(required).toArray();
  const work = () =>
    nodes.filter(({ status }) =>
      required.every((name) => status?.declaredFeatures?.includes(name)),
    );
  return {
    name: feasibleNodesRow,
    input: `${nodes.length} nodes, ${index.signatures} different lists, ${required.length} features required`,
    ...timeAgainst(ours, { name: 'a filter over all nodes', work }, effort),
    limit: 0.5,
  };
};
