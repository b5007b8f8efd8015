// Says for how long a pod counts as starting. A pod whose Secret is missing stays in
// `ContainerCreating` for ever, and looks like one that pulls a large image.
import type { Pod } from '@gardener-inplace/api';
import { type ContainerStatus, scheduledAt } from '../objects/pod-status.js';
import { minute, parseTime } from '../objects/time.js';

/** How long the kubelet may take to start the next container of a pod. */
const containerStartMilliseconds = 60 * minute;

/**
 * Returns when a pending pod counts as stuck, in milliseconds. `Infinity` if the pod has started,
 * or an init container is at work.
 */
export function startDeadlineOf(pod: Pod): number {
  if (pod.status?.phase !== 'Pending') return Infinity;

  const initContainers: readonly ContainerStatus[] = pod.status.initContainerStatuses ?? [];
  const containers: readonly ContainerStatus[] = pod.status.containerStatuses ?? [];

  // A sidecar is an init container too, and runs on while a later container fails to start.
  const isAtWork = initContainers.some(({ state }) => state?.running !== undefined);
  if (isAtWork && ![...initContainers, ...containers].some(isHeldUp)) return Infinity;

  const lastStepAt = Math.max(scheduledAt(pod) ?? Infinity, ...initContainers.map(completionTime));
  return lastStepAt + containerStartMilliseconds;
}

/** Whether the container waits for something other than an init container. */
function isHeldUp({ state }: ContainerStatus): boolean {
  return (state?.waiting?.reason ?? 'PodInitializing') !== 'PodInitializing';
}

/** Returns 0 unless the container has succeeded. */
function completionTime({ state }: ContainerStatus): number {
  if (state?.terminated?.exitCode !== 0) return 0;
  return parseTime(state.terminated.finishedAt) ?? 0;
}
