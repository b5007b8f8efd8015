import type { Condition, Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';

interface Request {
  readonly subresource?: 'status' | undefined;
  readonly body: Node;
}

/** In a strategic patch, conditions merge by type. */
function mergeConditions(
  before: readonly Condition[],
  wanted: readonly Condition[],
): readonly Condition[] {
  const others = before.filter(({ type }) => !wanted.some((condition) => condition.type === type));
  return [...others, ...wanted.filter((condition) => !('$patch' in condition))];
}

/**
 * The node that an API server stores for a patch. The status subresource drops the spec, and the
 * node itself drops the status.
 *
 * @throws Error if the patch was made for another version of the node
 */
export function patched(node: Node, { subresource, body }: Request): Node {
  const { resourceVersion } = node.metadata ?? {};
  if ((body.metadata?.resourceVersion ?? resourceVersion) !== resourceVersion) {
    throw new Error('the patch conflicts');
  }
  const metadata = { ...body.metadata, resourceVersion: String(Number(resourceVersion) + 1) };
  if (subresource === undefined) {
    return mergePatch(node, { metadata, spec: body.spec ?? {} }) as Node;
  }
  const conditions = mergeConditions(node.status?.conditions ?? [], body.status?.conditions ?? []);
  return mergePatch(node, { metadata, status: { conditions } }) as Node;
}
