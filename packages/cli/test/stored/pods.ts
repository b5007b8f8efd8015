import type { Pod } from '@gardener-inplace/api';

/** A ready pod of the application `web`, created at this time on the day of the recordings. */
export const webPod = (name: string, nodeName: string, time: string): Pod => ({
  metadata: {
    namespace: 'default',
    name,
    creationTimestamp: `2026-11-30T${time}:00Z`,
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

export function crashing(pod: Pod): Pod {
  const container = {
    name: 'web',
    ready: false,
    restartCount: 5,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1 } },
  };
  return {
    ...pod,
    status: {
      phase: 'Running',
      conditions: [{ type: 'Ready', status: 'False' }],
      containerStatuses: [container],
    },
  };
}
