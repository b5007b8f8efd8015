import { callSecretAccess, eventAccess } from '@gardener-inplace/controller';
import {
  accessManifests,
  configTypes,
  defineConfig,
  type Manifest,
  programManifests,
} from '@gardener-inplace/kube-runtime';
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
import { forGardener, readPolicy, warnOfPolicy } from '../files/read-policy.js';
import { conductorAdmission } from './conductor-admission.js';
import { locatingProblems, parseMebibytes } from './programs.js';

interface Options {
  readonly image: string;
  readonly namespace: string;
  readonly pools: readonly string[];
  readonly memoryMebibytes?: number;
}

/** The objects' name is also a label value, which may have 63 characters. */
const poolName = {
  ...configTypes.label('Name of a manual pool.'),
  maxLength: 45,
  title: 'a lowercase DNS label of at most 45 characters',
};

const probePort = 8081;

const fields = {
  image: configTypes.image('Image that contains kubectl-inplace.'),
  namespace: configTypes.label('Namespace of the Deployments.'),
  pools: { type: 'array', items: poolName, description: 'Manual pools, separated by commas.' },
  memoryMebibytes: configTypes.mebibytes('Memory of each container.'),
};
const format = defineConfig<Options>(
  configTypes.object('Options of the roll Deployments.', fields, ['image', 'namespace', 'pools']),
);

/** One Deployment per pool, so that each has its own policy and can be removed by itself. */
export async function conductor(call: Call): Promise<readonly Manifest[]> {
  const { image, namespace, pools, memory } = call.flags;
  const given = {
    image,
    namespace,
    pools: pools?.split(','),
    memoryMebibytes: parseMebibytes(memory),
  };
  const options = locatingProblems(call, undefined, () => format.check(given, 'conductor'));
  const policy = await readPolicy(call);
  refuseCommands(policy, '--policy');
  warnOfPolicy(call, forGardener(policy));
  warnOfUnmountedDirectories(call, policy);
  return [...new Set(options.pools)].flatMap((pool) => poolManifests(pool, policy, options));
}

function poolManifests(
  pool: string,
  policy: PoolPolicy,
  { image, namespace, memoryMebibytes = 512 }: Options,
): readonly Manifest[] {
  const lease = conductorLease(pool);
  const { name } = lease;
  const subject = { kind: 'ServiceAccount', name, namespace } as const;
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
  const configText = stringifyYaml({ maxUnavailable: 1, ...policy });
  const program = programManifests({
    name,
    namespace,
    image,
    container: 'conductor',
    command,
    configText,
    replicas: 1,
    memoryMebibytes,
    probePort,
  });
  return [
    // First, so that the limits are in place before the rights.
    ...conductorAdmission(pool, subject),
    // It has no annotations here, so applying it again keeps the record of a running rollout.
    {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { ...lease, labels: { 'app.kubernetes.io/name': name } },
    },
    ...accessManifests({
      program: name,
      rules: [...clusterRules, ...optionalRules, ...(policy.waitForPods ? workloadRules : [])],
      subject,
    }),
    // Events about the rollout go to the namespace of its Lease, and those about nodes to
    // `default`.
    ...accessManifests({
      program: name,
      namespace: lease.namespace,
      rules: [...systemRules(pool, policy.window === 'shoot'), ...eventAccess],
      subject,
    }),
    ...accessManifests({ program: name, namespace: 'default', rules: eventAccess, subject }),
    ...accessManifests({
      program: name,
      namespace: 'kube-node-lease',
      rules: nodeLeaseRules,
      subject,
    }),
    ...callSecretAccess(policy).flatMap((access) =>
      accessManifests({ program: name, name: `${name}:calls`, subject, ...access }),
    ),
    // The conductor may be evicted at any moment, also from a node that it has selected.
    ...program.filter(({ kind }) => kind !== 'PodDisruptionBudget'),
  ];
}
