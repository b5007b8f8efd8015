// Helm 4 waits for any object by the rules of kstatus, as Flux does. Here the object is an
// InPlacePool under the real controller.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import { findCondition } from '@gardener-inplace/api/helpers';
import { runInPlacePools, sendWrites } from '@gardener-inplace/controller';
import { type KubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import type { Check, Story } from '../checks/check.js';
import { eventually, happens, unless } from '../checks/eventually.js';
import { checksInCluster, type Cluster } from './in-cluster.js';
import { findHelm } from './conda-forge.js';
import { run } from './real-node/parts/run.js';

const name = 'metal';
const definitions = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  namespaced: false,
};

const template = `apiVersion: inplace.gardener.cloud/v1alpha1
kind: InPlacePool
metadata: { name: ${name} }
spec:
  nodeSelector: {}
  target: {{ .Values.target }}
  upToDate: [ask]
  apply: [update]
  policy: {{ toJson .Values.policy }}
`;

/** The target that the only host runs. An update to `broken` fails. */
interface Host {
  runs: string;
}

async function actAsAgent(client: KubeClient, host: Host): Promise<void> {
  const { items: pools } = await client.list<InPlacePool>(resources.inPlacePools);
  const node = await client.get<Node>(resources.nodes, { name });
  const { phase } = decodeNode(node);
  const { revision } = assignmentOf(node, pools);
  const target = pools[0]?.spec.target ?? '';
  const state = host.runs === target ? 'up-to-date' : 'outdated';
  if (
    revision !== undefined &&
    (hostReportOf(node)?.revision !== revision || hostReportOf(node)?.state !== state)
  ) {
    const annotations = { [marks.hostReport]: JSON.stringify({ revision, state, at: new Date() }) };
    await client.patch(
      resources.nodes,
      { name },
      { type: 'merge', body: { metadata: { annotations } } },
    );
  } else if (phase === 'Ready' || phase === 'Updating') {
    const outcome = target === 'broken' ? 'update-failed' : 'update-succeeded';
    const event = phase === 'Ready' ? 'attempt-started' : outcome;
    const next = transitionNode(node, event, {
      now: new Date(),
      ...(event === 'update-failed' && { message: 'the disk is full' }),
    });
    if (
      next.ok &&
      (await sendWrites(next.patches, client)).applied &&
      phase === 'Ready' &&
      target !== 'broken'
    ) {
      host.runs = target;
    }
  }
}

async function* checks(
  { controlPlane, client }: Cluster,
  helm: string,
  folder: string,
): AsyncIterable<Check> {
  const chart = join(folder, 'chart');
  const kubeconfig = join(folder, 'kubeconfig');
  await mkdir(join(chart, 'templates'), { recursive: true });
  await writeFile(join(chart, 'Chart.yaml'), '{ apiVersion: v2, name: pool, version: 1.0.0 }');
  await writeFile(join(chart, 'templates/pool.yaml'), template);
  await writeFile(kubeconfig, controlPlane.kubeconfig(), { mode: 0o600 });
  await client.create(definitions, inPlacePoolDefinition);
  await client.create<Node>(resources.nodes, {
    metadata: { name },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  await client.patch(
    resources.nodes,
    { name },
    { type: 'merge', body: { spec: { taints: null } } },
  );
  await eventually('the definition is served', () =>
    client.list(resources.inPlacePools).then(() => ({ problems: [] })),
  );

  /** Resolves to `passed`, or to what Helm printed. */
  const deploy = (target: string, policy: object, seconds: number): Promise<string> => {
    const values = [`--set=target=${target}`, `--set-json=policy=${JSON.stringify(policy)}`];
    const args = [
      'upgrade',
      '--install',
      'pool',
      chart,
      '--wait',
      `--timeout=${seconds}s`,
      ...values,
    ];
    return run(helm, args, { HOME: folder, KUBECONFIG: kubeconfig }).then(() => 'passed', String);
  };
  const condition = async (type: string) =>
    findCondition(await client.get<InPlacePool>(resources.inPlacePools, { name }), type);

  const unseen = await deploy('v1', {}, 10);
  yield {
    title: 'a pool that no controller has seen fails the release',
    problems: unless(/metal.*InProgress/.test(unseen), unseen),
  };

  const host: Host = { runs: 'v0' };
  const stopping = new AbortController();
  const agent = async (): Promise<void> => {
    while (!stopping.signal.aborted) await actAsAgent(client, host).then(() => setTimeout(200));
  };
  const running = Promise.all([
    runInPlacePools({ client, namespace: 'default', log: silentLogger }, stopping.signal),
    agent(),
  ]);
  try {
    const updated = `${await deploy('v2', {}, 120)} with ${host.runs}`;
    yield {
      title: 'an upgrade passes once its node is updated',
      problems: unless(updated === 'passed with v2', updated),
    };

    const hour = (later: number): string =>
      `${String((new Date().getUTCHours() + later) % 24).padStart(2, '0')}:00`;
    const closed = { window: { start: hour(6), end: hour(9) } };
    const changed = await deploy('v2', closed, 120);
    yield {
      title: 'an upgrade that changes only the window passes',
      problems: unless(changed === 'passed', changed),
    };
    host.runs = 'v2 before its reboot';
    yield await happens(
      'the host asks for a reboot, which waits',
      async () => (await condition('Complete'))?.reason === 'WindowClosed',
      60,
    );
    const waiting = await deploy('v2', closed, 30);
    yield { title: 'that wait fails no upgrade', problems: unless(waiting === 'passed', waiting) };

    const failed = await deploy('broken', { canary: 1 }, 45);
    const stalled = await condition('Stalled');
    yield {
      title: 'a failed update fails the upgrade',
      figures: stalled?.message ?? '',
      problems: [
        ...unless(/metal.*Failed/.test(failed), failed),
        ...unless(stalled?.status === 'True', JSON.stringify(stalled)),
      ],
    };
  } finally {
    stopping.abort();
    await running;
  }
}

export const helmWait: Story = async function* () {
  const helm = await findHelm();
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-helm-'));
  try {
    yield* checksInCluster({}, (cluster) => checks(cluster, helm, folder));
  } finally {
    await rm(folder, { recursive: true });
  }
};
