import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  copyLogs,
  createMachine,
  createPrograms,
  type Machine,
  machinePrograms,
  programOf,
  type Programs,
  startHealth,
} from '@gardener-inplace-tests/cluster';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { stringify } from 'yaml';
import type { Leader } from '../programs/leaders.js';
import { agentConfigFile } from '../programs/original-agent.js';
import { standIn } from '../programs/stand-in.js';
import type { SceneContext } from '../scenes/stage.js';
import { grant, type NodeCluster, secretWith } from './cluster.js';
import { type Disk, diskAt, nodePaths } from './disk.js';
import { withEmbeddedAuthority } from './kubeconfig.js';
import { bootstrapKubelet, startKubelet } from './kubelet.js';

/**
 * One machine in a cluster of its own. There is no controller: the scene publishes configs and
 * orders updates.
 */
export interface TestNode {
  readonly cluster: NodeCluster;
  readonly disk: Disk;
  readonly programs: Programs;
  /** Errors of the simulated machine and kubelet. */
  readonly failures: readonly string[];
  /** Boots the machine with this agent, or replaces the running agent if it is the other one. */
  run(agent: Leader): Promise<void>;
  /** Undefined until the Node is registered. */
  get(): Promise<Node | undefined>;
}

/** Also the name of the host and of the Machine. */
export const nodeName = 'worker-1';
export const poolSecret = 'gardener-node-agent-pool';
/** One of the Secrets that Gardener's authorizer lets every agent read. */
export const tokenSecret = 'gardener-valitail';
export const agentIdentity = {
  user: `gardener.cloud:node-agent:machine:${nodeName}`,
  groups: ['gardener.cloud:node-agents'],
};
export const firstVersions = { kubernetes: '1.35.4', image: '1443.8.0' };

const manifest: Node = {
  metadata: {
    name: nodeName,
    labels: {
      'kubernetes.io/hostname': nodeName,
      [marks.pool]: 'pool',
      [marks.nodeAgentSecretName]: poolSecret,
    },
  },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};

const systemctl = join(machinePrograms, 'systemctl');

/** Writes gardener-node-agent's settings, which both agents read. */
export function writeAgentSettings(
  { cluster, disk }: Pick<TestNode, 'cluster' | 'disk'>,
  kubernetesVersion: string,
): void {
  const settings = {
    apiVersion: 'nodeagent.config.gardener.cloud/v1alpha1',
    kind: 'NodeAgentConfiguration',
    apiServer: { server: cluster.controlPlane.url, caFile: nodePaths.clusterCA },
    controllers: {
      operatingSystemConfig: { secretName: poolSecret, kubernetesVersion },
      token: { syncConfigs: [{ secretName: tokenSecret, path: nodePaths.token }] },
    },
  };
  disk.write(agentConfigFile, stringify(settings));
}

/**
 * Our agent is configured with the stand-ins only. It finds its Node, Secret and tokens as it would
 * in a Shoot.
 */
function ourArguments(disk: Disk, kubeletHealthURL: string): readonly string[] {
  const config = {
    root: disk.root,
    kubeconfig: nodePaths.agentKubeconfig,
    systemctl: [systemctl],
    ctr: [standIn('ctr')],
    containerd: [standIn('containerd')],
    commandPrefix: [standIn('run-update')],
    kubeletHealthURL,
    probeRegistries: true,
    timeouts: { poll: 0.1, osRetryPause: 1 },
  };
  disk.write('/run/agent.yaml', stringify(config));
  return ['--config', join(disk.root, 'run/agent.yaml')];
}

function originalArguments(disk: Disk, kubeletHealthURL: string): readonly string[] {
  // client-go would look for a CA file outside the node's folder.
  disk.write('/run/kubeconfig', withEmbeddedAuthority(disk, disk.read(nodePaths.agentKubeconfig)));
  return [
    `--root=${disk.root}`,
    `--host-name=${nodeName}`,
    `--kubeconfig=${join(disk.root, 'run/kubeconfig')}`,
    `--systemctl=${systemctl}`,
    `--containerd=${standIn('containerd')}`,
    `--command-prefix=${standIn('run-update')}`,
    `--kubelet-health=${kubeletHealthURL}`,
  ];
}

/** A machine that is switched off and has no credentials yet. */
export async function createTestNode(
  context: SceneContext,
  cluster: NodeCluster,
  name: string,
): Promise<TestNode> {
  const { undo, keep, originals, report } = context;
  const disk = diskAt(await mkdtemp(join(tmpdir(), `interop-${name}-`)));
  if (keep) report(`     files and logs are in ${disk.root}`);
  else await undo.add(() => rm(disk.root, { recursive: true, force: true, maxRetries: 5 }));
  const logs = logFolder();
  await undo.add(() => copyLogs(disk.root, logs));
  disk.write('/etc/hostname', nodeName);
  disk.write('/etc/systemd/system/.keep', '');
  disk.write('/var/lib/valitail/.keep', '');
  disk.write('/run/os-mode', 'reboot');
  disk.write(nodePaths.machineName, nodeName);
  disk.write(nodePaths.clusterCA, cluster.authority);
  writeAgentSettings({ cluster, disk }, firstVersions.kubernetes);
  await cluster.putSecret(secretWith(tokenSecret, { token: 'token-1' }));

  const programs = createPrograms();
  await undo.add(() => programs.stop());
  const health = await startHealth(
    () => machine.isHealthy() && disk.has(nodePaths.kubeletCertificate),
  );
  await undo.add(() => health.stop());
  const failures: string[] = [];
  const onFailure = (error: unknown): void => {
    failures.push(String(error));
  };
  let kubelet = Promise.resolve();
  const restart = (): void => {
    kubelet = kubelet
      .then(async () => startKubelet(cluster, disk, manifest, await machine.facts()))
      .catch(onFailure);
  };
  let running: Leader | undefined;
  const prepare = async () =>
    running === 'ours'
      ? { program: programOf('node-agent'), args: ourArguments(disk, health.url(nodeName)) }
      : { program: originals('node-agent'), args: originalArguments(disk, health.url(nodeName)) };
  const machine: Machine = createMachine({
    node: manifest,
    root: disk.root,
    osVersion: firstVersions.image,
    kubelets: { join: restart, restart, leave: () => undefined, stopped: Promise.resolve() },
    agent: { prepare },
    programs,
    onFailure,
  });
  await undo.add(() => machine.stop());

  return {
    cluster,
    disk,
    programs,
    failures,
    run: async (agent) => {
      const previous = running;
      running = agent;
      if (previous === undefined) await machine.boot(manifest);
      else if (previous !== agent) await machine.restartAgent();
    },
    get: async () => (await cluster.client.list<Node>(resources.nodes)).items[0],
  };
}

/**
 * Skips the first bootstrap: registers the Node, and gives the kubelet and the agent their
 * certificates.
 */
export async function joinCluster({ cluster, disk }: TestNode): Promise<void> {
  await grant(cluster, 'cluster-admin', agentIdentity.groups);
  disk.write(nodePaths.agentKubeconfig, await cluster.controlPlane.kubeconfigFor(agentIdentity));
  await bootstrapKubelet(cluster, disk, nodeName, cluster.controlPlane.kubeconfig());
  await cluster.client.create(resources.nodes, manifest);
}
