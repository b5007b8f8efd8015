import { marks, type Node, resources } from '@gardener-inplace/api';
import { type KubeObject, silentLogger } from '@gardener-inplace/kube-runtime';
import { startMachineProvider } from '@gardener-inplace/simulation';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import type { StoryContext } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { deploymentOf, inlineFile, namespace, poolName } from '../real-node/pool/pool.js';
import { same } from '../real-node/stage.js';
import { grantAgents } from '../rights.js';
import { nodeName, type Stage } from './stage.js';

const secretName = `gardener-node-agent-${poolName}`;

/** The system's version is that of its kernel. */
const secretOf = (kernel: string, kubelet: string) =>
  nodeAgentSecretOf({
    apiVersion: 'extensions.gardener.cloud/v1alpha1',
    kind: 'OperatingSystemConfig',
    metadata: { name: secretName },
    spec: {
      type: 'debian',
      purpose: 'reconcile',
      files: [
        inlineFile(
          '/var/lib/kubelet/config/kubelet',
          '{ apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration }',
        ),
      ],
      inPlaceUpdates: { operatingSystemVersion: kernel.split('+')[0]!, kubelet },
    },
    status: {
      inPlaceUpdates: {
        osUpdate: {
          command: '/bin/sh',
          args: ['-ec', 'unpack-kernel "$0"; try-kernel "$0"; systemctl reboot', kernel],
        },
      },
    },
  });

/** A MachineDeployment of one machine, whose operating system is updated. */
export async function gardenerMode(stage: Stage, { undo }: StoryContext): Promise<void> {
  const { client, check, kernels, machine } = stage;
  let generation = 0;
  const publish = async (kernel: string): Promise<void> => {
    const secret = secretOf(kernel, stage.kubeletVersion);
    generation += 1;
    const metadata = { name: `${poolName}-${generation}`, namespace };
    await client.create(resources.machineClasses, {
      metadata,
      provider: 'test',
      providerSpec: {},
    } as KubeObject);
    for (const [resource, object] of [
      [resources.secrets, secret],
      [resources.machineDeployments, deploymentOf(metadata.name, 1)],
    ] as const) {
      const key = {
        namespace: object.metadata?.namespace ?? '',
        name: object.metadata?.name ?? '',
      };
      await (generation === 1
        ? client.create<KubeObject>(resource, object)
        : client.patch(resource, key, { type: 'merge', body: object }));
    }
  };
  const runs = async (kernel: string): Promise<readonly string[]> => {
    const { annotations = {}, labels = {} } = (await stage.node()).metadata ?? {};
    const wanted = secretOf(kernel, stage.kubeletVersion).metadata?.annotations?.[
      marks.secretChecksum
    ];
    return [
      ...(await stage.differences(kernel)),
      ...same('applied config', annotations[marks.appliedChecksum], wanted),
      ...same('result', labels[marks.updateResult], undefined),
    ];
  };

  await client.create(resources.namespaces, { metadata: { name: namespace } });
  await grantAgents(client, [poolName]);
  const labels = { [marks.pool]: poolName, [marks.nodeAgentSecretName]: secretName };
  const kubeconfig = await stage.kubeconfigFor(
    `gardener.cloud:node-agent:machine:${nodeName}`,
    'gardener.cloud:node-agents',
  );
  await publish(kernels.old);
  await stage.startController({ namespace });
  const stopping = new AbortController();
  await undo.add(() => stopping.abort());
  const ordered = new Promise<Node>((resolve) => {
    const server = {
      node: { metadata: { name: nodeName, labels } },
      boot: async (node: Node) => resolve(node),
      release: async () => undefined,
    };
    startMachineProvider(
      { control: client, target: client, namespace, inventory: [server], log: silentLogger },
      stopping.signal,
    );
  });
  await stage.boot(
    { nodeName, secretName, kubeconfig: '/etc/kubernetes/agent.conf' },
    (await ordered).metadata?.labels ?? {},
    {
      'etc/kubernetes/agent.conf': kubeconfig,
    },
  );
  await check('the kubelet is Ready, and the agent has applied its config', () =>
    runs(kernels.old),
  );

  await machine().run('touch /etc/broken');
  await publish(kernels.new);
  await check('a kernel panics, GRUB falls back, and the update has failed', async () => {
    const reason =
      (await stage.node()).metadata?.annotations?.[marks.updateFailedReason] ?? 'no failure';
    return [
      ...unless(machine().console().includes('Kernel panic'), 'no panic'),
      ...unless(reason.includes('OS_ROLLED_BACK'), reason),
      ...(await stage.differences(kernels.old, true)),
    ];
  });

  await machine().run('rm /etc/broken');
  await stage.inplace('retry', nodeName, '--yes', `--namespace=${namespace}`);
  await check('after a retry, the good kernel runs', () => runs(kernels.new));

  await stage.cutDuringUnpacking(() => publish(kernels.old));
  await check('an update ends although the power was cut', () => runs(kernels.old));
  await check('the command ran once for each attempt, and again after the cut', async () =>
    same(
      'runs',
      await machine().run('xargs </var/lib/runs'),
      [kernels.new, kernels.new, kernels.old, kernels.old].join(' '),
    ),
  );
}
