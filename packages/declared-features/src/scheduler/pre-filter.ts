import type { Input, Pod } from '@gardener-inplace/api';
import { readable, wrongKind } from '../reading.js';
import { requiredByPlugin, settleScheduler, type Scheduler } from './scheduler.js';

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
 * Only in 1.37 does the plugin skip a pod whose resize is deferred. From 1.38 on, kube-scheduler
 * does not call it for such a pod.
 *
 * ```ts
 * preFilter(pod, { version: '1.36.2' });
 * // { status: 'Success', required: ['RestartAllContainersOnContainerExits'] }
 * ```
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function preFilter(pod: Input<Pod>, scheduler: Scheduler): PreFilterResult {
  const mistake = wrongKind(pod, 'Pod');
  if (mistake !== undefined) return { status: 'Error', detail: mistake };
  const settled = settleScheduler(scheduler);
  const preempts =
    settled.release === '1.37' &&
    scheduler.featureGates?.['InPlacePodVerticalScalingSchedulerPreemption'] === true;
  if ((preempts && isResizeDeferred(pod)) || !settled.isOn) return skip;
  const required = requiredByPlugin(pod, settled);
  if (!required.ok) return { status: 'Error', detail: required.error.detail };
  return required.value.length === 0 ? skip : { status: 'Success', required: required.value };
}

/** A pod that already runs and only waits for room: its node was chosen long ago. */
const isResizeDeferred = (pod: Input<Pod>): boolean =>
  readable(
    () =>
      pod.status?.conditions?.find((condition) => condition?.type === 'PodResizePending')?.reason,
  ) === 'Deferred';
