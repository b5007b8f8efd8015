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
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';

export const exampleFile = (path: string): string =>
  join(
    dirname(
      createRequire(import.meta.url).resolve(
        '@gardener-inplace-examples/custom-controller/package.json',
      ),
    ),
    path,
  );

const names = ['metal-1', 'metal-2', 'metal-3'];
const namespace = 'node-rollout';
const ready = [{ type: 'Ready', status: 'True' }];
/**
 * Only a rollout that hangs takes this long. On a busy machine, each start of the program can take
 * half a minute.
 */
const hangMilliseconds = 480_000;
const merge = (body: object) => ({ type: 'merge', body }) as const;

/** A program that rolls the nodes with the label `pool=metal`. */
export interface Roller {
  readonly name: string;
  readonly file: string;
  readonly target: string;
  readonly prepare: (client: KubeClient) => Promise<void>;
  /** Ends as `TARGET is complete`. */
  readonly status: (client: KubeClient, output: string) => Promise<string | undefined>;
}

/**
 * Creates the pool, and rolls it with examples/custom-controller. The namespace `node-rollout` must
 * exist.
 */
export function rollWithExample(
  administrator: string,
  kubeconfig: string,
  onRestart?: () => void,
): Promise<Check> {
  const example = {
    name: 'the custom controller',
    file: exampleFile('dist/main.js'),
    target: 'v2',
    prepare: createPool,
    status: statusOf,
  };
  return rollWith(example, administrator, kubeconfig, onRestart);
}

/**
 * Rolls three nodes, and kills the program while the second is unavailable. Each node has a pod,
 * and their disruption budget lets one go.
 *
 * @param administrator the kubeconfig that plays the cluster's components
 * @param kubeconfig the program's own
 * @param onRestart called while the program is not running
 */
export async function rollWith(
  roller: Roller,
  administrator: string,
  kubeconfig: string,
  onRestart?: () => void,
): Promise<Check> {
  const complete = `${roller.target} is complete`;
  const client = await createKubeClient({ kubeconfig: administrator, userAgent: 'end-to-end/1' });
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-example-'));
  const env = { ...process.env, KUBECONFIG: join(folder, 'kubeconfig') };
  let output = '';
  const start = (): ChildProcess => {
    const child = spawn(process.execPath, [roller.file], { env });
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        output += text;
      });
    }
    return child;
  };
  let program: ChildProcess | undefined;
  try {
    await writeFile(env.KUBECONFIG, kubeconfig, { mode: 0o600 });
    await roller.prepare(client);
    program = start();
    const problems = new Set<string>();
    const updated: string[] = [];
    let isKilled = false;
    const deadline = Date.now() + hangMilliseconds;
    while (
      (await roller.status(client, output)) !== complete &&
      Date.now() < deadline &&
      program.exitCode === null
    ) {
      const nodes = await listPool(client);
      const pods = (await client.list<Pod>(resources.pods, { namespace })).items;
      const cordoned = nodes.filter(({ spec }) => spec?.unschedulable);
      if (cordoned.length > 1) problems.add('two nodes were cordoned at once');
      if (pods.filter(({ metadata }) => !metadata?.deletionTimestamp).length < 2) {
        problems.add('the disruption budget was exceeded');
      }
      if (
        !isKilled &&
        updated.length === 1 &&
        cordoned.some(({ metadata }) => metadata?.name !== updated[0])
      ) {
        await kill(program);
        onRestart?.();
        program = start();
        isKilled = true;
      }
      for (const node of nodes.filter((each) => decodeNode(each).phase === 'Ready')) {
        const name = node.metadata?.name ?? '';
        if (pods.some(({ spec }) => spec?.nodeName === name)) {
          problems.add(`${name} was marked ready with a pod on it`);
        }
        const next = transitionNode(node, 'update-succeeded', { now: new Date() });
        if (next.ok && (await sendWrites(next.patches, client)).applied) updated.push(name);
      }
      await runPods(client, nodes, pods);
      await sleep(50);
    }
    const isBack = ({ metadata, spec }: Node): boolean =>
      metadata?.annotations?.[marks.reachedTarget] === roller.target && !spec?.unschedulable;
    const status = await roller.status(client, output);
    const allProblems = [
      ...problems,
      ...unless(
        status === complete,
        `the status is "${status}"; the output ends with ${output.slice(-2000)}`,
      ),
      ...unless(updated.toSorted().join() === names.join(), `updated: ${updated.join(', ')}`),
      ...unless((await listPool(client)).every(isBack), 'a node is not back in service'),
      ...unless(isKilled, 'the program was never killed'),
      ...unless(!/forbidden/i.test(output), 'a request was forbidden'),
    ];
    return {
      title: `${roller.name} rolls a pool within its disruption budget, despite a kill -9`,
      problems: allProblems,
    };
  } finally {
    if (program !== undefined) await kill(program);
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
  (await client.get<ConfigMap>(resources.configMaps, { namespace, name: 'rollout' })).data[
    'status'
  ];

async function createPool(client: KubeClient): Promise<void> {
  for (const name of names) {
    await client.create<Node>(resources.nodes, { metadata: { name, labels: { pool: 'metal' } } });
    await client.patch(resources.nodes, { name }, merge({ status: { conditions: ready } }), {
      subresource: 'status',
    });
    await client.patch(resources.nodes, { name }, merge({ spec: { taints: null } }));
  }
  await runPods(client, await listPool(client), []);
  const budget = {
    metadata: { namespace, name: 'store' },
    spec: { minAvailable: 2, selector: { matchLabels: { app: 'store' } } },
  };
  await client.create(resources.podDisruptionBudgets, budget);
  const data = {
    pool: 'metal',
    target: 'v2',
    policy: JSON.stringify({ maxUnavailable: 1, canary: 1, soak: '1s' }),
  };
  await client.create<ConfigMap>(resources.configMaps, {
    metadata: { namespace, name: 'rollout' },
    data,
  });
}

/** Plays the kubelets and a workload that wants one pod on each node. */
async function runPods(
  client: KubeClient,
  nodes: readonly Node[],
  pods: readonly Pod[],
): Promise<void> {
  for (const { metadata, spec } of nodes) {
    const object = { namespace, name: `store-${metadata?.name}` };
    const pod = pods.find((each) => each.metadata?.name === object.name);
    if (pod?.metadata?.deletionTimestamp !== undefined) {
      await client.delete(resources.pods, object, { gracePeriodSeconds: 0 });
    }
    if (pod !== undefined || spec?.unschedulable) continue;
    // The pod has no controller in the cluster, so its node would otherwise wait for it.
    const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' };
    const body = {
      metadata: { ...object, labels: { app: 'store' }, annotations },
      spec: {
        nodeName: metadata?.name,
        serviceAccountName: 'controller',
        containers: [{ name: 'store', image: 'store' }],
      },
    };
    await client.create(resources.pods, body);
    await client.patch(
      resources.pods,
      object,
      merge({ status: { phase: 'Running', conditions: ready } }),
      { subresource: 'status' },
    );
  }
}
