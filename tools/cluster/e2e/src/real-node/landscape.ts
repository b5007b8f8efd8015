import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type MachineDeployment, marks, type Node, resources } from '@gardener-inplace/api';
import { type ControlPlane, startControlPlane } from '@gardener-inplace-tools/control-plane';
import { programOf } from '@gardener-inplace-examples/quickstart';
import { createKubeClient, createLogger, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import { type Server, startCertificateApprover, startMachineProvider } from '@gardener-inplace/simulation';
import { stringify } from 'yaml';
import { bind, grantAgents, grantController } from '../rights.js';
import { installDefinitions } from '../simulation/rollout/definitions.js';
import type { Orders } from './apart.js';
import { type Machine, startMachine } from './machines/machine.js';
import { imageRegistry, startRegistry } from './machines/registry.js';
import { agentUnit, diskOf } from './pool/disk.js';
import { deploymentOf, namespace, type PoolState, poolName, replicas, secretName, secretOf } from './pool/pool.js';

/** A pool of real nodes under the real controller. */
export interface Landscape {
  readonly controlPlane: ControlPlane;
  readonly client: KubeClient;
  /** Machines by the names of their nodes, once they were booted. */
  readonly machines: ReadonlyMap<string, Machine>;
  /** Changes what the nodes are to be, as gardenlet does: first the Secret that agents follow, then the pool's template. */
  update(state: PoolState): Promise<void>;
  /** The latest lines of the programs' logs. */
  lastWords(): Promise<readonly string[]>;
}

/** Where machines see the image archive. */
export const imageArchivePath = '/opt/image.tar';

const repository = fileURLToPath(new URL('../../../../../', import.meta.url));

/** An image whose processes end when they are asked to. As the first one of a container, a shell ignores signals without a trap. */
const waiting = "trap 'exit 0' TERM INT; sleep 2147483647 & wait";

/** Starts everything but the nodes' own programs. Nothing is ever stopped: it all ends with this process. */
export async function startLandscape({ folder, groups, root, kubelets, imageArchive }: Orders, first: PoolState): Promise<Landscape> {
  const busybox = { files: { 'bin/busybox': join(root, 'bin/busybox') }, links: { 'bin/sh': 'busybox', 'bin/sleep': 'busybox' } };
  const images = Object.values(kubelets).map(({ version, file }) => [`kubelet:${version}`, { files: { kubelet: file } }] as const);
  await startRegistry({ 'busybox:1': { ...busybox, command: ['sh', '-c', waiting] }, ...Object.fromEntries(images) }, folder);
  // There is no kube-proxy, so the API server calls a webhook's pods directly.
  const apiServerFlags = ['--enable-aggregator-routing'];
  const controlPlane = await startControlPlane({ controllers: ['*'], scheduler: {}, serviceAccounts: true, apiServerFlags });
  const client = await createKubeClient({ kubeconfig: controlPlane.kubeconfig(), userAgent: 'end-to-end/1' });

  await installDefinitions(client);
  await client.create(resources.namespaces, { metadata: { name: namespace } });
  await grantAgents(client, [poolName]);
  await bind(client, { kind: 'Group', name: 'system:bootstrappers' }, { kind: 'ClusterRole', name: 'system:node-bootstrapper' });
  await startController(controlPlane, await grantController(client, namespace, [poolName]), folder);

  const machines = new Map<string, Machine>();
  const server = (index: number): Server => {
    const name = `node-${index + 1}`;
    return {
      node: { metadata: { name, labels: { [marks.pool]: poolName } } },
      boot: async (node: Node) => {
        const files = await diskOf({ controlPlane, node, index, os: first.os, secretName: secretName(first) });
        const shared = {
          '/usr/bin/node': process.execPath,
          '/opt/agent': repository,
          ...(imageArchive && { [imageArchivePath]: imageArchive }),
        };
        machines.set(name, await startMachine({ name, root, folder, files, units: [agentUnit], shared, groups }));
      },
      release: async () => machines.get(name)?.stop(),
    };
  };
  const inventory = Array.from({ length: replicas }, (_, index) => server(index));
  const { signal } = new AbortController();
  const log = createLogger({ level: 'warn' });
  startMachineProvider({ control: client, target: client, namespace, inventory, log }, signal);
  startCertificateApprover({ client, log }, signal);

  let generation = 0;
  const nextClass = async (): Promise<string> => {
    const name = `${poolName}-${(generation += 1)}`;
    const secretRef = { name: 'none', namespace };
    await client.create(resources.machineClasses, {
      metadata: { name, namespace },
      provider: 'test',
      providerSpec: {},
      secretRef,
    } as KubeObject);
    return name;
  };
  await client.create(resources.secrets, secretOf(first));
  await client.create<MachineDeployment>(resources.machineDeployments, deploymentOf(await nextClass()));
  return {
    controlPlane,
    client,
    machines,
    update: async (state) => {
      const { data, metadata } = secretOf(state);
      const body = { data, metadata: { annotations: metadata?.annotations } };
      await client.patch(resources.secrets, { namespace: 'kube-system', name: metadata?.name ?? '' }, { type: 'merge', body });
      const { spec } = deploymentOf(await nextClass());
      await client.patch(resources.machineDeployments, { namespace, name: poolName }, { type: 'merge', body: { spec } });
    },
    lastWords: async () => {
      const logs = [...machines].flatMap(([name, machine]) =>
        [agentUnit, 'kubelet'].map(async (unit) => {
          const args = ['--output=cat', '--no-pager', '--lines=3', `--unit=${unit}`];
          return [`${name} ${unit}`, await machine.run('journalctl', ...args).catch(String)] as const;
        }),
      );
      const all = [...(await Promise.all(logs)), ['controller', await readFile(join(folder, 'controller/log'), 'utf8')] as const];
      return all.flatMap(([who, log]) =>
        log
          .trim()
          .split('\n')
          .slice(-3)
          .map((line) => `${who}: ${line.slice(0, 300)}`),
      );
    },
  };
}

async function startController(controlPlane: ControlPlane, user: string, folder: string): Promise<void> {
  const home = join(folder, 'controller');
  await mkdir(home);
  const [config, kubeconfig] = [join(home, 'config.yaml'), join(home, 'kubeconfig')];
  await writeFile(kubeconfig, await controlPlane.kubeconfigFor({ user }), { mode: 0o600 });
  await writeFile(config, stringify({ namespace, kubeconfig }));
  const log = openSync(join(home, 'log'), 'a');
  spawn(process.execPath, [programOf('controller'), '--config', config], { stdio: ['ignore', log, log] });
}

/** Pods on the nodes' network, since theirs leads nowhere. */
export const workload = (name: string, count: number): readonly [deployment: KubeObject, budget: KubeObject] => {
  const labels = { app: name };
  const container = { name: 'main', image: `${imageRegistry}/busybox:1` };
  const spec = { hostNetwork: true, automountServiceAccountToken: false, terminationGracePeriodSeconds: 2, containers: [container] };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace: 'default' },
      spec: { replicas: count, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    } as KubeObject,
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name, namespace: 'default' },
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    } as KubeObject,
  ];
};
