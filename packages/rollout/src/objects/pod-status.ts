import type { Pod } from '@gardener-inplace/api';
import { minute, parseTime } from './time.js';

type ApiStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

export interface Exit {
  readonly exitCode?: number;
  readonly reason?: string;
  readonly finishedAt?: string;
}

export interface ContainerStatus extends Omit<ApiStatus, 'state'> {
  readonly ready?: boolean;
  readonly restartCount?: number;
  readonly state?: { readonly waiting?: { readonly reason?: string }; readonly terminated?: Exit };
  readonly lastState?: { readonly terminated?: Exit };
}

/**
 * containerd gives such a container the exit code 255 and the reason `Unknown`. `klog.Fatal` exits
 * with 255 too.
 */
export const wasEndedByReboot = ({ exitCode, reason = 'Unknown' }: Exit = {}): boolean =>
  exitCode === 255 && reason === 'Unknown';

/**
 * When the pod got its node, in milliseconds. Most get one at once, so a cache need not keep their
 * `startTime`.
 */
export function landedAt({ metadata, status }: Pod): number | undefined {
  const created = parseTime(metadata?.creationTimestamp);
  const started = parseTime(status?.startTime);
  if (created === undefined || started === undefined) return created;
  return started - created > minute ? started : created;
}

/**
 * When a container last crashed, if it has been restarted repeatedly. The kubelet backs off from
 * the second restart on.
 */
export const lastRepeatedCrashTime = ({
  restartCount = 0,
  lastState,
}: ContainerStatus): string | undefined =>
  restartCount > 1 && lastState?.terminated?.exitCode !== 0
    ? lastState?.terminated?.finishedAt
    : undefined;

export const isBackedOff = ({ state }: ContainerStatus): boolean =>
  state?.waiting?.reason === 'CrashLoopBackOff';

/**
 * Runners and workflow steps exit with 0 by design. The kubelet backs off from restarting them too.
 */
export const hasExitedCleanly = (status: ContainerStatus): boolean =>
  (isBackedOff(status) ? status.lastState : status.state)?.terminated?.exitCode === 0;

export const isDown = ({ ready, state }: ContainerStatus): boolean =>
  ready === false || (state?.waiting ?? state?.terminated) !== undefined;

/**
 * The reasons of a kubelet's admission (pkg/kubelet/lifecycle). A node that shuts down rejects pods
 * too, which is no fault.
 */
const rejections =
  /^(UnexpectedAdmissionError|OutOf.+|NodeAffinity|TopologyAffinityError|SMTAlignmentError|PodFeatureUnsupported)$/;
export const rejectionPrefix = 'Pod was rejected';

export const isRejected = ({ status }: Pod): boolean =>
  status?.phase === 'Failed' &&
  status.reason !== 'NodeShutdown' &&
  (rejections.test(status.reason ?? '') || status.message?.startsWith(rejectionPrefix) === true);
