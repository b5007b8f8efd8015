import { type Condition, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '../objects/helpers.js';
import type { Write } from '../objects/write.js';
import type { ForceReason } from './force.js';
import type { DrainPlan } from './plan.js';

const disruptionReason = 'DeletionByNodeDrain';

const whyForced: Readonly<Record<ForceReason, string>> = {
  asked: 'the machine is labelled for a forced drain',
  deadline: 'the drain deadline has passed',
  'not-ready': 'the node has not been ready for five minutes',
  'read-only': 'the file system of the node has been read-only for five minutes',
};

/** The evictions and deletions of a drain plan, and the reason for them. */
export function drainWrites(
  { force, evict, end, remove }: DrainPlan,
  now: string,
): { readonly why: string; readonly writes: readonly Write[] } {
  const whyUnforced =
    end.length > 0
      ? 'the grace periods of its pods must end before the drain deadline'
      : 'the node must be empty before it is updated';
  const why = force === undefined ? whyUnforced : whyForced[force];
  // After a crash between the condition and the deletion, only the deletion is left to do.
  const conditionFor = ({ status }: Pod) =>
    status?.conditions?.some((each) => each.reason === disruptionReason && each.status === 'True')
      ? {}
      : { condition: disruption(why, now) };
  return {
    why,
    writes: [
      ...evict.map((pod): Write => ({ ...podWriteTarget(pod), verb: 'evict' })),
      ...end.map((pod): Write => ({
        ...podWriteTarget(pod),
        verb: 'delete',
        ...conditionFor(pod),
      })),
      ...remove.map((pod): Write => ({
        ...podWriteTarget(pod),
        verb: 'delete',
        gracePeriodSeconds: 0,
        ...conditionFor(pod),
      })),
    ],
  };
}

/** Continues only if the node is still empty. The cached pods may predate the cordon. */
export function checkDrained(
  name: string,
  cordonedSince: string,
  podSelector: string | undefined,
): readonly Write[] {
  const check = {
    store: 'target',
    resource: resources.nodes,
    object: { name },
    verb: 'check-drained',
    cordonedSince,
  } as const;
  if (podSelector === 'none') return [];
  return [podSelector === undefined ? check : { ...check, podSelector }];
}

const podWriteTarget = (pod: Pod) => ({
  store: 'target' as const,
  resource: resources.pods,
  object: { namespace: pod.metadata?.namespace, name: nameOf(pod) },
  uid: pod.metadata?.uid ?? '',
});

/**
 * Lets a Job's `podFailurePolicy` see that the pod was disrupted and did not fail. For evictions
 * the API server sets this condition.
 */
const disruption = (why: string, now: string): Condition => ({
  type: 'DisruptionTarget',
  status: 'True',
  reason: disruptionReason,
  message: `In-place update of the node: ${why}`,
  lastTransitionTime: now,
});
