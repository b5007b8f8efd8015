// What becomes of pods and nodes in a mixed cluster: the story's fault, and the failures that have
// nothing to do with it.
import type { ModelContainer, ModelPod, PodProblem, World } from '../world/world.js';
import { firstTarget, isFaulty } from './hosts.js';
import type { Story } from './story.js';
import { revisions } from './workloads.js';

/** Pods leave a dead node after Kubernetes' default toleration. */
const toleration = 5;
/** Soon enough to show within a canary's soak. */
const diesAfter = 3;

/** A pod is pending when it lands, whatever becomes of it. */
const notCreated: ModelContainer = { restarts: 0, problem: 'stuck' };

export function problemFromVersion({ fault }: Story, { app }: ModelPod): PodProblem | undefined {
  if (fault === 'the network agent crashes') return app === 'network' ? 'crashes' : 'stuck';
  if (fault === 'no pod starts') return app === 'network' ? undefined : 'stuck';
  if (app !== 'shop') return undefined;
  if (fault === 'shop crashes') return 'crashes';
  return fault === 'shop is never ready' ? 'unready' : undefined;
}

function problemFromIncident(
  { minute }: World,
  { fault, incident }: Story,
  { app, revision, landedAt = -Infinity }: ModelPod,
): PodProblem | undefined {
  if (app !== 'shop' || incident === undefined) return undefined;
  if (fault === 'a release of shop crashes') {
    return revision === revisions.next ? 'crashes' : undefined;
  }
  if (minute < incident.from || minute >= incident.until) return undefined;
  if (fault === 'shop crashes everywhere') return 'crashes';
  return landedAt >= incident.from ? 'no-image' : undefined;
}

export function usualProblem(
  { minute }: World,
  { applications, doJobsCrash }: Story,
  { app, kind, landedAt = -Infinity }: ModelPod,
): PodProblem | undefined {
  if (kind === 'Job') return doJobsCrash ? 'crashes' : undefined;
  const { always, crashesFor = 0 } = applications.find(({ name }) => name === app) ?? {};
  return minute - landedAt <= crashesFor ? 'crashes' : always;
}

function findProblem(
  world: World,
  story: Story,
  pod: ModelPod,
  node: string,
): PodProblem | undefined {
  const { slowStart, landedAt = pod.createdAt } = pod;
  if (slowStart && world.minute < landedAt + slowStart.minutes) return slowStart.problem;

  const byVersion = isFaulty(world, node) ? problemFromVersion(story, pod) : undefined;
  return byVersion ?? problemFromIncident(world, story, pod) ?? usualProblem(world, story, pod);
}

/**
 * A container crashes twice in its first minute. The kubelet's back-off then grows to five minutes.
 */
function afterExits(
  { minute }: World,
  before: ModelContainer,
  problem: PodProblem | undefined,
): ModelContainer {
  const exited = (times: number, isByReboot = false) => ({
    ...before,
    restarts: before.restarts + times,
    lastExit: { at: minute, isByReboot },
  });
  if (problem !== 'crashes') {
    return before.problem === 'lost' && problem !== 'lost' ? exited(1, true) : before;
  }
  if (before.problem !== 'crashes') return exited(2);
  return minute - before.lastExit!.at >= Math.min(5, before.restarts - 1) ? exited(1) : before;
}

function runPod(world: World, pod: ModelPod, problem: PodProblem | undefined): void {
  const before = pod.container ?? { restarts: 0 };
  const wasReady = pod.readyAt < world.minute;
  pod.container = {
    ...afterExits(world, before, problem),
    problem,
    ...(problem !== undefined && wasReady && { unreadySince: world.minute }),
  };
  if (problem !== undefined) pod.readyAt = Infinity;
  else if (before.problem !== undefined) pod.readyAt = world.minute + (pod.start ?? 1) - 1;
}

/** One minute of all kubelets. */
export function runPods(
  world: World,
  problemOn: (pod: ModelPod, node: string) => PodProblem | undefined,
): void {
  for (const pod of world.pods.filter(({ goneAt }) => goneAt === undefined)) {
    if (pod.node === undefined) pod.container = notCreated;
    else runPod(world, pod, world.isDown(pod.node) ? 'lost' : problemOn(pod, pod.node));
  }
}

function killNodes(world: World): void {
  for (const name of world.names.filter((each) => isFaulty(world, each))) {
    const age = world.minute - world.bootsAt.get(name)!;
    if (age === diesAfter + toleration && world.dead.has(name)) {
      for (const pod of world.podsToDrain(name)) world.stop(pod);
    }
    if (age === diesAfter) world.takeDown(name);
  }
}

export function runKubelets(world: World, story: Story): void {
  world.controllers.push(() => {
    if (story.fault === 'the node dies' && world.target === firstTarget) killNodes(world);
    runPods(world, (pod, node) => findProblem(world, story, pod, node));
  });
}
