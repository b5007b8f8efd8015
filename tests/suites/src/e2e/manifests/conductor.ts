import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { programOf } from '@gardener-inplace-tests/cluster';
import type { ControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { createKubeClient, type KubeClient } from '@gardener-inplace/kube-runtime';
import { parse, stringify } from 'yaml';
import type { Check } from '../../checks/check.js';
import { run } from '../real-node/parts/run.js';
import { eventually, unless } from '../../checks/eventually.js';
import { cordonCheck, evictionCheck } from './conductor-drain.js';
import { type Installer, namespace } from './install.js';

const pools = ['gpu', 'storage'];
const protection = 'inplace.gardener.cloud/canary-protection';

const labels = (value: object): object => ({ metadata: { labels: value } });
const annotations = (value: object): object => ({ metadata: { annotations: value } });
const selection = labels({ [marks.selected]: 'true' });
const closing = {
  key: marks.closed,
  value: 'inplace-conductor-gpu',
  effect: 'NoSchedule',
} as const;
const dedicated = { key: 'dedicated', effect: 'NoSchedule' } as const;
const taints = (...value: readonly object[]): object => ({ spec: { taints: value } });
const job = {
  metadata: {
    namespace: 'default',
    name: 'training',
    annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' },
  },
  spec: {
    nodeName: 'gpu-2',
    restartPolicy: 'Never',
    containers: [{ name: 'main', image: 'registry.example/training:1' }],
  },
};
const ready = { type: 'Ready', status: 'True' } as const;
const owner = { apiVersion: 'v1', kind: 'Namespace', name: 'default', uid: '1' };

/** Node, patch, and the words with which the conductor of `gpu` is refused. */
const refusals: readonly (readonly [string, object, string])[] = [
  ['storage-1', selection, 'only nodes of pool gpu'],
  ['storage-1', labels({ [marks.pool]: 'gpu' }), 'only nodes of pool gpu'],
  ['bare', selection, 'only nodes of pool gpu'],
  ['gpu-1', labels({ [marks.pool]: 'storage' }), 'only the labels'],
  ['gpu-1', labels({ [marks.candidate]: null }), 'only the labels'],
  ['gpu-1', labels({ [marks.selected]: 'true', team: '' }), 'only the labels'],
  ['gpu-1', { metadata: { labels: null } }, 'only the labels'],
  ['gpu-1', annotations({ [marks.selected]: 'true' }), 'only the annotations'],
  [
    'gpu-1',
    annotations({ [marks.autoscalerScaleDownDisabledByUs]: 'true' }),
    'only the annotations',
  ],
  ['gpu-2', annotations({ note: 'changed' }), 'only the annotations'],
  ['gpu-2', { metadata: { annotations: null } }, 'only the annotations'],
  ['gpu-1', { spec: { unschedulable: true } }, 'cordon only candidates'],
  ['gpu-1', { spec: { taints: [{ key: 'team', effect: 'NoExecute' }] } }, 'not change spec'],
  ['gpu-2', { spec: { taints: null } }, 'not change spec'],
  ['gpu-1', taints({ ...closing, effect: 'NoExecute' }), 'not change spec'],
  ['gpu-1', taints({ ...closing, value: 'inplace-conductor-storage' }), 'not change spec'],
  ['gpu-1', { spec: { taints: [closing], providerID: 'other' } }, 'not change spec'],
  ['gpu-2', taints(closing), 'not change spec'],
  ['storage-1', taints(closing), 'only nodes of pool gpu'],
  ['left', { ...taints(), ...selection }, 'only nodes of pool gpu'],
  ['left', taints(dedicated), 'not change spec'],
  ['gpu-1', { metadata: { finalizers: ['example.com/keep'] } }, 'not change metadata.finalizers'],
  ['gpu-2', { metadata: { finalizers: null } }, 'not change metadata.finalizers'],
  ['gpu-1', { metadata: { ownerReferences: [owner] } }, 'not change metadata.ownerReferences'],
  ['gpu-1', { metadata: { generateName: 'other-' } }, 'not change metadata.generateName'],
];

const ownMarks = [
  selection,
  annotations({ [marks.autoscalerScaleDownDisabled]: 'true', [protection]: '' }),
  annotations({ [marks.autoscalerPrevious]: 'false' }),
  annotations({ [marks.stagingRequest]: '{}' }),
];

/** The answer to a patch that is not stored: `allowed`, or the error. */
const answerTo = (client: KubeClient, name: string, body: object): Promise<string> =>
  client
    .patch(resources.nodes, { name }, { type: 'merge', body }, { dryRun: true })
    .then(() => 'allowed', String);

async function refused(
  client: KubeClient,
  name: string,
  patches: readonly object[],
): Promise<readonly string[]> {
  const answers = await Promise.all(patches.map((body) => answerTo(client, name, body)));
  return answers.filter((answer) => answer !== 'allowed');
}

const connect = (kubeconfig: string): Promise<KubeClient> =>
  createKubeClient({ kubeconfig, userAgent: 'end-to-end/1' });

interface Account {
  readonly name: string;
  readonly namespace: string;
  /** Default: the address of the control plane. */
  readonly server?: string | undefined;
}

export async function accountKubeconfig(
  controlPlane: ControlPlane,
  { kubectl }: Installer,
  account: Account,
): Promise<string> {
  const token = (await kubectl(`create token ${account.name} -n ${account.namespace}`)).trim();
  const text = controlPlane
    .kubeconfig()
    .replace(controlPlane.url, account.server ?? controlPlane.url);
  const config = parse(text) as { readonly users: readonly { readonly name: string }[] };
  return stringify({
    ...config,
    users: config.users.map(({ name }) => ({ name, user: { token } })),
  });
}

/**
 * The command line that rolls a pool with the service account and the policy of its installed
 * conductor.
 */
export async function rollArguments(
  controlPlane: ControlPlane,
  installer: Installer,
  folder: string,
  { pool, ...account }: Omit<Account, 'name'> & { readonly pool: string },
): Promise<readonly string[]> {
  const name = `inplace-conductor-${pool}`;
  const kubeconfig = join(folder, `${pool}.kubeconfig`);
  const policy = join(folder, `${pool}.yaml`);
  await writeFile(
    kubeconfig,
    await accountKubeconfig(controlPlane, installer, { ...account, name }),
    { mode: 0o600 },
  );
  await writeFile(
    policy,
    await installer.kubectl(
      `get configmap ${name} -n ${account.namespace} -o jsonpath={.data.config\\.yaml}`,
    ),
  );
  return ['roll', pool, '--yes', '--probe-port=0', '--policy', policy, '--kubeconfig', kubeconfig];
}

/** What machine-controller-manager leaves on a node that it has updated. */
export async function finishUpdate(client: KubeClient, name: string): Promise<void> {
  const success = {
    type: marks.inPlaceCondition,
    status: 'True',
    reason: 'UpdateSuccessful',
    lastTransitionTime: new Date(),
  };
  const status = { conditions: [ready, success] };
  await client.patch(
    resources.nodes,
    { name },
    { type: 'merge', body: { status } },
    { subresource: 'status' },
  );
  const body = {
    ...labels({ [marks.selected]: null, [marks.candidate]: null }),
    spec: { unschedulable: null },
  };
  await client.patch(resources.nodes, { name }, { type: 'merge', body });
}

/**
 * Installs two conductors side by side, and runs them with the tokens of their service accounts.
 */
export async function* conductorChecks(
  controlPlane: ControlPlane,
  installer: Installer,
  folder: string,
): AsyncIterable<Check> {
  const { kubectl, apply } = installer;
  const kubeconfigOf = (name: string, from = namespace): Promise<string> =>
    accountKubeconfig(controlPlane, installer, { name, namespace: from });
  const administrator = await connect(controlPlane.kubeconfig());
  for (const node of nodes()) {
    const { metadata } = await administrator.create(resources.nodes, node);
    // The server taints a new node as not ready, and no controller is there to undo that.
    await administrator.patch(
      resources.nodes,
      { name: metadata?.name ?? '' },
      { type: 'merge', body: taints(...(node.spec?.taints ?? [])) },
    );
  }
  for (const pool of pools) {
    await apply(
      `conductor --image registry.example/inplace:1 -n ${namespace} --pools ${pool} --canary 1 --soak 2s`,
    );
  }
  const conductor = await connect(await kubeconfigOf('inplace-conductor-gpu'));

  // A new policy takes a moment to become active.
  yield await eventually(
    'conductor: it may write its own marks on nodes of its pool, and nothing else',
    async () => {
      const problems = [
        ...(await refused(conductor, 'gpu-1', [...ownMarks, taints(closing)])),
        ...(await refused(conductor, 'gpu-2', [...ownMarks, taints(dedicated, closing)])),
        ...(await refused(conductor, 'left', [{ spec: { taints: null } }])),
      ];
      for (const [name, body, words] of refusals) {
        const answer = await answerTo(conductor, name, body);
        problems.push(
          ...unless(answer.includes(words), `${name} ${JSON.stringify(body)}: ${answer}`),
        );
      }
      return { problems, figures: `${refusals.length} patches refused` };
    },
  );
  yield await cordonCheck(administrator, conductor);
  yield await evictionCheck(administrator, conductor);

  await kubectl('create serviceaccount inplace-conductor-gpu -n default');
  await kubectl(
    'create clusterrolebinding namesake --clusterrole=inplace-conductor-gpu --serviceaccount=default:inplace-conductor-gpu',
  );
  const kubelet = await connect(
    await controlPlane.kubeconfigFor({ user: 'system:node:gpu-1', groups: ['system:nodes'] }),
  );
  const others = [
    administrator,
    await connect(await kubeconfigOf('gardener-inplace-controller')),
    await connect(await kubeconfigOf('inplace-conductor-gpu', 'default')),
  ];
  yield await eventually('conductor: its policy affects no kubelet and no other user', async () => {
    const heartbeat = { status: { conditions: [{ ...ready, reason: 'KubeletReady' }] } };
    await kubelet.patch(
      resources.nodes,
      { name: 'gpu-1' },
      { type: 'merge', body: heartbeat },
      { subresource: 'status', dryRun: true },
    );
    const own = [
      labels({ 'kubernetes.io/os': 'linux' }),
      annotations({ note: 'new' }),
      { spec: { unschedulable: true } },
    ];
    const problems = [...(await refused(kubelet, 'gpu-1', own))];
    for (const client of others) {
      for (const [name, body] of refusals) problems.push(...(await refused(client, name, [body])));
    }
    return { problems };
  });

  const roll = async (pool: string): Promise<string> => {
    const words = await rollArguments(controlPlane, installer, folder, { pool, namespace });
    return run('timeout', ['90', process.execPath, programOf('cli'), ...words]);
  };
  await administrator.create(resources.pods, job);
  yield await rolloutCheck(administrator, Promise.allSettled(pools.map(roll)));
  yield await eventually(
    'conductor: it records Events about nodes and about the rollout',
    async () => {
      const events = await kubectl(
        'get events -A --no-headers -o custom-columns=ON:.involvedObject.name,REASON:.reason',
      );
      const wanted = [
        'gpu-1 +NodesSelected',
        'gpu-1 +NodeReleased',
        'conductor-gpu +RolloutStarted',
        'conductor-gpu +RolloutCompleted',
      ];
      return {
        problems: wanted.flatMap((line) =>
          unless(new RegExp(line).test(events), `no Event matches ${line}`),
        ),
      };
    },
  );
}

function nodes(): readonly Node[] {
  const status = { conditions: [ready] };
  const candidates = pools.flatMap((pool): readonly Node[] => {
    const labels = { [marks.pool]: pool, [marks.candidate]: 'true' };
    const metadata = {
      name: `${pool}-2`,
      labels,
      annotations: { note: 'kept' },
      finalizers: ['example.com/keep'],
    };
    return [
      { metadata: { name: `${pool}-1`, labels }, status },
      { metadata, spec: { taints: [dedicated] }, status },
    ];
  });
  const cordoned = {
    metadata: { name: 'left-cordoned', annotations: { [marks.cordonOwner]: closing.value } },
    spec: { unschedulable: true, taints: [closing] },
    status,
  };
  return [
    ...candidates,
    cordoned,
    { metadata: { name: 'bare' }, status },
    { metadata: { name: 'left' }, spec: { taints: [closing] }, status },
  ];
}

/**
 * Plays machine-controller-manager, which updates each selected node, until the conductors have
 * ended.
 */
async function rolloutCheck(
  client: KubeClient,
  rolling: Promise<readonly PromiseSettledResult<string>[]>,
): Promise<Check> {
  const list = async (): Promise<readonly Node[]> =>
    (await client.list<Node>(resources.nodes)).items;
  const namesOf = (
    among: readonly Node[],
    map: 'labels' | 'annotations',
    key: string,
  ): readonly string[] =>
    among.flatMap(({ metadata }) =>
      metadata?.[map]?.[key] === undefined ? [] : (metadata.name ?? []),
    );
  const canaries = new Set<string>();
  const isClosed = ({ spec }: Node): boolean =>
    spec?.taints?.some(({ key }) => key === marks.closed) === true;
  const undrained = new Set<string>();
  const isOpen = ({ spec }: Node): boolean => spec?.unschedulable !== true;
  let hasJob = true;
  while ((await Promise.race([rolling, sleep(100)])) === undefined) {
    const currentNodes = await list();
    for (const name of namesOf(currentNodes, 'annotations', protection)) canaries.add(name);
    for (const name of namesOf(currentNodes.filter(isOpen), 'labels', marks.selected)) {
      undrained.add(name);
    }
    if (
      hasJob &&
      currentNodes.some((node) => node.metadata?.name === job.spec.nodeName && isClosed(node))
    ) {
      await client.delete(
        resources.pods,
        { namespace: 'default', name: job.metadata.name },
        { gracePeriodSeconds: 0 },
      );
      hasJob = false;
    }
    for (const name of namesOf(currentNodes, 'labels', marks.selected)) {
      await finishUpdate(client, name);
    }
  }
  const finalNodes = await list();
  const problems = [
    ...(await rolling).flatMap((result) =>
      result.status === 'rejected' ? String(result.reason).split('\n') : [],
    ),
    ...namesOf(finalNodes, 'labels', marks.candidate).map((name) => `${name} was not updated`),
    ...namesOf(finalNodes, 'annotations', marks.autoscalerScaleDownDisabled).map(
      (name) => `${name} is still protected`,
    ),
    ...[...undrained].map((name) => `${name} was selected without a cordon`),
    ...[marks.cordonOwner, marks.drain].flatMap((mark) =>
      namesOf(finalNodes, 'annotations', mark).map((name) => `${name} still has ${mark}`),
    ),
    ...unless(finalNodes.every(isOpen), 'a node is still cordoned'),
    ...unless(!finalNodes.some(isClosed), 'a node is still closed'),
    ...unless(canaries.size === pools.length, `protected canaries: ${[...canaries].join(', ')}`),
  ];
  return {
    title: 'conductor: two of them roll their pools side by side, with canaries and a job',
    problems,
  };
}
