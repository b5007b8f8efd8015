import type { Pod } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import type { PoolView } from '../../drivers/machines/view.js';
import { lastUpdateTimes } from '../../node/history.js';
import { findCondition, nameOf } from '../../objects/helpers.js';
import { isoTime } from '../../objects/time.js';

/** So long after an update the next node waits for pods to run on the updated one. */
const timeoutMilliseconds = 30 * 60_000;
/** Pods that are younger may still be pulling their images: that holds the next node up, and is no news for people. */
export const startMilliseconds = 5 * 60_000;

/** An updated node whose pods can't run there. */
export interface BarrenNode {
  readonly node: string;
  readonly pods: number;
  /** Until when the next node waits, RFC 3339; undefined where that time is over. */
  readonly waitsUntil: string | undefined;
  /** For long enough to tell people. */
  readonly isLasting: boolean;
}

/**
 * Updated nodes on which nothing runs although pods were sent there: the runtime, an image's architecture or a kernel module may be wrong,
 * and the next node would end the same way.
 */
export const barrenNodes = (view: PoolView, now: string): readonly BarrenNode[] =>
  view.members.flatMap((member) => {
    if (!member.isUpdated || member.phase !== 'Idle' || member.node === undefined) return [];
    const updated = member.state && lastUpdateTimes(member.state.marks)?.ended;
    const pods = updated === undefined ? [] : failingPods(view.podsOf(nameOf(member.node)), view.snapshot.pods ?? []);
    if (updated === undefined || pods.length === 0) return [];
    const end = updated + timeoutMilliseconds;
    const oldest = Math.min(...pods.map(({ metadata }) => Date.parse(metadata?.creationTimestamp ?? now)));
    return [
      {
        node: nameOf(member.node),
        pods: pods.length,
        waitsUntil: Date.parse(now) < end ? isoTime(end) : undefined,
        isLasting: Date.parse(now) - Math.max(oldest, updated) >= startMilliseconds,
      },
    ];
  });

/** For which node the next one waits, and until when. */
export function whoseAreNotStarting(view: PoolView, now: string): string {
  const { node, pods, waitsUntil } = barrenNodes(view, now).find((each) => each.waitsUntil !== undefined) ?? {};
  return `none of the ${pods} pods on node ${node} has become ready since its update; the next node waits until one does, and at most until ${waitsUntil}`;
}

/** The pods that tell that a node is at fault: all of it, or all that could run elsewhere too. One broken application is no sign of that. */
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

const ownerOf = ({ metadata }: Pod): string => metadata?.ownerReferences?.find(({ controller }) => controller)?.uid ?? metadata?.uid ?? '';
