import type { Pod } from '@gardener-inplace/api';
import type { Clock } from '@gardener-inplace/kube-runtime';

/**
 * Delays the replacement of failed pods. Without that, a kubelet that rejects every pod would keep
 * virtual time from moving.
 */
export interface FailedPodBackoff {
  /** Milliseconds until a pod may be replaced; 0 if it may be now, or has not failed. */
  remaining(pod: Pod): number;
  forget(uid: string): void;
}

/** @source Kubernetes, `failedPodsBackoff` of the DaemonSet controller */
const firstMilliseconds = 1000;
/** The limit of that backoff. */
const longestMilliseconds = 900_000;

/** A workload's first failure on a node is free. After that the delay doubles. */
export function createFailedPodBackoff(clock: Clock): FailedPodBackoff {
  const nextDelays = new Map<string, number>();
  const dueTimes = new Map<string, number>();
  return {
    remaining: ({ metadata, spec, status }) => {
      if (status?.phase !== 'Failed') return 0;
      const uid = metadata?.uid ?? '';
      if (!dueTimes.has(uid)) {
        const key = `${metadata?.ownerReferences?.[0]?.uid ?? ''}/${spec?.nodeName ?? ''}`;
        const delay = nextDelays.get(key) ?? 0;
        dueTimes.set(uid, clock.monotonic() + delay);
        nextDelays.set(key, Math.min(longestMilliseconds, 2 * delay || firstMilliseconds));
      }
      return Math.max(0, dueTimes.get(uid)! - clock.monotonic());
    },
    forget: (uid) => {
      dueTimes.delete(uid);
    },
  };
}
