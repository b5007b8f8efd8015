import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { sendWrites } from '@gardener-inplace/controller';
import { createKubeClient, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/state-machine';
import type { Check } from '../check.js';
import { unless } from '../simulation/eventually.js';

export const exampleFile = (path: string): string =>
  join(dirname(createRequire(import.meta.url).resolve('@gardener-inplace-examples/custom-controller/package.json')), path);

const names = ['metal-1', 'metal-2', 'metal-3'];
const namespace = 'node-rollout';
const ready = [{ type: 'Ready', status: 'True' }];
const merge = (body: object) => ({ type: 'merge', body }) as const;

/**
 * Rolls three nodes with examples/custom-controller, and kills it while the second is away. Each node has a pod, and their disruption
 * budget lets one go. The namespace `node-rollout` must exist.
 *
 * @param administrator the kubeconfig that plays the cluster's components
 * @param kubeconfig the example's own
 * @param onRestart called while the example is not running
 */
export async function rollWithExample(administrator: string, kubeconfig: string, onRestart?: () => void): Promise<Check> {
  const client = await createKubeClient({ kubeconfig: administrator, userAgent: 'end-to-end/1' });
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-example-'));
  const env = { ...process.env, KUBECONFIG: join(folder, 'kubeconfig') };
  let output = '';
  const start = (): ChildProcess => {
    const child = spawn(process.execPath, [exampleFile('dist/main.js')], { env });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
    return child;
  };
  let example: ChildProcess | undefined;
  try {
    await writeFile(env.KUBECONFIG, kubeconfig, { mode: 0o600 });
    await createPool(client);
    example = start();
    const problems = new Set<string>();
    const updated: string[] = [];
    let isKilled = false;
    const deadline = Date.now() + 120_000;
    while ((await statusOf(client)) !== 'v2 is complete' && Date.now() < deadline && example.exitCode === null) {
      const nodes = await listPool(client);
      const pods = (await client.list<Pod>(resources.pods, { namespace })).items;
      const away = nodes.filter(({ spec }) => spec?.unschedulable);
      if (away.length > 1) problems.add('two nodes were cordoned at once');
      if (pods.filter(({ metadata }) => !metadata?.deletionTimestamp).length < 2) problems.add('the disruption budget was exceeded');
      if (!isKilled && updated.length === 1 && away.some(({ metadata }) => metadata?.name !== updated[0])) {
        await kill(example);
        onRestart?.();
        [example, isKilled] = [start(), true];
      }
      for (const node of nodes.filter((each) => decodeNode(each).phase === 'Ready')) {
        const name = node.metadata?.name ?? '';
        if (pods.some(({ spec }) => spec?.nodeName === name)) problems.add(`${name} was marked ready with a pod on it`);
        const next = transitionNode(node, 'update-succeeded', { now: new Date() });
        if (next.ok && (await sendWrites(next.patches, client)).applied) updated.push(name);
      }
      await runPods(client, nodes, pods);
      await sleep(50);
    }
    const isBack = ({ metadata, spec }: Node): boolean => metadata?.annotations?.[marks.reachedTarget] === 'v2' && !spec?.unschedulable;
    const status = await statusOf(client);
    const found = [
      ...problems,
      ...unless(status === 'v2 is complete', `the status is "${status}"; the output ends with ${output.slice(-2000)}`),
      ...unless(updated.toSorted().join() === names.join(), `updated: ${updated.join(', ')}`),
      ...unless((await listPool(client)).every(isBack), 'a node is not back in service'),
      ...unless(isKilled, 'the example was never killed'),
      ...unless(!/forbidden/i.test(output), 'a request was forbidden'),
    ];
    return { title: 'the custom controller rolls a pool within its disruption budget, despite a kill -9', problems: found };
  } finally {
    if (example !== undefined) await kill(example);
    await client.close();
    await rm(folder, { recursive: true });
  }
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

const listPool = async (client: KubeClient): Promise<readonly Node[]> =>
  (await client.list<Node>(resources.nodes, { labelSelector: 'pool=metal' })).items;

type ConfigMap = KubeObject & { readonly data: Readonly<Record<string, string>> };

const statusOf = async (client: KubeClient): Promise<string | undefined> =>
  (await client.get<ConfigMap>(resources.configMaps, { namespace, name: 'rollout' })).data['status'];

async function createPool(client: KubeClient): Promise<void> {
  for (const name of names) {
    await client.create<Node>(resources.nodes, { metadata: { name, labels: { pool: 'metal' } } });
    await client.patch(resources.nodes, { name }, merge({ status: { conditions: ready } }), { subresource: 'status' });
    await client.patch(resources.nodes, { name }, merge({ spec: { taints: null } }));
  }
  await runPods(client, await listPool(client), []);
  const budget = { metadata: { namespace, name: 'store' }, spec: { minAvailable: 2, selector: { matchLabels: { app: 'store' } } } };
  await client.create(resources.podDisruptionBudgets, budget);
  const data = { pool: 'metal', target: 'v2', policy: JSON.stringify({ maxUnavailable: 1, canary: 1 }) };
  await client.create<ConfigMap>(resources.configMaps, { metadata: { namespace, name: 'rollout' }, data });
}

/** Plays the kubelets and a workload that wants one pod on each node. */
async function runPods(client: KubeClient, nodes: readonly Node[], pods: readonly Pod[]): Promise<void> {
  for (const { metadata, spec } of nodes) {
    const object = { namespace, name: `store-${metadata?.name}` };
    const pod = pods.find((each) => each.metadata?.name === object.name);
    if (pod?.metadata?.deletionTimestamp !== undefined) await client.delete(resources.pods, object, { gracePeriodSeconds: 0 });
    if (pod !== undefined || spec?.unschedulable) continue;
    const body = {
      metadata: { ...object, labels: { app: 'store' } },
      spec: { nodeName: metadata?.name, serviceAccountName: 'controller', containers: [{ name: 'store', image: 'store' }] },
    };
    await client.create(resources.pods, body);
    await client.patch(resources.pods, object, merge({ status: { phase: 'Running', conditions: ready } }), { subresource: 'status' });
  }
}
