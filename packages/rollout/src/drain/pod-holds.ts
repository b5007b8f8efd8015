// Says whether a pod holds its node back from a drain, and for how long. Work that cannot come back
// is waited for without a limit: a marked pod that ends by itself, and a pod without a controller.
// A pod is "marked" if it has a do-not-disturb annotation.
import type { Pod } from '@gardener-inplace/api';
import { controllerOf, isTerminating } from '../objects/helpers.js';
import { millisecondsOf } from '../policy/policy.js';
import {
  findDoNotDisturbAnnotation,
  hasOurDoNotDisturbAnnotation,
  isSafeToEvict,
} from './do-not-disturb.js';
import { staysBecause } from './pods.js';

/** How long a marked service is waited for by default. Its controller starts it again elsewhere. */
const defaultServiceTimeout = millisecondsOf({}, 'podHoldTimeout');

/**
 * The pods for which a node waits before its drain.
 *
 * - `all`: marked pods, and pods without a controller. InPlacePools, `runNodeRollout` and `roll`
 *   wait for these.
 * - `marked`: only pods with `inplace.gardener.cloud/do-not-disturb`, as in a Shoot's automatic
 *   pool. The autoscalers' annotations count too if the policy has a `podHoldTimeout`.
 * - `none`: a user selects the node, or Gardener drains it.
 */
export type PodHoldScope = 'all' | 'marked' | 'none';

/** What decides whether a pod is waited for. */
export interface PodHoldRules {
  readonly scope: PodHoldScope;
  /** The policy's `podHoldTimeout` in milliseconds, if it has one. */
  readonly timeout: number | undefined;
  /** The current time in milliseconds. Without it, no annotation has expired. */
  readonly time: number | undefined;
}

/** A pod for which its node waits. */
export interface PodHold {
  readonly pod: Pod;
  /** The annotation as `key=value`. Undefined if the pod only lacks a controller. */
  readonly mark: string | undefined;
  /** The hold ends without anyone's help: the pod runs to completion, or its annotation expires. */
  readonly isJob: boolean;
  /** When the annotation expires, in milliseconds. `Infinity` if the hold has no known end. */
  readonly expiresAt: number;
  /** How long the pod is waited for, in milliseconds. `Infinity` if there is no limit. */
  readonly timeout: number;
}

/** Returns undefined if the pod's node does not wait for it. */
export function readPodHold(pod: Pod, rules: PodHoldRules): PodHold | undefined {
  if (rules.scope === 'none' || rules.timeout === 0) return undefined;

  const annotation = findCountingAnnotation(pod, rules);
  const isBare = controllerOf(pod) === undefined;
  const isWaitedForAsBare = rules.scope === 'all' && isBare && pod.status?.phase !== 'Pending';
  if (annotation === undefined && !isWaitedForAsBare) return undefined;
  if (isSafeToEvict(pod) || isTerminating(pod) || staysBecause(pod) !== undefined) return undefined;

  const expiresAt = annotation === undefined || isWaitedForAsBare ? Infinity : annotation.end;
  // The pods of Jobs and other batch systems are never restarted once they have succeeded.
  const runsToCompletion = (pod.spec?.restartPolicy ?? 'Always') !== 'Always';
  const isJob = runsToCompletion || Number.isFinite(expiresAt);
  return {
    pod,
    mark: annotation && `${annotation.key}=${annotation.value}`,
    isJob,
    expiresAt,
    timeout: rules.timeout ?? (runsToCompletion || isBare ? Infinity : defaultServiceTimeout),
  };
}

/** An annotation for an autoscaler delays a Shoot's pool only if its owner has asked for that. */
function findCountingAnnotation(pod: Pod, { scope, timeout, time }: PodHoldRules) {
  const countsOnlyOurs = scope === 'marked' && timeout === undefined;
  if (countsOnlyOurs && !hasOurDoNotDisturbAnnotation(pod)) return undefined;
  return findDoNotDisturbAnnotation(pod, time);
}

export const isUnlimited = ({ timeout }: PodHold): boolean => timeout === Infinity;

/** Whether the pod is never evicted: its hold has no limit, and does not expire. */
export const isAwaitedToItsEnd = (hold: PodHold): boolean =>
  isUnlimited(hold) && hold.expiresAt === Infinity;

/** Says why the pod is waited for, as a phrase that follows its name. */
export function describeHold({ mark }: PodHold): string {
  return mark === undefined ? 'has no controller to recreate it' : `has the annotation ${mark}`;
}

/** How a user ends a wait that has no limit. */
export const endHoldHelp =
  'let the pod finish, delete it, annotate it with cluster-autoscaler.kubernetes.io/safe-to-evict=true, or set podHoldTimeout';
