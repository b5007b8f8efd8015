import { setTimeout as sleep } from 'node:timers/promises';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { KubeClient, KubeObject } from '@gardener-inplace/kube-runtime';
import type { Check } from '../check.js';
import { eventually, unless } from '../simulation/eventually.js';
import { type Landscape, workload } from './landscape.js';
import { type PoolState, replicas, secretOf } from './pool/pool.js';

/** Machines that share two cores with others take their time. */
export const limitSeconds = 300;

const workloadName = 'web';

/** What is wrong with a node that is to be as the pool wants it, and at rest. */
export function problemsOf({ metadata, spec, status }: Node, state: PoolState): readonly string[] {
  const { os, kubelet } = state;
  const applied = metadata?.annotations?.[marks.appliedChecksum];
  const { kubeletVersion, osImage } = status?.nodeInfo ?? {};
  const isReady = status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true;
  const left = [marks.candidate, marks.selected, marks.updateResult].filter((mark) => metadata?.labels?.[mark] !== undefined);
  return [
    ...unless(isReady, 'is not ready'),
    ...unless(kubeletVersion === `v${kubelet}`, `runs kubelet ${kubeletVersion}`),
    ...unless(osImage === `Test Linux ${os}`, `runs ${osImage}`),
    ...unless(applied === secretOf(state).metadata?.annotations?.[marks.secretChecksum], 'has not applied the Secret of its pool'),
    ...unless(spec?.unschedulable !== true, 'is cordoned'),
    ...left.map((mark) => `still has ${mark}`),
  ].map((problem) => `${metadata?.name} ${problem}`);
}

/** All nodes are as wanted, and at rest. */
export const nodesCheck = ({ client }: Landscape, title: string, state: PoolState): Promise<Check> => {
  const begin = performance.now();
  return eventually(
    title,
    async () => {
      const { items } = await client.list<Node>(resources.nodes);
      return {
        figures: `${Math.round((performance.now() - begin) / 1_000)} s`,
        problems: [
          ...unless(items.length === replicas, `${items.length} of ${replicas} nodes are there`),
          ...items.flatMap((node) => problemsOf(node, state)),
        ],
      };
    },
    limitSeconds,
  );
};

interface Deployment extends KubeObject {
  readonly status?: { readonly availableReplicas?: number };
}

const available = async (client: KubeClient): Promise<number> => {
  const { status } = await client.get<Deployment>(resources.deployments, { namespace: 'default', name: workloadName });
  return status?.availableReplicas ?? 0;
};

const servedCheck = ({ client }: Landscape, title: string): Promise<Check> =>
  eventually(
    title,
    async () => {
      const count = await available(client);
      return { problems: unless(count === replicas, `${count} of ${replicas} pods run`) };
    },
    limitSeconds,
  );

/** The fewest pods that were available at any time while something else went on. */
async function fewestDuring(client: KubeClient, work: Promise<unknown>): Promise<number> {
  let isOver = false;
  void work.finally(() => (isOver = true)).catch(() => undefined);
  let fewest = replicas;
  while (!isOver) {
    fewest = Math.min(fewest, await available(client));
    await sleep(200);
  }
  return fewest;
}

const podNames = async (client: KubeClient): Promise<readonly string[]> =>
  (await client.list<KubeObject>(resources.pods, { namespace: 'default' })).items.map(({ metadata }) => metadata?.name ?? '');

/** Machines become nodes. */
export async function* birthChecks(landscape: Landscape, state: PoolState): AsyncIterable<Check> {
  yield await nodesCheck(landscape, 'birth: our agent installs a kubelet on each machine, and it joins', state);
  const [deployment, budget] = workload(workloadName, replicas);
  await landscape.client.create(resources.deployments, deployment);
  await landscape.client.create(resources.podDisruptionBudgets, budget);
  yield await servedCheck(landscape, 'birth: pods run');
}

/** Another operating system and another kubelet, node by node, with a drain and a reboot of each. */
export async function* updateChecks(landscape: Landscape, state: PoolState): AsyncIterable<Check> {
  const { client, machines } = landscape;
  const before = new Map((await client.list<Node>(resources.nodes)).items.map((node) => [node.metadata?.name, bootOf(node)]));
  const pods = await podNames(client);
  await landscape.update(state);
  const reached = nodesCheck(landscape, `update: both nodes reach operating system ${state.os} and kubelet ${state.kubelet}`, state);
  const fewest = await fewestDuring(client, reached);
  yield await reached;
  const stayed = (await podNames(client)).filter((name) => pods.includes(name));
  yield {
    title: 'update: the drains moved every pod, and kept the disruption budget',
    figures: `at least ${fewest} of ${replicas} pods were available`,
    problems: [
      ...unless(fewest >= replicas - 1, `only ${fewest} of ${replicas} pods were available`),
      ...stayed.map((name) => `${name} is still there`),
    ],
  };
  const nodes = (await client.list<Node>(resources.nodes)).items;
  yield {
    title: 'update: each machine rebooted once',
    figures: [...machines].map(([name, machine]) => `${name} booted ${machine.boots()} times`).join(', '),
    problems: [
      ...[...machines].flatMap(([name, machine]) => unless(machine.boots() === 2, `${name} booted ${machine.boots()} times`)),
      ...nodes.flatMap((node) => unless(bootOf(node) !== before.get(node.metadata?.name), `${node.metadata?.name} reports its old boot`)),
    ],
  };
  yield await servedCheck(landscape, 'update: all pods run again');
}

const bootOf = ({ status }: Node): string | undefined => status?.nodeInfo?.bootID;
