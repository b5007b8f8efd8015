import {
  accessManifests,
  type ConfigProblem,
  configTypes,
  defineConfig,
  type Manifest,
} from '@gardener-inplace/kube-runtime';
import { agentAccess, agentLeaseAccess, agentSecretAccessTo } from './access.js';
import { leasePrefix } from './adapters/health-reports.js';
import {
  type InstallerOptions,
  installerManifests,
  installerProblems,
  installerSchema,
} from './installer-manifests.js';

/** Options of `agentManifests`. Name at least one pool or Secret, or give only `inPlacePools`. */
export interface AgentManifestOptions {
  /**
   * Worker pools that run this agent. Agents may read the Secret `gardener-node-agent-POOL` of
   * each.
   */
  readonly pools?: readonly string[];
  /** Further Secrets in `kube-system` that agents may read, such as those in their `tokens`. */
  readonly secrets?: readonly string[];
  /**
   * Whether agents may write Leases in `kube-system`. Set it to false together with
   * `health.heartbeat`. Default: true.
   */
  readonly heartbeat?: boolean;
  /** For a cluster with InPlacePools: a DaemonSet that installs the agent on every node. */
  readonly inPlacePools?: InstallerOptions;
}

const program = 'gardener-inplace-node-agent';

const subject = { kind: 'Group', name: 'gardener.cloud:node-agents' } as const;

const withoutEffect = (options: Readonly<Record<string, unknown>>): readonly ConfigProblem[] =>
  Object.entries(options)
    .filter(([, value]) => value !== undefined && [value].flat().length > 0)
    .map(([path]) => ({ path, detail: 'does not apply to InPlacePools', help: 'leave it out' }));

const manifestOptionsFormat = defineConfig<AgentManifestOptions>(
  configTypes.object('Options of agentManifests.', {
    pools: { type: 'array', items: configTypes.label('Name of a worker pool.') },
    secrets: { type: 'array', items: configTypes.name('Name of a Secret in kube-system.') },
    heartbeat: configTypes.boolean('Whether agents may write Leases in kube-system.'),
    inPlacePools: installerSchema,
  }),
  ({ pools = [], secrets = [], heartbeat, inPlacePools }) => {
    if (inPlacePools !== undefined) {
      return [...installerProblems(inPlacePools), ...withoutEffect({ pools, secrets, heartbeat })];
    }
    if ([pools, secrets].flat().length > 0) return [];
    return [
      {
        path: 'pools',
        detail: 'is required',
        help: 'list the worker pools that run this agent, so that it may read their Secrets',
      },
    ];
  },
);

/**
 * The roles of node agents, bound to the group in their client certificates. There is no workload:
 * the agent runs as a systemd unit, because it restarts the kubelet and the machine. An admission
 * policy (Kubernetes 1.30 or later) limits them to heartbeat Leases. With `inPlacePools`, the
 * result is instead the kubelets' right to read pools, and a DaemonSet that installs the unit.
 *
 * @throws ConfigError with every invalid option.
 * @example agentManifests({ pools: ['workers', 'gpu'] });
 */
export function agentManifests(options: AgentManifestOptions): readonly Manifest[] {
  const {
    pools = [],
    secrets = [],
    heartbeat = true,
    inPlacePools,
  } = manifestOptionsFormat.check(options, 'agentManifests');
  if (inPlacePools !== undefined) return installerManifests(inPlacePools);
  const names = [...pools.map((pool) => `gardener-node-agent-${pool}`), ...secrets];
  return [
    ...accessManifests({ program, subject, rules: agentAccess }),
    ...accessManifests({
      program,
      subject,
      namespace: 'kube-system',
      rules: [...agentSecretAccessTo(names), ...(heartbeat ? agentLeaseAccess : [])],
    }),
    ...(heartbeat ? leasePolicy() : []),
  ];
}

/**
 * RBAC has no patterns for names. Without this policy a node could take over every leader election
 * in `kube-system`.
 */
function leasePolicy(): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = () => ({
    name: `${program}-leases`,
    labels: { 'app.kubernetes.io/name': program },
  });
  const rule = {
    apiGroups: ['coordination.k8s.io'],
    apiVersions: ['*'],
    operations: ['CREATE', 'UPDATE'],
    resources: ['leases'],
  };
  const spec = {
    failurePolicy: 'Fail',
    matchConstraints: { resourceRules: [rule] },
    matchConditions: [
      {
        name: 'node-agents',
        expression: `has(request.userInfo.groups) && '${subject.name}' in request.userInfo.groups`,
      },
    ],
    validations: [
      {
        expression: `object.metadata.name.startsWith('${leasePrefix}')`,
        message: `node agents may write only Leases named ${leasePrefix}*`,
        reason: 'Forbidden',
      },
    ],
  };
  const matchResources = {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
  };
  const binding = { policyName: metadata().name, validationActions: ['Deny'], matchResources };
  return [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: metadata(), spec },
    { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata: metadata(), spec: binding },
  ];
}
