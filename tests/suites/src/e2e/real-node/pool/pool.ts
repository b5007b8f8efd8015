import {
  type ContainerdConfig,
  type File,
  type MachineDeployment,
  marks,
  type OperatingSystemConfig,
  type OperatingSystemConfigStatus,
  type Secret,
  type Shoot,
  type Unit,
} from '@gardener-inplace/api';
import { buildOperatingSystemConfig, nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { agentSecretNameOf } from '@gardener-inplace/worker-pool/internal';
import { imageRegistry } from '../machines/registry.js';
import { onNode } from './disk.js';
import { updateCommand } from './operating-system.js';

export const namespace = 'shoot--dev--nodes';
export const poolName = 'metal';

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
  /** The certificate authorities that nodes trust, as PEM. */
  readonly authorities: string;
  readonly files?: readonly File[];
  readonly units?: readonly Unit[];
  /** Settings of containerd beside those that every node of this suite needs. */
  readonly containerd?: Partial<ContainerdConfig>;
}

/**
 * Nodes share a network and a small machine: on loopback, without firewall rules, and without
 * evictions for a full disk.
 */
const kubeletConfig = (settings: PoolState['kubeletSettings']): object => ({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  address: '127.0.0.1',
  healthzBindAddress: '127.0.0.1',
  failCgroupV1: false,
  cgroupDriver: 'systemd',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  authentication: {
    anonymous: { enabled: false },
    webhook: { enabled: false },
    x509: { clientCAFile: onNode.clusterCA },
  },
  authorization: { mode: 'AlwaysAllow' },
  failSwapOn: false,
  resolvConf: '',
  makeIPTablesUtilChains: false,
  rotateCertificates: true,
  kubeReserved: { memory: '100Mi', cpu: '100m' },
  evictionHard: { 'memory.available': '50Mi' },
  ...settings,
});

/** A container of CI may not lower the score of its processes. */
const containerdConfig = ({
  plugins = [],
  ...settings
}: Partial<ContainerdConfig> = {}): ContainerdConfig => ({
  sandboxImage: `${imageRegistry}/busybox:1`,
  plugins: [
    { path: ['io.containerd.grpc.v1.cri'], values: { restrict_oom_score_adj: true } },
    ...plugins,
  ],
  ...settings,
});

const pool = ({ os, kubelet }: PoolState) => ({
  name: poolName,
  updateStrategy: 'AutoInPlaceUpdate' as const,
  machine: { type: 'metal', image: { name: 'test', version: os } },
  kubernetes: { version: kubelet },
});

function shootOf(state: PoolState): Shoot {
  const rotation =
    state.rotatedAt === undefined ? undefined : { lastInitiationTime: state.rotatedAt };
  return {
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'Shoot',
    metadata: { name: 'nodes' },
    spec: { kubernetes: { version: state.kubelet }, provider: { workers: [pool(state)] } },
    ...(rotation && {
      status: {
        credentials: {
          rotation: { certificateAuthorities: rotation, serviceAccountKey: rotation },
        },
      },
    }),
  };
}

const demand = <T>(
  result:
    | { readonly ok: true; readonly value: T }
    | { readonly ok: false; readonly error: { readonly detail: string } },
): T => {
  if (result.ok) return result.value;
  throw new Error(result.error.detail);
};

export const inlineFile = (path: string, data: string): File => ({
  path,
  permissions: 0o644,
  content: { inline: { encoding: 'b64', data: Buffer.from(data).toString('base64') } },
});

/**
 * The Secret that the pool's agents follow: what `worker-pool` builds, and what an extension for
 * this operating system adds.
 */
export function secretOf(state: PoolState): Secret {
  const shoot = shootOf(state);
  const built = demand(
    buildOperatingSystemConfig({
      shoot,
      pool: pool(state),
      kubeletConfig: JSON.stringify(kubeletConfig(state.kubeletSettings)),
      kubeletImage: `${imageRegistry}/kubelet:${state.kubelet}`,
      files: [inlineFile(onNode.clusterCA, state.authorities), ...(state.files ?? [])],
      units: state.units,
      criConfig: {
        name: 'containerd',
        cgroupDriver: 'systemd',
        containerd: containerdConfig(state.containerd),
      },
    }),
  );
  return nodeAgentSecretOf({ ...built, status: extended(built, state) });
}

function extended({ spec }: OperatingSystemConfig, { os }: PoolState): OperatingSystemConfigStatus {
  const name = 'kubelet.service';
  const content = spec.units?.find((unit) => unit.name === name)?.content ?? '';
  const [start = ''] = /^ExecStart=.*$/m.exec(content) ?? [];
  // Each node has ports of its own.
  const dropIn = `[Service]\nEnvironmentFile=${onNode.kubeletFlags}\nExecStart=\n${start} $KUBELET_FLAGS\n`;
  return {
    extensionUnits: [{ name, dropIns: [{ name: '10-node.conf', content: dropIn }] }],
    inPlaceUpdates: { osUpdate: { command: updateCommand, args: [os] } },
  };
}

/** Name of that Secret; it stays through every update in place. */
export const secretName = (state: PoolState): string =>
  demand(agentSecretNameOf(shootOf(state), pool(state)));

/** Another class is another template, and with it an update of every node. */
export const deploymentOf = (className: string, replicas = 2): MachineDeployment => ({
  apiVersion: 'machine.sapcloud.io/v1alpha1',
  kind: 'MachineDeployment',
  metadata: { name: poolName, namespace, labels: { [marks.pool]: poolName } },
  spec: {
    replicas,
    revisionHistoryLimit: 0,
    selector: { matchLabels: { name: poolName } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxSurge: 0, maxUnavailable: 1, orchestrationType: 'Auto' },
    },
    template: {
      metadata: { labels: { name: poolName, [marks.pool]: poolName } },
      spec: { class: { kind: 'MachineClass', name: className } },
    },
  },
});
