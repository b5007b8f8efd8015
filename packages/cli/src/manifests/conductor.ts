// `kubectl inplace manifests conductor`: generates the objects that run `roll --follow` inside a
// Shoot, with the RBAC rules that its policy needs.
import { callSecretAccess, eventAccess } from '@gardener-inplace/controller/internal';
import type { Manifest } from '@gardener-inplace/kube-runtime';
import {
  accessManifests,
  configTypes,
  defineConfig,
  programManifests,
} from '@gardener-inplace/kube-runtime/internal';
import { stringifyYaml } from '@gardener-inplace/kube-runtime/yaml';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Call } from '../command-line/command.js';
import {
  clusterRules,
  nodeLeaseRules,
  optionalRules,
  systemRules,
  workloadRules,
} from '../conductor/access.js';
import { refuseCommands, warnOfUnmountedDirectories } from '../conductor/calls.js';
import { readPolicy, requireGardenerPolicy, warnOfPolicy } from '../files/read-policy.js';
import { conductorAdmission } from './conductor-admission.js';
import { parseMebibytes } from './generator-options.js';
import { withProblemLocations } from './locate-problems.js';

interface ConductorOptions {
  readonly image: string;
  readonly namespace: string;
  readonly pools: readonly string[];
  readonly memoryMebibytes?: number;
}

interface ServiceAccountSubject {
  readonly kind: 'ServiceAccount';
  readonly name: string;
  readonly namespace: string;
}

/** `inplace-conductor-POOL` is also used as a label value, which may have 63 characters. */
const poolNameSchema = {
  ...configTypes.label('Name of a manual pool.'),
  maxLength: 45,
  title: 'a lowercase DNS label of at most 45 characters',
};

const optionFields = {
  image: configTypes.image('Image that contains kubectl-inplace.'),
  namespace: configTypes.label('Namespace of the Deployments.'),
  pools: {
    type: 'array',
    items: poolNameSchema,
    description: 'Manual pools, separated by commas.',
  },
  memoryMebibytes: configTypes.mebibytes('Memory of each container.'),
};
const optionsFormat = defineConfig<ConductorOptions>(
  configTypes.object('Options of the roll Deployments.', optionFields, [
    'image',
    'namespace',
    'pools',
  ]),
);

const probePort = 8081;
const defaultMemoryMebibytes = 512;

/** Generates one conductor per pool, so that each has its own policy and can be removed alone. */
export async function generateConductor(call: Call): Promise<readonly Manifest[]> {
  const options = readOptions(call);

  const policy = await readPolicy(call);
  refuseCommands(policy, '--policy');
  warnOfPolicy(call, requireGardenerPolicy(policy));
  warnOfUnmountedDirectories(call, policy);

  return [...new Set(options.pools)].flatMap((pool) => poolManifests(pool, policy, options));
}

function readOptions(call: Call): ConductorOptions {
  const { image, namespace, pools, memory } = call.flags;
  const unchecked = {
    image,
    namespace,
    pools: pools?.split(','),
    memoryMebibytes: parseMebibytes(memory),
  };
  return withProblemLocations(call, undefined, () => optionsFormat.check(unchecked, 'conductor'));
}

function poolManifests(
  pool: string,
  policy: PoolPolicy,
  options: ConductorOptions,
): readonly Manifest[] {
  const { name } = conductorLease(pool);
  const subject = { kind: 'ServiceAccount', name, namespace: options.namespace } as const;
  const workload = workloadManifests(pool, policy, options);

  // The admission policy comes first, so that the limits are in place before the permissions.
  return [
    ...conductorAdmission(pool, subject),
    leaseManifest(pool),
    ...rbacManifests(pool, policy, subject),
    ...workload,
  ];
}

/** Builds the Lease without annotations, so that applying it again keeps a rollout's record. */
function leaseManifest(pool: string): Manifest {
  const lease = conductorLease(pool);
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { ...lease, labels: { 'app.kubernetes.io/name': lease.name } },
  };
}

function rbacManifests(
  pool: string,
  policy: PoolPolicy,
  subject: ServiceAccountSubject,
): readonly Manifest[] {
  const { name: program, namespace: leaseNamespace } = conductorLease(pool);
  const clusterWideRules = [
    ...clusterRules,
    ...optionalRules,
    ...(policy.waitForPods ? workloadRules : []),
  ];
  const leaseNamespaceRules = [...systemRules(pool, policy.window === 'shoot'), ...eventAccess];

  return [
    ...accessManifests({ program, rules: clusterWideRules, subject }),
    // Events about the rollout go to the namespace of its Lease, and those about nodes to
    // `default`.
    ...accessManifests({ program, namespace: leaseNamespace, rules: leaseNamespaceRules, subject }),
    ...accessManifests({ program, namespace: 'default', rules: eventAccess, subject }),
    ...accessManifests({ program, namespace: 'kube-node-lease', rules: nodeLeaseRules, subject }),
    ...callSecretAccess(policy).flatMap((access) =>
      accessManifests({ program, name: `${program}:calls`, subject, ...access }),
    ),
  ];
}

/** Builds the Deployment and the objects that it needs, such as its configuration. */
function workloadManifests(
  pool: string,
  policy: PoolPolicy,
  { image, namespace, memoryMebibytes = defaultMemoryMebibytes }: ConductorOptions,
): readonly Manifest[] {
  const command = [
    'kubectl-inplace',
    'roll',
    pool,
    '--follow',
    '--yes',
    `--probe-port=${probePort}`,
    '--policy',
    '/etc/gardener-inplace/config.yaml',
  ];
  const manifests = programManifests({
    name: conductorLease(pool).name,
    namespace,
    image,
    container: 'conductor',
    command,
    configText: stringifyYaml({ maxUnavailable: 1, ...policy }),
    replicas: 1,
    memoryMebibytes,
    probePort,
  });

  // The conductor may be evicted at any moment, even from a node that it has selected.
  return manifests.filter(({ kind }) => kind !== 'PodDisruptionBudget');
}
