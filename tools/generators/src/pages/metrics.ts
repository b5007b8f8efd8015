import { createMetrics } from '@gardener-inplace/kube-runtime';
import { blocks, codeList, page, prose, table } from '../markdown.js';
import type { Generated } from '../output.js';
import { packageSources, type Source } from './package-sources.js';

/**
 * `gauge(name, help, labels)` or `counter(...)`. The programs register these while they run, so
 * they are read from the text.
 */
const registration =
  /(\.?)(gauge|counter|histogram)\(\s*'(gardener_inplace_\w+)',\s*(?:(['"])(.+?)\4)?([^)]*)\)/g;

interface Metric {
  readonly cells: readonly string[];
  /** Registered through the controller's own `gauge`, which adds the label `pool`. */
  readonly isPoolGauge: boolean;
}

const metricsIn = ({ path, text }: Source): Metric[] =>
  [...text.matchAll(registration)].map(([, dot, type = '', name, , help, rest = '']) => {
    if (help === undefined) {
      throw new Error(`packages/${path}: write the help of ${name} as a string in the call`);
    }
    const isPoolGauge = dot === '';
    const labels = [...(isPoolGauge ? ['pool'] : []), ...(rest.match(/\w+/g) ?? [])];
    return { cells: [`\`${name}\``, type, codeList(labels), help], isPoolGauge };
  });

const renderMetricTable = (own: readonly Metric[]): string[] =>
  table(
    ['Metric', 'Type', 'Labels', 'Meaning'],
    own.map(({ cells }) => cells),
  );

function describeReportingPrograms(name: string): string {
  if (/^(controller_runtime_webhook|certwatcher)_/.test(name)) return 'webhook';
  if (/^(controller_runtime|workqueue|leader_election)_/.test(name)) return 'controller';
  return /^(informer|reflector)_/.test(name) ? 'controller, webhook' : 'all';
}

async function standardMetrics(): Promise<string[]> {
  const registry = createMetrics({ program: 'generators', version: '0', withProcess: false });
  // The metrics of a webhook are registered on first use.
  registry.webhook.certificateRead(true);
  const matches = (await registry.text()).matchAll(/^# HELP (\w+) (.+)\n# TYPE \w+ (\w+)/gm);
  const rows = [...matches].map(([, name = '', help = '', type = '']) => [
    `\`${name}\``,
    type,
    describeReportingPrograms(name),
    help,
  ]);
  const ofProcess = [
    '`process_*`, `nodejs_*`',
    'various',
    'all',
    'Memory, CPU and the event loop of Node.js.',
  ];
  return table(['Metric', 'Type', 'Programs', 'Meaning'], [...rows, ofProcess]);
}

const nodeStates = [
  ['`failed`', "The node's update has failed."],
  ['`ill`', 'The node has been [unhealthy](../control/health.md) since its update.'],
  ['`updating`', 'The node is being drained or updated, or has yet to pass its checks.'],
  ['`unavailable`', 'The node is cordoned, not ready or missing, and is not being updated.'],
];

export async function metrics(): Promise<Generated> {
  const own = packageSources().flatMap(metricsIn);
  const lines = blocks(
    ['# Metrics'],
    prose(`This page lists the Prometheus metrics of the controller, the admission webhook and the node agent, for writing your own queries
      and alerts. [Monitor](../monitor.md) shows how to set up scraping, the included alerts and the dashboard.

      The pods serve \`/metrics\` on the port named \`probes\`. The node agent serves metrics only if you set its \`probePort\`. When
      \`kubectl inplace roll\` [runs as a Deployment](../gardener/update-a-manual-pool.md), it serves the controller's metrics, except those
      for leader election and unmanaged MachineDeployments.`),
    ['## Pools and nodes'],
    prose(
      'Only the active replica of the controller reports pools. The series of a pool disappear three minutes after the pool is deleted.',
    ),
    renderMetricTable(own.filter(({ isPoolGauge }) => isPoolGauge)),
    prose(`[States of a pool](plugin.md#states-of-a-pool) explains the \`state\` of a rollout, and [Node phases](state-machine.md) explains \`phase\`.

      A \`reason\` is a [reason code](codes.md#why-a-node-or-pool-waits), such as \`SOAKING\` or \`WINDOW_CLOSED\`. A series with a \`reason\`
      has the value 1, and exists only while that reason applies. A healthy rollout has reasons too, so alert only on
      \`gardener_inplace_rollout_needs_person\` and on failed nodes. \`gardener_inplace_pool_problem\` shows the cause. Do not alert on
      it, because each change of a label would restart the alert's \`for\` time.`),
    ['### States of a node'],
    prose(`\`gardener_inplace_node_reason\` has no series for a node that only waits for its update, or for a pool that is done. Its label
      \`state\` has one of the following values. A pool has at most 100 series for \`updating\` and \`unavailable\`.`),
    table(['State', 'Meaning'], nodeStates),
    ['## Controller and webhook'],
    prose('The webhook reports the metric about its caches. The controller reports the others.'),
    renderMetricTable(own.filter(({ isPoolGauge }) => !isPoolGauge)),
    ['## Standard metrics'],
    prose('Most of these metrics have the same names as in controller-runtime and client-go.'),
    await standardMetrics(),
    ['## Health probes'],
    prose(`The port of the metrics also serves \`/healthz\` and \`/readyz\`. It has no TLS and no authentication. Add \`?verbose\` to the
      path of a probe to see each of its checks. A replica of the controller that is not the leader still reports that it is ready.

      After SIGTERM, the node agent shuts down within 5 seconds, and the other programs within 30 seconds.`),
  );
  return {
    outputs: [page('docs/reference/metrics.md', 'the metrics that the programs register', lines)],
  };
}
