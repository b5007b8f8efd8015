import { randomBytes } from 'node:crypto';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import { until } from '@gardener-inplace-tests/cluster/until';
import type { Place } from '../../real-node/apart.js';
import { enterGroups } from '../../real-node/machines/cgroups.js';
import type { Drive } from '../../real-node/machines/drive.js';
import { type Machine, startMachine } from '../../real-node/machines/machine.js';
import { run } from '../../real-node/parts/run.js';
import { controlPlaneNodes, createBridge, createNetwork, startLoadBalancer } from './network.js';
import { type JoinSecrets, onNode, writeNodeFiles } from './node-files.js';

/** The input of the cluster's process. */
export interface Orders extends Place {
  readonly root: string;
  readonly supplies: string;
  readonly imageArchive: string;
}

/** A cluster that kubeadm has made. It ends with this process. */
export interface Cluster {
  readonly orders: Orders;
  /** The machines that have booted, by the names of their nodes. */
  readonly machines: ReadonlyMap<string, Machine>;
  /** Runs a program of the supplies, or any other by its path, as the cluster's administrator. */
  readonly asAdmin: (program: string, ...args: string[]) => Promise<string>;
  readonly join: (nodes: readonly string[]) => Promise<void>;
}

/** Starts with one node, the first of the control plane. */
export async function startCluster(orders: Orders): Promise<Cluster> {
  await enterGroups(orders.groups);
  await createBridge();
  await startLoadBalancer();
  const hex = (bytes: number): string => randomBytes(bytes).toString('hex');
  const secrets = { token: `${hex(3)}.${hex(8)}`, certificateKey: hex(32) };
  const machines = new Map<string, Machine>();
  const add = async (node: string): Promise<Machine> => {
    const machine = await bootNode(orders, node, secrets);
    machines.set(node, machine);
    return machine;
  };

  const first = await add(controlPlaneNodes[0]!);
  await first.run('kubeadm', 'init', `--config=${onNode.kubeadmConfig}`, '--upload-certs');
  const kubeconfig = join(orders.folder, 'admin.conf');
  await writeFile(kubeconfig, (await first.drive.read('/etc/kubernetes/admin.conf')) ?? '', {
    mode: 0o600,
  });
  // With a home of their own, kubectl and helm neither read nor write the user's.
  const env = {
    PATH: `${join(orders.supplies, 'bin')}:/usr/bin:/bin`,
    HOME: orders.folder,
    KUBECONFIG: kubeconfig,
  };
  return {
    orders,
    machines,
    asAdmin: (program, ...args) => run(program, args, env),
    join: async (nodes) => {
      // One after another, because etcd takes one new member at a time.
      for (const node of nodes) {
        await (await add(node)).run('kubeadm', 'join', `--config=${onNode.kubeadmConfig}`);
      }
    },
  };
}

/**
 * Boots a machine, installs and holds the packages as Kubernetes' manual says, and imports the
 * images.
 */
async function bootNode(
  { root, folder, groups, supplies, imageArchive }: Orders,
  name: string,
  secrets: JoinSecrets,
): Promise<Machine> {
  const beforeBoot = async (drive: Drive, boots: number) =>
    boots === 0 ? writeNodeFiles(drive, name, secrets) : undefined;
  const shared = { [onNode.supplies]: supplies, [onNode.image]: imageArchive };
  const machine = await startMachine({
    name,
    root,
    folder,
    groups,
    beforeBoot,
    shared,
    network: await createNetwork(name),
  });
  const hasBooted = () => machine.run('systemctl', 'is-active', 'containerd').then(() => true);
  await until(`the boot of ${name}`, hasBooted, {
    seconds: 120,
    pauseMilliseconds: 500,
    mayThrow: true,
  });

  const packages = ['kubeadm', 'kubelet', 'kubectl'];
  await machine.run('apt-get', 'update');
  await machine.run('apt-get', 'install', '--yes', ...packages);
  await machine.run('apt-mark', 'hold', ...packages);
  await machine.run('systemctl', 'enable', 'kubelet');
  const images = controlPlaneNodes.includes(name)
    ? await readdir(join(supplies, 'images'))
    : ['pause.tar'];
  for (const archive of [
    onNode.image,
    ...images.map((file) => `${onNode.supplies}/images/${file}`),
  ]) {
    await machine.run('ctr', '--namespace=k8s.io', 'images', 'import', archive);
  }
  return machine;
}

/**
 * Saves the machines' journals and the cluster's objects, which can only be read while the cluster
 * runs.
 */
export async function keepLogs({ machines, asAdmin }: Cluster): Promise<void> {
  const folder = logFolder();
  if (folder === undefined) return;
  await mkdir(folder, { recursive: true });
  const save = async (name: string, text: Promise<string>): Promise<void> =>
    writeFile(join(folder, name), await text.catch(String));
  for (const unit of ['gardener-inplace-node-agent', 'kubelet']) {
    for (const [name, machine] of machines) {
      await save(`${name}-${unit}.log`, machine.run('journalctl', '--merge', `--unit=${unit}`));
    }
  }
  for (const kind of ['nodes', 'pods', 'events', 'inplacepools']) {
    await save(
      `${kind}.yaml`,
      asAdmin('kubectl', 'get', kind, '--all-namespaces', '--output=yaml'),
    );
  }
}
