import {
  effectiveKubelet,
  effectiveKubernetesVersion,
  isInPlace,
  isManualInPlace,
  forceReading,
  pendingWorkersOf,
  type CredentialRotation,
  type Input,
  type PendingWorkers,
  type PendingWorkersRollout,
  type Result,
  type Shoot,
  type ShootStatus,
  type ShootWorker,
  type Vocabulary,
  type Worker,
} from '@gardener-inplace/api';
import { writeForce, writePendingWorkers } from '@gardener-inplace/api/internal';
import { credentialsOfPools } from '../hash/credentials-of-pools.js';
import type { Credentials } from '../hash/hash-item.js';
import { inPlaceHash } from '../hash/in-place-hash.js';
import { all, map } from '../result.js';
import {
  entryOf,
  isAbsent,
  listOf,
  plainShoot,
  refuseKind,
  refuseOptionalKind,
  refuseShoot,
} from '../values.js';

/**
 * The hash that a pool's nodes should have reached. Errors: a version, time or quantity that can't
 * be parsed; a non-string in a string field; `NO_SHOOT`; `WRONG_KIND` for what is not a pool.
 *
 * @source Gardener, `CalculateWorkerPoolHashForInPlaceUpdate`
 * @example
 * desiredHashOf(shoot, pool); // { ok: true, value: '89e7871a154fd3d0' }
 */
export function desiredHashOf(shoot: Input<Shoot>, pool: Input<ShootWorker>): Result<string> {
  const refusal = refuseShoot(shoot) ?? refuseKind(pool, 'pool');
  return refusal ?? computePoolHash(shoot, pool, shoot.status?.credentials);
}

/** The same for one pool after the other. @internal */
export function createPoolHasher(shoot: Shoot): (pool: ShootWorker) => Result<string> {
  const credentialsOf = credentialsOfPools(shoot?.status?.credentials);
  return (pool) => computePoolHash(shoot, pool, credentialsOf(pool.name));
}

const computePoolHash = (
  shoot: Input<Shoot>,
  pool: Input<ShootWorker>,
  credentials: Input<Credentials> | undefined,
): Result<string> =>
  inPlaceHash({
    poolName: pool?.name,
    kubernetesVersion: effectiveKubernetesVersion(shoot, pool),
    machineImageVersion: pool?.machine?.image?.version,
    kubelet: effectiveKubelet(shoot, pool),
    credentials,
  });

/** @internal */
export const poolsOf = (shoot: Shoot): readonly ShootWorker[] =>
  listOf(shoot?.spec?.provider?.workers);

/** @internal */
export const recordedHashesOf = (
  worker: Input<Worker> | undefined,
): Readonly<Record<string, string>> | undefined =>
  worker?.status?.inPlaceUpdates?.workerPoolToHashMap ?? undefined;

/** @internal */
export const noPools: PendingWorkers = { auto: [], manual: [] };

/**
 * Adds in-place pools to the pending list unless the Worker has recorded their desired hash. Call
 * it before updating the Worker. In a new cluster, all of them are pending. Returns an error if a
 * hash cannot be computed, or an argument is of another kind.
 *
 * ```ts
 * const pending = addPendingPools(shoot, worker);
 * ```
 * @param worker undefined if there is none yet
 * @source Gardener, `SetInPlaceUpdatePendingWorkers`
 */
export function addPendingPools(
  shootInput: Input<Shoot>,
  worker: Input<Worker> | undefined,
  vocabulary: Vocabulary = 'shipped',
): Result<Shoot> {
  const refusal = refuseShoot(shootInput) ?? refuseOptionalKind(worker, 'Worker');
  if (refusal) return refusal;

  const shoot = plainShoot(shootInput);
  const known = new Set(listOf(worker?.spec?.pools).map(({ name }) => name));
  const recorded = recordedHashesOf(worker) ?? {};
  const hashOf = createPoolHasher(shoot);
  const checked = poolsOf(shoot)
    .filter(({ updateStrategy }) => isInPlace(updateStrategy))
    .map((pool) => {
      const before = known.has(pool.name) ? entryOf(recorded, pool.name) : undefined;
      if (before === undefined) return { ok: true, value: [pool] } as const;
      return map(hashOf(pool), (hash) => (hash === before ? [] : [pool]));
    });
  return map(all<readonly ShootWorker[]>(checked), (lists) => {
    const outdated = lists.flat();
    const before = pendingWorkersOf(shoot).value ?? noPools;
    const outdatedNames = (isManual: boolean) =>
      outdated
        .filter((pool) => isManualInPlace(pool.updateStrategy) === isManual)
        .map(({ name }) => name);
    const after = {
      auto: union(before.auto, outdatedNames(false)),
      manual: union(before.manual, outdatedNames(true)),
    };
    const isSame =
      after.auto.length === new Set(before.auto).size &&
      after.manual.length === new Set(before.manual).size;
    return isSame ? shoot : writePendingWorkers(shoot, after, vocabulary);
  });
}

const union = (names: readonly string[], more: readonly string[]): readonly string[] => [
  ...new Set([...names, ...more]),
];

/**
 * Removes automatic pools from the pending list. Call it when the Worker is ready. Once nothing is
 * pending, also removes the force annotation. Shoots without a Worker (workerless, or self-hosted
 * on unmanaged machines) are left unchanged.
 *
 * ```ts
 * if (isReady(worker)) shoot = clearPendingAfterWorkerReady(shoot);
 * ```
 * @source Gardener, pkg/gardenlet/controller/shoot/shoot/reconciler_reconcile.go
 */
export function clearPendingAfterWorkerReady(
  shootInput: Input<Shoot>,
  vocabulary: Vocabulary = 'shipped',
): Shoot {
  const shoot = plainShoot(shootInput);
  if (!hasWorker(shoot)) return shoot;
  const pending = pendingWorkersOf(shoot).value;
  const cleared =
    pending && pending.auto.length > 0
      ? writePendingWorkers(shoot, { auto: [], manual: pending.manual }, vocabulary)
      : shoot;
  return withdrawForceWhenDone(cleared, vocabulary);
}

/** Whether Gardener manages machines for the Shoot. @internal */
export const hasWorker = (shoot: Shoot): boolean => {
  const pools = poolsOf(shoot);
  const isManaged = [
    shoot?.spec?.['credentialsBindingName'],
    shoot?.spec?.['secretBindingName'],
  ].some((binding) => !isAbsent(binding));
  return (
    pools.length > 0 && (isManaged || pools.every(({ controlPlane }) => isAbsent(controlPlane)))
  );
};

/** In either spelling; an operation that permits nothing stays. @internal */
export function withdrawForceWhenDone(shoot: Shoot, vocabulary: Vocabulary): Shoot {
  const isPending = pendingWorkersOf(shoot).value !== undefined;
  return isPending || !forceReading(shoot).value ? shoot : writeForce(shoot, false, vocabulary);
}

/**
 * Removes deleted pools from the pending and deferred lists, or all pools if the Shoot is
 * hibernated. Call it when an operation starts.
 *
 * ```ts
 * prunePendingPools({ ...shoot, spec: { ...shoot.spec, hibernation: { enabled: true } } }).status
 *   ?.inPlaceUpdates;
 * // undefined
 * ```
 * @throws TypeError if the argument is not a Shoot.
 * @source Gardener, `removeNonExistentPoolsFromPendingWorkersRollouts`
 */
export function prunePendingPools(
  shootInput: Input<Shoot>,
  vocabulary: Vocabulary = 'shipped',
): Shoot {
  const shoot = plainShoot(shootInput);
  const status = shoot?.status ?? undefined;
  const pending = pendingWorkersOf(shoot).value;
  if (status === undefined || (pending === undefined && !status.credentials?.rotation)) {
    return shoot;
  }
  const names = new Set(
    shoot.spec?.hibernation?.enabled ? [] : poolsOf(shoot).map(({ name }) => name),
  );
  const kept = (list: readonly string[] = []) => list.filter((name) => names.has(name));
  const pruned = { ...shoot, status: pruneParked(status, names) };
  return writePendingWorkers(
    pruned,
    { auto: kept(pending?.auto), manual: kept(pending?.manual) },
    vocabulary,
  );
}

function pruneParked(status: ShootStatus, names: ReadonlySet<string>): ShootStatus {
  const { credentials, manualWorkerPoolRollout } = status;
  const rotation = credentials?.rotation;
  const pruned = {
    ...(rotation?.certificateAuthorities && {
      certificateAuthorities: withoutParked(rotation.certificateAuthorities, names),
    }),
    ...(rotation?.serviceAccountKey && {
      serviceAccountKey: withoutParked(rotation.serviceAccountKey, names),
    }),
  };
  return {
    ...status,
    ...(rotation && { credentials: { ...credentials, rotation: { ...rotation, ...pruned } } }),
    ...(manualWorkerPoolRollout && {
      manualWorkerPoolRollout: withoutParked(manualWorkerPoolRollout, names),
    }),
  };
}

type Parking = Pick<CredentialRotation, 'pendingWorkersRollouts'>;

function withoutParked<T extends Parking>(parking: T, names: ReadonlySet<string>): T {
  const { pendingWorkersRollouts: parked, ...rest } = parking;
  const kept: readonly PendingWorkersRollout[] = listOf(parked).filter(({ name }) =>
    names.has(name),
  );
  return (kept.length > 0 ? { ...rest, pendingWorkersRollouts: kept } : rest) as T;
}
