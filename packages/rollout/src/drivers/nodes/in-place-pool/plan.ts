// The entry to this folder: makes one plan for an InPlacePool.
import {
  refuseMisspeltOptions,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import { parseTarget } from '@gardener-inplace/node-state/internal';
import { dropConflictingDecisions } from '../../../core/finish-plan.js';
import { needsSlot } from '../../../core/observe/nodes.js';
import type { Call } from '../../../core/record/calls.js';
import { countUnavailableNodes } from '../../../core/status/report.js';
import type { PoolStatus } from '../../../core/status/status.js';
import { type PoolVersions, poolVersions } from '../../../core/status/versions.js';
import { strayWarnings } from '../../../core/status/warnings.js';
import type { Selection } from '../../../core/steps/select.js';
import { minute } from '../../../objects/time.js';
import { buildNodesPlan } from '../plan.js';
import type { NodesRecord } from '../record.js';
import type { InPlacePoolPlan, InPlacePoolSnapshot } from '../types.js';
import { generationOf, wasComplete } from './conditions.js';
import type { PoolContext } from './context.js';
import { planPoolDecisions } from './decisions.js';
import { requestWarnings } from './requests.js';
import { createInPlacePoolRollout, type PoolRollout } from './rollout.js';
import { buildStatus, summarizeInPlacePool } from './status.js';

const requiredFields = ['pool', 'pools', 'nodes', 'pods', 'budgets', 'review'] as const;
const optionalFields: readonly (keyof InPlacePoolSnapshot)[] = [
  'volumes',
  'replicas',
  'resourceSlices',
  'answers',
  'heartbeats',
  'evictions',
  'unwritable',
];

/**
 * Decides what to do next in an InPlacePool, and what its status is. It is `planNodes` with the
 * pool's nodes, policy and record, and with the agents' reports as the judge of which nodes need
 * the update.
 *
 * @throws TypeError if a field of the snapshot is missing, or the time is invalid
 * @example
 * const review = judgeInPlacePool(pool, { pools, nodes });
 * const { status, decisions } = planInPlacePool(
 *   { pool, pools, nodes, pods, budgets, review },
 *   new Date(),
 * );
 */
export function planInPlacePool(
  snapshot: InPlacePoolSnapshot,
  time: string | Date,
): InPlacePoolPlan {
  const now = requireTimestamp(time, 'planInPlacePool: now');
  requireOptions('planInPlacePool', snapshot, requiredFields);
  refuseMisspeltOptions('planInPlacePool', snapshot, optionalFields);
  return buildPoolPlan(createInPlacePoolRollout(snapshot, now));
}

function buildPoolPlan(poolRollout: PoolRollout): InPlacePoolPlan {
  const { rollout, context } = poolRollout;
  const summary = summarizeInPlacePool(poolRollout);
  const { selection } = summary;
  const poolStatus = withPoolError(context, summary.status());

  const stored = { target: context.round.target, record: context.pool.status?.record };
  const recordFields = decideRecordFields(poolRollout, selection, poolStatus);
  const nodesPlan = buildNodesPlan(poolRollout, stored, summary, recordFields);
  const { record, calls } = nodesPlan;
  const decisions = planPoolDecisions(poolRollout, selection.grants, nodesPlan.decisions);

  return {
    reliesOn: nodesPlan.reliesOn,
    ...(calls && { calls: calls.map((call) => withReadableTarget(context, call)) }),
    isComplete: poolStatus.state === 'done',
    blocker: poolStatus.blocker,
    poolStatus,
    decisions: dropConflictingDecisions(rollout, decisions),
    requeueAfter: nodesPlan.requeueAfter ?? idleRequeueDelay(poolRollout),
    status: buildStatus(context, {
      summary,
      poolStatus,
      completed: recordFields.completed,
      record,
    }),
    checks: context.record?.progress?.checks,
    get budget() {
      return countUnavailableNodes(rollout.starts().unreleasedSlots, rollout);
    },
    get versions() {
      return findVersions(poolRollout, poolStatus);
    },
    get nodes() {
      return summary.report().nodes;
    },
    get warnings() {
      const { nodes, warnings } = summary.report();
      return [
        ...warnings,
        ...requestWarnings(context.requests, nodes),
        ...strayWarnings(context.snapshot),
      ];
    },
  };
}

/** Makes the error of an invalid pool its blocker, whatever else the pool waits for. */
function withPoolError({ invalid }: PoolContext, status: PoolStatus): PoolStatus {
  return invalid === undefined ? status : { ...status, blocker: invalid, needsPerson: invalid };
}

/** Decides the fields that only the record of an InPlacePool has. */
function decideRecordFields(
  poolRollout: PoolRollout,
  selection: Selection,
  { state }: PoolStatus,
): Pick<NodesRecord, 'completed' | 'queued' | 'onlyRequests'> {
  const { pool, record, round } = poolRollout.context;
  const isComplete = state === 'done';
  return {
    completed: isComplete || wasComplete(pool) ? generationOf(pool) : record?.completed,
    queued: decideQueueEntry(poolRollout, selection),
    onlyRequests: round.onlyRequests && !isComplete ? true : undefined,
  };
}

/** Decides whether the pool is in line for a slot that other pools use, and since when. */
function decideQueueEntry(
  { rollout, context }: PoolRollout,
  { grants, progress }: Selection,
): NodesRecord['queued'] {
  const { sharing, record } = context;
  if (sharing === undefined || rollout.isPaused) return undefined;
  // A pool that gets a slot in this plan leaves the line.
  if (grants.length > 0) return undefined;

  // A pool whose turn has come keeps it during the checks and hooks before a start, unless a hook
  // fails.
  const code = rollout.starts().blocker?.code;
  const isCalling = code === 'CHECK_PENDING' || code === 'HOOK_DUE';
  const hasFailedHook = progress?.hooks?.some(({ failure }) => failure !== undefined) === true;
  const keepsTurn = isCalling && !hasFailedHook;
  if (keepsTurn && record?.queued !== undefined) return record.queued;

  const waiting = rollout.nodes
    .filter((member) => needsSlot(rollout, member))
    .filter(({ phase }) => rollout.isAuto || phase === 'Selected')
    .map(({ name }) => name);
  return sharing.buildQueueEntry(waiting, [...rollout.unavailableNodes().keys()]);
}

/**
 * Replaces the call's target with what the pool's spec names. A hook after an update under former
 * commands gets no target, because the spec no longer says what that update was for.
 */
function withReadableTarget({ pool, revision }: PoolContext, call: Call): Call {
  const isAfterHook = call.kind === 'hook' && call.when === 'after';
  const isForFormerCommands =
    isAfterHook && (parseTarget(call.target)?.revision ?? revision) !== revision;
  if (isForFormerCommands) return { ...call, target: undefined, kubernetesVersion: undefined };

  const { target, kubernetesVersion } = pool.spec;
  return { ...call, target: target || kubernetesVersion, kubernetesVersion };
}

/** The agents' reports expire without any event, so a pool with no work is planned this often. */
const idleMilliseconds = 10 * minute;

function idleRequeueDelay({ rollout, context }: PoolRollout): number {
  const untilNextChange = Date.parse(rollout.starts().requeueAt ?? '') - Date.parse(context.now);
  // That is `NaN` if no change is due. `NaN` and 0 both leave the idle interval.
  return Math.min(idleMilliseconds, untilNextChange || Infinity);
}

function findVersions(
  { rollout, context }: PoolRollout,
  poolStatus: PoolStatus,
): PoolVersions | undefined {
  const outdated = rollout.nodes.filter(({ isUpdated }) => !isUpdated);
  if (outdated.length === 0) return undefined;

  const done = poolStatus.nodes.filter(({ state }) => state === 'done');
  const doneNames = new Set(done.map(({ name }) => name));
  const updated = rollout.nodes.filter(({ name }) => doneNames.has(name)).map(({ node }) => node);
  return poolVersions(outdated, updated, context.pool.spec.kubernetesVersion).versions;
}
