// Says whether a pod holds its node back from a drain, and for how long. A node waits for the pods
// that the policy selects, for "marked" pods, which have a do-not-disturb annotation, and for pods
// without a controller. By default, only the wait for a marked service has a limit.
import type { LabelSelector, Pod } from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/internal';
import { controllerOf, isTerminating } from '../objects/helpers.js';
import { millisecondsOf, type PoolPolicy } from '../policy/policy.js';
import { resolvePodHoldSelector, resolvePodHoldTimeout } from '../policy/rules.js';
import {
  type DoNotDisturbAnnotation,
  findDoNotDisturbAnnotation,
  hasOurDoNotDisturbAnnotation,
  isSafeToEvict,
  onCompletion,
  ourAnnotation,
  safeToEvictAnnotation,
} from './do-not-disturb.js';
import {
  daemonSetPodAnnotation,
  hasFinished,
  needsReplacement,
  selectedPods,
  servesItsNode,
  staysBecause,
} from './pods.js';
import { startDeadlineOf } from './starting-pods.js';

/** How long a marked service is waited for by default. Its controller starts it again elsewhere. */
const defaultServiceTimeout = millisecondsOf({}, 'podHoldTimeout');

/**
 * The controllers whose pods are known never to end. In `simulation`, a Deployment owns its pods
 * directly.
 */
const serviceKinds = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']);

/**
 * The pods for which a node waits before its drain, besides those of the `podHoldSelector`.
 *
 * - `all`: marked pods, and pods without a controller. InPlacePools, `runNodeRollout` and `roll`
 *   wait for these.
 * - `marked`: only pods with `inplace.gardener.cloud/do-not-disturb`, as in a Shoot's automatic
 *   pool. The autoscalers' annotations count too if the policy has a `podHoldTimeout`.
 * - `none`: no pod at all. A user selects the node of a Shoot, or Gardener drains it.
 */
export type PodHoldScope = 'all' | 'marked' | 'none';

/** What decides whether a pod is waited for. */
export interface PodHoldRules {
  readonly scope: PodHoldScope;
  /** The policy's `podHoldTimeout` in milliseconds, if it has one. */
  readonly timeout: number | undefined;
  /** The policy's `podHoldSelector`, if it has one. */
  readonly selector?: LabelSelector | undefined;
  /** The selector of the pods that a drain evicts. Default: all pods. */
  readonly drainPodSelector?: string | undefined;
  /** The current time in milliseconds. Without it, no hold has expired. */
  readonly time: number | undefined;
}

/** Reads the rules that a policy sets. */
export function podHoldRulesOf(
  policy: PoolPolicy,
  scope: PodHoldScope,
  time?: number,
): PodHoldRules {
  return {
    scope,
    timeout: resolvePodHoldTimeout(policy),
    selector: resolvePodHoldSelector(policy),
    drainPodSelector: policy.drainPodSelector,
    time,
  };
}

/** A pod for which its node waits. */
export interface PodHold {
  readonly pod: Pod;
  readonly cause: 'selector' | 'annotation' | 'no-controller';
  /** Why the pod is waited for, as a phrase that follows its name. */
  readonly why: string;
  /** The hold ends without anyone's help: the pod is expected to end, or the hold expires. */
  readonly isJob: boolean;
  /** When the hold expires, in milliseconds. `Infinity` if it has no known end. */
  readonly expiresAt: number;
  /** How long the pod is waited for, in milliseconds. `Infinity` if there is no limit. */
  readonly timeout: number;
}

/** Returns undefined if the pod's node does not wait for it. */
export function readPodHold(pod: Pod, rules: PodHoldRules): PodHold | undefined {
  if (rules.scope === 'none' || rules.timeout === 0) return undefined;

  const hold = readSelectorHold(pod, rules) ?? readOwnHold(pod, rules);
  if (hold === undefined || isSafeToEvict(pod) || isTerminating(pod)) return undefined;
  return rules.timeout === undefined ? hold : { ...hold, timeout: rules.timeout };
}

/** The selector also applies to a pod that no drain evicts, because a reboot stops that too. */
function readSelectorHold(pod: Pod, { selector }: PodHoldRules): PodHold | undefined {
  if (selector === undefined || hasFinished(pod)) return undefined;
  if (!matches(selector, pod.metadata?.labels ?? {})) return undefined;

  return {
    pod,
    cause: 'selector',
    why: 'matches podHoldSelector',
    isJob: mayEnd(pod) && staysBecause(pod) === undefined,
    expiresAt: Infinity,
    timeout: Infinity,
  };
}

/** Reads the hold that follows from the pod's annotations, or from its lack of a controller. */
function readOwnHold(pod: Pod, rules: PodHoldRules): PodHold | undefined {
  const annotation = findCountingAnnotation(pod, rules);
  const marked = annotation && readAnnotationHold(pod, annotation);
  const bare = rules.scope === 'all' ? readBareHold(pod, rules.time) : undefined;

  const hold = bare !== undefined && bare.expiresAt > (marked?.expiresAt ?? 0) ? bare : marked;
  if (hold === undefined || staysBecause(pod) !== undefined) return undefined;
  return selectedPods([pod], rules.drainPodSelector).length > 0 ? hold : undefined;
}

/** An annotation for an autoscaler delays a Shoot's pool only if its owner has asked for that. */
function findCountingAnnotation(
  pod: Pod,
  { scope, timeout, time }: PodHoldRules,
): DoNotDisturbAnnotation | undefined {
  const countsOnlyOurs = scope === 'marked' && timeout === undefined;
  if (!countsOnlyOurs) return findDoNotDisturbAnnotation(pod, time);
  return hasOurDoNotDisturbAnnotation(pod) ? ourAnnotation : undefined;
}

function readAnnotationHold(pod: Pod, annotation: DoNotDisturbAnnotation): PodHold {
  const ends = isMeantToEnd(pod, annotation);
  const isReplaceableService = !ends && controllerOf(pod) !== undefined;
  return {
    pod,
    cause: 'annotation',
    why: `has the annotation ${annotation.key}=${annotation.value}`,
    isJob: ends || Number.isFinite(annotation.end),
    expiresAt: annotation.end,
    timeout: isReplaceableService ? defaultServiceTimeout : Infinity,
  };
}

/**
 * Whether the annotation asks to let the pod finish. Charts put those of the autoscalers on many
 * services, only to keep a node from being scaled down.
 */
function isMeantToEnd(pod: Pod, annotation: DoNotDisturbAnnotation): boolean {
  if (annotation === onCompletion) return true;
  return annotation === ourAnnotation ? mayEnd(pod) : !needsReplacement(pod);
}

/** An operator may end a pod that is always restarted, as KubeRay does when its job is over. */
function mayEnd(pod: Pod): boolean {
  if (!needsReplacement(pod)) return true;

  const controller = controllerOf(pod);
  return controller !== undefined && !serviceKinds.has(controller.kind ?? '');
}

function readBareHold(pod: Pod, time: number | undefined): PodHold | undefined {
  if (controllerOf(pod) !== undefined || servesItsNode(pod)) return undefined;

  const expiresAt = startDeadlineOf(pod);
  if (time !== undefined && time >= expiresAt) return undefined;
  return {
    pod,
    cause: 'no-controller',
    why: 'has no controller to recreate it',
    isJob: !needsReplacement(pod) || Number.isFinite(expiresAt),
    expiresAt,
    timeout: Infinity,
  };
}

export const isUnlimited = ({ timeout }: PodHold): boolean => timeout === Infinity;

/** Whether the pod is never evicted: its hold has no limit, and does not expire. */
export const isAwaitedToItsEnd = (hold: PodHold): boolean =>
  isUnlimited(hold) && hold.expiresAt === Infinity;

/** Whether the pod finishes on its node, and so needs no other. */
export const isAwaitedJob = (hold: PodHold | undefined): boolean =>
  hold !== undefined && hold.isJob && isAwaitedToItsEnd(hold);

/** Says how a user ends a wait that has no limit. */
export function endHoldHelp({ cause }: PodHold): string {
  const release = `annotate it with ${safeToEvictAnnotation}=true`;
  if (cause === 'selector') {
    return `let the pod finish, ${release}, narrow podHoldSelector, or set podHoldTimeout`;
  }

  const help = `let the pod finish, delete it, ${release}, or set podHoldTimeout`;
  if (cause === 'annotation') return help;
  return `${help}; but if it mounts volumes for other pods, annotate it with ${daemonSetPodAnnotation}=true`;
}
