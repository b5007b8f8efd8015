import { decodeNode, type PoolPolicy, rolloutHistory, type Timeline } from '@gardener-inplace/state-machine';
import type { Block } from '../output/block.js';
import { blocksHtml } from '../output/html.js';
import type { ReportedPool } from '../output/pool-report.js';
import { conductorFacts, type LoadedPools } from '../pools/find-pool.js';
import type { SimulatedPool } from '../pools/forecasts.js';
import { timelinePage } from './page.js';

/** The page of `status`. An empty policy means that the user gave none. */
export function historyPage(
  { pools, nodePools, objects }: LoadedPools,
  policy: PoolPolicy,
  now: string,
  reported: readonly ReportedPool[],
  details: readonly Block[],
): string {
  const timelines = [...pools, ...nodePools].map((pool): Timeline => {
    const namespace = 'namespace' in pool ? pool.namespace : '';
    const history = rolloutHistory(pool, { ...conductorFacts(objects, pool.name), ...(Object.keys(policy).length > 0 && { policy }), now });
    const report = reported.find((each) => each.pool === pool.name && each.namespace === namespace)?.report;
    const sentences = new Map(report?.nodes.map(({ node, missingNode = node, detail }) => [missingNode, detail]));
    // The report has the same sentences as the history, with commands.
    const nodes = history.nodes.map((node) => {
      const note = node.note && (sentences.get(node.name) ?? node.note);
      return { ...node, note, failure: node.failure === node.note ? note : node.failure };
    });
    return { ...history, nodes, pool: titleOf(pool.name, namespace, pools) };
  });
  return timelinePage('Rollout so far', timelines, blocksHtml(details));
}

/** The page of `simulate`. */
export function forecastPage(pools: readonly SimulatedPool[], { objects }: LoadedPools, details: readonly Block[]): string {
  const messages = new Map(objects.nodes.map((node) => [node.metadata?.name, decodeNode(node).marks.failureMessage]));
  const timelines = pools.map(({ pool, namespace, policy, rollout }): Timeline => ({
    ...rollout,
    pool: titleOf(pool, namespace, pools),
    timeZone: policy.timeZone,
    note: `Assumes ${Number(rollout.minutesPerNode.toFixed(2))} min per node. The share of the drain is an estimate.`,
    nodes: rollout.nodes.map(({ outcome, reason, ...node }) => {
      if (outcome !== 'failed') return { ...node, note: outcome === 'done' ? 'up to date' : reason };
      return {
        ...node,
        failure: messages.get(node.name) ?? reason,
        phases: [{ phase: 'Failed', from: rollout.now, to: rollout.endsAt ?? rollout.now }],
      };
    }),
  }));
  return timelinePage('Expected rollout', timelines, blocksHtml(details));
}

const titleOf = (name: string, namespace: string, all: readonly { readonly namespace: string }[]): string =>
  all.some((other) => other.namespace !== namespace) ? `${namespace}/${name}` : name;
