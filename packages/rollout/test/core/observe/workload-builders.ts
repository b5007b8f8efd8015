// Builds the pods and updated nodes that the tables about workloads need.
import type { ObjectMeta, Pod } from '@gardener-inplace/api';
import type { RolloutNode } from '../../../src/core/node.js';
import { templateKey } from '../../../src/core/observe/workload-names.js';
import type { FailedWorkload } from '../../../src/core/record/failed-workload.js';
import { ownedBy, pod } from '../../support/builders.js';
import { member, minutesAgo, readyPod } from '../start-builders.js';

export const millisecondsAgo = (minutes: number): number => Date.parse(minutesAgo(minutes));

export const withMetadata = (original: Pod, metadata: ObjectMeta): Pod => ({
  ...original,
  metadata: { ...original.metadata, ...metadata },
});

export const daemon = (original: Pod): Pod => withMetadata(original, ownedBy('DaemonSet', 'agent'));

export const job = (original: Pod): Pod => withMetadata(original, ownedBy('Job', 'backup'));

/** A replica of `web` that runs, and has not been Ready for so many minutes. */
export const unreadyPod = (nodeName: string, minutes: number): Pod =>
  pod(nodeName, {
    status: {
      conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: minutesAgo(minutes) }],
    },
  });

/** A replica of `web` that is Ready, and last crashed so many minutes ago. */
export function crashedPod(nodeName: string, minutes: number): Pod {
  const lastState = { terminated: { exitCode: 1, finishedAt: minutesAgo(minutes) } };
  const container = { name: 'web', restartCount: 3, lastState };
  return pod(nodeName, {
    status: { ...readyPod(nodeName).status, containerStatuses: [container] },
  });
}

/** A node whose update took five minutes, and ended so many minutes ago. */
export function updatedNode(name: string, minutes: number, kernelVersion = 'k1'): RolloutNode {
  const done = member(name, 'done');
  return {
    ...done,
    target: 'v2',
    node: { ...done.node, status: { ...done.node.status, nodeInfo: { kernelVersion } } },
    marks: {
      ...done.marks,
      lastUpdate: `v2@${minutesAgo(minutes + 5)}`,
      reason: 'UpdateSuccessful',
      reasonSince: minutesAgo(minutes),
    },
  };
}

export const webKey = templateKey(readyPod('a'));

/** The entry of `web`, which has failed on the node `a`. */
export const failedWeb = (fields: Partial<FailedWorkload> = {}): FailedWorkload => ({
  kind: 'workload',
  name: 'shop/web',
  lastingName: 'shop/web',
  witness: webKey,
  trouble: 'fails',
  nodes: ['a'],
  seen: 'pod shop/web-a is crash-looping',
  seenAt: minutesAgo(30),
  ...fields,
});

export const accepted = (name: string) =>
  new Map([[name, { as: 'accepted' as const, at: minutesAgo(1) }]]);
