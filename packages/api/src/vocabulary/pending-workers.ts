// Reads and writes the list of pools with a running update in a Shoot's status, in both
// vocabularies.
import { toPlain, type Input } from '../input/input.js';
import { requireKind } from '../input/kinds.js';
import type { Shoot, ShootStatus } from '../kinds/shoot.js';
import type { ShootWorker } from '../kinds/shoot-worker.js';
import { isManualInPlace } from '../shoot/update-strategy.js';
import { disagreement, type Reading, type Vocabulary } from './vocabulary.js';

/** Names of the pools whose in-place update is running, in order of first appearance. */
export interface PendingWorkers {
  /** Orchestrated by the controller. */
  readonly auto: readonly string[];
  /** Updated manually. */
  readonly manual: readonly string[];
}

const gepField = 'status.pendingWorkersInPlaceUpdate';
const shippedField = 'status.inPlaceUpdates.pendingWorkerUpdates';

/**
 * The pools whose in-place update is running. Undefined if none is recorded. GEP-0031 keeps one
 * list, which is split here by the strategy that each pool has now.
 *
 * @source Gardener, `SetInPlaceUpdatePendingWorkers`
 * @example
 * const manualPools = pendingWorkersOf(shoot).value?.manual ?? [];
 */
export function pendingWorkersOf(shoot: Input<Shoot>): Reading<PendingWorkers | undefined> {
  requireKind(shoot, 'Shoot');
  const gep = readGep(shoot);
  const shipped = readShipped(shoot?.status);
  if (!gep || !shipped) return { value: shipped ?? gep, conflicts: [] };
  if (toComparableNames(gep) === toComparableNames(shipped)) {
    return { value: shipped, conflicts: [] };
  }

  const detail = `${gepField} and ${shippedField} name different pools`;
  return { value: shipped, conflicts: [disagreement(gepField, shippedField, detail)] };
}

/**
 * Sets a Shoot's pending pools, in one spelling only. Undefined, or two empty lists, removes the
 * record: an empty one would still count as an update in progress for some readers.
 *
 * @source Gardener, `removeNonExistentPoolsFromPendingWorkersRollouts`
 */
export function writePendingWorkers(
  shootInput: Input<Shoot>,
  value: PendingWorkers | undefined,
  vocabulary: Vocabulary,
): Shoot {
  const shoot = toPlain<Shoot>(shootInput);

  // Remove both spellings, and with them an `inPlaceUpdates` that has nothing else.
  const { pendingWorkersInPlaceUpdate: _gep, inPlaceUpdates, ...otherStatus } = shoot?.status ?? {};
  const { pendingWorkerUpdates: _shipped, ...otherInPlaceFields } = inPlaceUpdates ?? {};
  const status =
    Object.keys(otherInPlaceFields).length > 0
      ? { ...otherStatus, inPlaceUpdates: otherInPlaceFields }
      : otherStatus;

  const { auto = [], manual = [] } = value ?? {};
  if (auto.length + manual.length === 0) return shoot?.status ? { ...shoot, status } : { ...shoot };
  if (vocabulary === 'gep') {
    return {
      ...shoot,
      status: { ...status, pendingWorkersInPlaceUpdate: [...new Set([...auto, ...manual])] },
    };
  }
  const pendingWorkerUpdates = {
    ...(auto.length > 0 && { autoInPlaceUpdate: auto }),
    ...(manual.length > 0 && { manualInPlaceUpdate: manual }),
  };
  return {
    ...shoot,
    status: { ...status, inPlaceUpdates: { ...otherInPlaceFields, pendingWorkerUpdates } },
  };
}

const readNames = (list: unknown): readonly string[] =>
  Array.isArray(list) ? list.filter((name) => typeof name === 'string') : [];

const readShipped = (status: Input<ShootStatus> | undefined): PendingWorkers | undefined => {
  const pending = status?.inPlaceUpdates?.pendingWorkerUpdates ?? undefined;
  if (typeof pending !== 'object') return undefined;
  return {
    auto: readNames(pending.autoInPlaceUpdate),
    manual: readNames(pending.manualInPlaceUpdate),
  };
};

/**
 * Splits the single list of GEP-0031 by the pools' strategies. A name that belongs to no manual
 * pool goes to `auto`, because the next successful operation clears that list.
 */
const readGep = (shoot: Input<Shoot>): PendingWorkers | undefined => {
  const pending = shoot?.status?.pendingWorkersInPlaceUpdate ?? undefined;
  if (pending === undefined) return undefined;
  const workers: unknown = shoot.spec?.provider?.workers;
  const pools: readonly (ShootWorker | null)[] = Array.isArray(workers) ? workers : [];
  const manualPools = new Set(
    pools.filter((pool) => isManualInPlace(pool?.updateStrategy)).map((pool) => pool?.name),
  );
  return {
    auto: readNames(pending).filter((name) => !manualPools.has(name)),
    manual: readNames(pending).filter((name) => manualPools.has(name)),
  };
};

/** Returns a string that is equal for the same pools, whatever their order and strategy. */
const toComparableNames = ({ auto, manual }: PendingWorkers): string =>
  JSON.stringify([...new Set([...auto, ...manual])].sort());
