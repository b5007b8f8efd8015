// Reads the status of a pod and of its containers.
import type { Pod } from '@gardener-inplace/api';
import { minute, parseTime } from './time.js';

type ApiStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

/** How a container has ended. */
export interface Exit {
  readonly exitCode?: number;
  readonly reason?: string;
  readonly finishedAt?: string;
}

/** The fields of a container's status that plans read. */
export interface ContainerStatus extends Omit<ApiStatus, 'state'> {
  readonly ready?: boolean;
  readonly restartCount?: number;
  readonly state?: {
    readonly waiting?: { readonly reason?: string };
    readonly running?: object;
    readonly terminated?: Exit;
  };
  readonly lastState?: { readonly terminated?: Exit };
}

/** containerd gives this exit code to a container that a reboot has ended. */
export const rebootExitCode = 255;

/**
 * Returns whether a reboot has ended a container. The exit code alone does not show that, because
 * `klog.Fatal` exits with the same code. After a reboot, containerd gives the reason `Unknown`.
 */
export function wasEndedByReboot({ exitCode, reason = 'Unknown' }: Exit = {}): boolean {
  return exitCode === rebootExitCode && reason === 'Unknown';
}

/**
 * Returns when a pod got its node, in milliseconds since the epoch. Most pods get one at once. For
 * those, the time of their creation is used, so that a cache need not keep their `startTime`.
 */
export function scheduledAt({ metadata, status }: Pod): number | undefined {
  const created = parseTime(metadata?.creationTimestamp);
  const started = parseTime(status?.startTime);
  if (created === undefined || started === undefined) return created;
  return started - created > minute ? started : created;
}

/**
 * Returns when a container last crashed, if it has been restarted repeatedly. The kubelet backs off
 * from the second restart on.
 */
export function lastRepeatedCrashTime({
  restartCount = 0,
  lastState,
}: ContainerStatus): string | undefined {
  const lastExit = lastState?.terminated;
  return restartCount > 1 && lastExit?.exitCode !== 0 ? lastExit?.finishedAt : undefined;
}

/** Returns whether the kubelet is waiting before it restarts a container. */
export function isBackedOff({ state }: ContainerStatus): boolean {
  return state?.waiting?.reason === 'CrashLoopBackOff';
}

/**
 * Returns whether a container has exited with 0, as runners and workflow steps do by design. The
 * kubelet backs off from restarting those too, and the exit is then in `lastState`.
 */
export function hasExitedCleanly(status: ContainerStatus): boolean {
  const state = isBackedOff(status) ? status.lastState : status.state;
  return state?.terminated?.exitCode === 0;
}

/** Returns whether a container is unready, is waiting or has ended. */
export function isDown({ ready, state }: ContainerStatus): boolean {
  return ready === false || (state?.waiting ?? state?.terminated) !== undefined;
}

/** The reasons with which a kubelet refuses to admit a pod. See pkg/kubelet/lifecycle. */
const rejectionReasons =
  /^(UnexpectedAdmissionError|OutOf.+|NodeAffinity|TopologyAffinityError|SMTAlignmentError|PodFeatureUnsupported)$/;

/** How the message of a rejected pod begins. */
export const rejectionPrefix = 'Pod was rejected';

/** Returns whether the kubelet has refused to admit a pod. */
export function isRejected({ status }: Pod): boolean {
  if (status?.phase !== 'Failed') return false;
  // A node that is shutting down rejects pods too, which is not a fault.
  if (status.reason === 'NodeShutdown') return false;

  if (rejectionReasons.test(status.reason ?? '')) return true;
  return status.message?.startsWith(rejectionPrefix) === true;
}
