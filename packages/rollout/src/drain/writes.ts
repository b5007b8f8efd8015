// The API requests of a drain: the evictions and deletions of a plan, and the final check that the
// node is empty.
import { type Condition, type Pod, resources } from '@gardener-inplace/api';
import type { Addressed } from '@gardener-inplace/node-state/internal';
import { nameOf } from '../objects/helpers.js';
import type { Write } from '../objects/write.js';
import type { ForceReason } from './force.js';
import type { DrainPlan } from './plan-types.js';

interface DrainWrites {
  /** The reason in words, for a log or an Event. */
  readonly why: string;
  readonly writes: readonly Write[];
}

/** Builds the evictions and deletions of a drain plan, and gives the reason for them. */
export function buildDrainWrites(plan: DrainPlan, now: string): DrainWrites {
  const why = explainWrites(plan);

  const evictions = plan.evict.map(buildEviction);
  const gracefulDeletions = plan.end.map((pod) => buildDeletion(pod, why, now));
  const forcedDeletions = plan.remove.map((pod) =>
    buildDeletion(pod, why, now, { gracePeriodSeconds: 0 }),
  );
  return { why, writes: [...evictions, ...gracefulDeletions, ...forcedDeletions] };
}

const forceMessages: Readonly<Record<ForceReason, string>> = {
  asked: 'the machine is labelled for a forced drain',
  'out-of-service': 'the node is marked out of service',
  deadline: 'the drain deadline has passed',
  'not-ready': 'the node has not been ready for five minutes',
  'read-only': 'the file system of the node has been read-only for five minutes',
};

function explainWrites({ force, end }: DrainPlan): string {
  if (force !== undefined) return forceMessages[force];
  if (end.length > 0) return 'the grace periods of its pods must end before the drain deadline';
  return 'the node must be empty before it is updated';
}

const disruptionReason = 'DeletionByNodeDrain';

/**
 * Builds the condition for a pod that the drain deletes. It lets a Job's `podFailurePolicy` see
 * that the pod was disrupted and did not fail. For an eviction, the API server sets the condition.
 */
function buildDisruptionCondition(why: string, now: string): Condition {
  return {
    type: 'DisruptionTarget',
    status: 'True',
    reason: disruptionReason,
    message: `In-place update of the node: ${why}`,
    lastTransitionTime: now,
  };
}

function buildEviction(pod: Pod): Write {
  return { ...addressOf(pod), verb: 'evict' };
}

function buildDeletion(
  pod: Pod,
  why: string,
  now: string,
  options: { readonly gracePeriodSeconds?: number } = {},
): Write {
  const deletion = { ...addressOf(pod), verb: 'delete', ...options } as const;

  // The pod has the condition already if the controller crashed between writing it and deleting.
  if (hasDisruptionCondition(pod)) return deletion;
  return { ...deletion, condition: buildDisruptionCondition(why, now) };
}

function hasDisruptionCondition(pod: Pod): boolean {
  const conditions = pod.status?.conditions ?? [];
  return conditions.some(({ reason, status }) => reason === disruptionReason && status === 'True');
}

interface PodAddress extends Addressed {
  /** The UID keeps the request from hitting a new pod with the same name. */
  readonly uid: string;
}

function addressOf(pod: Pod): PodAddress {
  return {
    store: 'target',
    resource: resources.pods,
    object: { namespace: pod.metadata?.namespace, name: nameOf(pod) },
    uid: pod.metadata?.uid ?? '',
  };
}

/**
 * Builds the check that lets later writes proceed only if the API server confirms that the node is
 * empty. The cached pods may predate the cordon, and so lack a pod that arrived just before it.
 *
 * @param podSelector the policy's `drainPodSelector`. With `none`, no pod has to leave, so there is
 *   nothing to check.
 */
export function buildDrainedCheck(
  nodeName: string,
  cordonedSince: string,
  podSelector: string | undefined,
): readonly Write[] {
  if (podSelector === 'none') return [];

  const check = {
    store: 'target',
    resource: resources.nodes,
    object: { name: nodeName },
    verb: 'check-drained',
    cordonedSince,
  } as const;
  return [podSelector === undefined ? check : { ...check, podSelector }];
}
