import { isRecord } from '@gardener-inplace/api';
import {
  type AccessManifestOptions,
  accessManifests,
  type ConfigSchema,
  configTypes,
  defineConfig,
  type Manifest,
  programManifests,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import {
  agentSecretAccess,
  controlAccess,
  disruptionAccess,
  eventAccess,
  nodeLeaseAccess,
  shootInfoAccess,
  targetAccess,
  workloadAccess,
} from '../access.js';
import { callSecretAccess } from '../calls/policy.js';
import { type ControllerConfig, controllerFields, furtherProblems } from '../config.js';
import { poolInstallation } from './in-place-pools.js';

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

const { string, label, name, fixedPort, object } = configTypes;
// The pod uses its service account and what `target` mounts. Without leader election both replicas
// would act.
const {
  kubeconfig: _kubeconfig,
  targetKubeconfig: _target,
  leaderElection: _election,
  ...podFields
} = controllerFields;

const fields: Readonly<Record<keyof ControllerManifestOptions, ConfigSchema>> = {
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
  object('Options of controllerManifests.', fields, ['image', 'config']),
  ({ config, target, pools }) => [
    ...furtherProblems(config, 'config.'),
    ...Object.entries({
      target,
      pools: Array.isArray(pools) && pools.length === 0 ? undefined : pools,
    })
      .filter(
        ([, value]) => value !== undefined && isRecord(config) && config['inPlacePools'] === true,
      )
      .map(([path]) => ({ path, detail: 'does not apply to InPlacePools', help: 'leave it out' })),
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
  const {
    image,
    config,
    target,
    pools = [],
    memoryMebibytes = 512,
  } = manifestOptionsFormat.check(options, 'controllerManifests');
  const { namespace, probePort = 8081 } = config;
  // Each namespace may have its own controller. They share roles that are equal, but not bindings.
  const bindingName = `${program}:${namespace}`;
  const account = { kind: 'ServiceAccount', name: program, namespace } as const;
  const nodeAccess = (subject: AccessManifestOptions['subject']): readonly Manifest[] => [
    ...accessManifests({
      program,
      bindingName,
      subject,
      rules: [...targetAccess, ...disruptionAccess],
    }),
    ...accessManifests({
      program,
      name: `${bindingName}:workloads`,
      subject,
      rules: config.policy?.waitForPods ? workloadAccess : [],
    }),
    ...accessManifests({
      program,
      name: `${bindingName}:node-leases`,
      subject,
      ...nodeLeaseAccess,
    }),
    // Events about nodes go to `default`, because nodes have no namespace.
    ...(namespace === 'default' && target === undefined
      ? []
      : accessManifests({
          program,
          bindingName,
          subject,
          namespace: 'default',
          rules: eventAccess,
        })),
    ...accessManifests({
      program,
      name: `${bindingName}:agent-secrets`,
      subject,
      namespace: 'kube-system',
      rules: agentSecretAccess(pools),
    }),
    ...accessManifests({
      program,
      name: `${bindingName}:shoot-info`,
      subject,
      namespace: 'kube-system',
      rules: config.policy?.window === 'shoot' ? shootInfoAccess : [],
    }),
    ...callSecretAccess(config.policy).flatMap((access) =>
      accessManifests({ program, name: `${bindingName}:calls`, subject, ...access }),
    ),
  ];
  const file =
    target === undefined ? config : { ...config, targetKubeconfig: `${targetFolder}/kubeconfig` };
  const workload = programManifests({
    name: program,
    container: 'controller',
    namespace,
    image,
    configText: `${JSON.stringify(file, undefined, 2)}\n`,
    memoryMebibytes,
    probePort,
    hostNetwork: options.hostNetwork,
    apiServer: options.apiServer,
    toleratesCordon: config.inPlacePools,
    ...(target && { secrets: { target: { secretName: target.secret, mountPath: targetFolder } } }),
  });
  if (config.inPlacePools) {
    return { control: [...poolInstallation(program, namespace), ...workload], target: [] };
  }
  return {
    control: [
      ...workload.filter(({ kind }) => kind === 'ServiceAccount'),
      ...accessManifests({
        program,
        bindingName,
        subject: account,
        namespace,
        rules: [...controlAccess, ...eventAccess],
      }),
      ...(target === undefined ? nodeAccess(account) : []),
      ...workload.filter(({ kind }) => kind !== 'ServiceAccount'),
    ],
    target: target === undefined ? [] : nodeAccess({ kind: 'User', name: target.user }),
  };
}
