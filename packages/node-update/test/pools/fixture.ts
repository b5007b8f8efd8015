import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { buildWork } from '../../src/pools/work.js';

export const plain: Node = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'node-1', labels: { role: 'worker' } },
};

export const pool = (spec: Partial<InPlacePool['spec']> = {}, name = 'workers'): InPlacePool => ({
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata: { name },
  spec: {
    nodeSelector: { matchLabels: { role: 'worker' } },
    target: 'v2',
    upToDate: ['ask'],
    apply: ['apply'],
    ...spec,
  },
});

export const usualWork = buildWork(pool(), 'revision', 'node-1');

export const revisionOf = (one: InPlacePool): string => assignmentOf(plain, [one]).revision!;

export const annotated = (node: Node, annotations: Readonly<Record<string, string | null>>): Node =>
  mergePatch(node, { metadata: { annotations } }) as Node;

/** The node as the controller leaves it after a drain, without the marks of an earlier update. */
export function drained(
  node: Node,
  one: InPlacePool,
  now = Date.UTC(2026, 0, 1),
  round = '1',
): Node {
  const kept = Object.entries(node.metadata?.annotations ?? {}).filter(([key]) =>
    /\/(host-report|staging|update-request)(\.|$)/.test(key),
  );
  let result: Node = {
    ...plain,
    metadata: { ...plain.metadata, annotations: Object.fromEntries(kept) },
  };
  for (const event of ['template-changed', 'slot-granted', 'drained'] as const) {
    const next = transitionNode(result, event, {
      now: new Date(now),
      target: `${revisionOf(one)}:${round}`,
      vocabulary: 'gep',
    });
    if (!next.ok) throw new Error(JSON.stringify(next));
    for (const { body } of next.patches) result = mergePatch(result, body) as Node;
  }
  return result;
}

export const asked = (node: Node, one: InPlacePool): Node =>
  annotated(node, {
    [marks.stagingRequest]: JSON.stringify({
      owner: 'test',
      checksum: revisionOf(one),
      since: '2026-01-01T00:00:00Z',
    }),
  });
