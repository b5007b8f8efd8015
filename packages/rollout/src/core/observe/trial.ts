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
import { outageOf } from '../gates/limit.js';
import { isByPerson, type RolloutNode } from '../node.js';
import type { RolloutProgress, Trial } from '../record/progress.js';
import type { RolloutContext, StartContext } from '../types.js';
import type { Finding, Health } from './illness.js';
import { drainStartOf } from './nodes.js';
import { lastingNameOf, loadingAllowance, shouldBeReady, startupAllowance } from './pods.js';
import { belongsToNode, witnessKey } from './witnesses.js';

/** Long enough for a replacement to be created and scheduled, and for a container to crash right after its start. */
const calmMilliseconds = 15_000;
/** The replacement of a StatefulSet's pod is created only after the drain. */
const longestTrial = loadingAllowance + startupAllowance;
const mostRepeats = 2;

/** The ready pods that a drain moves to other nodes. */
const witnessesOn = ({ podsOn, podSelector }: StartContext, name: string): readonly Pod[] =>
  podsToDrain(selectedPods(podsOn(name), podSelector)).filter((pod) => shouldBeReady(pod) && isReady(pod) && controllerOf(pod));

const triedWorkloads = (context: StartContext, { updated }: Health): ReadonlySet<string> =>
  new Set(updated.flatMap(({ name }) => witnessesOn(context, name)).map(witnessKey));

/**
 * What pods that have moved to an updated node hold against it. During a trial, any other illness may be their doing too, and a canary that
 * takes no pods can prove nothing.
 */
export function objections({ trial, canaries }: RolloutProgress, { findings, updated }: Health): readonly Finding[] {
  const isRunning = trial !== undefined && trial.outcome === undefined;
  const counts = ({ node, pod, stage }: Finding): boolean =>
    node.state === 'done' && ((pod !== undefined && !belongsToNode(pod)) || (isRunning && stage === 'failed'));
  const away = updated.filter((each) => isRunning && canaries.includes(each.name) && (each.marks.cordoned || !each.isReady));
  return [
    ...findings.filter(counts),
    ...away.map((node) => ({ node, stage: 'failed', cause: `the node is ${outageOf(node.node)}` }) as const),
  ];
}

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
export function observeUnproven(context: StartContext, progress: RolloutProgress, health: Health): RolloutProgress['unproven'] {
  const { rules, nodes, podsOn, setAside, time, now } = context;
  const { unproven, wasReady, trial } = progress;
  if (rules.canary === 0) return undefined;
  const tries = trial?.outcome === undefined ? unproven?.tries : undefined;
  const suspects = ({ node, pod }: Finding): readonly Pod[] =>
    pod !== undefined && !belongsToNode(pod) ? [pod] : podsOn(node.name).filter((each) => own(wasReady, witnessKey(each)) !== undefined);
  const [failing] = objections(progress, health).flatMap((each) => (each.stage === 'failed' ? suspects(each) : []));
  if (failing !== undefined) return { witness: witnessKey(failing), tries };
  if (unproven === undefined || triedWorkloads(context, health).has(unproven.witness)) return undefined;
  const { witness, missingSince = now } = unproven;
  const isNext = ({ name, node, state }: RolloutNode): boolean =>
    state === 'waiting' &&
    !setAside?.has(name) &&
    !holdBlocker(node, now) &&
    !context.isBlocked?.(node) &&
    podsOn(name).some((pod) => witnessKey(pod) === witness && isReady(pod) && !rules.mayChange(lastingNameOf(pod)));
  if (nodes.some(isNext)) return { witness, tries };
  return time < Date.parse(missingSince) + startupAllowance ? { witness, missingSince, tries } : undefined;
}

/** Why the node with an unproven witness does not start. Something that deletes its failing pods would have it drained for ever. */
export function whyNotTried({ nodes, podsOn }: StartContext, { unproven }: RolloutProgress, name: string): Blocker | undefined {
  const pod = podsOn(name).find((each) => witnessKey(each) === unproven?.witness && isReady(each));
  if (pod === undefined || nodes.some(({ state }) => state === 'updating'))
    return blocked('CANARY_TRIAL', 'a pod that failed on an updated node has moved away, so the node that it runs on goes next, alone');
  const [workload, help] = [
    lastingNameOf(pod),
    'roll out a fixed version; if the version is not at fault, name the workload under mayChange',
  ];
  const isSpent = (unproven?.tries ?? 0) >= mostRepeats;
  return isSpent
    ? blocked('CANARY_TRIAL', `${workload} has failed again each time that it was tried on an updated node`, { help })
    : undefined;
}

export function observeTrial(context: StartContext, progress: RolloutProgress, health: Health): Trial | undefined {
  const { trial, wasReady } = progress;
  const { rules, nodeNamed, podsOn, podSelector, time, now } = context;
  const each = trial && nodeNamed(trial.node);
  if (trial === undefined || rules.canary === 0 || (each?.state === 'waiting' && each.isPending !== true)) return undefined;
  if (trial.outcome !== undefined) return trial;
  if (each === undefined || each.state === 'failed') return undefined;
  const { node, drainedAt = now, calmSince = now } = trial;
  if (each.state !== 'done') {
    if (each.state === 'waiting' || podsToDrain(selectedPods(podsOn(node), podSelector), drainStartOf(each)).length > 0) return { node };
    const isCalm = objections(progress, health).length === 0;
    const isOver = isCalm ? time >= Date.parse(calmSince) + calmMilliseconds : time >= Date.parse(drainedAt) + longestTrial;
    if (!isOver) return { node, drainedAt, calmSince: isCalm ? calmSince : undefined };
  }
  return { node, outcome: [...triedWorkloads(context, health)].some((key) => own(wasReady, key) !== undefined) ? 'ran' : 'idle' };
}

export function trialBlocker({ node, drainedAt, calmSince }: Trial, [awaited]: readonly Finding[]): Blocker<'CANARY_TRIAL'> {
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
