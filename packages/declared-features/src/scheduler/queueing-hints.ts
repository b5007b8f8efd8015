// Decides which cluster events make the scheduler retry a pod that the plugin
// `NodeDeclaredFeatures` has rejected.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { requireKind } from '@gardener-inplace/api/internal';
import { requireRelease } from '../component.js';
import { match } from '../match.js';
import { describeWrongKind, requireDeclaredFeatures, requireEach, tryRead } from '../reading.js';
import { isSince } from '../registry/releases.js';
import { requiredByPlugin, resolveScheduler, type Scheduler } from './scheduler.js';

/**
 * Whether to retry a rejected pod after an event. If that cannot be determined, `error` is set and
 * the pod is queued.
 */
export interface QueueingHint {
  readonly hint: 'Queue' | 'QueueSkip';
  readonly error?: string;
}

const queue: QueueingHint = { hint: 'Queue' };
const queueSkip: QueueingHint = { hint: 'QueueSkip' };

/** The events that the plugin registers for, as `Resource/Action`. Empty if it is off. */
export function registeredEvents(scheduler: Scheduler): readonly string[] {
  const { isEnabled, release } = resolveScheduler(scheduler);
  requireRelease(scheduler);
  if (!isEnabled) return [];
  return [
    'Node/Add',
    'Node/UpdateNodeDeclaredFeature',
    isSince(release, '1.37') ? 'TargetPod/Update' : 'Pod/Update',
  ];
}

/** Whether two nodes list the same features in the same order. */
const haveSameFeatureList = (a: Input<Node>, b: Input<Node>): boolean => {
  const before = requireDeclaredFeatures(a);
  const after = requireDeclaredFeatures(b);
  return (
    before.length === after.length && before.every((name, position) => name === after[position])
  );
};

/**
 * Returns the scheduler's action type for a node update, or undefined if the declared features
 * didn't change or the gate is off.
 */
export function classifyNodeUpdate(
  oldNode: Input<Node>,
  newNode: Input<Node>,
  scheduler: Scheduler,
): 'UpdateNodeDeclaredFeature' | undefined {
  const { isEnabled } = resolveScheduler(scheduler);
  requireRelease(scheduler);
  requireEach('Node', [oldNode, newNode]);
  const hasChanged = isEnabled && !haveSameFeatureList(oldNode, newNode);
  return hasChanged ? 'UpdateNodeDeclaredFeature' : undefined;
}

/**
 * The queueing hint for an added or changed node. As upstream, any new node or changed feature list
 * queues the pod. `isHelpful` is more precise.
 *
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function nodeQueueingHint(
  oldNode: Input<Node> | null | undefined,
  newNode: Input<Node>,
): QueueingHint {
  requireKind(newNode, 'Node');
  return oldNode && haveSameFeatureList(oldNode, newNode) ? queueSkip : queue;
}

/**
 * Whether an event made a node feasible for the pod. Use it instead of the queueing hint to avoid
 * needless retries.
 */
export const isHelpful = (
  required: readonly string[],
  oldNode: Input<Node> | null | undefined,
  newNode: Input<Node>,
): boolean =>
  match(required, requireDeclaredFeatures(newNode)).isMatch &&
  !(oldNode && match(required, requireDeclaredFeatures(oldNode)).isMatch);

const uidOf = (pod: Input<Pod>): unknown => tryRead(() => pod.metadata?.uid);

/**
 * The queueing hint for a changed pod: queues it if its requirements changed. Up to 1.36, updates
 * of other pods arrive too and are skipped.
 *
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function podQueueingHint(
  pod: Input<Pod>,
  oldPod: Input<Pod>,
  newPod: Input<Pod>,
  scheduler: Scheduler,
): QueueingHint {
  const kindError = describeWrongKind(pod, 'Pod') ?? describeWrongKind(newPod, 'Pod');
  if (kindError !== undefined) return { ...queue, error: kindError };

  const resolved = resolveScheduler(scheduler);
  if (!isSince(resolved.release, '1.37') && uidOf(pod) !== uidOf(newPod)) return queueSkip;

  const before = requiredByPlugin(oldPod, resolved);
  const after = requiredByPlugin(newPod, resolved);
  if (!before.ok) return { ...queue, error: before.error.detail };
  if (!after.ok) return { ...queue, error: after.error.detail };

  const isSame =
    before.value.length === after.value.length &&
    before.value.every((name, position) => name === after.value[position]);
  return isSame ? queueSkip : queue;
}
