import { type Pod, resources } from '@gardener-inplace/api';
import { admitPod } from '@gardener-inplace/declared-features';
import type { KubeClient, ReconcileResult } from '@gardener-inplace/kube-runtime';
import { unlessGone } from '../actor/actor.js';
import type { HostFacts } from './host.js';
import { declaredBy } from './node-status.js';
import { rejectedStatus, runningStatus } from './pod-status.js';

export interface RunPods {
  readonly client: KubeClient;
  /** The node's pods. */
  readonly pods: readonly Pod[];
  readonly facts: HostFacts;
  readonly podStartMilliseconds: number;
  readonly podStopMilliseconds: number;
  /** Milliseconds since 1970. */
  readonly now: number;
  /** Of this node alone. */
  readonly firstSeenTimes: FirstSeenTimes;
}

/**
 * When a kubelet first saw its pods arriving or leaving: timestamps of the API have whole seconds
 * only.
 */
export interface FirstSeenTimes {
  firstSeen(uid: string, what: 'arriving' | 'leaving', now: number): number;
  /** Forgets all pods but these. */
  keepOnly(uids: readonly string[]): void;
  /** Pods that are remembered. */
  readonly size: number;
}

export function createFirstSeenTimes(): FirstSeenTimes {
  const known = new Map<string, { arriving?: number; leaving?: number }>();
  return {
    firstSeen: (uid, what, now) => {
      const times = known.get(uid) ?? {};
      known.set(uid, times);
      times[what] ??= now;
      return times[what];
    },
    keepOnly: (uids) => {
      const kept = new Set(uids);
      for (const uid of known.keys()) if (!kept.has(uid)) known.delete(uid);
    },
    get size() {
      return known.size;
    },
  };
}

/** Lets pods start and end as a kubelet does; says when to look again. */
export async function runPods(options: RunPods, signal: AbortSignal): Promise<ReconcileResult> {
  options.firstSeenTimes.keepOnly(options.pods.map(({ metadata }) => metadata?.uid ?? ''));
  const waits = await Promise.all(options.pods.map((pod) => runPod(pod, options, signal)));
  const pending = waits.filter((wait): wait is number => wait !== undefined);
  return pending.length === 0
    ? undefined
    : { againAfterMilliseconds: Math.max(5, Math.min(...pending)) };
}

/** Milliseconds until the pod needs another look. */
async function runPod(
  pod: Pod,
  { client, facts, podStartMilliseconds, podStopMilliseconds, now, firstSeenTimes }: RunPods,
  signal: AbortSignal,
): Promise<number | undefined> {
  const at = { namespace: pod.metadata?.namespace, name: pod.metadata?.name ?? '' };
  const { deletionTimestamp, uid = '' } = pod.metadata ?? {};
  if (deletionTimestamp !== undefined) {
    const rest = podStopMilliseconds - (now - firstSeenTimes.firstSeen(uid, 'leaving', now));
    if (rest > 0) return rest;
    await unlessGone(
      client.delete(resources.pods, at, { signal, preconditions: { uid }, gracePeriodSeconds: 0 }),
    );
    return undefined;
  }
  const phase = pod.status?.phase ?? 'Pending';
  if (phase === 'Succeeded' || phase === 'Failed') return undefined;
  const admission = admitPod(pod, {
    version: facts.kubeletVersion,
    ...(facts.featureGates === undefined ? {} : { featureGates: facts.featureGates }),
    declaredFeatures: declaredBy(facts),
  });
  const behavior = facts.podBehavior?.(pod) ?? 'healthy';
  const report = (type: 'merge' | 'strategic', status: object) =>
    unlessGone(
      client.patch(
        resources.pods,
        at,
        { type, body: { status } },
        { signal, subresource: 'status' },
      ),
    );
  if (!admission.admit) {
    await report('merge', admission.status);
    return undefined;
  }
  if (behavior === 'rejected') {
    await report('strategic', rejectedStatus(pod, now));
    return undefined;
  }
  const { status, dueMilliseconds } = runningStatus(pod, behavior, now);
  if (status === undefined) return dueMilliseconds;
  const rest = podStartMilliseconds - (now - firstSeenTimes.firstSeen(uid, 'arriving', now));
  if (rest > 0) return rest;
  await report('strategic', status);
  return undefined;
}
