import { kindProblem } from '@gardener-inplace/api/helpers';
import { entriesOf, isMembers, memberAt, textOf } from '../model/input.js';
import { rotationPhase } from '../model/operations.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';

/** Where an update stands. Only `done` means that the nodes match the spec. */
export interface Progress {
  /**
   * `waiting` needs manual action or another event. `unknown` means that the Shoot does not tell.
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

const meanings: Readonly<Record<Code, readonly [Progress['state'], string]>> = {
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

const describeProgress = (code: Code): Progress => ({
  state: meanings[code][0],
  code,
  detail: meanings[code][1],
});

const statusAt = ({ object }: ShootView, ...names: readonly string[]): unknown =>
  memberAt(object, 'status', ...names);

/**
 * The names in every list of pending pools, in either spelling, or undefined if one is unreadable.
 * `pendingWorkersOf` skips such lists and those of a newer Gardener, which here would pass for a
 * finished update.
 */
function pendingNames(shoot: ShootView): readonly unknown[] | undefined {
  const pending = statusAt(shoot, 'inPlaceUpdates', 'pendingWorkerUpdates') ?? {};
  if (!isMembers(statusAt(shoot, 'inPlaceUpdates') ?? {}) || !isMembers(pending)) return undefined;
  const lists = [...Object.values(pending), statusAt(shoot, 'pendingWorkersInPlaceUpdate')].map(
    (list) => list ?? [],
  );
  return lists.every((list) => Array.isArray(list)) ? lists.flat() : undefined;
}

const unfinished: Readonly<Record<string, Code>> = {
  Pending: 'OPERATION_PENDING',
  Processing: 'RECONCILING',
  Error: 'RETRYING',
  Aborted: 'RETRYING',
  Failed: 'OPERATION_FAILED',
};

/** What the last operation says about the current spec. */
function operationCode(shoot: ShootView): Code {
  const [type, state = ''] = ['type', 'state'].map((name) =>
    textOf(statusAt(shoot, 'lastOperation', name)),
  );
  if (shoot.isInDeletion || type === 'Delete') return 'DELETING';
  if (statusAt(shoot, 'lastOperation') === undefined) return 'NO_STATUS';
  if (shoot.defects.length + shoot.conflicts.length > 0 || !pendingNames(shoot)) {
    return 'STATUS_UNREADABLE';
  }
  const generation = memberAt(shoot.object, 'metadata', 'generation');
  if (typeof generation !== 'number' || generation !== statusAt(shoot, 'observedGeneration')) {
    return 'STATUS_STALE';
  }
  const isLeaving = type === 'Migrate' || type === 'LiveMigrate';
  if (
    state === 'Processing' ? isLeaving || type === 'Restore' : state === 'Succeeded' && isLeaving
  ) {
    return 'MIGRATING';
  }
  if (state !== 'Succeeded') {
    return (Object.hasOwn(unfinished, state) && unfinished[state]) || 'STATUS_UNREADABLE';
  }
  if (type !== 'Create' && type !== 'Reconcile' && type !== 'Restore') return 'STATUS_UNREADABLE';
  const isAsleep = statusAt(shoot, 'hibernated') === true;
  if (isAsleep !== (memberAt(shoot.spec, 'hibernation', 'enabled') === true)) return 'STATUS_STALE';
  if (isAsleep) return 'HIBERNATED';
  // Such a Shoot keeps its generation when its spec changes.
  return memberAt(shoot.spec, 'maintenance', 'confineSpecUpdateRollout') === true
    ? 'MAINTENANCE_WINDOW'
    : 'UP_TO_DATE';
}

/** The credentials that nodes hold. */
const nodeCredentials = ['certificateAuthorities', 'serviceAccountKey'];

/** What the status lists as still to do for a pool. */
function listedCode(shoot: ShootView, { name, isManual }: Pool): Code | undefined {
  const isListedIn = (...path: readonly string[]): boolean =>
    entriesOf(statusAt(shoot, ...path, 'pendingWorkersRollouts')).some(
      (entry) => memberAt(entry, 'name') === name,
    );
  const { auto = [], manual = [] } = shoot.pending ?? {};
  if (auto.includes(name) || manual.includes(name)) {
    return isManual ? 'MANUAL_SELECTION' : 'IN_PLACE_UPDATE';
  }
  if (isListedIn('manualWorkerPoolRollout')) return 'ROLLING_UPDATE';
  if (nodeCredentials.some((credential) => isListedIn('credentials', 'rotation', credential))) {
    return 'ROLLOUT_DEFERRED';
  }
  const isConstrained = entriesOf(statusAt(shoot, 'constraints')).some(
    (constraint) =>
      memberAt(constraint, 'type') === 'ManualInPlaceWorkersUpdated' &&
      memberAt(constraint, 'status') !== 'True',
  );
  return (isManual && isConstrained && manual.length === 0) || pendingNames(shoot)?.includes(name)
    ? 'NOT_REPORTED'
    : undefined;
}

/**
 * Whether Gardener's health check found nodes behind the spec. It names no pool. This can follow an
 * operation that has succeeded: with the annotation skip-readiness, that does not wait for the
 * nodes.
 */
const hasOutdatedNodes = (shoot: ShootView): boolean =>
  entriesOf(statusAt(shoot, 'conditions')).some(
    (condition) =>
      memberAt(condition, 'type') === 'EveryNodeReady' &&
      /^(?:NodesRollOut|OperatingSystemConfigOutdated|KubeletVersionMismatch)/.test(
        textOf(memberAt(condition, 'reason')) ?? '',
      ),
  );

const hasSucceeded = (code: Code): boolean =>
  code === 'UP_TO_DATE' || code === 'MAINTENANCE_WINDOW';

function poolCode(operation: Code, listed: Code | undefined, isOutdated: boolean): Code {
  if (hasSucceeded(operation)) return listed ?? (isOutdated ? 'NOT_REPORTED' : operation);
  if (!Object.values(unfinished).includes(operation)) return operation;
  // An operation lists its in-place pools only when it gets to them, and most rolled pools never.
  if (listed === undefined) return 'NOT_REPORTED';
  return operation !== 'RECONCILING' && meanings[listed][0] === 'updating' ? operation : listed;
}

/** After an operation has succeeded, the Shoot is as far as its slowest pool. */
function shootCode(
  shoot: ShootView,
  operation: Code,
  pools: readonly Progress[],
  isOutdated: boolean,
): Code {
  const first = (state: Progress['state']): Code | undefined =>
    pools.find((pool) => pool.state === state)?.code;
  const isRotating = nodeCredentials.some(
    (credential) => !['', 'Prepared', 'Completed'].includes(rotationPhase(shoot, credential)),
  );
  const rest = pendingNames(shoot)?.length ? 'NOT_REPORTED' : operation;
  const unlisted = isOutdated ? 'NODES_OUTDATED' : (first('unknown') ?? rest);
  return first('updating') ?? first('waiting') ?? (isRotating ? 'CREDENTIALS_ROTATION' : unlisted);
}

/**
 * Tells from a Shoot alone how far its update is, overall and for each pool. A status that is
 * missing, unreadable or older than the spec gives the state `unknown`. Accepts any value and never
 * throws. For single nodes, see `explainNodePool` in `@gardener-inplace/rollout`.
 *
 * ```ts
 * const { state, percent, pools } = updateProgress(shoot);
 * // 'updating', 40, [{ name: 'workers', state: 'updating', … }]
 * ```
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
  const operation = operationCode(view);
  const isOutdated = hasOutdatedNodes(view);
  const pools = view.pools.map((pool) => ({
    name: pool.name,
    ...describeProgress(poolCode(operation, listedCode(view, pool), isOutdated)),
  }));
  const code = hasSucceeded(operation) ? shootCode(view, operation, pools, isOutdated) : operation;
  const reported = statusAt(view, 'lastOperation', 'progress');
  const isMoving =
    code === 'MIGRATING' && statusAt(view, 'lastOperation', 'state') === 'Processing';
  const isMeasured =
    (isMoving || Object.values(unfinished).includes(code)) &&
    typeof reported === 'number' &&
    reported >= 0 &&
    reported <= 100;
  const measuredPercent = isMeasured ? reported : undefined;
  return {
    ...describeProgress(code),
    percent: code === 'UP_TO_DATE' ? 100 : measuredPercent,
    pools,
  };
}
