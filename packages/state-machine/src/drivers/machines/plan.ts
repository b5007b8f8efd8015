import { requireTimestamp } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { nameOf, own } from '../../objects/helpers.js';
import type { Decision, Write } from '../../objects/write.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { planCandidates } from '../../rollout/steps/candidates.js';
import { planRepairs } from '../../rollout/steps/repair.js';
import { planSelection } from '../../rollout/steps/select.js';
import { planGivenUp, planProgress } from '../../rollout/steps/update.js';
import type { StepContext } from './context.js';
import { contextOf } from './create-context.js';
import { planPreservation } from './preservation.js';
import type { SnapshotInput } from './snapshot.js';
import { planConfiguration } from './steps/configure.js';
import { planDeletion, planFinalizers } from './steps/deletion.js';
import { planHealth } from './steps/health.js';
import { planMachines } from './steps/machines.js';
import { planMoves, planReleases } from './steps/move.js';
import { planOrphanedNodes } from './steps/orphaned-nodes.js';
import { planRollbacks } from './steps/rollback.js';
import { planSets, planSizes } from './steps/sets.js';
import { planStatus } from './steps/status.js';
import { planAdoption, planUnfreezing } from './steps/take-over.js';
import { viewPool } from './view.js';

type Step = (context: StepContext) => readonly Decision[];

/** In order of urgency: what protects nodes first, what reports last. */
const steps: readonly Step[] = [
  planDeletion,
  planRollbacks,
  planRepairs,
  planOrphanedNodes,
  planGivenUp,
  planProgress,
  planMoves,
  planReleases,
  planSets,
  planCandidates,
  planSelection,
  planHealth,
  planPreservation,
  planMachines,
  planSizes,
  planConfiguration,
  planUnfreezing,
  planFinalizers,
  planStatus,
];

/**
 * Decides what to do next in a pool. The same snapshot, policy and time always give the same decisions. Decisions are independent of each
 * other. Apply the writes of each in order, and stop at the first that fails. A plan writes each object at most once. If it is empty,
 * `explain` says why. Use it in a controller. Without access to Machines, use `planConductor`; to look ahead, `forecastPool`.
 *
 * @source GEP-0031 "Machine Controller Manager"; architecture "state-machine"
 * @example for (const { writes } of planPool(snapshot, {}, '2026-11-30T12:00:00Z')) await apply(writes);
 */
export function planPool(snapshot: SnapshotInput, policy: PoolPolicy, time: string | Date): readonly Decision[] {
  const now = requireTimestamp(time, 'planPool: now');
  const context = contextOf(snapshot, policy, now);
  if (context.view.isUnclear || context.view.snapshot.leader === 'machine-controller-manager') return [];
  // Until they are adopted, the pool seems to lack these machines.
  const adoptions = planAdoption(context.view);
  if (adoptions.length > 0) return oneWritePerObject([...planDeletion(context), ...adoptions]);
  const leftAlone = new Set(context.view.snapshot.nodes.filter(isUpdatedByGardenlet).map((node) => `Node/${nameOf(node)}`));
  return oneWritePerObject(steps.flatMap((step) => step(context)).filter(({ subject }) => !leftAlone.has(subject)));
}

/** Drops decisions that write to an object which a more urgent decision writes to: their precondition would fail. */
function oneWritePerObject(decisions: readonly Decision[]): readonly Decision[] {
  const written = new Set<string>();
  const kept: Decision[] = [];
  for (const decision of decisions) {
    const keys = decision.writes.filter(({ verb }) => !verb.startsWith('check-')).map(keyOf);
    if (keys.some((key) => written.has(key))) continue;
    for (const key of keys) written.add(key);
    kept.push(decision);
  }
  return kept;
}

const keyOf = ({ resource, object }: Write): string => `${resource.plural}/${object.namespace ?? ''}/${object.name}`;

/** Deadlines are minutes and hours; this is often enough to notice them. */
const clockMilliseconds = 15_000;

/**
 * When to reconcile a pool again even if nothing changes, because an eviction is due for a retry or a deadline is running. Undefined if
 * only a change can make a difference.
 *
 * @returns milliseconds from `time`
 * @example const wait = requeueAfter(snapshot, now); if (wait !== undefined) setTimeout(reconcile, wait);
 */
export function requeueAfter(found: SnapshotInput, time: string | Date): number | undefined {
  const now = requireTimestamp(time, 'requeueAfter: now');
  const { members, deployments, snapshot, record } = viewPool(found);
  const retries = (snapshot.pods ?? []).flatMap(({ metadata }) => {
    const wait = Date.parse(own(snapshot.evictions, metadata?.uid ?? '')?.retryAt ?? '') - Date.parse(now);
    // A time that has passed was acted on by the plan before.
    return wait > 0 ? [wait] : [];
  });
  const isMoving = members.some(
    ({ phase, machinePhase, node, isReady }) =>
      phase !== 'Idle' || machinePhase === 'InPlaceUpdateSuccessful' || machinePhase === 'Failed' || (node !== undefined && !isReady),
  );
  const isIncomplete = deployments.some(({ replicas, members: own }) => own.length !== replicas);
  const waits = [...retries, ...(isMoving || isIncomplete || record?.progress !== undefined ? [clockMilliseconds] : [])];
  return waits.length === 0 ? undefined : Math.min(...waits);
}
