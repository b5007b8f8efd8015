// Implements the PreFilter extension point of kube-scheduler's plugin `NodeDeclaredFeatures`.
import type { Input, Pod } from '@gardener-inplace/api';
import { tryRead, describeWrongKind } from '../reading.js';
import { requiredByPlugin, resolveScheduler, type Scheduler } from './scheduler.js';

/** `Skip` means that Filter has nothing to do for this pod. */
export type PreFilterResult =
  | { readonly status: 'Skip' }
  | { readonly status: 'Success'; readonly required: readonly string[] }
  | { readonly status: 'Error'; readonly detail: string };

const skip: PreFilterResult = { status: 'Skip' };

/** Where the scheduler keeps the result between the extension points. */
export const preFilterStateKey = 'PreFilterNodeDeclaredFeatures';

/**
 * Computes, once per pod, the features that its node must declare. Never narrows the list of nodes.
 *
 * The plugin skips a pod whose resize is deferred only in 1.37, and only with the feature gate
 * `InPlacePodVerticalScalingSchedulerPreemption`. From 1.38 on, kube-scheduler does not call it for
 * such a pod.
 *
 * Node-allocatable resources are ignored: the dynamic resources plugin decides which pods get them.
 *
 * ```ts
 * preFilter(pod, { version: '1.36.2' });
 * // { status: 'Success', required: ['RestartAllContainersOnContainerExits'] }
 * ```
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function preFilter(pod: Input<Pod>, scheduler: Scheduler): PreFilterResult {
  const kindError = describeWrongKind(pod, 'Pod');
  if (kindError !== undefined) return { status: 'Error', detail: kindError };

  const resolved = resolveScheduler(scheduler);
  if (!resolved.isEnabled) return skip;

  const skipsDeferredResizes =
    resolved.release === '1.37' &&
    scheduler.featureGates?.['InPlacePodVerticalScalingSchedulerPreemption'] === true;
  if (skipsDeferredResizes && isResizeDeferred(pod)) return skip;

  const required = requiredByPlugin(pod, resolved);
  if (!required.ok) return { status: 'Error', detail: required.error.detail };
  return required.value.length === 0 ? skip : { status: 'Success', required: required.value };
}

/** Whether the pod already runs on a node, and only waits there for room to be resized. */
const isResizeDeferred = (pod: Input<Pod>): boolean =>
  tryRead(
    () =>
      pod.status?.conditions?.find((condition) => condition?.type === 'PodResizePending')?.reason,
  ) === 'Deferred';
