// Builds the Kubernetes objects that a cluster needs for its node agents.
import type { ConfigProblem, Manifest } from '@gardener-inplace/kube-runtime';
import {
  accessManifests,
  configTypes,
  defineConfig,
} from '@gardener-inplace/kube-runtime/internal';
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

const agentGroup = { kind: 'Group', name: 'gardener.cloud:node-agents' } as const;

const manifestOptionsFormat = defineConfig<AgentManifestOptions>(
  configTypes.object('Options of agentManifests.', {
    pools: { type: 'array', items: configTypes.label('Name of a worker pool.') },
    secrets: { type: 'array', items: configTypes.name('Name of a Secret in kube-system.') },
    heartbeat: configTypes.boolean('Whether agents may write Leases in kube-system.'),
    inPlacePools: installerSchema,
  }),
  findOptionProblems,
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

  const secretNames = [...pools.map((pool) => `gardener-node-agent-${pool}`), ...secrets];
  return [
    ...accessManifests({ program, subject: agentGroup, rules: agentAccess }),
    ...accessManifests({
      program,
      subject: agentGroup,
      namespace: 'kube-system',
      rules: [...agentSecretAccessTo(secretNames), ...(heartbeat ? agentLeaseAccess : [])],
    }),
    ...(heartbeat ? buildLeasePolicy() : []),
  ];
}

/** Checks the rules that the schema cannot express. The values may still have the wrong types. */
function findOptionProblems({
  pools = [],
  secrets = [],
  heartbeat,
  inPlacePools,
}: Readonly<Record<string, unknown>>): readonly ConfigProblem[] {
  if (inPlacePools !== undefined) {
    return [
      ...installerProblems(inPlacePools),
      ...refuseGardenerOptions({ pools, secrets, heartbeat }),
    ];
  }

  if (isSet(pools) || isSet(secrets)) return [];
  return [
    {
      path: 'pools',
      detail: 'is required',
      help: 'list the worker pools that run this agent, so that it may read their Secrets',
    },
  ];
}

function refuseGardenerOptions(
  options: Readonly<Record<string, unknown>>,
): readonly ConfigProblem[] {
  return Object.entries(options)
    .filter(([, value]) => isSet(value))
    .map(([path]) => ({ path, detail: 'does not apply to InPlacePools', help: 'leave it out' }));
}

/** Whether an option has a value. An empty list counts as not set. */
function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : value !== undefined;
}

/**
 * Builds the admission policy that limits agents to heartbeat Leases. RBAC cannot match names by
 * prefix, so without the policy a node could take over every leader election in `kube-system`.
 */
function buildLeasePolicy(): readonly Manifest[] {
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
        expression: `has(request.userInfo.groups) && '${agentGroup.name}' in request.userInfo.groups`,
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
