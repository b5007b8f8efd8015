import type { Pod } from '@gardener-inplace/api';
import { isReady } from '@gardener-inplace/api/helpers';
import type { HostFacts } from './host.js';

type Behavior = Exclude<ReturnType<NonNullable<HostFacts['podBehavior']>>, 'rejected'>;

interface Exits {
  readonly everyMilliseconds: number;
  readonly exitCode: number;
  readonly reason: string;
}

/**
 * The kubelet's back-off grows to five minutes, and is forgotten once a container has run for ten.
 */
const exitsByBehavior: Readonly<Partial<Record<Behavior, Exits>>> = {
  'crash-looping': { everyMilliseconds: 300_000, exitCode: 1, reason: 'Error' },
  completing: { everyMilliseconds: 600_000, exitCode: 0, reason: 'Completed' },
};

interface ContainerStatus {
  readonly restartCount?: number;
  readonly state?: { readonly waiting?: object };
  readonly lastState?: { readonly terminated?: { readonly finishedAt?: string } };
}

const conditions = (types: readonly string[], isTrue: boolean, now: number) =>
  types.map((type) => ({
    type,
    status: isTrue ? 'True' : 'False',
    reason: isTrue ? null : 'ContainersNotReady',
    message: null,
    lastTransitionTime: new Date(now).toISOString(),
  }));

const readiness = ['Ready', 'ContainersReady'];

/**
 * The strategic patch for a pod that the kubelet does not admit. After a reboot, that includes pods
 * that ran before.
 */
export const rejectedStatus = (pod: Pod, now: number): object => ({
  phase: 'Failed',
  reason: 'UnexpectedAdmissionError',
  message: 'Pod was rejected: its devices could not be allocated',
  startTime: pod.status?.startTime ?? new Date(now).toISOString(),
  ...(isReady(pod) && { conditions: conditions(readiness, false, now) }),
});

/**
 * The strategic patch for an admitted pod or, if it needs none, the time until its containers exit
 * next.
 */
export function runningStatus(
  pod: Pod,
  behavior: Behavior,
  now: number,
): { readonly status?: object; readonly dueMilliseconds?: number } {
  const wantsReady = behavior === 'healthy' || behavior === 'completing';
  const isLooping = behavior === 'crash-looping';
  const exits = exitsByBehavior[behavior];
  const last: ContainerStatus | undefined = pod.status?.containerStatuses?.[0];
  const lastExit = Date.parse(last?.lastState?.terminated?.finishedAt ?? '') || -Infinity;
  const due = exits === undefined ? Infinity : lastExit + exits.everyMilliseconds - now;
  const isNew = pod.status?.phase !== 'Running';
  const turns = isNew || isReady(pod) !== wantsReady;
  const backsOff = last?.state?.waiting !== undefined;
  if (!turns && due > 0 && backsOff === isLooping) {
    return exits === undefined ? {} : { dueMilliseconds: due };
  }

  const time = new Date(now).toISOString();
  const containerStatuses = pod.spec?.containers?.map(({ name, image }) => ({
    name,
    image,
    imageID: '',
    ready: wantsReady,
    restartCount: (last?.restartCount ?? 0) + (exits === undefined ? 0 : 1),
    state: isLooping
      ? { waiting: { reason: 'CrashLoopBackOff' } }
      : { running: { startedAt: time } },
    lastState: exits
      ? { terminated: { exitCode: exits.exitCode, reason: exits.reason, finishedAt: time } }
      : (last?.lastState ?? {}),
  }));
  const changed = [
    ...conditions(readiness, wantsReady, now),
    ...conditions(isNew ? ['Initialized', 'PodScheduled'] : [], true, now),
  ];
  return {
    status: {
      phase: 'Running',
      startTime: pod.status?.startTime ?? time,
      ...(turns && { conditions: changed }),
      containerStatuses,
    },
  };
}
