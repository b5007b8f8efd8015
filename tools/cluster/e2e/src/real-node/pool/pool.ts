import {
  type File,
  type MachineDeployment,
  marks,
  type OperatingSystemConfig,
  type OperatingSystemConfigStatus,
  type Secret,
  type Shoot,
} from '@gardener-inplace/api';
import { agentSecretNameOf, buildOperatingSystemConfig, nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { imageRegistry } from '../machines/registry.js';

export const namespace = 'shoot--dev--nodes';
export const poolName = 'metal';
export const replicas = 2;

/** What the nodes of the pool are to be. */
export interface PoolState {
  /** Version of the operating system. */
  readonly os: string;
  /** Version of the kubelet. */
  readonly kubelet: string;
  /** Fields of the KubeletConfiguration beside those that every node of this suite needs. */
  readonly kubeletSettings?: Readonly<Record<string, unknown>>;
  /** When the credentials were last asked to rotate. */
  readonly rotatedAt?: string;
  /** How long the command that updates the operating system stays after it asked for the reboot. Default 0. */
  readonly secondsAfterReboot?: number;
}

/** Nodes share a network and a small machine: on loopback, without firewall rules, full only when the disk is. */
const kubeletConfig = (settings: PoolState['kubeletSettings']): object => ({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  address: '127.0.0.1',
  healthzBindAddress: '127.0.0.1',
  failCgroupV1: false,
  cgroupDriver: 'systemd',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  authentication: { anonymous: { enabled: false }, webhook: { enabled: false }, x509: { clientCAFile: '/var/lib/kubelet/ca.crt' } },
  authorization: { mode: 'AlwaysAllow' },
  failSwapOn: false,
  resolvConf: '',
  makeIPTablesUtilChains: false,
  rotateCertificates: true,
  kubeReserved: { memory: '100Mi', cpu: '100m' },
  evictionHard: { 'imagefs.available': '1%', 'nodefs.available': '1%', 'memory.available': '50Mi' },
  ...settings,
});

const pool = ({ os, kubelet }: PoolState) => ({
  name: poolName,
  updateStrategy: 'AutoInPlaceUpdate' as const,
  machine: { type: 'metal', image: { name: 'test', version: os } },
  kubernetes: { version: kubelet },
});

function shootOf(state: PoolState): Shoot {
  const rotation = state.rotatedAt === undefined ? undefined : { lastInitiationTime: state.rotatedAt };
  return {
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'Shoot',
    metadata: { name: 'nodes' },
    spec: { kubernetes: { version: state.kubelet }, provider: { workers: [pool(state)] } },
    ...(rotation && { status: { credentials: { rotation: { certificateAuthorities: rotation, serviceAccountKey: rotation } } } }),
  };
}

const demand = <T>(
  result: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: { readonly detail: string } },
): T => {
  if (result.ok) return result.value;
  throw new Error(result.error.detail);
};

/** The Secret that the pool's agents follow: what `worker-pool` builds, and what an extension for this operating system adds. */
export function secretOf(state: PoolState, files: readonly File[] = []): Secret {
  const shoot = shootOf(state);
  const built = demand(
    buildOperatingSystemConfig({
      shoot,
      pool: pool(state),
      kubeletConfig: JSON.stringify(kubeletConfig(state.kubeletSettings)),
      kubeletImage: `${imageRegistry}/kubelet:${state.kubelet}`,
      files,
    }),
  );
  return nodeAgentSecretOf({ ...built, status: extended(built, state) });
}

function extended({ spec }: OperatingSystemConfig, { os, secondsAfterReboot = 0 }: PoolState): OperatingSystemConfigStatus {
  const [name, content = ''] = [spec.units?.[0]?.name ?? '', spec.units?.[0]?.content];
  const [start = ''] = /^ExecStart=.*$/m.exec(content) ?? [];
  // Each node has ports of its own.
  const dropIn = `[Service]\nEnvironmentFile=/etc/kubelet.env\nExecStart=\n${start} $KUBELET_FLAGS\n`;
  return {
    extensionUnits: [{ name, dropIns: [{ name: '10-node.conf', content: dropIn }] }],
    inPlaceUpdates: { osUpdate: { command: '/opt/bin/update-os', args: [os, String(secondsAfterReboot)] } },
  };
}

/** Name of that Secret; it stays through every update in place. */
export const secretName = (state: PoolState): string => demand(agentSecretNameOf(shootOf(state), pool(state)));

/** Another class is another template, and with it an update of every node. */
export const deploymentOf = (className: string): MachineDeployment => ({
  apiVersion: 'machine.sapcloud.io/v1alpha1',
  kind: 'MachineDeployment',
  metadata: { name: poolName, namespace, labels: { [marks.pool]: poolName } },
  spec: {
    replicas,
    revisionHistoryLimit: 0,
    selector: { matchLabels: { name: poolName } },
    strategy: { type: 'InPlaceUpdate', inPlaceUpdate: { maxSurge: 0, maxUnavailable: 1, orchestrationType: 'Auto' } },
    template: {
      metadata: { labels: { name: poolName, [marks.pool]: poolName } },
      spec: { class: { kind: 'MachineClass', name: className } },
    },
  },
});
