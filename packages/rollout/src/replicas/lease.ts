// Reads the Lease that the replicas of `runNodeRollout` share, and stores a plan in it.
import { maxSlots } from '../core/gates/limit.js';
import {
  answeredAnnotation,
  nodesRecordAnnotation,
  questionAnnotation,
  replacedAnnotation,
  stoppedAnnotation,
  targetAnnotation,
  updatingAnnotation,
} from '../drivers/nodes/lease-annotations.js';
import type { NodesPlan } from '../drivers/nodes/types.js';

export interface Lease {
  readonly metadata?: {
    readonly resourceVersion?: string | undefined;
    readonly annotations?: Readonly<Record<string, string>> | undefined;
  };
}

/** The annotations of a merge patch. Null removes an annotation. */
export type AnnotationChanges = Readonly<Record<string, string | null | undefined>>;

/** What the Lease says. `drivers/nodes/lease-annotations.ts` describes the fields. */
export interface LeaseState {
  readonly record: string | undefined;
  readonly target: string | undefined;
  /** Whether a rollout has begun and is not over. */
  readonly isRunning: boolean;
  /** The target of a standby replica that is asking whether the active one still runs. */
  readonly askingTarget: string | undefined;
  /** The last `askingTarget` that the active replica has answered. */
  readonly answeredTarget: string | undefined;
  readonly replacedTargets: readonly string[];
  /** The target of an active replica that has shut down. */
  readonly stoppedTarget: string | undefined;
  readonly resourceVersion: string;
}

/** Reads the shared Lease. A missing Lease reads like one without annotations. */
export function readSharedLease(lease: Lease | undefined): LeaseState {
  const { annotations = {}, resourceVersion = '' } = lease?.metadata ?? {};
  return {
    record: annotations[nodesRecordAnnotation],
    target: annotations[targetAnnotation],
    isRunning: annotations[updatingAnnotation] !== undefined,
    askingTarget: annotations[questionAnnotation],
    answeredTarget: annotations[answeredAnnotation],
    replacedTargets: annotations[replacedAnnotation]?.split(' ') ?? [],
    stoppedTarget: annotations[stoppedAnnotation],
    resourceVersion,
  };
}

interface PlanToStore {
  readonly plan: NodesPlan;
  readonly target: string;
  /** Whether the rollout ends with this plan. */
  readonly isOver: boolean;
}

/** Returns the annotations that store a plan, or none if the Lease has its record already. */
export function annotateRecord(
  lease: Lease | undefined,
  { plan, target, isOver }: PlanToStore,
): AnnotationChanges {
  if (plan.record === readSharedLease(lease).record) return {};

  // Null removes the annotation in a patch, but a new Lease would store it as an empty string.
  const removal = lease === undefined ? undefined : null;
  return {
    [nodesRecordAnnotation]: plan.record,
    [targetAnnotation]: target,
    [updatingAnnotation]: isOver ? removal : findUnavailableNodes(plan).join(),
  };
}

/**
 * Names the nodes that are not back in service once the plan is applied. The list is no longer than
 * a pool can have slots, so that it fits into the Lease beside the record.
 */
function findUnavailableNodes({ decisions, poolStatus }: NodesPlan): readonly string[] {
  const selected = decisions
    .filter(({ kind }) => kind === 'select')
    .map(({ subject }) => subject.replace('Node/', ''));
  const unavailable = poolStatus.nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(({ name }) => name);
  return [...new Set([...selected, ...unavailable])].slice(0, maxSlots);
}
