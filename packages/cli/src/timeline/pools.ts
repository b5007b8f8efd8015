// Builds the timeline pages of `status -o html` and `simulate -o html` from the loaded pools.
import { decodeNode } from '@gardener-inplace/node-state';
import type { PoolPolicy, RolloutForecast, Timeline } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import type { Block } from '../output/block.js';
import { blocksHtml } from '../output/html.js';
import { nodeNameOf } from '../output/node-report.js';
import { targetPhrases } from '../output/pool-lines.js';
import { reportPools } from '../output/pool-report.js';
import { createPoolTitleFormatter } from '../output/pool-titles.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import type { SimulatedPool } from '../pools/forecasts.js';
import type { ReportedPool } from '../pools/pool.js';
import type { TimelineNode } from './chart.js';
import { timelinePage } from './page.js';

/**
 * Draws what has happened in each pool so far, for `status`.
 *
 * @param policy empty if the user gave none
 * @param reported the reports of the loaded pools, in the same order
 */
export function historyPage(
  loaded: LoadedPools,
  policy: PoolPolicy,
  now: string,
  reported: readonly ReportedPool[],
  details: readonly Block[],
  context: string | undefined,
): string {
  const titleOf = createPoolTitleFormatter(loaded.pools);
  const timelines = loaded.pools.map((pool, index): Timeline => {
    const history = pool.history(policy, now);
    const reportedPool = reported[index];
    return {
      ...history,
      nodes: withAdvisedNotes(history.nodes, reportedPool),
      note: withTargetSentence(reportedPool, history.note),
      versions: reportedPool?.report.versions,
      pool: titleOf({ namespace: pool.namespace, pool: pool.name }),
    };
  });

  const title = pageTitle('Rollout so far', loaded, context);
  return timelinePage(title, timelines, blocksHtml(details));
}

/** Replaces the nodes' notes with those of the report, which are the same but have commands. */
function withAdvisedNotes(
  nodes: readonly TimelineNode[],
  pool: ReportedPool | undefined,
): readonly TimelineNode[] {
  const advisedNotes = new Map(pool?.report.nodes.map((node) => [nodeNameOf(node), node.detail]));
  return nodes.map((node) => {
    if (!node.note) return node;

    const note = advisedNotes.get(node.name) ?? node.note;
    return { ...node, note, failure: node.failure === node.note ? note : node.failure };
  });
}

/** Draws the expected rollout of each pool, for `simulate`. */
export function forecastPage(
  pools: readonly SimulatedPool[],
  loaded: LoadedPools,
  details: readonly Block[],
  context: string | undefined,
): string {
  const now = pools[0]?.rollout.now;
  const reported = now === undefined ? [] : reportPools({ flags: {} }, loaded, {}, now);
  const failureMessages = new Map(
    loaded.objects.nodes.map((node) => [
      node.metadata?.name,
      decodeNode(node).marks.failureMessage,
    ]),
  );

  const titleOf = createPoolTitleFormatter(pools);
  const timelines = pools.map((pool, index): Timeline => {
    const { rollout, policy } = pool;
    const minutesPerNode = Number(rollout.minutesPerNode.toFixed(2));
    const assumption = `Assumes ${minutesPerNode} min per node. The share of the drain is an estimate.`;
    return {
      ...rollout,
      pool: titleOf(pool),
      versions: reported[index]?.report.versions,
      timeZone: policy.timeZone,
      note: withTargetSentence(reported[index], assumption),
      nodes: rollout.nodes.map((node) =>
        toTimelineNode(node, rollout, failureMessages.get(node.name)),
      ),
    };
  });

  const title = pageTitle('Expected rollout', loaded, context);
  return timelinePage(title, timelines, blocksHtml(details));
}

/** Converts a node of a forecast. A failed node gets one bar from now to the forecast's end. */
function toTimelineNode(
  { outcome, reason, ...node }: RolloutForecast['nodes'][number],
  { now, endsAt = now }: RolloutForecast,
  failureMessage: string | undefined,
): TimelineNode {
  if (outcome === 'done') return { ...node, note: 'up to date' };
  if (outcome !== 'failed') return { ...node, note: reason };
  return {
    ...node,
    failure: failureMessage ?? reason,
    phases: [{ phase: 'Failed', from: now, to: endsAt }],
  };
}

/** Puts a sentence about the pool's target, if it names one, before a note. */
function withTargetSentence(pool: ReportedPool | undefined, note = ''): string {
  const sentences = targetPhrases(pool).map((phrase) => `The pool has the ${phrase}.`);
  return [...sentences, note].join(' ');
}

/** Returns the kubeconfig's context, if the output is a page that is made from a cluster. */
export async function contextName(call: Call): Promise<string | undefined> {
  if (call.flags.output !== 'html' || call.flags.filename !== undefined) return undefined;

  const { readContexts } = await import('../cluster/kubeconfig-contexts.js');
  return (await readContexts(call)).current;
}

function pageTitle(title: string, loaded: LoadedPools, context: string | undefined): string {
  const cluster = chooseClusterName(loaded, context);
  return cluster ? `${title}: ${cluster}` : title;
}

/**
 * Names the cluster by its Shoot, or else by the namespace of its machines, which identifies it
 * when there are two kubeconfigs. The kubeconfig's context is the last resort, and also names a
 * page that spans several namespaces.
 */
function chooseClusterName(
  { pools, objects }: LoadedPools,
  context: string | undefined,
): string | undefined {
  const poolNamespaces = new Set(pools.map(({ namespace }) => namespace));
  const machineNamespaces = new Set(
    objects.deployments
      .map(({ metadata }) => metadata?.namespace)
      .filter((namespace) => namespace !== undefined && poolNamespaces.has(namespace)),
  );
  if (machineNamespaces.size > 1) return context;

  const { projectName, shootName } = objects.shootInfo ?? {};
  if (shootName) return projectName ? `${projectName}/${shootName}` : shootName;

  const [namespace] = machineNamespaces;
  return namespace || context;
}
