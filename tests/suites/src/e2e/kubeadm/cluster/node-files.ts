import { stringify } from 'yaml';
import type { Drive } from '../../real-node/machines/drive.js';
import { addressOf, controlPlaneNodes, endpoint } from './network.js';
import { etcdTag, idleImage, imageRepository, minorOf, versions } from './supplies.js';

/** Paths on a node. */
export const onNode = {
  supplies: '/opt/supplies',
  image: '/opt/image.tar',
  kubeadmConfig: '/etc/kubeadm.yaml',
  kubeadmCalls: '/var/log/kubeadm-calls.log',
} as const;

/** A container of CI may not lower the score of its processes. */
const containerdConfig = `version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${idleImage}"
restrict_oom_score_adj = true
cni.bin_dir = "/usr/lib/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options.SystemdCgroup = true
`;

const kubeletUnit = `[Unit]
After=containerd.service
StartLimitIntervalSec=0
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=2
[Install]
WantedBy=multi-user.target
`;

/**
 * Comes before the package's kubeadm on the PATH. It notes each upgrade, and ignores preflight
 * errors about the kernel, the pod network and CoreDNS.
 */
const kubeadmWrapper = `#!/bin/sh
if [ "$1" = upgrade ]; then
  echo "$1 $2" >>${onNode.kubeadmCalls}
  set -- "$@" --ignore-preflight-errors=SystemVerification,CreateJob,CoreDNSUnsupportedPlugins,CoreDNSMigration
fi
exec /usr/bin/kubeadm "$@"
`;

const apiVersion = 'kubeadm.k8s.io/v1beta4';
const flags = (values: Readonly<Record<string, string>>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

const clusterConfig = {
  apiVersion,
  kind: 'ClusterConfiguration',
  kubernetesVersion: `v${versions.old}`,
  controlPlaneEndpoint: endpoint,
  imageRepository,
  encryptionAlgorithm: 'ECDSA-P256',
  dns: { disabled: true },
  proxy: { disabled: true },
  // All nodes share one disk and two cores. None loses power.
  etcd: {
    local: {
      imageTag: etcdTag,
      extraArgs: flags({
        'unsafe-no-fsync': 'true',
        'heartbeat-interval': '250',
        'election-timeout': '2500',
      }),
    },
  },
  apiServer: {
    certSANs: ['127.0.0.1'],
    // Without kube-proxy, the server has to call a webhook's pods directly. Open watches would
    // delay each stop by 30 s.
    extraArgs: flags({
      'enable-aggregator-routing': 'true',
      'shutdown-watch-termination-grace-period': '2s',
    }),
  },
};

const kubeletConfig = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  failSwapOn: false,
  resolvConf: '',
  makeIPTablesUtilChains: false,
  // An imported image can't be pulled again.
  imageGCHighThresholdPercent: 100,
  evictionHard: { 'memory.available': '50Mi' },
};

/** What lets a node join. */
export interface JoinSecrets {
  readonly token: string;
  readonly certificateKey: string;
}

function kubeadmConfigOf(node: string, { token, certificateKey }: JoinSecrets): readonly object[] {
  const common = { apiVersion, nodeRegistration: { ignorePreflightErrors: ['all'] } };
  const server = { localAPIEndpoint: { advertiseAddress: addressOf(node) }, certificateKey };
  if (node === controlPlaneNodes[0]) {
    return [
      { ...common, kind: 'InitConfiguration', ...server, bootstrapTokens: [{ token }] },
      clusterConfig,
      kubeletConfig,
    ];
  }
  const discovery = {
    bootstrapToken: { apiServerEndpoint: endpoint, token, unsafeSkipCAVerification: true },
  };
  return [
    {
      ...common,
      kind: 'JoinConfiguration',
      discovery,
      ...(controlPlaneNodes.includes(node) && { controlPlane: server }),
    },
  ];
}

/** What an administrator sets up before `kubeadm init` or `kubeadm join`. */
export async function writeNodeFiles(
  drive: Drive,
  node: string,
  secrets: JoinSecrets,
): Promise<void> {
  const files = {
    '/etc/hostname': `${node}\n`,
    '/etc/hosts': `127.0.0.1 localhost\n${addressOf(node)} ${node}\n`,
    '/etc/apt/sources.list': '',
    '/etc/apt/sources.list.d/kubernetes.list': `deb [trusted=yes] copy:${onNode.supplies}/packages/v${minorOf(versions.old)}/deb/ /\n`,
    '/etc/containerd/config.toml': containerdConfig,
    '/etc/systemd/system/kubelet.service': kubeletUnit,
    [onNode.kubeadmConfig]: kubeadmConfigOf(node, secrets)
      .map((document) => stringify(document))
      .join('---\n'),
  };
  for (const [path, content] of Object.entries(files)) await drive.write(path, content);
  await drive.write('/usr/local/bin/kubeadm', kubeadmWrapper, 0o755);
}
