// Loads the nodes for an answer that lists them by name.
import { nameOf } from '@gardener-inplace/api/helpers';
import { loadNodes } from '../pools/load-pools.js';
import { Problem } from '../problem/problem.js';

/** Works like `loadNodes`, but refuses files in which a node has no name. */
export const loadNamedNodes: typeof loadNodes = async (call, options) => {
  const objects = await loadNodes(call, options);
  if (objects.nodes.every((node) => nameOf(node) !== '')) return objects;

  throw new Problem('STRUCTURE', {
    where: call.flags.filename?.join(', ') ?? 'API server',
    detail: 'a Node has no metadata.name',
    help: 'correct the object',
  });
};
