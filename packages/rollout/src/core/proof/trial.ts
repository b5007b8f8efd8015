// Decides which node's drain can try the canaries, and what counts against a trial. A canary is
// nearly empty during its soak. So the next node with pods is drained alone, and is updated only
// once the pods that have moved to updated nodes run there. `follow-trial.ts` follows that drain.
import type { Pod } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { podsToDrain, selectedPods } from '../../drain/pods.js';
import { describeNodeOutage } from '../../node/taints.js';
import { controllerOf, isReady, lazy } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import { belongsToNode, shouldBeReady } from '../observe/pods.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import type { Finding } from '../observe/workload-health.js';
import { identifyWorkload, templateKey } from '../observe/workload-names.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { hasSoaked, runningTrial, wereCanariesTried } from './state.js';

/** Answers a question about the drain of a node. The name must be that of a node of the pool. */
export type DrainTest = (name: string) => boolean;

/**
 * Returns a function that says whether a node's drain would try the canaries. Undefined if no such
 * trial is due.
 */
export function createCanaryTrialTest(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): DrainTest | undefined {
  if (context.rules.canary === 0) return undefined;

  // An update that was requested for a single node (`isOnRequest`) brings no new version, so there
  // is nothing to try on such a node.
  const hasNodeToTry = health.updated.some(({ isOnRequest }) => isOnRequest !== true);
  if (!hasNodeToTry || hasHadTrial(context, progress, health)) return undefined;

  const canTakeWorkerPods = hasUpdatedWorker(health);
  const movesUntriedPods = createUntriedPodsTest(context, progress, health);

  return (name) => {
    const { node, isOnRequest } = context.nodeNamed(name)!;

    // A requested drain before the end of the soak would use up the trial of later canaries.
    if (isOnRequest === true && !hasSoaked(progress, context.rules)) return false;

    // The pods of a worker do not move to a control plane node.
    if (!canTakeWorkerPods && !isControlPlaneNode(node)) return false;

    return movesUntriedPods(name);
  };
}

/** Whether a trial has ended, and could show something about the nodes that are updated now. */
function hasHadTrial(context: StartContext, progress: RolloutProgress, health: Health): boolean {
  if (progress.trial === undefined || !wereCanariesTried(progress)) return false;

  // A control plane node has none of the workers' pods, so its drain does not try a worker.
  return isWorker(context, progress.trial.node) || !hasUpdatedWorker(health);
}

/** A node that no longer exists counts as a worker. */
export function isWorker({ nodeNamed }: StartContext, name: string): boolean {
  const member = nodeNamed(name);
  return member === undefined || !isControlPlaneNode(member.node);
}

const hasUpdatedWorker = ({ updated }: Health): boolean =>
  updated.some(({ node }) => !isControlPlaneNode(node));

/**
 * Returns a function that says whether a node's drain would move a pod whose template does not run
 * on the new version yet.
 */
function createUntriedPodsTest(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): DrainTest {
  const triedTemplates = lazy(() => findTriedTemplates(context, progress, health));
  const untriedPodsOn = (name: string): readonly Pod[] =>
    podsMovedByDrain(context, name).filter((pod) => !triedTemplates().has(templateKey(pod)));

  // Pods that cannot stop the rollout only put load on the canary. They must not use up the trial
  // while a waiting node has an untried pod that can stop it.
  const canStopRollout = ({ metadata }: Pod): boolean =>
    context.rules.countsWorkloadsIn(metadata?.namespace);
  const hasPodThatCanStopRollout = lazy(() =>
    context.nodes.some(
      ({ name, state }) => state === 'waiting' && untriedPodsOn(name).some(canStopRollout),
    ),
  );

  return (name) =>
    untriedPodsOn(name).some((pod) => canStopRollout(pod) || !hasPodThatCanStopRollout());
}

/** The pod templates, as hashes, that have a ready pod on a node with the new version. */
export function findTriedTemplates(
  context: StartContext,
  progress: RolloutProgress,
  health: Health,
): ReadonlySet<string> {
  const nodes = findNodesWithVersion(progress, health);
  const pods = nodes.flatMap(({ name }) => podsMovedByDrain(context, name));
  return new Set(pods.map(templateKey));
}

/** The updated nodes that are known to run the new version. */
export function findNodesWithVersion(
  { canaries }: RolloutProgress,
  { updated, harms }: Health,
): readonly RolloutNode[] {
  // `harms` lists the faults that updated nodes have had. After one, a user may have taken the
  // version off any node but the canaries.
  if (harms !== undefined) return updated.filter(({ name }) => canaries.includes(name));

  return updated.filter(({ isOnRequest }) => isOnRequest !== true);
}

/** The ready pods that a drain evicts, and that their controllers then create on other nodes. */
export const podsMovedByDrain = (
  { podsOn, podSelector }: StartContext,
  name: string,
): readonly Pod[] =>
  podsToDrain(selectedPods(podsOn(name), podSelector)).filter(
    (pod) => shouldBeReady(pod) && isReady(pod) && controllerOf(pod) !== undefined,
  );

/** Whether a node's drain would move a workload that has had a fault. */
export function movesPodsThatFailed(
  context: StartContext,
  { harms: faults = [] }: Health,
  name: string,
): boolean {
  if (faults.length === 0) return false;

  return podsMovedByDrain(context, name).some((pod) =>
    faults.some(({ subject }) => subject === identifyWorkload(pod).name),
  );
}

/**
 * Lists what counts against a trial. The problems of pods that have moved to an updated node always
 * do. While a trial is running, so do the failures of those nodes, which the new load may have
 * caused, and the canaries that cannot take pods, because they prove nothing.
 */
export function findTrialProblems(progress: RolloutProgress, health: Health): readonly Finding[] {
  const isRunning = runningTrial(progress) !== undefined;

  const problems = health.findings.filter(({ node, pod, stage }) => {
    if (node.state !== 'done') return false;
    const isAboutMovedPod = pod !== undefined && !belongsToNode(pod);
    return isAboutMovedPod || (isRunning && stage === 'failed');
  });

  const failure = describeFailedTrial(progress, health);
  if (failure !== undefined) problems.push(failure);

  if (isRunning) problems.push(...findUnavailableCanaries(progress, health));
  return problems;
}

/** Reports a trial in which no pod started as a failure of a canary, or else of an updated node. */
function describeFailedTrial(
  { trial, canaries }: RolloutProgress,
  { updated }: Health,
): Finding | undefined {
  if (trial?.hasFailed !== true) return undefined;

  const node = updated.find(({ name }) => canaries.includes(name)) ?? updated[0];
  if (node === undefined) return undefined;

  return { node, stage: 'failed', cause: 'pods were scheduled there, and none has ever started' };
}

function findUnavailableCanaries(
  { canaries }: RolloutProgress,
  { updated }: Health,
): readonly Finding[] {
  return updated
    .filter(({ name }) => canaries.includes(name))
    .filter((canary) => canary.marks.cordoned || !canary.isReady)
    .map((canary) => ({
      node: canary,
      stage: 'failed',
      cause: `the node is ${describeNodeOutage(canary.node)}`,
    }));
}
