import { isRecord, parseVersion } from '@gardener-inplace/api';
import {
  type ConfigProblem,
  type ConfigSchema,
  configTypes,
  defineConfig,
  readConfigFile,
} from '@gardener-inplace/kube-runtime';
import { checkPolicy, type PoolPolicy } from '@gardener-inplace/rollout';
import { policySchema } from '@gardener-inplace/rollout/policy';
import { commandProblems } from './calls/policy.js';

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
  /** Skip a node if one of its pods needs features that no other node declares. Default: off. */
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

const { string, boolean, label, port, logLevel, object } = configTypes;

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
    'Skip a node if one of its pods needs features that no other node declares. Default: off.',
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
  // Its content is left to `checkPolicy`, so that `kubectl inplace --policy` gives the same result
  // in the same words.
  policy: { type: 'object', description: 'How and when nodes are updated.' },
};

const schemaWith = (policy: ConfigSchema): ConfigSchema =>
  object('Configuration of the controller.', { ...controllerFields, policy }, ['namespace']);

/** JSON Schema of the controller's configuration file, including the policy. */
export const controllerConfigSchema: ConfigSchema = schemaWith({
  ...policySchema,
  ...controllerFields.policy,
});

const notForInPlacePools = {
  policy: 'move it to spec.policy of the pools',
  targetKubeconfig: 'use kubeconfig; pools and nodes are in one cluster',
  holdStrandedPods: 'remove it',
};

/** The problems that `controllerFields` does not find. */
export function* furtherProblems(config: unknown, prefix = ''): Generator<ConfigProblem> {
  const { policy, holdStrandedPods } = isRecord(config) ? config : {};
  const given = isRecord(config) && config['inPlacePools'] === true ? config : {};
  for (const [key, help] of Object.entries(notForInPlacePools)) {
    if (given[key] !== undefined) {
      yield { path: prefix + key, detail: 'has no effect with inPlacePools', help };
    }
  }
  const version = isRecord(holdStrandedPods) ? holdStrandedPods['kubernetesVersion'] : undefined;
  if (typeof version === 'string' && !parseVersion(version).ok) {
    yield {
      path: `${prefix}holdStrandedPods.kubernetesVersion`,
      detail: 'is not a version',
      help: 'write it like 1.36.2',
    };
  }
  const checked = checkPolicy(isRecord(policy) ? policy : {});
  for (const { field, detail } of checked.ok ? [] : checked.errors) {
    yield { path: `${prefix}policy.${field}`, detail, help: 'correct the policy' };
  }
  if (checked.ok && checked.value.drainPodSelector !== undefined && given['policy'] === undefined) {
    yield {
      path: `${prefix}policy.drainPodSelector`,
      detail: "is not allowed for Gardener's pools (GEP-0031)",
      help: 'remove it',
    };
  }
  for (const { field, ...problem } of checked.ok ? commandProblems(checked.value) : []) {
    yield { path: `${prefix}policy.${field}`, ...problem };
  }
}

const controllerConfigFormat = defineConfig<ControllerConfig>(
  schemaWith(controllerFields.policy),
  (config) => [...furtherProblems(config)],
);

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
  const policy = checkPolicy(config.policy);
  return policy.ok ? ({ ...config, policy: policy.value } as ControllerConfig) : config;
}

/** Reads and checks the controller's configuration file. */
export const readControllerConfig = async (path: string): Promise<ControllerConfig> =>
  parseControllerConfig(await readConfigFile(path), path);
