import { requireTimestamp } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '../node/gardenlet.js';
import type { SnapshotInput } from '../readable/snapshot.js';
import { type Decision, nameOf } from './decision.js';
import type { PoolPolicy } from './policy.js';
import { planCandidates } from './steps/candidates.js';
import { planConfiguration } from './steps/configure.js';
import type { StepContext } from './steps/context.js';
import { contextOf } from './steps/create-context.js';
import { planDeletion, planFinalizers } from './steps/deletion.js';
import { planGivenUp } from './steps/give-up.js';
import { planHealth } from './steps/health.js';
import { planMachines } from './steps/machines.js';
import { planMoves, planReleases } from './steps/move.js';
import { planPreservation } from './preservation.js';
import { planProgress } from './steps/progress.js';
import { planRepairs } from './steps/repair.js';
import { planRollbacks } from './steps/rollback.js';
import { planSelection } from './steps/select.js';
import { planSets, planSizes } from './steps/sets.js';
import { planStatus } from './steps/status.js';
import { planAdoption, planUnfreezing } from './steps/take-over.js';
import { planOrphanedNodes } from './steps/orphaned-nodes.js';
import type { Write } from './write.js';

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
