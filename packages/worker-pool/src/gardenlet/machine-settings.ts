import {
  isInPlace,
  isManualInPlace,
  resolveIntOrPercent,
  type IntOrString,
  type MachineClass,
  type MachineConfiguration,
  type MachineControllerManagerSettings,
  type MachineDeploymentStrategy,
  type Result,
  type Worker,
  type WorkerPool,
} from '@gardener-inplace/api';
import { all, chain, fail, map, ok } from '../result.js';
import { given, isAbsent, listOf, machineCount } from '../values.js';
import { shareOfBudget } from '../zones.js';

/** How many machines a pool has, and how many may be missing or too many. @internal */
export type PoolSize = Pick<WorkerPool, 'minimum' | 'maximum' | 'maxSurge' | 'maxUnavailable'>;

/**
 * The sizes of a pool, 0 where nothing is said. Errors: `COUNT_EXPECTED`, `BUDGET_EXPECTED`.
 *
 * @internal
 */
export const poolSize = (pool: PoolSize): Result<PoolSize> =>
  chain(all([pool.minimum, pool.maximum].map(machineCount)), ([minimum = 0, maximum = 0]) =>
    map(
      all([pool.maxSurge, pool.maxUnavailable].map(checkLimit)),
      ([maxSurge = 0, maxUnavailable = 0]) => ({
        minimum,
        maximum,
        maxSurge,
        maxUnavailable,
      }),
    ),
  );

const checkLimit = (value: IntOrString | null | undefined): Result<IntOrString> => {
  if (isAbsent(value)) return ok(0);
  // A percentage that is invalid for 100 machines is invalid for any pool.
  const count = resolveIntOrPercent(value, 100, 'up');
  const isBudget = count.ok && count.value >= 0;
  return isBudget
    ? ok(value)
    : fail(
        'BUDGET_EXPECTED',
        value,
        'is neither a non-negative integer nor a percentage such as 25%',
      );
};

/**
 * The strategy of one zone's MachineDeployment, without `orchestrationType` (its spelling depends
 * on the vocabulary). For a pool whose nodes a user selects, both limits are 0.
 *
 * @internal
 */
export function machineStrategy(
  pool: WorkerPool,
  zone: number,
  zones: number,
): MachineDeploymentStrategy {
  const limits = isManualInPlace(pool.updateStrategy)
    ? { maxSurge: 0, maxUnavailable: 0 }
    : {
        maxSurge: shareOfBudget(pool.maxSurge, pool.maximum, zone, zones),
        maxUnavailable: shareOfBudget(pool.maxUnavailable, pool.minimum, zone, zones),
      };
  return isInPlace(pool.updateStrategy)
    ? { type: 'InPlaceUpdate', inPlaceUpdate: limits }
    : { type: 'RollingUpdate', rollingUpdate: limits };
}

/**
 * A pool's machine settings as inlined in a machine template. Changing them is copied down to
 * machines and never starts an update.
 *
 * @internal
 */
export const machineConfiguration = (
  settings: MachineControllerManagerSettings | null | undefined,
): MachineConfiguration =>
  given({
    drainTimeout: settings?.machineDrainTimeout,
    healthTimeout: settings?.machineHealthTimeout,
    creationTimeout: settings?.machineCreationTimeout,
    machinePreserveTimeout: settings?.machinePreserveTimeout,
    inPlaceUpdateTimeout: settings?.inPlaceUpdateTimeout,
    disableHealthTimeout: settings?.disableHealthTimeout,
    maxEvictRetries: settings?.maxEvictRetries,
    nodeConditions:
      settings?.nodeConditions &&
      listOf(settings.nodeConditions)
        .filter((type) => typeof type === 'string')
        .join(','),
  });

/**
 * The recipe for the machines of one pool in one zone. `providerSpec` is the provider's own and
 * only passed through.
 *
 * @internal
 */
export function machineClass(
  name: string,
  worker: Worker,
  pool: WorkerPool,
  zone: string,
  providerSpec: object,
): MachineClass {
  const namespace = worker?.metadata?.namespace;
  const { virtualCapacity } = pool.nodeTemplate ?? {};
  const capacity = pool.nodeTemplate?.capacity ?? {};
  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineClass',
    metadata: { name, ...given({ namespace }) },
    provider: worker?.spec?.type,
    providerSpec,
    // Providers refuse a template without capacity, and make no machine then; none at all is fine.
    ...(Object.keys(capacity).length > 0 && {
      nodeTemplate: {
        capacity,
        instanceType: pool.machineType,
        region: worker?.spec?.region,
        zone,
        ...given({ virtualCapacity, architecture: pool.architecture }),
      },
    }),
    credentialsSecretRef: worker?.spec?.secretRef,
    ...(pool.userDataSecretRef && {
      secretRef: { name: pool.userDataSecretRef.name, ...given({ namespace }) },
    }),
  };
}
