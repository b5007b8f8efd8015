import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { HostFacts } from '@gardener-inplace/simulation';
import { newImage } from './story.js';

export const plainLabels = { pool: 'gpu' };

export const inPlacePool = (policy: PoolPolicy) => ({
  metadata: { name: 'gpu' },
  spec: {
    nodeSelector: { matchLabels: plainLabels },
    upToDate: ['ask'],
    apply: ['update'],
    policy,
  },
});

/** What the stored status says, and whether that is success. */
export function describeOutcome(pool: InPlacePool | undefined): readonly [string, boolean] {
  const { status, reason = 'no status' } = findCondition(pool, 'Complete') ?? {};
  return [`${reason}; ${pool?.status?.failedNodes ?? 0} failed`, status === 'True'];
}

/**
 * The simulated agents know no InPlacePool, so this answers `upToDate` for them. A host that is
 * down says nothing.
 */
export async function reportHost(
  client: KubeClient,
  node: Node,
  pools: readonly InPlacePool[],
  host: HostFacts & { readonly hasAsked: boolean },
  now: number,
) {
  const { revision } = assignmentOf(node, pools);
  const last = hostReportOf(node);
  const state = host.osImage === newImage || !host.hasAsked ? 'up-to-date' : 'outdated';
  const isShown =
    revision === undefined
      ? last === undefined
      : last?.revision === revision && last.state === state;
  if (!host.isUp || isShown) return;
  // As the real agent, it takes its report back while no pool selects the node.
  const report =
    revision === undefined ? null : JSON.stringify({ revision, state, at: new Date(now) });
  const body = { metadata: { annotations: { [marks.hostReport]: report } } };
  await client
    .patch(resources.nodes, { name: node.metadata!.name! }, { type: 'merge', body })
    .catch((error: unknown) => {
      if (!isKubeError(error, 'NotFound')) throw error;
    });
}
