// The configuration file of `gardener-inplace-controller`: its fields, parsing and validation.
import { parseVersion } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import {
  type ConfigProblem,
  type ConfigSchema,
  readConfigFile,
} from '@gardener-inplace/kube-runtime';
import { configTypes, defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { checkPolicy, type PoolPolicy } from '@gardener-inplace/rollout';
import { policySchema } from '@gardener-inplace/rollout/policy';
import { commandProblems } from './calls/policy.js';

/** A policy that `checkPolicy` has accepted. */
type CheckedPolicy = Extract<ReturnType<typeof checkPolicy>, { readonly ok: true }>['value'];

/** The configuration file of `gardener-inplace-controller`. */
export interface ControllerConfig {
  /**
   * Namespace of the MachineDeployments. With `inPlacePools`, that of the controller's Lease and of
   * the Secrets that pools may name.
   */
  readonly namespace: string;
  /** Run the cluster's InPlacePools instead of MachineDeployments. Default: false. */
  readonly inPlacePools?: boolean;
  /** Path of a kubeconfig. Default: as kubectl, then the pod's service account. */
  readonly kubeconfig?: string;
  /** Path of the kubeconfig for the cluster with the nodes. Default: the same cluster. */
  readonly targetKubeconfig?: string;
  /** How and when nodes are updated. */
  readonly policy?: Omit<CheckedPolicy, 'order'> & {
    readonly order?: Extract<PoolPolicy['order'], string>;
  };
  /** Skip a node if one of its pods needs features, and fits no other node. Default: off. */
  readonly holdStrandedPods?: { readonly kubernetesVersion: string };
  /** Default: `info`. */
  readonly logLevel?: 'debug' | 'info' | 'warn' | 'error';
  /** Port of /healthz, /readyz and /metrics. Default: 8081. */
  readonly probePort?: number;
  /**
   * Elect one active replica. Turn this off only if no second process can ever run. Default: true.
   */
  readonly leaderElection?: boolean;
}

export const defaultProbePort = 8081;

const { string, boolean, label, port, logLevel, object } = configTypes;

/** The schema of each field of the configuration. */
export const controllerFields: Readonly<Record<keyof ControllerConfig, ConfigSchema>> = {
  namespace: label(
    "Namespace of the MachineDeployments. With `inPlacePools`, the controller's own namespace.",
  ),
  inPlacePools: boolean(
    "Run the cluster's InPlacePools instead of MachineDeployments. Default: false.",
  ),
  kubeconfig: string("Path of a kubeconfig. Default: as kubectl, then the pod's service account."),
  targetKubeconfig: string(
    'Path of the kubeconfig for the cluster with the nodes. Default: the same cluster.',
  ),
  holdStrandedPods: object(
    'Skip a node if one of its pods needs features, and fits no other node. Default: off.',
    { kubernetesVersion: string('Version of the cluster with the nodes, for example 1.36.2.') },
    ['kubernetesVersion'],
  ),
  logLevel: logLevel('Lowest level that is logged. Default: info.'),
  probePort: port(
    'Port of /healthz, /readyz and /metrics, in plain HTTP. Default: 8081. The chart sets 9781.',
  ),
  leaderElection: boolean(
    'Elect one active replica. Turn this off only if no second process can ever run. Default: true.',
  ),
  // `checkPolicy` checks the content of the policy, so that the controller and
  // `kubectl inplace --policy` report the same problems in the same words.
  policy: { type: 'object', description: 'How and when nodes are updated.' },
};

const buildSchema = (policy: ConfigSchema): ConfigSchema =>
  object('Configuration of the controller.', { ...controllerFields, policy }, ['namespace']);

/** JSON Schema of the controller's configuration file, including the policy. */
export const controllerConfigSchema: ConfigSchema = buildSchema({
  ...policySchema,
  ...controllerFields.policy,
});

const controllerConfigFormat = defineConfig<ControllerConfig>(
  buildSchema(controllerFields.policy),
  (config) => findProblemsBeyondSchema(config),
);

/** The fields that have no effect with `inPlacePools`, and the help for each. */
const helpWithInPlacePools = {
  policy: 'move it to spec.policy of the pools',
  targetKubeconfig: 'use kubeconfig; pools and nodes are in one cluster',
  holdStrandedPods: 'remove it',
};

/** A configuration that may not match the schema. */
type UncheckedConfig = Readonly<Record<string, unknown>>;

/**
 * Parses and checks the controller's configuration. For a file, use `readControllerConfig`.
 *
 * @param name what errors call the configuration, usually its file
 * @throws ConfigError with all problems.
 */
export async function parseControllerConfig(
  content: string,
  name: string,
): Promise<ControllerConfig> {
  const config = controllerConfigFormat.parse(content, name);
  // `parse` has thrown for an invalid policy, so this check fails only if there is no policy. It is
  // repeated for its value, which is in the canonical form, with `48h` for `2d`.
  const policy = checkPolicy(config.policy);
  return policy.ok ? ({ ...config, policy: policy.value } as ControllerConfig) : config;
}

/**
 * Reads and checks the controller's configuration file.
 *
 * @example
 * const config = await readControllerConfig('controller.yaml');
 */
export const readControllerConfig = async (path: string): Promise<ControllerConfig> =>
  parseControllerConfig(await readConfigFile(path), path);

/**
 * Finds the problems that the schemas in `controllerFields` cannot express.
 *
 * @param prefix is put before each path, if the configuration is part of a larger object.
 */
export function findProblemsBeyondSchema(config: unknown, prefix = ''): ConfigProblem[] {
  if (!isRecord(config)) return [];

  const problems = [
    ...findFieldsWithoutEffect(config),
    ...findVersionProblems(config),
    ...findPolicyProblems(config),
  ];
  return problems.map((problem) => ({ ...problem, path: prefix + problem.path }));
}

function findFieldsWithoutEffect(config: UncheckedConfig): readonly ConfigProblem[] {
  if (config['inPlacePools'] !== true) return [];
  return Object.entries(helpWithInPlacePools)
    .filter(([path]) => config[path] !== undefined)
    .map(([path, help]) => ({ path, detail: 'has no effect with inPlacePools', help }));
}

function findVersionProblems({ holdStrandedPods }: UncheckedConfig): readonly ConfigProblem[] {
  const version = isRecord(holdStrandedPods) ? holdStrandedPods['kubernetesVersion'] : undefined;
  if (typeof version !== 'string' || parseVersion(version).ok) return [];
  return [
    {
      path: 'holdStrandedPods.kubernetesVersion',
      detail: 'is not a version',
      help: 'write it like 1.36.2',
    },
  ];
}

function findPolicyProblems({ policy, inPlacePools }: UncheckedConfig): readonly ConfigProblem[] {
  if (!isRecord(policy)) return [];

  const checked = checkPolicy(policy);
  if (!checked.ok) {
    return checked.errors.map(({ field, detail }) => ({
      path: `policy.${field}`,
      detail,
      help: 'correct the policy',
    }));
  }

  const problems: ConfigProblem[] = [];
  // With `inPlacePools`, the whole policy is already reported as having no effect.
  if (checked.value.drainPodSelector !== undefined && inPlacePools !== true) {
    problems.push({
      path: 'policy.drainPodSelector',
      detail: "is not allowed for Gardener's pools (GEP-0031)",
      help: 'remove it',
    });
  }
  for (const { field, detail, help } of commandProblems(checked.value)) {
    problems.push({ path: `policy.${field}`, detail, help });
  }
  return problems;
}
