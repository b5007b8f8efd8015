import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type MachineDeployment, marks, type Node, resources } from '@gardener-inplace/api';
import {
  type ControlPlane,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { programOf } from '@gardener-inplace-tests/cluster';
import {
  createKubeClient,
  createLogger,
  type KubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';
import { type Server, startMachineProvider } from '@gardener-inplace/simulation';
import { startCertificateApprover } from '@gardener-inplace/simulation/internal';
import { stringify } from 'yaml';
import { grantAgents, grantController } from '../rights.js';
import { installDefinitions } from '../../checks/definitions.js';
import type { Orders } from './apart.js';
import {
  createBootstrapToken,
  createCredentials,
  type Credentials,
  issueToken,
  tokenSecret,
} from './credentials.js';
import type { Drive } from './machines/drive.js';
import { type Machine, startMachine } from './machines/machine.js';
import { type Image, type Registry, startRegistry } from './machines/registry.js';
import { run } from './parts/run.js';
import { onNode, type UserData, writeUserData } from './pool/disk.js';
import { chooseSystem, installSystem } from './pool/operating-system.js';
import {
  deploymentOf,
  namespace,
  type PoolState,
  poolName,
  secretName,
  secretOf,
} from './pool/pool.js';

/** What gardenlet does for a pool. */
interface Pool {
  /** What the nodes should be. */
  state(): PoolState;
  /** Changes only the Secret that the agents follow, so no node is drained. */
  configure(change: Partial<PoolState>): Promise<void>;
  /** Changes the Secret and then the pool's template, which starts a rollout. */
  update(change: Partial<PoolState>): Promise<void>;
}

/** A pool of real nodes under the real controller. */
export interface Landscape extends Pool {
  readonly orders: Orders;
  readonly controlPlane: ControlPlane;
  readonly credentials: Credentials;
  readonly registry: Registry;
  readonly client: KubeClient;
  /** Booted machines by the names of their nodes. */
  readonly machines: ReadonlyMap<string, Machine>;
  readonly kubectl: (...args: string[]) => Promise<string>;
  /** Runs `kubectl inplace` in the pool's namespace. */
  readonly inplace: (...args: string[]) => Promise<string>;
  /** Leaves certificate requests pending until the returned function is called. */
  pauseApprovals(): () => void;
}

const log = createLogger({ level: 'error' });
const firstSystem = '1.0.0';

/**
 * Starts everything but the nodes' own programs. Nothing is stopped: it all ends with this process.
 */
export async function startLandscape(orders: Orders): Promise<Landscape> {
  const { folder } = orders;
  const registry = await startRegistry(imagesOf(orders), folder);
  const credentials = await createCredentials(folder);
  const controlPlane = await startControlPlane({
    ...credentials.options,
    // There is no kube-proxy, so the API server calls a webhook's pods directly.
    apiServerFlags: [...credentials.options.apiServerFlags, '--enable-aggregator-routing'],
    controllers: ['*'],
    scheduler: {},
    serviceAccounts: true,
    audit: [{ level: 'Metadata', userGroups: ['gardener.cloud:node-agents'] }],
    readyWithinSeconds: 240,
  });
  const client = await createKubeClient({
    kubeconfig: controlPlane.kubeconfig(),
    userAgent: 'end-to-end/1',
  });
  const env = {
    ...process.env,
    KUBECONFIG: join(folder, 'kubeconfig'),
    KUBECACHEDIR: join(folder, 'kubectl'),
  };
  await writeFile(env.KUBECONFIG, controlPlane.kubeconfig(), { mode: 0o600 });
  const kubectl: Landscape['kubectl'] = (...args) => run(controlPlane.kubectl, args, env);

  await installDefinitions(client);
  await client.create(resources.namespaces, { metadata: { name: namespace } });
  await grantAgents(client, [poolName], [tokenSecret]);
  await client.create(resources.secrets, {
    metadata: { namespace: 'kube-system', name: tokenSecret },
  });
  await kubectl('--namespace=kube-system', 'create', 'serviceaccount', tokenSecret);
  await issueToken(kubectl);
  await startController(controlPlane, await grantController(client, namespace, [poolName]), folder);

  const first = {
    os: firstSystem,
    kubelet: orders.kubelets.old.version,
    authorities: credentials.first.authority.certificate,
  };
  const machines = startProvider(client, orders, {
    apiServer: `https://localhost:${new URL(controlPlane.url).port}`,
    authorities: first.authorities,
    bootstrapToken: await createBootstrapToken(client),
    secretName: secretName(first),
  });
  let approvals: AbortController;
  const approve = (): void => {
    approvals = new AbortController();
    startCertificateApprover({ client, log }, approvals.signal);
  };
  approve();
  return {
    ...(await createPool(client, first, orders.nodes)),
    orders,
    controlPlane,
    credentials,
    registry,
    client,
    machines,
    kubectl,
    inplace: (...args) =>
      run(process.execPath, [programOf('cli'), ...args, '--namespace', namespace], env),
    pauseApprovals: () => {
      approvals.abort();
      return approve;
    },
  };
}

const imagesOf = ({ root, kubelets }: Orders): Readonly<Record<string, Image>> => ({
  'busybox:1': {
    files: { 'bin/busybox': join(root, 'bin/busybox') },
    links: { 'bin/sh': 'busybox', 'bin/sleep': 'busybox' },
    // As the first process of a container, a shell ignores signals without a trap.
    command: ['sh', '-c', "trap 'exit 0' TERM INT; sleep 2147483647 & wait"],
  },
  'kubelet:broken': { files: { kubelet: join(root, 'bin/false') } },
  ...Object.fromEntries(
    Object.values(kubelets).map(({ version, file }) => [
      `kubelet:${version}`,
      { files: { kubelet: file } },
    ]),
  ),
});

/** Boots a machine for each Machine object. */
function startProvider(
  client: KubeClient,
  orders: Orders,
  userData: Omit<UserData, 'node' | 'index'>,
): Landscape['machines'] {
  const { root, folder, groups, agent, imageArchive } = orders;
  const shared = {
    [onNode.download]: agent,
    ...(imageArchive && { [onNode.imageArchive]: imageArchive }),
  };
  const machines = new Map<string, Machine>();
  const inventory = Array.from({ length: orders.nodes }, (_, index): Server => {
    const name = `node-${index + 1}`;
    return {
      node: { metadata: { name, labels: { [marks.pool]: poolName } } },
      boot: async (node: Node) => {
        const beforeBoot = async (drive: Drive, boots: number): Promise<void> => {
          if (boots === 0) {
            await installSystem(drive, name, firstSystem);
            await writeUserData(drive, { ...userData, node, index });
          }
          await chooseSystem(drive, root);
        };
        if (!machines.has(name)) {
          machines.set(
            name,
            await startMachine({ name, root, folder, beforeBoot, shared, groups }),
          );
        }
      },
      release: async () => machines.get(name)?.stop(),
    };
  });
  startMachineProvider(
    { control: client, target: client, namespace, inventory, log },
    new AbortController().signal,
  );
  return machines;
}

async function createPool(client: KubeClient, first: PoolState, replicas: number): Promise<Pool> {
  let state = first;
  let generation = 0;
  const nextDeployment = async (): Promise<MachineDeployment> => {
    generation += 1;
    const metadata = { name: `${poolName}-${generation}`, namespace };
    const secretRef = { name: 'none', namespace };
    await client.create(resources.machineClasses, {
      metadata,
      provider: 'test',
      providerSpec: {},
      secretRef,
    } as KubeObject);
    return deploymentOf(metadata.name, replicas);
  };
  const configure: Pool['configure'] = async (change) => {
    state = { ...state, ...change };
    const { data, metadata } = secretOf(state);
    const body = { data, metadata: { annotations: metadata?.annotations } };
    await client.patch(
      resources.secrets,
      { namespace: 'kube-system', name: secretName(state) },
      { type: 'merge', body },
    );
  };
  await client.create(resources.secrets, secretOf(first));
  await client.create(resources.machineDeployments, await nextDeployment());
  return {
    state: () => state,
    configure,
    update: async (change) => {
      await configure(change);
      const { spec } = await nextDeployment();
      await client.patch(
        resources.machineDeployments,
        { namespace, name: poolName },
        { type: 'merge', body: { spec } },
      );
    },
  };
}

async function startController(
  controlPlane: ControlPlane,
  user: string,
  folder: string,
): Promise<void> {
  const home = join(folder, 'controller');
  await mkdir(home);
  const config = join(home, 'config.yaml');
  const kubeconfig = join(home, 'kubeconfig');
  await writeFile(kubeconfig, await controlPlane.kubeconfigFor({ user }), { mode: 0o600 });
  await writeFile(config, stringify({ namespace, kubeconfig }));
  const output = openSync(join(home, 'controller.log'), 'a');
  // It exits if it loses its Lease while the API server restarts. A Deployment would start it again
  // too.
  const start = (): void => {
    const child = spawn(process.execPath, [programOf('controller'), '--config', config], {
      stdio: ['ignore', output, output],
    });
    child.once('exit', () => setTimeout(start, 2_000));
  };
  start();
}
