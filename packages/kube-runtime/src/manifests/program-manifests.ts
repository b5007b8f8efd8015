import { createHash } from 'node:crypto';
import { programLabels, type Manifest } from './access-manifests.js';

/**
 * Pod annotation, set by `kubectl inplace manifests`. The checksum of a program's configuration, so
 * that a change restarts its pods.
 */
const configChecksum = 'inplace.gardener.cloud/config';

/** Options of `programManifests`. */
export interface ProgramManifestOptions {
  /** Name of every object, and the value of the label `app.kubernetes.io/name`. */
  readonly name: string;
  /**
   * Namespace of every object. In `garden` and `shoot-*`, the pods get Gardener's labels for
   * traffic to DNS and the API servers.
   */
  readonly namespace: string;
  /** The container image. It runs as user 65532. */
  readonly image: string;
  /** Name of the container. Default: `name`. */
  readonly container?: string;
  /**
   * The container's command. Default: the program `name` with
   * `--config /etc/gardener-inplace/config.yaml`.
   */
  readonly command?: readonly string[];
  /**
   * Content of `/etc/gardener-inplace/config.yaml`. A change replaces the pods. Default: no such
   * file.
   */
  readonly configText?: string | undefined;
  /** Number of pods. Default: 2, or 1 with `hostNetwork`. */
  readonly replicas?: number;
  /** Memory request and limit in MiB. The heap gets 75% of it, or 60% below 512 MiB. */
  readonly memoryMebibytes: number;
  /** Port of /healthz, /readyz and /metrics. Default: no probes. */
  readonly probePort?: number;
  /** Port that a Service forwards 443 to. Default: no Service. */
  readonly httpsPort?: number;
  /** Secrets to mount, by volume name. */
  readonly secrets?: Readonly<
    Record<string, { readonly secretName: string; readonly mountPath: string }>
  >;
  /**
   * For a program that is needed while the only node of its cluster is drained. The pods tolerate a
   * cordon and the taint of the control plane, have no PodDisruptionBudget, and have the label with
   * which Cluster API's drain skips them. Default: false.
   */
  readonly toleratesCordon?: boolean | undefined;
  /**
   * Use the node's network. A pod then holds its ports on the node, so an old one stops before a
   * new one starts. Default: false.
   */
  readonly hostNetwork?: boolean | undefined;
  /**
   * `https://HOST:PORT` of the API server. Names are then resolved by the node. Default: the
   * Service `kubernetes`.
   */
  readonly apiServer?: string | undefined;
}

const configFolder = '/etc/gardener-inplace';

const drainTolerations = [
  'node.kubernetes.io/unschedulable',
  'node-role.kubernetes.io/control-plane',
].map((key) => ({
  key,
  operator: 'Exists',
  effect: 'NoSchedule',
}));

/**
 * Cluster API evicts pods until the node is empty, so a pod that comes back to the cordoned node
 * would keep that drain from ending. Cluster API:
 * docs/book/src/tasks/automated-machine-management/machine_deletions.md.
 */
const skippedByClusterApi = { 'cluster.x-k8s.io/drain': 'skip' };

/**
 * ServiceAccount, ConfigMap, Deployment, PodDisruptionBudget and Service of a Node program. The
 * pods have a read-only root file system and, without `hostNetwork`, meet the "restricted" Pod
 * Security Standard. Grant rights with `accessManifests`.
 *
 * @example
 * programManifests({
 *   name: 'labeller',
 *   namespace: 'tools',
 *   image,
 *   configText,
 *   memoryMebibytes: 256,
 *   probePort: 8081,
 * });
 */
export function programManifests(options: ProgramManifestOptions): readonly Manifest[] {
  const {
    name,
    namespace,
    configText,
    hostNetwork,
    replicas = hostNetwork ? 1 : 2,
    httpsPort,
  } = options;
  // Not `Recreate`, which would wait for ever for a pod on a node that is down.
  const strategy = hostNetwork && {
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
  };
  const labels = programLabels(name);
  const metadata = { name, namespace, labels };
  const selector = { matchLabels: labels };
  const service = { selector: labels, ports: [{ name: 'https', port: 443, targetPort: 'https' }] };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    ...(configText === undefined
      ? []
      : [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'config.yaml': configText } }]),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, ...strategy, selector, template: podTemplate(options) },
    },
    ...(options.toleratesCordon
      ? []
      : [
          {
            apiVersion: 'policy/v1',
            kind: 'PodDisruptionBudget',
            metadata,
            spec: { maxUnavailable: 1, selector },
          },
        ]),
    ...(httpsPort === undefined
      ? []
      : [{ apiVersion: 'v1', kind: 'Service', metadata, spec: service }]),
  ];
}

/**
 * Gardener denies all traffic in the namespaces where it hosts an API server, and allows it again
 * by pod label. These labels open the way to DNS, to the cluster's own API server and to the hosted
 * one. Gardener: docs/operations/network_policies.md.
 */
function egressLabels(namespace: string): Readonly<Record<string, string>> {
  const isGarden = namespace === 'garden';
  if (!isGarden && !namespace.startsWith('shoot-')) return {};
  const hostedServer = isGarden ? 'virtual-garden-kube-apiserver' : 'kube-apiserver';
  return {
    'networking.gardener.cloud/to-dns': 'allowed',
    'networking.gardener.cloud/to-runtime-apiserver': 'allowed',
    [`networking.resources.gardener.cloud/to-${hostedServer}-tcp-443`]: 'allowed',
  };
}

function podTemplate(options: ProgramManifestOptions): object {
  const { name, configText, secrets = {}, hostNetwork, apiServer } = options;
  // The way to the API server must not depend on the cluster's DNS, whose pods a drain may have
  // evicted.
  const dnsPolicy = apiServer === undefined ? hostNetwork && 'ClusterFirstWithHostNet' : 'Default';
  const labels = programLabels(name);
  // Programs read their configuration once, so a change has to replace the pods.
  const checksum =
    configText === undefined ? undefined : createHash('sha256').update(configText).digest('hex');
  return {
    metadata: {
      labels: {
        ...labels,
        ...egressLabels(options.namespace),
        ...(options.toleratesCordon && skippedByClusterApi),
      },
      ...(checksum && { annotations: { [configChecksum]: checksum } }),
    },
    spec: {
      serviceAccountName: name,
      ...(options.toleratesCordon && { tolerations: drainTolerations }),
      ...(hostNetwork && { hostNetwork }),
      ...(dnsPolicy && { dnsPolicy }),
      // Shutdown takes at most 30 s, after a preStop hook of 5 s.
      terminationGracePeriodSeconds: 40,
      // The node of one replica may be the next to be drained.
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: 'kubernetes.io/hostname',
          whenUnsatisfiable: 'ScheduleAnyway',
          labelSelector: { matchLabels: labels },
        },
      ],
      securityContext: {
        runAsNonRoot: true,
        runAsUser: 65532,
        runAsGroup: 65532,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      containers: [buildContainer(options)],
      volumes: [
        ...(configText === undefined ? [] : [{ name: 'config', configMap: { name } }]),
        ...Object.entries(secrets).map(([volume, { secretName }]) => ({
          name: volume,
          secret: { secretName },
        })),
      ],
    },
  };
}

function buildContainer(options: ProgramManifestOptions): object {
  const { name, image, configText, memoryMebibytes, probePort, httpsPort, secrets = {} } = options;
  const { container = name, command = [name, '--config', `${configFolder}/config.yaml`] } = options;
  const memory = `${memoryMebibytes}Mi`;
  return {
    name: container,
    image,
    command,
    // Otherwise Node may size its heap for the whole machine, and get killed instead of collecting
    // garbage.
    env: [
      { name: 'NODE_OPTIONS', value: heapOptions(memoryMebibytes) },
      ...serverVariables(options.apiServer),
    ],
    ports: [
      { name: 'probes', containerPort: probePort },
      { name: 'https', containerPort: httpsPort },
    ].filter(({ containerPort }) => containerPort !== undefined),
    ...(probePort !== undefined && {
      livenessProbe: {
        httpGet: { path: '/healthz', port: 'probes' },
        periodSeconds: 10,
        failureThreshold: 6,
      },
      readinessProbe: { httpGet: { path: '/readyz', port: 'probes' }, periodSeconds: 5 },
    }),
    // Requests keep arriving until every client has seen that the endpoint is gone.
    ...(httpsPort !== undefined && { lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
    resources: { requests: { cpu: '100m', memory }, limits: { memory } },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    },
    volumeMounts: [
      ...(configText === undefined
        ? []
        : [{ name: 'config', mountPath: configFolder, readOnly: true }]),
      ...Object.entries(secrets).map(([volume, { mountPath }]) => ({
        name: volume,
        mountPath,
        readOnly: true,
      })),
    ],
  };
}

/** They take precedence over those that the kubelet sets for the Service `kubernetes`. */
function serverVariables(apiServer: string | undefined): readonly object[] {
  if (apiServer === undefined) return [];
  const [, host, port = '443'] = /^https:\/\/(.+?)(?::(\d+))?\/?$/.exec(apiServer) ?? [];
  if (host === undefined) throw new TypeError('apiServer must be https://HOST:PORT');
  return [
    { name: 'KUBERNETES_SERVICE_HOST', value: host.replaceAll(/[[\]]/g, '') },
    { name: 'KUBERNETES_SERVICE_PORT', value: port },
  ];
}

/**
 * Node itself takes about 60 MiB and its young generation 48 MiB, which is more than a quarter of a
 * small container.
 */
const heapOptions = (mebibytes: number): string =>
  mebibytes < 512
    ? `--max-old-space-size=${Math.floor(mebibytes * 0.6)} --max-semi-space-size=4`
    : `--max-old-space-size=${Math.floor(mebibytes * 0.75)}`;
