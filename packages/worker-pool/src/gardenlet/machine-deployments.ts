import {
  isInPlace,
  isManualInPlace,
  kubeletConfigOf,
  marks,
  toPlain,
  type InputOptions,
  type MachineClass,
  type MachineDeployment,
  type NodeTemplate,
  type Result,
  type Vocabulary,
  type Worker,
  type WorkerPool,
} from '@gardener-inplace/api';
import {
  requireKnownKeys,
  requireOptions,
  writeOrchestrationType,
} from '@gardener-inplace/api/internal';
import type { Credentials } from '../hash/hash-item.js';
import { workerPoolHash } from '../hash/worker-pool-hash.js';
import { chain, map } from '../result.js';
import { countOf, given, isAbsent, listOf, readText, refuseKind } from '../values.js';
import { shareOf } from '../zones.js';
import {
  machineClass,
  machineConfiguration,
  machineStrategy,
  poolSize,
} from './machine-settings.js';

/** The pool that `buildMachineDeployments` builds for, and what a provider extension would add. */
export interface BuildMachineDeployments {
  /** The pool's Worker, from `buildWorker`. The objects get its namespace. */
  readonly worker: Worker;
  /** One of `worker.spec.pools`. */
  readonly pool: WorkerPool;
  /** Name of the Shoot's control plane namespace; names of deployments start with it. */
  readonly technicalID: string;
  /** `Shoot.status.credentials`: a rotation is a reason to update in place. */
  readonly credentials?: Credentials | undefined;
  /**
   * Provider-specific hash inputs. A change replaces the nodes, or updates them in an in-place
   * pool.
   */
  readonly additionalData?: readonly string[] | undefined;
  /** Provider-specific hash inputs that count only for in-place pools. */
  readonly additionalDataInPlace?: readonly string[] | undefined;
  /** Provider section of the MachineClass. Default: machine type, image and zone. */
  readonly providerSpec?: ((pool: WorkerPool, zone: string) => object) | undefined;
  /** Existing deployments. Their replica counts are kept, within the pool's minimum and maximum. */
  readonly existing?: readonly MachineDeployment[] | undefined;
  /** Default `shipped`. */
  readonly vocabulary?: Vocabulary | undefined;
}

const optionNames: readonly (keyof BuildMachineDeployments)[] = [
  'worker',
  'pool',
  'technicalID',
  'credentials',
  'additionalData',
  'additionalDataInPlace',
  'providerSpec',
  'existing',
  'vocabulary',
];

/** The objects that run one pool: a deployment and a class for each zone. */
export interface MachineDeployments {
  /** One for each zone, in the order of the pool's zones. */
  readonly machineDeployments: readonly MachineDeployment[];
  /** The class of each deployment, in the same order. */
  readonly machineClasses: readonly MachineClass[];
}

/**
 * Builds a MachineDeployment `<technicalID>-<pool>-z<n>` and its MachineClass
 * `<deployment>-<pool hash>` for each zone of a pool, as a provider extension does. A pool without
 * zones gets one deployment. Bounds and budgets are distributed over the zones. Errors: those of
 * `desiredHashOf`; a missing name of the agent's Secret; additional hash data that is not a list of
 * strings; a size or a budget that can't be distributed (`COUNT_EXPECTED`, `BUDGET_EXPECTED`).
 *
 * @throws TypeError if an option is missing or unknown.
 * @source Gardener, `GenerateMachineDeployments` of a provider extension
 * @example
 * const built = worker.spec.pools.map((pool) =>
 *   buildMachineDeployments({ worker, pool, technicalID: 'shoot--dev--a' }),
 * );
 */
export function buildMachineDeployments(
  input: InputOptions<BuildMachineDeployments, 'worker' | 'pool' | 'credentials' | 'existing'>,
): Result<MachineDeployments> {
  requireOptions('buildMachineDeployments', input, ['technicalID'], ['worker', 'pool']);
  requireKnownKeys(input, optionNames, 'option');
  const refusal = refuseKind(input.worker, 'Worker') ?? refuseKind(input.pool, 'pool');
  if (refusal) return refusal;

  const options = toPlain<BuildMachineDeployments>(input);
  const { pool, credentials, additionalData, additionalDataInPlace } = options;
  const name = readText(pool?.name);
  const prefix = readText(options.technicalID);
  if (!name.ok) return name;
  if (!prefix.ok) return prefix;
  const hash = workerPoolHash({
    poolName: name.value,
    updateStrategy: pool?.updateStrategy,
    nodeAgentSecretName: pool?.nodeAgentSecretName,
    kubernetesVersion: pool?.kubernetesVersion ?? '',
    machineImageVersion: pool?.machineImage?.version,
    kubelet: kubeletConfigOf(pool).value,
    credentials,
    additionalData,
    additionalDataInPlace,
  });
  const named = listOf(pool?.zones);
  const zones = named.length > 0 ? named : [''];
  return chain(hash, (suffix) =>
    map(poolSize(pool), (size) => {
      const built = zones.map((_, index) =>
        buildZone({ ...options, pool: { ...pool, ...size } }, zones, index, suffix),
      );
      return {
        machineDeployments: built.map(({ deployment }) => deployment),
        machineClasses: built.map((zone) => zone.machineClass),
      };
    }),
  );
}

function buildZone(
  options: BuildMachineDeployments,
  zones: readonly string[],
  index: number,
  hash: string,
) {
  const {
    worker,
    pool,
    technicalID,
    providerSpec = defaultProviderSpec,
    vocabulary = 'shipped',
  } = options;
  const zone = zones[index] ?? '';
  const name = `${technicalID}-${pool.name}-z${index + 1}`;
  const className = `${name}-${hash}`;
  const preserved = pool.machineControllerManager?.autoPreserveFailedMachineMax;
  const deployment: MachineDeployment = {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineDeployment',
    metadata: {
      name,
      ...given({ namespace: worker?.metadata?.namespace }),
      labels: { name, [marks.pool]: pool.name },
    },
    spec: {
      replicas: chooseReplicas(options, name, index, zones.length),
      minReadySeconds: 500,
      revisionHistoryLimit: 0,
      strategy: machineStrategy(pool, index, zones.length),
      selector: { matchLabels: { name } },
      ...(!isAbsent(preserved) && {
        autoPreserveFailedMachineMax: shareOf(countOf(preserved), index, zones.length),
      }),
      template: {
        metadata: { labels: templateLabels(name, worker, pool) },
        spec: {
          class: { apiGroup: 'machine.sapcloud.io', kind: 'MachineClass', name: className },
          ...machineConfiguration(pool.machineControllerManager),
          nodeTemplate: buildNodeTemplate(pool),
        },
      },
    },
  };
  const orchestration = isManualInPlace(pool.updateStrategy) ? 'Manual' : 'Auto';
  return {
    deployment: isInPlace(pool.updateStrategy)
      ? writeOrchestrationType(deployment, orchestration, vocabulary)
      : deployment,
    machineClass: machineClass(className, worker, pool, zone, providerSpec(pool, zone)),
  };
}

/**
 * The Worker's name on a machine lets its owner notice when a machine leaves the candidate state;
 * rolled machines don't.
 */
const templateLabels = (
  name: string,
  worker: Worker,
  pool: WorkerPool,
): Readonly<Record<string, string>> => ({
  name,
  [marks.pool]: pool.name,
  ...(isInPlace(pool.updateStrategy) && given({ [marks.workerName]: worker?.metadata?.name })),
});

const buildNodeTemplate = (pool: WorkerPool): NodeTemplate => ({
  metadata: {
    labels: {
      ...pool.labels,
      [marks.pool]: pool.name,
      ...given({ [marks.nodeAgentSecretName]: pool.nodeAgentSecretName }),
    },
    ...given({ annotations: pool.annotations }),
  },
  spec: given({ taints: pool.taints }),
});

function chooseReplicas(
  { pool, existing }: BuildMachineDeployments,
  name: string,
  index: number,
  zones: number,
): number {
  const minimum = shareOf(pool.minimum, index, zones);
  const current =
    listOf(existing).find(({ metadata }) => metadata?.name === name)?.spec?.replicas ?? minimum;
  return Math.min(
    Math.max(countOf(current), minimum),
    Math.max(shareOf(pool.maximum, index, zones), minimum),
  );
}

const defaultProviderSpec = (pool: WorkerPool, zone: string): object => ({
  machineType: pool.machineType,
  machineImage: pool.machineImage,
  ...(zone === '' ? {} : { zone }),
});
