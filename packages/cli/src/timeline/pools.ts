import { decodeNode } from '@gardener-inplace/node-state';
import type { PoolPolicy, Timeline } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import type { Block } from '../output/block.js';
import { blocksHtml } from '../output/html.js';
import { reportPools, targetPhrases } from '../output/pool-report.js';
import type { LoadedPools } from '../pools/find-pool.js';
import type { SimulatedPool } from '../pools/forecasts.js';
import type { ReportedPool } from '../pools/pool.js';
import { timelinePage } from './page.js';

/** The page of `status`. An empty policy means that the user gave none. */
export function historyPage(
  loaded: LoadedPools,
  policy: PoolPolicy,
  now: string,
  reported: readonly ReportedPool[],
  details: readonly Block[],
  context: string | undefined,
): string {
  const { pools } = loaded;
  const timelines = pools.map((pool, index): Timeline => {
    const history = pool.history(policy, now);
    const report = reported[index]?.report;
    const sentences = new Map(
      report?.nodes.map(({ node, missingNode = node, detail }) => [missingNode, detail]),
    );
    // The report has the same sentences as the history, with commands.
    const nodes = history.nodes.map((node) => {
      const note = node.note && (sentences.get(node.name) ?? node.note);
      return { ...node, note, failure: node.failure === node.note ? note : node.failure };
    });
    return {
      ...history,
      nodes,
      note: withTarget(reported[index], history.note),
      versions: report?.versions,
      pool: formatPoolTitle(pool.name, pool.namespace, pools),
    };
  });
  return timelinePage(pageTitle('Rollout so far', loaded, context), timelines, blocksHtml(details));
}

/** The page of `simulate`. */
export function forecastPage(
  pools: readonly SimulatedPool[],
  loaded: LoadedPools,
  details: readonly Block[],
  context: string | undefined,
): string {
  const reported =
    pools[0] === undefined ? [] : reportPools({ flags: {} }, loaded, {}, pools[0].rollout.now);
  const messages = new Map(
    loaded.objects.nodes.map((node) => [
      node.metadata?.name,
      decodeNode(node).marks.failureMessage,
    ]),
  );
  const timelines = pools.map(({ pool, namespace, policy, rollout }, index): Timeline => ({
    ...rollout,
    pool: formatPoolTitle(pool, namespace, pools),
    versions: reported[index]?.report.versions,
    timeZone: policy.timeZone,
    note: withTarget(
      reported[index],
      `Assumes ${Number(rollout.minutesPerNode.toFixed(2))} min per node. The share of the drain is an estimate.`,
    ),
    nodes: rollout.nodes.map(({ outcome, reason, ...node }) => {
      if (outcome !== 'failed') {
        return { ...node, note: outcome === 'done' ? 'up to date' : reason };
      }
      return {
        ...node,
        failure: messages.get(node.name) ?? reason,
        phases: [{ phase: 'Failed', from: rollout.now, to: rollout.endsAt ?? rollout.now }],
      };
    }),
  }));
  return timelinePage(
    pageTitle('Expected rollout', loaded, context),
    timelines,
    blocksHtml(details),
  );
}

const withTarget = (pool: ReportedPool | undefined, note = ''): string =>
  [...targetPhrases(pool).map((phrase) => `The pool has the ${phrase}.`), note].join(' ');

/**
 * The kubeconfig's context, if a page is made from a cluster. With two kubeconfigs, the machines'
 * namespace names the cluster.
 */
export async function contextName(call: Call): Promise<string | undefined> {
  if (call.flags.output !== 'html' || call.flags.filename !== undefined) return undefined;
  const { kubeconfigContexts } = await import('../cluster/context-namespace.js');
  return (await kubeconfigContexts(call)).current;
}

/**
 * Names the cluster by its Shoot, by the namespace of its machines, or by the kubeconfig's context.
 */
function pageTitle(
  title: string,
  { pools, objects: { shootInfo, deployments } }: LoadedPools,
  context: string | undefined,
): string {
  const { projectName, shootName } = shootInfo ?? {};
  const shown = new Set(pools.map(({ namespace }) => namespace));
  const namespaces = new Set(
    deployments
      .flatMap(({ metadata }) => metadata?.namespace ?? [])
      .filter((each) => shown.has(each)),
  );
  const shoot = shootName && [projectName, shootName].filter(Boolean).join('/');
  const cluster = namespaces.size > 1 ? context : shoot || [...namespaces][0] || context;
  return cluster ? `${title}: ${cluster}` : title;
}

const formatPoolTitle = (
  name: string,
  namespace: string,
  all: readonly { readonly namespace: string }[],
): string =>
  namespace && all.some((other) => other.namespace && other.namespace !== namespace)
    ? `${namespace}/${name}`
    : name;
