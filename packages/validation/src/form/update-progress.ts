// Derives the progress of an update from a Shoot's status, for display on a page. A status that
// leaves any doubt is never reported as a finished update.
import { kindProblem, own } from '@gardener-inplace/api/internal';
import { entriesOf, isMembers, memberAt, textOf } from '../model/input.js';
import { rotationPhase } from '../model/operations.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';

/** The state of an update. Only `done` means that the nodes match the spec. */
export interface Progress {
  /**
   * `waiting` means that the update needs a manual action or another event. `unknown` means that
   * the Shoot does not show the state.
   */
  readonly state:
    | 'unknown'
    | 'waiting'
    | 'updating'
    | 'failed'
    | 'hibernated'
    | 'deleting'
    | 'done';
  /**
   * The cause of the state. Later releases may add codes, so show `detail` for those that you don't
   * know.
   */
  readonly code:
    | 'NO_STATUS'
    | 'STATUS_UNREADABLE'
    | 'STATUS_STALE'
    | 'NOT_REPORTED'
    | 'MAINTENANCE_WINDOW'
    | 'OPERATION_PENDING'
    | 'MIGRATING'
    | 'MANUAL_SELECTION'
    | 'ROLLOUT_DEFERRED'
    | 'RECONCILING'
    | 'RETRYING'
    | 'IN_PLACE_UPDATE'
    | 'ROLLING_UPDATE'
    | 'NODES_OUTDATED'
    | 'CREDENTIALS_ROTATION'
    | 'OPERATION_FAILED'
    | 'HIBERNATED'
    | 'DELETING'
    | 'UP_TO_DATE';
  /** One sentence for the user of a page. */
  readonly detail: string;
}

/** The progress of one pool. The Shoot does not show single nodes. */
export interface PoolProgress extends Progress {
  readonly name: string;
}

/** The progress of a Shoot and of each of its pools. */
export interface UpdateProgress extends Progress {
  /**
   * From 0 to 100: how far Gardener's operation is, while one is running or has failed. 100 when
   * done, otherwise undefined.
   */
  readonly percent: number | undefined;
  /** In the order of the spec. */
  readonly pools: readonly PoolProgress[];
}

type Code = Progress['code'];

// The manual's table of codes is generated from the text of these rows, by a pattern in
// tools/generators/src/pages/code-tables.ts.
const meanings: Readonly<Record<Code, readonly [state: Progress['state'], detail: string]>> = {
  NO_STATUS: ['unknown', 'Gardener has not reported on this Shoot yet.'],
  STATUS_UNREADABLE: ['unknown', 'The Shoot or its status cannot be read, or contradicts itself.'],
  STATUS_STALE: ['unknown', 'Gardener has not reported on the latest change yet.'],
  NOT_REPORTED: ['unknown', 'The Shoot does not show whether these nodes are up to date.'],
  MAINTENANCE_WINDOW: [
    'unknown',
    'The last operation succeeded, but any later change waits for the maintenance window.',
  ],
  OPERATION_PENDING: ['waiting', 'The operation has not started yet.'],
  MIGRATING: ['waiting', 'The control plane is moving to another seed.'],
  MANUAL_SELECTION: [
    'waiting',
    'Nodes of a manual pool are updated as they are selected, and some are left.',
  ],
  ROLLOUT_DEFERRED: [
    'waiting',
    'Nodes get the new credentials once the rollout of their pool is requested.',
  ],
  RECONCILING: ['updating', 'Gardener is applying the spec.'],
  RETRYING: ['updating', 'The operation was interrupted, and Gardener will try again.'],
  IN_PLACE_UPDATE: ['updating', 'Nodes are being updated in place.'],
  ROLLING_UPDATE: ['updating', 'Nodes are being replaced.'],
  NODES_OUTDATED: ['updating', 'Some nodes do not match the spec yet, or are not ready.'],
  CREDENTIALS_ROTATION: ['updating', 'Credentials are being rotated.'],
  OPERATION_FAILED: ['failed', 'The operation failed. Fix the cause, then retry it.'],
  HIBERNATED: ['hibernated', 'The Shoot is hibernated and has no nodes.'],
  DELETING: ['deleting', 'The Shoot is being deleted.'],
  UP_TO_DATE: ['done', 'All nodes match the spec.'],
};

/** The code for each state of a last operation that has not succeeded. */
const unfinishedCodes: Readonly<Record<string, Code>> = {
  Pending: 'OPERATION_PENDING',
  Processing: 'RECONCILING',
  Error: 'RETRYING',
  Aborted: 'RETRYING',
  Failed: 'OPERATION_FAILED',
};

/** The credentials whose rotation affects nodes, by their keys in `status.credentials.rotation`. */
const nodeCredentials = ['certificateAuthorities', 'serviceAccountKey'];

/**
 * Tells from a Shoot alone how far its update is, overall and for each pool. A status that is
 * missing, unreadable or older than the spec gives the state `unknown`. Accepts any value and never
 * throws. For single nodes, see `explainNodePool` in `@gardener-inplace/rollout`.
 *
 * An operation with Gardener's `skip-readiness` annotation succeeds without waiting for the nodes.
 * The state is then `done`, until the condition `EveryNodeReady` shows outdated nodes.
 *
 * @example
 * const { state, percent, pools } = updateProgress(shoot);
 * // 'updating', 40, [{ name: 'workers', state: 'updating', … }]
 */
export function updateProgress(shoot: unknown): UpdateProgress {
  const problem = kindProblem(shoot, 'Shoot');
  if (problem !== undefined) {
    return {
      ...describeProgress('STATUS_UNREADABLE'),
      detail: `The argument must be ${problem}.`,
      percent: undefined,
      pools: [],
    };
  }

  const view = readShoot(shoot, 'shipped');
  const operationCode = judgeLastOperation(view);
  const pools = view.pools.map((pool) => ({
    name: pool.name,
    ...describeProgress(judgePool(view, pool, operationCode)),
  }));
  const code = judgeWholeShoot(view, pools, operationCode);
  return { ...describeProgress(code), percent: readPercent(view, code), pools };
}

/** Decides what `status.lastOperation` says about the current spec. */
function judgeLastOperation(shoot: ShootView): Code {
  const type = textOf(statusAt(shoot, 'lastOperation', 'type')) ?? '';
  const state = textOf(statusAt(shoot, 'lastOperation', 'state')) ?? '';

  if (shoot.isInDeletion || type === 'Delete') return 'DELETING';
  if (statusAt(shoot, 'lastOperation') === undefined) return 'NO_STATUS';
  if (!isReadable(shoot)) return 'STATUS_UNREADABLE';
  if (!isGenerationObserved(shoot)) return 'STATUS_STALE';
  if (isMigrating(type, state)) return 'MIGRATING';
  if (state !== 'Succeeded') return own(unfinishedCodes, state) ?? 'STATUS_UNREADABLE';

  const hasAppliedSpec = ['Create', 'Reconcile', 'Restore', 'LiveMigrate'].includes(type);
  return hasAppliedSpec ? judgeAppliedSpec(shoot) : 'STATUS_UNREADABLE';
}

function isReadable(shoot: ShootView): boolean {
  const isWellFormed = shoot.defects.length === 0 && shoot.conflicts.length === 0;
  return isWellFormed && listPendingPools(shoot) !== undefined;
}

function isGenerationObserved(shoot: ShootView): boolean {
  const generation = memberAt(shoot.object, 'metadata', 'generation');
  return typeof generation === 'number' && generation === statusAt(shoot, 'observedGeneration');
}

/**
 * Whether the control plane is moving to another seed. A successful `Migrate` is only the first
 * half of the move, and `Restore` follows it. A `LiveMigrate` is the whole move.
 */
function isMigrating(type: string, state: string): boolean {
  if (type === 'Migrate' && state === 'Succeeded') return true;
  return ['Migrate', 'Restore', 'LiveMigrate'].includes(type) && state === 'Processing';
}

/** Decides the code of a Shoot whose current generation Gardener has applied successfully. */
function judgeAppliedSpec(shoot: ShootView): Code {
  const isHibernated = statusAt(shoot, 'hibernated') === true;
  const shouldHibernate = memberAt(shoot.spec, 'hibernation', 'enabled') === true;
  if (isHibernated !== shouldHibernate) return 'STATUS_STALE';
  if (isHibernated) return 'HIBERNATED';

  // With this setting, a Shoot keeps its generation when its spec changes, so a change may be
  // waiting although the generation has been observed.
  const isConfined = memberAt(shoot.spec, 'maintenance', 'confineSpecUpdateRollout') === true;
  return isConfined ? 'MAINTENANCE_WINDOW' : 'UP_TO_DATE';
}

/** Decides the code of a pool from the last operation and from the work that is listed for it. */
function judgePool(shoot: ShootView, pool: Pool, operationCode: Code): Code {
  const pendingWork = findPendingWork(shoot, pool);

  if (hasSucceeded(operationCode)) {
    if (pendingWork !== undefined) return pendingWork;
    return hasOutdatedNodes(shoot) ? 'NOT_REPORTED' : operationCode;
  }
  if (!isUnfinished(operationCode)) return operationCode;

  // An operation lists its in-place pools only when it gets to them, and most rolled pools never.
  if (pendingWork === undefined) return 'NOT_REPORTED';

  // A pool is shown as being updated only while the operation is running.
  const isPoolUpdating = describeProgress(pendingWork).state === 'updating';
  return isPoolUpdating && operationCode !== 'RECONCILING' ? operationCode : pendingWork;
}

/** Returns the code for the work that the status lists for a pool, if there is any. */
function findPendingWork(shoot: ShootView, { name, isManual }: Pool): Code | undefined {
  const { auto = [], manual = [] } = shoot.pending ?? {};
  if (auto.includes(name) || manual.includes(name)) {
    return isManual ? 'MANUAL_SELECTION' : 'IN_PLACE_UPDATE';
  }

  const hasPendingRollout = (...path: readonly string[]): boolean =>
    entriesOf(statusAt(shoot, ...path, 'pendingWorkersRollouts')).some(
      (rollout) => memberAt(rollout, 'name') === name,
    );
  if (hasPendingRollout('manualWorkerPoolRollout')) return 'ROLLING_UPDATE';
  if (nodeCredentials.some((key) => hasPendingRollout('credentials', 'rotation', key))) {
    return 'ROLLOUT_DEFERRED';
  }

  // The constraint names its pools only in a message, which is not parsed here. If the status lists
  // no manual pool, the constraint may therefore be about any of them.
  const hasUnlistedManualUpdate = manual.length === 0 && hasManualUpdateConstraint(shoot);
  if (isManual && hasUnlistedManualUpdate) return 'NOT_REPORTED';

  const isInUnknownList = listPendingPools(shoot)?.includes(name);
  return isInUnknownList ? 'NOT_REPORTED' : undefined;
}

/** Decides the overall code. After a successful operation, the slowest pool determines it. */
function judgeWholeShoot(shoot: ShootView, pools: readonly Progress[], operationCode: Code): Code {
  if (!hasSucceeded(operationCode)) return operationCode;

  const findPool = (state: Progress['state']) => pools.find((pool) => pool.state === state);
  const unfinishedPool = findPool('updating') ?? findPool('waiting');
  if (unfinishedPool !== undefined) return unfinishedPool.code;

  if (isRotatingNodeCredentials(shoot)) return 'CREDENTIALS_ROTATION';
  if (hasOutdatedNodes(shoot)) return 'NODES_OUTDATED';

  const unknownPool = findPool('unknown');
  if (unknownPool !== undefined) return unknownPool.code;

  // The status may still list a pool that the spec no longer has.
  const pendingPools = listPendingPools(shoot) ?? [];
  return pendingPools.length > 0 ? 'NOT_REPORTED' : operationCode;
}

/** Returns the `percent` that goes with the Shoot's overall code. */
function readPercent(shoot: ShootView, code: Code): number | undefined {
  if (code === 'UP_TO_DATE') return 100;

  const isMigrationRunning =
    code === 'MIGRATING' && statusAt(shoot, 'lastOperation', 'state') === 'Processing';
  if (!isMigrationRunning && !isUnfinished(code)) return undefined;

  const progress = statusAt(shoot, 'lastOperation', 'progress');
  return isPercentage(progress) ? progress : undefined;
}

/**
 * Lists the names in every list of pools with a pending in-place update, in both vocabularies.
 * Returns undefined if a list is unreadable. `pendingWorkersOf` would skip such a list, and also
 * the lists of a newer Gardener, and the update would then seem to have finished.
 */
function listPendingPools(shoot: ShootView): readonly unknown[] | undefined {
  const inPlaceUpdates = statusAt(shoot, 'inPlaceUpdates') ?? {};
  const listsByStrategy = memberAt(inPlaceUpdates, 'pendingWorkerUpdates') ?? {};
  if (!isMembers(inPlaceUpdates) || !isMembers(listsByStrategy)) return undefined;

  const gepList = statusAt(shoot, 'pendingWorkersInPlaceUpdate');
  const lists = [...Object.values(listsByStrategy), gepList].map((list) => list ?? []);
  return lists.every((list) => Array.isArray(list)) ? lists.flat() : undefined;
}

/** Whether a constraint says that some manual pool has nodes left to update. */
function hasManualUpdateConstraint(shoot: ShootView): boolean {
  return entriesOf(statusAt(shoot, 'constraints')).some(
    (constraint) =>
      memberAt(constraint, 'type') === 'ManualInPlaceWorkersUpdated' &&
      memberAt(constraint, 'status') !== 'True',
  );
}

/** Matches the reasons of the condition `EveryNodeReady` that mean that nodes are outdated. */
const outdatedNodesReason =
  /^(?:NodesRollOut|OperatingSystemConfigOutdated|KubeletVersionMismatch)/;

/**
 * Whether Gardener's health check found nodes that do not match the spec. The check names no pool.
 * It can find such nodes after a successful operation, because with the annotation skip-readiness
 * an operation does not wait for the nodes.
 */
function hasOutdatedNodes(shoot: ShootView): boolean {
  return entriesOf(statusAt(shoot, 'conditions')).some(
    (condition) =>
      memberAt(condition, 'type') === 'EveryNodeReady' &&
      outdatedNodesReason.test(textOf(memberAt(condition, 'reason')) ?? ''),
  );
}

function isRotatingNodeCredentials(shoot: ShootView): boolean {
  // The phase is empty if the credentials have never been rotated.
  const idlePhases = ['', 'Prepared', 'Completed'];
  return nodeCredentials.some((key) => !idlePhases.includes(rotationPhase(shoot, key)));
}

function describeProgress(code: Code): Progress {
  const [state, detail] = meanings[code];
  return { state, code, detail };
}

const statusAt = (shoot: ShootView, ...path: readonly string[]): unknown =>
  memberAt(shoot.object, 'status', ...path);

const hasSucceeded = (code: Code): boolean =>
  code === 'UP_TO_DATE' || code === 'MAINTENANCE_WINDOW';

const isUnfinished = (code: Code): boolean => Object.values(unfinishedCodes).includes(code);

const isPercentage = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= 100;
