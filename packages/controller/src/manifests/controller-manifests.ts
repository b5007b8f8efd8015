// Builds the Kubernetes objects that install the controller, and checks the options for them.
import { isRecord } from '@gardener-inplace/api/internal';
import type { ConfigProblem, ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import {
  configTypes,
  defineConfig,
  programManifests,
} from '@gardener-inplace/kube-runtime/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import {
  type ControllerConfig,
  controllerFields,
  defaultProbePort,
  findProblemsBeyondSchema,
} from '../config.js';
import { inPlacePoolManifests } from './in-place-pools.js';
import {
  controlAccessManifests,
  type Installation,
  targetAccessManifests,
} from './machine-pools.js';

/** Options of `controllerManifests`. */
export interface ControllerManifestOptions {
  /**
   * An image with `gardener-inplace-controller` on its path, such as one built from this project's
   * Dockerfile.
   */
  readonly image: string;
  /**
   * The controller's configuration. It runs in `config.namespace`, with two replicas and leader
   * election.
   */
  readonly config: Omit<
    ControllerConfig,
    'kubeconfig' | 'targetKubeconfig' | 'leaderElection' | 'policy'
  > & {
    /** How and when nodes are updated. */
    readonly policy?: Omit<NonNullable<ControllerConfig['policy']>, 'window'> &
      Pick<PoolPolicy, 'window'>;
  };
  /**
   * If the nodes are in another cluster: the controller's user there, and the Secret whose key
   * `kubeconfig` logs in as that user.
   */
  readonly target?: { readonly user: string; readonly secret: string };
  /**
   * Pools that run Gardener's own node agent. The controller may read their agents' Secrets to
   * confirm an update. Default: none.
   */
  readonly pools?: readonly string[];
  /** Run one pod, in the network of its node. Default: false. */
  readonly hostNetwork?: boolean;
  /**
   * `https://HOST:PORT` at which the pods reach the API server. Default: the Service `kubernetes`.
   */
  readonly apiServer?: string;
  /**
   * Memory of each container in MiB, at least 128. The heap gets 75% of it, or 60% below 512.
   * Default: 512.
   */
  readonly memoryMebibytes?: number;
}

/** Objects to apply, by cluster. */
export interface ControllerManifests {
  /** For the cluster with the machines. */
  readonly control: readonly Manifest[];
  /** For the cluster with the nodes. Empty if that is the same cluster. */
  readonly target: readonly Manifest[];
}

const program = 'gardener-inplace-controller';
const targetFolder = '/etc/gardener-inplace-target';
const defaultMemoryMebibytes = 512;

const { string, label, name, fixedPort, object } = configTypes;

// Three settings are not offered. The pod takes its credentials from its service account and from
// what `target` mounts. And without leader election, both replicas would act.
const {
  kubeconfig: _kubeconfig,
  targetKubeconfig: _target,
  leaderElection: _election,
  ...podFields
} = controllerFields;

const optionFields: Readonly<Record<keyof ControllerManifestOptions, ConfigSchema>> = {
  image: configTypes.image('The image that you built from the Dockerfile.'),
  config: object(
    "The controller's configuration.",
    { ...podFields, probePort: fixedPort('Port of the probes.') },
    ['namespace'],
  ),
  target: object(
    'The cluster with the nodes.',
    {
      user: string("The controller's user in the cluster with the nodes."),
      secret: name("Secret with that user's kubeconfig."),
    },
    ['user', 'secret'],
  ),
  pools: { type: 'array', items: label('Name of a worker pool.') },
  hostNetwork: configTypes.boolean("Whether the pod uses its node's network."),
  apiServer: configTypes.serverAddress('Where the pods reach the API server.'),
  memoryMebibytes: configTypes.mebibytes('Memory of each container.'),
};

const manifestOptionsFormat = defineConfig<ControllerManifestOptions>(
  object('Options of controllerManifests.', optionFields, ['image', 'config']),
  (options) => [
    ...findProblemsBeyondSchema(options['config'], 'config.'),
    ...findOptionsWithoutEffect(options),
  ],
);

/**
 * The objects that run the controller in a cluster: two restricted replicas, and an account with
 * only the rights that they use.
 *
 * @throws ConfigError with every invalid option.
 * @example
 * controllerManifests({
 *   image: 'registry.example/gardener-inplace:1',
 *   config: { namespace: 'shoot--dev--demo' },
 * }).control;
 */
export function controllerManifests(options: ControllerManifestOptions): ControllerManifests {
  const checked = manifestOptionsFormat.check(options, 'controllerManifests');
  const { config, target, pools = [] } = checked;
  const { namespace, policy } = config;
  const workload = buildWorkload(checked);

  if (config.inPlacePools) {
    return { control: [...inPlacePoolManifests(program, namespace), ...workload], target: [] };
  }

  const installation: Installation = {
    program,
    namespace,
    policy,
    pools,
    targetUser: target?.user,
  };
  const nodeRights = targetAccessManifests(installation);
  const isOneCluster = target === undefined;
  return {
    control: [
      ...workload.filter(({ kind }) => kind === 'ServiceAccount'),
      ...controlAccessManifests(installation),
      ...(isOneCluster ? nodeRights : []),
      ...workload.filter(({ kind }) => kind !== 'ServiceAccount'),
    ],
    target: isOneCluster ? [] : nodeRights,
  };
}

/** Builds the objects that run the program: its account, its configuration and its pods. */
function buildWorkload(options: ControllerManifestOptions): readonly Manifest[] {
  const { image, config, target, memoryMebibytes = defaultMemoryMebibytes } = options;
  const { namespace, probePort = defaultProbePort } = config;
  const configFile =
    target === undefined ? config : { ...config, targetKubeconfig: `${targetFolder}/kubeconfig` };

  return programManifests({
    name: program,
    container: 'controller',
    namespace,
    image,
    configText: `${JSON.stringify(configFile, undefined, 2)}\n`,
    memoryMebibytes,
    probePort,
    hostNetwork: options.hostNetwork,
    apiServer: options.apiServer,
    toleratesCordon: config.inPlacePools,
    ...(target && { secrets: { target: { secretName: target.secret, mountPath: targetFolder } } }),
  });
}

/** Reports the options that apply only to Gardener's pools, if they come with `inPlacePools`. */
function findOptionsWithoutEffect(
  options: Readonly<Record<string, unknown>>,
): readonly ConfigProblem[] {
  const { config, target, pools } = options;
  if (!isRecord(config) || config['inPlacePools'] !== true) return [];

  const paths: string[] = [];
  if (target !== undefined) paths.push('target');
  const isEmptyList = Array.isArray(pools) && pools.length === 0;
  if (pools !== undefined && !isEmptyList) paths.push('pools');

  return paths.map((path) => ({
    path,
    detail: 'does not apply to InPlacePools',
    help: 'leave it out',
  }));
}
