import {
  isInPlace,
  isManualInPlace,
  pendingWorkersOf,
  type CredentialRotation,
  type Input,
  type InputOptions,
  type Result,
  type Shoot,
  type Vocabulary,
  type Worker,
} from '@gardener-inplace/api';
import { requireOptions, writePendingWorkers } from '@gardener-inplace/api/internal';
import { withOperation } from '../operations.js';
import { all, map, ok } from '../result.js';
import {
  entryOf,
  isAbsent,
  listOf,
  plainShoot,
  refuseOptionalKind,
  refuseShoot,
  sameContent,
} from '../values.js';
import {
  createPoolHasher,
  noPools,
  poolsOf,
  recordedHashesOf,
  withdrawForceWhenDone,
} from './pending-pools.js';

/** Options of `releaseManualPools`. All have defaults. */
export interface ReleaseManualPools {
  readonly vocabulary?: Vocabulary | undefined;
  /** Hash per pool that its nodes should have reached. Default: computed from the Shoot. */
  readonly desiredHashes?: Readonly<Record<string, string>> | undefined;
  /** The caller's seed. Shoots of other seeds are left unchanged. */
  readonly seedName?: string | undefined;
}

/**
 * Removes pools, manual or automatic, from the pending list once the Worker has recorded their
 * desired hash. If a credential rotation was waiting for the last manual pool, also requests a
 * reconciliation. Returns an error if a hash cannot be computed.
 *
 * ```ts
 * if (wakesShootStatus({ event: 'update', old, worker }))
 *   shoot = releaseManualPools(shoot, worker);
 * ```
 * @source Gardener v1.155, pkg/gardenlet/controller/shoot/status/reconciler.go
 */
export function releaseManualPools(
  shootInput: Input<Shoot>,
  worker: Input<Worker> | undefined,
  options: ReleaseManualPools = {},
): Result<Shoot> {
  const refusal = refuseShoot(shootInput) ?? refuseOptionalKind(worker, 'Worker');
  if (refusal) return refusal;

  const shoot = plainShoot(shootInput);
  const { vocabulary = 'shipped', desiredHashes, seedName } = options ?? {};
  const recorded = recordedHashesOf(worker);
  if (
    !isAbsent(shoot?.metadata?.deletionTimestamp) ||
    recorded === undefined ||
    isElsewhere(shoot, seedName)
  ) {
    return ok(shoot);
  }
  const pending = pendingWorkersOf(shoot).value ?? noPools;
  const hashOf = createPoolHasher(shoot);
  const listed = new Set([...pending.auto, ...pending.manual]);
  const pools = poolsOf(shoot).filter(
    ({ name, updateStrategy }) => isInPlace(updateStrategy) && listed.has(name),
  );
  const reached = pools.map((pool): Result<readonly string[]> => {
    const hash = entryOf(recorded, pool.name);
    if (hash === undefined) return ok([]);
    const given = entryOf(desiredHashes, pool.name);
    return map(given === undefined ? hashOf(pool) : ok(given), (desired) =>
      desired === hash ? [pool.name] : [],
    );
  });
  return map(all<readonly string[]>(reached), (names) => {
    const updated = new Set(names.flat());
    const manualPools = new Set(
      pools.filter(({ updateStrategy }) => isManualInPlace(updateStrategy)).map(({ name }) => name),
    );
    const auto = pending.auto.filter((name) => !updated.has(name));
    const manual = pending.manual.filter((name) => manualPools.has(name) && !updated.has(name));
    const isSame = auto.length === pending.auto.length && manual.length === pending.manual.length;
    const released = isSame ? shoot : writePendingWorkers(shoot, { auto, manual }, vocabulary);
    if (manual.length === 0 && isAwaited(shoot)) return withOperation(released, 'reconcile');
    return isSame ? shoot : withdrawForceWhenDone(released, vocabulary);
  });
}

/** While a Shoot moves, the seed in its status is still the responsible one. */
const isElsewhere = (shoot: Shoot, seedName: string | undefined): boolean =>
  seedName !== undefined && (shoot?.status?.['seedName'] ?? shoot?.spec?.['seedName']) !== seedName;

const isAwaited = (shoot: Shoot): boolean => {
  const rotation = shoot?.status?.credentials?.rotation;
  return [rotation?.certificateAuthorities, rotation?.serviceAccountKey].some(waitsForPools);
};

const waitsForPools = (rotation: CredentialRotation | undefined): boolean =>
  rotation?.phase === 'Preparing' ||
  (rotation?.phase === 'WaitingForWorkersRollout' &&
    listOf(rotation.pendingWorkersRollouts).length === 0);

/** A watch event of a Worker, for `wakesShootStatus`. */
export interface WorkerEvent {
  readonly event: 'create' | 'update' | 'delete';
  /** Before the event. */
  readonly old?: Worker | undefined;
  /** After the event. */
  readonly worker?: Worker | undefined;
}

/**
 * Whether a Worker event added or changed recorded hashes, so that the Shoot's pending pools need
 * to be checked.
 *
 * ```ts
 * wakesShootStatus({ event: 'update', old, worker });
 * ```
 * @source Gardener, pkg/gardenlet/controller/shoot/status/add.go
 */
export function wakesShootStatus(change: InputOptions<WorkerEvent, 'old' | 'worker'>): boolean {
  requireOptions('wakesShootStatus', change, ['event']);
  const { event, old, worker } = change;
  if (event === 'create') return recordedHashesOf(worker) !== undefined;
  return (
    event === 'update' && !sameContent(recordedHashesOf(old) ?? {}, recordedHashesOf(worker) ?? {})
  );
}

/** An entry of `Shoot.status.constraints`. The caller adds the timestamps. */
export interface ManualConstraint {
  readonly type: 'ManualInPlaceWorkersUpdated';
  readonly status: 'False' | 'Progressing';
  readonly reason: 'WorkerPoolsWithManualInPlaceUpdateStrategyPending';
  readonly message: string;
  /** The pools that the message names, in the order of the status. */
  readonly pools: readonly string[];
}

/**
 * Builds the constraint that lists manual pools with nodes still to be selected. Undefined if there
 * are none or the Shoot has no nodes. Its status is `Progressing` while an operation is running
 * without errors.
 *
 * ```ts
 * manualConstraint(shoot)?.message;
 * ```
 * @throws TypeError if the argument is not a Shoot.
 * @source Gardener, `checkIfManualInPlaceWorkersUpdated`
 */
export function manualConstraint(shootInput: Input<Shoot>): ManualConstraint | undefined {
  const shoot = plainShoot(shootInput);
  const pools = pendingWorkersOf(shoot).value?.manual ?? [];
  const isHibernated = shoot?.spec?.hibernation?.enabled || shoot?.status?.hibernated;
  if (pools.length === 0 || poolsOf(shoot).length === 0 || isHibernated) return undefined;
  return {
    type: 'ManualInPlaceWorkersUpdated',
    status: isPardoned(shoot) ? 'Progressing' : 'False',
    reason: 'WorkerPoolsWithManualInPlaceUpdateStrategyPending',
    message: `Nodes of these pools are waiting to be selected for their in-place update: ${pools.join(', ')}`,
    pools,
  };
}

function isPardoned({ status }: Shoot): boolean {
  const operation = status?.lastOperation;
  if (!operation) return true;
  if (
    (operation.type === 'Create' || operation.type === 'Delete') &&
    operation.state !== 'Succeeded'
  ) {
    return true;
  }
  return operation.state === 'Processing' && listOf(status?.lastErrors).length === 0;
}
