// How the pods of a workload come and go. Times are minutes. A pod may last for `Infinity`.
import { isClosed } from '../jobs/work.js';
import type { ModelPod, PodTemplate, World } from '../world/world.js';

export const takesPods = (world: World, name: string): boolean =>
  !world.isCordoned(name) && !isClosed(world, name);

/** Each job has a controller of its own, or none. */
function createJob(world: World, template: PodTemplate, home: string): ModelPod {
  return world.createPod({ ...template, revision: `${home}-${world.minute}` }, home);
}

/** The scheduler has already chosen the node, so no taint keeps the pod away. */
function bind(world: World, template: PodTemplate, node: string, lasts: number): void {
  const pod = createJob(world, template, node);
  pod.node = node;
  pod.landedAt = world.minute;
  pod.readyAt = world.minute + 1;
  world.at(world.minute + lasts, () => {
    // A pod that has run to completion needs no grace period. Any other is deleted by its owner.
    if (pod.runsOnce) world.pods = world.pods.filter((each) => each !== pod);
    else world.stop(pod);
  });
}

/** The pods come just before the rollout, and nothing replaces them. */
export function onEveryNode(world: World, template: PodTemplate, lasts: number): void {
  world.at(-2, () => {
    for (const name of world.names) bind(world, template, name, lasts);
  });
}

/** Each node has room for one job, and gets the next one in the minute in which that is gone. */
export function queue(world: World, template: PodTemplate, lasts: number): void {
  world.room = 1;
  for (const [index, home] of world.names.entries()) {
    const create = (): ModelPod => createJob(world, { ...template, isLarge: true }, home);
    let job = create();
    job.landedAt = -Math.floor((index * lasts) / world.names.length);
    world.controllers.push(() => {
      if (world.minute >= (job.landedAt ?? Infinity) + lasts) world.stop(job);
      if (job.goneAt !== undefined) job = create();
    });
  }
}

/** Once it is due, one pod lands on the last outdated node that takes pods. */
export function later(
  world: World,
  isDue: () => boolean,
  template: PodTemplate,
  lasts: number,
): void {
  let hasLanded = false;
  world.controllers.push(() => {
    const node = world.names.findLast((name) => !world.isUpdated(name) && takesPods(world, name));
    if (hasLanded || node === undefined || !isDue()) return;
    hasLanded = true;
    bind(world, template, node, lasts);
  });
}

/** Returns a function that gives a pod to each node for which the condition first holds. */
function oncePerNode(
  world: World,
  isDue: (name: string) => boolean,
  template: PodTemplate,
  lasts: number,
): () => void {
  const served = new Set<string>();
  return () => {
    for (const name of world.names.filter((each) => !served.has(each) && isDue(each))) {
      served.add(name);
      bind(world, template, name, lasts);
    }
  };
}

/** The plan that cordons a node has not seen this pod: kubernetes-sigs/karpenter#1167. */
export function beforeCordon(world: World, template: PodTemplate, lasts: number): void {
  world.afterWrite.push(oncePerNode(world, world.isCordoned, template, lasts));
}

/** The same for the taint that closes a node. */
export function beforeClosing(world: World, template: PodTemplate, lasts: number): void {
  world.afterWrite.push(oncePerNode(world, (name) => isClosed(world, name), template, lasts));
}

/** The pod lands on a cordoned node whose other pods are still terminating. */
export function duringDrain(world: World, template: PodTemplate, lasts: number): void {
  const isDraining = (name: string): boolean =>
    world.isCordoned(name) && world.podsOn(name).some(({ goneAt }) => goneAt !== undefined);
  onEveryNode(world, { app: 'lingering', grace: 4 }, Infinity);
  world.controllers.push(
    oncePerNode(world, isDraining, { ...template, toleratesCordon: true }, lasts),
  );
}

/** A storage driver keeps one mount pod on each node, for as long as a pod of `user` is there. */
export function mountsFor(world: World, user: string, template: PodTemplate): void {
  world.controllers.push(() => {
    for (const name of world.names) {
      const isUsed = world.podsOn(name).some(({ app }) => app === user);
      const mount = world.podsOn(name).find(({ app }) => app === template.app);
      if (isUsed && mount === undefined) bind(world, template, name, Infinity);
      if (!isUsed && mount !== undefined) world.stop(mount);
    }
  });
}

/** The pods of `app` are idle and build in turn. They have our mark only while they build. */
export function markWhileBuilding(world: World, app: string, idle: number, build: number): void {
  world.controllers.push(() => {
    for (const pod of world.healthy(app)) {
      const age = world.minute - (pod.landedAt ?? pod.createdAt);
      pod.isMarked = age % (idle + build) >= idle;
    }
  });
}
