import type { Input, Pod } from '@gardener-inplace/api';
import { controllerOf } from '@gardener-inplace/api/internal';
import { isWithdrawn } from '../decide/withdrawn.js';
import type { PodReference } from '../ports.js';
import { done, type Step } from './step.js';

const mirrorAnnotation = 'kubernetes.io/config.mirror';

/**
 * The pods to restart after an update: all that remain after the drain, including DaemonSet pods,
 * but not mirror pods.
 *
 * @source gardener-node-agent, `deleteRemainingPods`
 */
export const podsToRestart = (pods: readonly Input<Pod>[]): readonly PodReference[] =>
  pods
    .filter(
      ({ metadata }) =>
        metadata?.annotations?.[mirrorAnnotation] === undefined &&
        metadata?.deletionTimestamp === undefined,
    )
    .map(({ metadata }) => ({
      namespace: metadata?.namespace ?? 'default',
      name: metadata?.name ?? '',
      uid: metadata?.uid ?? '',
    }));

export const listPods: Step = {
  name: 'list-pods',
  isNeeded: ({ order }) => order !== undefined,
  carryOut: async ({ ports, run, record }) => {
    const pods = await ports.api.listPods();
    // The Node is read last. If it is no longer drained, applications may have pods on it, and no
    // budget protects them from a deletion.
    const isInUse = isWithdrawn(await ports.api.getNode(), run().order!);
    await record({
      pods: podsToRestart(
        isInUse ? pods.filter((pod) => controllerOf(pod)?.kind === 'DaemonSet') : pods,
      ),
    });
    return done;
  },
};

export const restartPods: Step = {
  name: 'restart-pods',
  isNeeded: ({ order }) => order !== undefined,
  carryOut: async ({ ports, run, record }) => {
    const pods = run().pods ?? [];
    const answers = await Promise.allSettled(pods.map((pod) => ports.api.deletePod(pod)));
    const refused = pods.flatMap((pod, at) => {
      const answer = answers[at];
      return answer?.status === 'rejected' ? [{ pod, reason: answer.reason as unknown }] : [];
    });
    if (refused.length === 0) return done;
    // Gardener's authorizer looks at the pod first, and refuses with 403 to delete one that is
    // gone.
    const present = podsToRestart(await ports.api.listPods());
    const left = refused.filter(({ pod }) => present.some((other) => isSamePod(pod, other)));
    if (left.length === 0) return done;
    await record({ pods: left.map(({ pod }) => pod) });
    throw left[0]?.reason;
  },
};

const isSamePod = (a: PodReference, b: PodReference): boolean =>
  a.uid === b.uid && a.namespace === b.namespace && a.name === b.name;
