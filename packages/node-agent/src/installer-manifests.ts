// Builds the DaemonSet that installs the agent for InPlacePools on every node, and the agent's
// role.
import { marks, resources } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import type { ConfigProblem, ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import { accessManifests, configTypes } from '@gardener-inplace/kube-runtime/internal';
import { kubeadmKubeconfig } from './config/kubelet-kubeconfig.js';
import { readAgentConfig } from './config/read-agent-config.js';

/** The DaemonSet that installs the agent for InPlacePools. */
export interface InstallerOptions {
  /** An image built from this project's Dockerfile. Nodes get the agent that it contains. */
  readonly image: string;
  /** Namespace of the DaemonSet. It must allow privileged pods. */
  readonly namespace: string;
  /**
   * Keys of the agent's config file, except `nodeName`. Default of `kubeconfig`: that of the
   * kubelet on kubeadm, k3s, RKE2, k0s or EKS.
   */
  readonly config?: Readonly<Record<string, unknown>> | undefined;
  /** Remove the agent instead. Deleting the DaemonSet removes nothing. Default: false. */
  readonly uninstall?: boolean | undefined;
}

const program = 'gardener-inplace-node-agent';

export const installerSchema: ConfigSchema = configTypes.object(
  'The DaemonSet that installs the agent.',
  {
    image: configTypes.image('The image that you built from the Dockerfile.'),
    namespace: configTypes.label('Namespace of the DaemonSet.'),
    config: { type: 'object', description: "Keys of the agent's config file." },
    uninstall: configTypes.boolean('Whether the agent is removed.'),
  },
  ['image', 'namespace'],
);

const buildConfigFile = (config: object = {}): object => ({
  kubeconfig: kubeadmKubeconfig,
  ...config,
  inPlacePools: true,
});

/**
 * Checks the option `config` as the agent will, so that a mistake shows before it reaches every
 * node.
 */
export function installerProblems(options: unknown): readonly ConfigProblem[] {
  const config = isRecord(options) && isRecord(options['config']) ? options['config'] : {};
  const reading = readAgentConfig(buildConfigFile(config));

  const problems = reading.ok ? [] : [...reading.problems];
  if ('nodeName' in config) {
    problems.push({ path: 'nodeName', detail: 'is set by the DaemonSet', help: 'leave it out' });
  }
  return problems.map((problem) => ({ ...problem, path: `inPlacePools.config.${problem.path}` }));
}

/**
 * Builds the DaemonSet, and a role that lets kubelets read InPlacePools. The agent uses the
 * kubelet's credentials, which have all other rights that it needs.
 */
export function installerManifests(options: InstallerOptions): readonly Manifest[] {
  const labels = { 'app.kubernetes.io/name': program };
  const { group, plural } = resources.inPlacePools;
  const spec = {
    selector: { matchLabels: labels },
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '10%' } },
    template: { metadata: { labels }, spec: buildPodSpec(options) },
  };
  return [
    ...accessManifests({
      program,
      name: `${program}:in-place-pools`,
      subject: { kind: 'Group', name: 'system:nodes' },
      rules: [{ apiGroups: [group], resources: [plural], verbs: ['get', 'list'] }],
    }),
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: program, namespace: options.namespace, labels },
      spec,
    },
  ];
}

const outsideGardener = { matchExpressions: [{ key: marks.pool, operator: 'DoesNotExist' }] };

/**
 * Builds the installer's pod. An init container does the work, so the pod becomes ready only after
 * the installation, and the container that keeps running needs no privileges.
 */
function buildPodSpec({ image, config, uninstall = false }: InstallerOptions): object {
  const installer = {
    name: 'installer',
    image,
    command: ['node', '/app/install-agent.mjs', uninstall ? 'uninstall' : 'install'],
    env: [
      { name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
      {
        // Each `$` is written as a JSON escape, because the kubelet would expand $(NAME) and $$.
        name: 'AGENT_CONFIG',
        value: JSON.stringify(buildConfigFile(config)).replaceAll('$', '\\u0024'),
      },
    ],
    // The scheduler counts an init container's request for as long as the pod exists, so the
    // installer requests no more than the idle container.
    resources: { requests: { cpu: '1m', memory: '8Mi' } },
    securityContext: {
      privileged: true,
      runAsUser: 0,
      runAsGroup: 0,
      readOnlyRootFilesystem: true,
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [{ name: 'work', mountPath: '/scratch' }],
  };

  const idle = {
    name: 'idle',
    image,
    command: ['sleep', 'infinity'],
    resources: { requests: { cpu: '1m', memory: '8Mi' }, limits: { memory: '32Mi' } },
    securityContext: {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
  };

  return {
    automountServiceAccountToken: false,
    hostPID: true,
    // `uninstall` reaches the API server as the kubelet does. The pod opens no port.
    hostNetwork: true,
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    // The installer must neither replace nor remove the agent of a Gardener pool.
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [outsideGardener] },
      },
    },
    tolerations: [{ operator: 'Exists' }],
    initContainers: [installer],
    containers: [idle],
    volumes: [{ name: 'work', emptyDir: {} }],
  };
}
