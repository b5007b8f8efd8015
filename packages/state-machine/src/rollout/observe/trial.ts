// A canary soaks nearly empty. So the next node with pods goes alone, and is updated only once those that have landed on updated nodes run.
import type { Pod } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { podsToDrain } from '../../drain/pods.js';
import { hasOpenAttempt } from '../../node/history.js';
import { holdBlocker } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, isReady, lazy, own } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { isByPerson, type RolloutNode } from '../node.js';
import type { RolloutProgress, Trial } from '../record/progress.js';
import type { RolloutContext, StartContext } from '../types.js';
import type { Finding, Health } from './illness.js';
import { drainStartOf } from './nodes.js';
import { loadingAllowance, shouldBeReady, startupAllowance } from './pods.js';
import { belongsToNode, witnessKey } from './witnesses.js';

/** Long enough for a replacement to be created and scheduled, and for a container to crash right after its start. */
const calmMilliseconds = 15_000;
/** The replacement of a StatefulSet's pod is created only after the drain. */
const longestTrial = loadingAllowance + startupAllowance;

/** The ready pods that a drain moves to other nodes. */
const witnessesOn = ({ podsOn, podSelector }: StartContext, name: string): readonly Pod[] =>
  podsToDrain(selectedPods(podsOn(name), podSelector)).filter((pod) => shouldBeReady(pod) && isReady(pod) && controllerOf(pod));

const triedWorkloads = (context: StartContext, { updated }: Health): ReadonlySet<string> =>
  new Set(updated.flatMap(({ name }) => witnessesOn(context, name)).map(witnessKey));

/** What pods that have moved to an updated node hold against it. */
export const movedPods = ({ findings }: Health): readonly Finding[] =>
  findings.filter(({ node, pod }) => node.state === 'done' && pod !== undefined && !belongsToNode(pod));

/** Returns a function that says whether a node's drain would be the trial. Undefined if none is due. */
export function dueTrial(context: StartContext, { trial, canaries, unproven }: RolloutProgress, health: Health) {
  const hasWorker = health.updated.some(({ node }) => !isControlPlaneNode(node));
  // A canary's own drain tries the nodes of an earlier round, and a control plane node has none of the workers' pods.
  const isTelling = (name: string) => !canaries.includes(name) && !(hasWorker && isControlPlaneNode(context.nodeNamed(name)?.node ?? {}));
  const isOver = trial?.outcome !== undefined && isTelling(trial.node) && unproven === undefined;
  if (context.rules.canary === 0 || isOver || health.updated.length === 0) return undefined;
  const tried = lazy(() => triedWorkloads(context, health));
  const isDue = (key: string): boolean => (unproven === undefined ? !tried().has(key) : key === unproven.witness);
  return (name: string): boolean =>
    (hasWorker || isControlPlaneNode(context.nodeNamed(name)!.node)) && witnessesOn(context, name).map(witnessKey).some(isDue);
}

/** A witness that has failed on an updated node is not disproved by moving away. Its node is the next to go, unless a person keeps it. */
export function observeUnproven(context: StartContext, { unproven }: RolloutProgress, health: Health): RolloutProgress['unproven'] {
  const { rules, nodes, podsOn, setAside, time, now } = context;
  const failing = rules.canary === 0 ? undefined : movedPods(health).find(({ stage }) => stage === 'failed');
  if (failing !== undefined) return { witness: witnessKey(failing.pod!) };
  if (unproven === undefined || rules.canary === 0 || triedWorkloads(context, health).has(unproven.witness)) return undefined;
  const { witness, missingSince = now } = unproven;
  const isNext = ({ name, node, state }: RolloutNode): boolean =>
    state === 'waiting' &&
    !setAside?.has(name) &&
    !holdBlocker(node, now) &&
    !context.isBlocked?.(node) &&
    podsOn(name).some((pod) => witnessKey(pod) === witness && isReady(pod));
  if (nodes.some(isNext)) return { witness };
  return time < Date.parse(missingSince) + startupAllowance ? { witness, missingSince } : undefined;
}

export function observeTrial(context: StartContext, { trial, wasReady }: RolloutProgress, health: Health): Trial | undefined {
  const { rules, nodeNamed, podsOn, podSelector, time, now } = context;
  const each = trial && nodeNamed(trial.node);
  if (trial === undefined || rules.canary === 0 || (each?.state === 'waiting' && each.isPending !== true)) return undefined;
  if (trial.outcome !== undefined) return trial;
  if (each === undefined || each.state === 'failed') return undefined;
  const { node, drainedAt = now, calmSince = now } = trial;
  if (each.state !== 'done') {
    if (each.state === 'waiting' || podsToDrain(selectedPods(podsOn(node), podSelector), drainStartOf(each)).length > 0) return { node };
    const isCalm = movedPods(health).length === 0;
    const isOver = isCalm ? time >= Date.parse(calmSince) + calmMilliseconds : time >= Date.parse(drainedAt) + longestTrial;
    if (!isOver) return { node, drainedAt, calmSince: isCalm ? calmSince : undefined };
  }
  return { node, outcome: [...triedWorkloads(context, health)].some((key) => own(wasReady, key) !== undefined) ? 'ran' : 'idle' };
}

export function trialBlocker({ node, drainedAt, calmSince }: Trial, health: Health): Blocker<'CANARY_TRIAL'> {
  const [awaited] = movedPods(health);
  const end = calmSince === undefined ? Date.parse(drainedAt ?? '') + longestTrial : Date.parse(calmSince) + calmMilliseconds;
  const detail = awaited === undefined ? '' : `: on ${awaited.node.name}, ${awaited.cause}`;
  return blocked('CANARY_TRIAL', `${node} goes alone, and is updated once its pods run on the updated nodes${detail}`, {
    until: Number.isNaN(end) ? undefined : timestamp(end),
  });
}

/** Why a drained node is not updated yet. Only a stored outcome counts, because it rests on pods that were read from the server. */
export function awaitedTrial({ record, starts, rules }: RolloutContext, { name }: RolloutNode): Blocker | undefined {
  const stored = record?.progress?.trial;
  if (stored?.node !== name || stored.outcome !== undefined || rules().canary === 0) return undefined;
  return starts().trial ?? blocked('CANARY_TRIAL', 'its pods have been tried on the updated nodes, which is recorded next');
}

/** Why a drain is called off: pods fail on an updated node. One that may be half updated or needs the fix itself goes on. */
export function whyCalledOff({ starts, rules }: RolloutContext, each: RolloutNode): string | undefined {
  if (rules().canary === 0 || isByPerson(each) || hasOpenAttempt(each.marks)) return undefined;
  const { harm, progress } = starts();
  return own(progress?.ill, each.name) === undefined ? harm : undefined;
}
