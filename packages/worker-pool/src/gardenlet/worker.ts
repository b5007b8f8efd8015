import {
  effectiveKubelet,
  effectiveKubernetesVersion,
  isManualInPlace,
  marks,
  toPlain,
  type CloudProfile,
  type InputOptions,
  type MachineType,
  type Result,
  type SecretReference,
  type Shoot,
  type ShootWorker,
  type Vocabulary,
  type Worker,
  type WorkerPool,
} from '@gardener-inplace/api';
import {
  requireKnownKeys,
  requireOptions,
  writeKubeletConfig,
} from '@gardener-inplace/api/internal';
import { buildKeyInput } from '../hash/agent-secret-name.js';
import { credentialsOfPools } from '../hash/credentials-of-pools.js';
import { operatingSystemConfigKey } from '../hash/operating-system-config-key.js';
import { readProfile } from '../profile.js';
import { all, map } from '../result.js';
import { given, listOf, refuseShoot } from '../values.js';

/** The Shoot that `buildWorker` builds for, and what gardenlet would take from other objects. */
export interface BuildWorker {
  /** A Shoot with defaults applied. */
  readonly shoot: Shoot;
  /**
   * Namespace of the Worker: the Shoot's control plane namespace. Default:
   * `shoot.status.technicalID`, else the Shoot's namespace.
   */
  readonly namespace?: string | undefined;
  /** Credentials of the infrastructure. Default: the Secret `cloudprovider` in that namespace. */
  readonly secretRef?: SecretReference | undefined;
  /**
   * The profile that the Shoot names, for the capacity and architecture of machine types. Default:
   * none, so the pools get no `nodeTemplate`.
   */
  readonly cloudProfile?: CloudProfile | undefined;
  /** Copied to the Worker's spec, for the provider extension. */
  readonly providerConfig?: unknown;
  /** The provider status of the Infrastructure object. Copied to the Worker's spec. */
  readonly infrastructureProviderStatus?: unknown;
  /** Base64. */
  readonly sshPublicKey?: string | undefined;
  /** Secret with a pool's user data. Default: `<agent secret>-init`, key `cloud_config`. */
  readonly userDataSecretRef?:
    | ((pool: ShootWorker) => { readonly name: string; readonly key: string })
    | undefined;
  /** Default `shipped`. */
  readonly vocabulary?: Vocabulary | undefined;
}

const optionNames: readonly (keyof BuildWorker)[] = [
  'shoot',
  'namespace',
  'secretRef',
  'cloudProfile',
  'providerConfig',
  'infrastructureProviderStatus',
  'sshPublicKey',
  'userDataSecretRef',
  'vocabulary',
];

/**
 * Builds the Worker for a Shoot's pools, with inherited values filled in. Errors: `NO_SHOOT`;
 * `WRONG_PROFILE`; a version, time or quantity of a rolling pool that cannot be parsed.
 *
 * @throws TypeError if an option is missing or unknown.
 * @source Gardener, pkg/component/extensions/worker/worker.go
 * @example
 * const worker = buildWorker({ shoot, namespace: 'shoot--dev--a' });
 */
export function buildWorker(
  input: InputOptions<BuildWorker, 'shoot' | 'cloudProfile'>,
): Result<Worker> {
  requireOptions('buildWorker', input, [], ['shoot']);
  requireKnownKeys(input, optionNames, 'option');
  const refusal = refuseShoot(input.shoot);
  if (refusal) return refusal;

  const profile = readProfile(input.shoot, input.cloudProfile);
  if (!profile.ok) return profile;

  const options = toPlain<BuildWorker>(input);
  const { shoot } = options;
  const technicalID = shoot?.status?.['technicalID'];
  const namespace =
    options.namespace ??
    (typeof technicalID === 'string' ? technicalID : shoot?.metadata?.namespace);
  const credentialsOf = credentialsOfPools(shoot?.status?.credentials);
  const machineTypes = indexMachineTypes(profile.value);
  const pools = all(
    listOf(shoot?.spec?.provider?.workers).map((pool) =>
      map(operatingSystemConfigKey(buildKeyInput(shoot, pool, credentialsOf(pool.name))), (name) =>
        buildPool(options, pool, name, machineTypes.get(pool.machine?.type)),
      ),
    ),
  );
  return map(pools, (built) => ({
    apiVersion: 'extensions.gardener.cloud/v1alpha1',
    kind: 'Worker',
    metadata: {
      ...given({ name: shoot?.metadata?.name, namespace }),
    },
    spec: {
      type: shoot?.spec?.provider?.type ?? '',
      region: shoot?.spec?.region ?? '',
      secretRef: options.secretRef ?? { name: 'cloudprovider', ...given({ namespace }) },
      ...given({
        providerConfig: options.providerConfig,
        infrastructureProviderStatus: options.infrastructureProviderStatus,
        sshPublicKey: options.sshPublicKey,
      }),
      pools: built,
    },
  }));
}

/** By name; the first of a name counts. */
const indexMachineTypes = (
  cloudProfile: CloudProfile | undefined,
): ReadonlyMap<string | undefined, MachineType> =>
  new Map(
    listOf(cloudProfile?.spec?.machineTypes)
      .toReversed()
      .map((type) => [type.name, type]),
  );

/** Fields that a pool hands on as they are. */
const passedOn = [
  'updateStrategy',
  'machineControllerManager',
  'annotations',
  'taints',
  'zones',
  'volume',
  'dataVolumes',
  'kubeletDataVolumeName',
  'providerConfig',
  'clusterAutoscaler',
  'priority',
] as const satisfies readonly (keyof ShootWorker & keyof WorkerPool)[];

function buildPool(
  { shoot, userDataSecretRef, vocabulary = 'shipped' }: BuildWorker,
  pool: ShootWorker,
  nodeAgentSecretName: string,
  machineType: MachineType | undefined,
): WorkerPool {
  const kubelet = effectiveKubelet(shoot, pool);
  const architecture = pool.machine?.architecture ?? machineType?.architecture;
  const built: WorkerPool = {
    name: pool.name,
    machineType: pool.machine?.type ?? '',
    minimum: pool.minimum ?? 0,
    maximum: pool.maximum ?? pool.minimum ?? 0,
    ...resolveLimits(pool),
    machineImage: {
      name: pool.machine?.image?.name ?? '',
      version: pool.machine?.image?.version ?? '',
    },
    kubernetesVersion: effectiveKubernetesVersion(shoot, pool),
    nodeAgentSecretName,
    userDataSecretRef: userDataSecretRef?.(pool) ?? {
      name: `${nodeAgentSecretName}-init`,
      key: 'cloud_config',
    },
    labels: {
      ...pool.labels,
      [marks.pool]: pool.name,
      [marks.nodeAgentSecretName]: nodeAgentSecretName,
    },
    ...given({
      architecture,
      nodeTemplate: machineType && { capacity: buildCapacity(machineType) },
    }),
    ...given(Object.fromEntries(passedOn.map((field) => [field, pool[field]]))),
  };
  return kubelet === undefined ? built : writeKubeletConfig(built, kubelet, vocabulary);
}

/**
 * Both limits are 0 for a pool whose nodes a user selects. Other pools get the defaults of
 * `SetDefaults_Worker` where nothing is set.
 */
function resolveLimits({
  updateStrategy,
  maxSurge,
  maxUnavailable,
}: ShootWorker): Pick<WorkerPool, 'maxSurge' | 'maxUnavailable'> {
  if (isManualInPlace(updateStrategy)) return { maxSurge: 0, maxUnavailable: 0 };
  const isAuto = updateStrategy === 'AutoInPlaceUpdate';
  return {
    maxSurge: maxSurge ?? (isAuto ? 0 : 1),
    maxUnavailable: maxUnavailable ?? (isAuto ? 1 : 0),
  };
}

const buildCapacity = ({
  cpu,
  gpu,
  memory,
}: {
  readonly cpu?: string | number;
  readonly gpu?: string | number;
  readonly memory?: string | number;
}) =>
  Object.fromEntries(
    Object.entries({ cpu, gpu, memory }).flatMap(([resource, amount]) =>
      typeof amount === 'string' || typeof amount === 'number' ? [[resource, String(amount)]] : [],
    ),
  );
