// Says where an InPlacePool stands: what its nodes wait for, and what its `status` is to be.
import type { InPlacePoolStatus } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import type { RolloutNode } from '../../../core/node.js';
import type { PoolStatus } from '../../../core/status/status.js';
import type { Selection } from '../../../core/steps/select.js';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { nameOf } from '../../../objects/helpers.js';
import { refusesWrites } from '../../../objects/reasons.js';
import type { DepartedNodes } from '../departed-nodes.js';
import { summarizePool, type Summary } from '../summary.js';
import { findPauseReason, findRefusal } from './blockers.js';
import { buildPoolConditions, generationOf } from './conditions.js';
import type { PoolContext } from './context.js';
import { whyUnknown } from './host-answers.js';
import { unacknowledgedSince } from './host-reports.js';
import type { PoolRollout } from './rollout.js';

const waitingForAgent = blocked('AGENT', 'no pod is evicted until the agent has answered', {
  shownAs: 'DRAIN',
});

const emptyPool = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', {
  help: 'check spec.nodeSelector and the labels of the nodes',
});

/** Returns the driver's summary of the rollout, with the reasons that only an InPlacePool knows. */
export function summarizeInPlacePool(poolRollout: PoolRollout): Summary {
  const { context } = poolRollout;
  const { pool, earlierPool, round } = context;
  const departed = listAwaitedDepartures(poolRollout);

  return summarizePool(
    { ...poolRollout, departed },
    {
      whyNotUpdated: (member) => whyNotUpdated(context, member),
      leftAlone: [...context.leftAlone],
      whenEmpty: emptyPool,
      alert: context.invalid,
      isPlanned: earlierPool?.isPlanned === true && round.silenceBlocker === undefined,
      isEdited: pool.status?.observedGeneration !== generationOf(pool),
    },
  );
}

/**
 * Lists the departed nodes that keep the pool from being complete. No record names the candidates,
 * so any node could pose as one that has left. The pool therefore waits for a candidate only if the
 * server refuses to give it back, which a node cannot bring about.
 */
function listAwaitedDepartures({
  departed,
  departedCandidates,
  context,
}: PoolRollout): DepartedNodes {
  return departed.filter(
    (state) =>
      !departedCandidates.includes(state) || refusesWrites(context.snapshot, nameOf(state.node)),
  );
}

/**
 * Returns why a node is not being updated, where the core cannot know it: another pool has the
 * node, the pool does not know whether it needs the update, or its drain waits for its agent or a
 * target.
 */
function whyNotUpdated(context: PoolContext, member: RolloutNode): Blocker | undefined {
  const { sharing } = context;
  const { name, node, phase, target, isUpdated } = member;
  if (!isUpdated && sharing?.useOf(name) !== undefined) return sharing.findBlocker(name, []);
  if (!holdsSlot(phase)) return whyUnknown(context, name);
  if (phase !== 'Draining') return undefined;

  if (unacknowledgedSince(node) !== undefined) return whyUnknown(context, name) ?? waitingForAgent;
  if (target !== undefined) return undefined;
  return (
    whyUnknown(context, name) ?? findRefusal(context, name) ?? findPauseReason(context, member)
  );
}

/** What a plan has found out, and what it wants to store. */
interface PlanOutcome {
  readonly summary: Summary;
  readonly poolStatus: PoolStatus;
  /** The last generation of the pool that has been complete. */
  readonly completed: number | undefined;
  readonly record: string | undefined;
}

/** Builds the next `status` of the InPlacePool. */
export function buildStatus(
  context: PoolContext,
  { summary, poolStatus, completed, record }: PlanOutcome,
): InPlacePoolStatus {
  const { pool, now } = context;
  const { counts, blocker } = poolStatus;
  const generation = generationOf(pool);
  const pendingKubernetesVersion = findPendingVersion(context, summary.selection, poolStatus);
  const shownStatus = { ...poolStatus, blocker: summary.explainQueue(blocker) };

  return {
    observedGeneration: generation,
    nodes: counts.nodes,
    updatedNodes: counts.updated,
    updatingNodes: counts.updating,
    failedNodes: counts.failed,
    ...(pendingKubernetesVersion !== undefined && { pendingKubernetesVersion }),
    conditions: buildPoolConditions(pool, shownStatus, completed === generation, now),
    ...(record !== undefined && { record }),
  };
}

/**
 * Returns the Kubernetes version that is being rolled out, from the first slot until the pool is
 * complete. An invalid pool keeps the version that its status has.
 */
function findPendingVersion(
  { pool, invalid, round }: PoolContext,
  { selected }: Selection,
  { state }: PoolStatus,
): string | undefined {
  const storedVersion = pool.status?.pendingKubernetesVersion;
  if (invalid !== undefined) return storedVersion;
  if (state === 'done') return undefined;

  const hasBegun =
    storedVersion !== undefined ||
    Object.values(selected).some(({ target }) => target === round.target);
  return hasBegun ? pool.spec.kubernetesVersion : undefined;
}
