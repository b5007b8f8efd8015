import type { Pod } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { successTime } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, findCondition } from '../../objects/helpers.js';
import { isoTime, minute } from '../../objects/time.js';
import type { RolloutContext } from '../types.js';

/** How long after an update the next node waits for pods to run on the updated one. */
export const timeoutMilliseconds = 30 * minute;

/** Younger pods may still be pulling their images. That holds up the next node, but is not worth a warning. */
export const startMilliseconds = 5 * minute;

/** An updated node on which pods do not run. */
export interface SilentNode {
  readonly node: string;
  readonly pods: number;
  /** Until when the next node waits, RFC 3339. Undefined once that time has passed. */
  readonly waitsUntil: string | undefined;
  /** It has lasted for long enough to warn about it. */
  readonly isLasting: boolean;
}

/** The runtime, an image's architecture or a kernel module may be wrong on such nodes, and the next node would end the same way. */
export const nodesWithoutRunningPods = ({ nodes, podsOn, cluster, now }: RolloutContext): readonly SilentNode[] =>
  nodes.flatMap(({ name, marks: found, phase, isUpdated }) => {
    const updated = isUpdated && phase === 'Idle' ? successTime(found) : undefined;
    const pods = updated === undefined ? [] : failingPods(podsOn(name), cluster.pods ?? []);
    if (updated === undefined || pods.length === 0) return [];
    const end = updated + timeoutMilliseconds;
    const oldest = Math.min(...pods.map(({ metadata }) => Date.parse(metadata?.creationTimestamp ?? now)));
    const isLasting = Date.parse(now) - Math.max(oldest, updated) >= startMilliseconds;
    return [{ node: name, pods: pods.length, waitsUntil: Date.parse(now) < end ? isoTime(end) : undefined, isLasting }];
  });

export const nothingRuns = ({ node, pods }: Pick<SilentNode, 'node' | 'pods'>): string =>
  `none of the ${pods} pods on node ${node} has become ready since its update`;

export function podsNotStarting(rollout: RolloutContext): Blocker<'PODS_NOT_STARTING'> | undefined {
  const found = nodesWithoutRunningPods(rollout).find(({ waitsUntil }) => waitsUntil !== undefined);
  const until = found?.waitsUntil;
  return (
    found &&
    blocked('PODS_NOT_STARTING', nothingRuns(found), { help: `the next node waits until one does, and at most until ${until}`, until })
  );
}

/** The pods that show that a node is at fault: all its pods, or all that could run elsewhere too. One broken application shows nothing. */
export function failingPods(onNode: readonly Pod[], all: readonly Pod[]): readonly Pod[] {
  const pods = onNode.filter((pod) => isExpected(pod));
  if (!pods.some(isRunning)) return pods;
  const movable = pods.filter((pod) => staysBecause(pod) === undefined);
  if (movable.length === 0 || movable.some(isRunning)) return [];
  const owners = new Set(movable.map(ownerOf));
  const runsElsewhere = (): boolean => all.some((pod) => isRunning(pod) && owners.has(ownerOf(pod)));
  return owners.size > 1 || runsElsewhere() ? movable : [];
}

const isExpected = (pod: Pod): boolean => {
  const reason = staysBecause(pod);
  return pod.metadata?.deletionTimestamp === undefined && reason !== 'mirror' && reason !== 'finished';
};

/** A pod without the condition is taken for one that runs. */
function isRunning(pod: Pod): boolean {
  const ready = findCondition(pod, 'Ready');
  return ready === undefined ? pod.status?.phase !== 'Pending' : ready.status === 'True';
}

const ownerOf = (pod: Pod): string => controllerOf(pod)?.uid ?? pod.metadata?.uid ?? '';
