// What workloads and their operators do during a drain. `homes` has the first node of each pod, and
// durations are minutes.
import type { ModelPod, PodTemplate, World } from './world.js';

type Homes = readonly string[];

/**
 * A ReplicaSet replaces a pod as soon as it terminates. Other controllers reuse the name, so they
 * wait until it is gone.
 */
export function workload(
  world: World,
  template: PodTemplate,
  homes: Homes,
  maxUnavailable?: number,
): void {
  const { app, kind } = template;
  world.replicas[app] = homes.length;
  if (maxUnavailable !== undefined) {
    world.budgets.push({
      name: app,
      selector: { app },
      spec: { maxUnavailable },
      scale: homes.length,
    });
  }
  homes.forEach((home, index) => {
    const create = (): ModelPod => world.createPod(template, home, kind && `${app}-${index}`);
    let pod = create();
    world.controllers.push(() => {
      if (kind === undefined ? pod.goneAt !== undefined : !world.pods.includes(pod)) pod = create();
    });
  });
}

/** Returns whether the condition has held for the last minutes. */
function heldFor(world: World, minutes: number, holds: () => boolean): () => boolean {
  let failedAt = -Infinity;
  world.controllers.push(() => {
    if (!holds()) failedAt = world.minute;
  });
  return () => world.minute - failedAt > minutes;
}

/**
 * The primary's budget allows nothing. On a cordon, the role moves to another node once all
 * instances are healthy.
 */
export function opensOnCordon(world: World, template: PodTemplate, homes: Homes): void {
  const { app } = template;
  workload(world, { kind: 'Cluster', ...template }, homes);
  world.budgets.push({
    name: `${app}-primary`,
    selector: { app, role: 'primary' },
    spec: { minAvailable: 1 },
  });
  if (homes.length > 2) {
    world.budgets.push({
      name: app,
      selector: { app, role: 'replica' },
      spec: { minAvailable: homes.length - 2 },
    });
  }
  let primary = world.healthy(app)[0]!;
  primary.role = 'primary';
  world.controllers.push(() => {
    const next = world.healthy(app).find(({ node }) => !world.isCordoned(node!));
    if (!next || !world.isCordoned(primary.node!) || world.healthy(app).length < homes.length) {
      return;
    }
    primary.role = 'replica';
    next.role = 'primary';
    primary = next;
  });
}

/**
 * Each node has a pod with a closed budget. It goes once the node is cordoned, the pods of `user`
 * have left, and its data has another copy.
 */
export function opensWhenLeft(
  world: World,
  template: PodTemplate,
  user: string,
  copies: Homes,
  rebuild: number,
): void {
  const { app } = template;
  workload(world, { kind: 'Manager', tie: 'selector', runsOnce: true, ...template }, world.names);
  const runsOn = (name: string): boolean => world.healthy(app).some(({ node }) => node === name);
  const areRebuilt = copies.map((name) => heldFor(world, rebuild, () => runsOn(name)));
  for (const home of world.names) {
    const hasOtherCopy = (): boolean =>
      !copies.includes(home) || copies.some((name, index) => name !== home && areRebuilt[index]!());
    const isFree = (): boolean =>
      world.isCordoned(home) &&
      !world.podsOn(home).some((pod) => pod.app === user) &&
      hasOtherCopy();
    const exists = heldFor(world, 0, () => runsOn(home) && !isFree());
    world.budgets.push({
      name: `${app}-${home}`,
      selector: { app, home },
      spec: { minAvailable: 1 },
      exists,
    });
  }
}

/**
 * One pod may be unavailable. After that, the budget is exhausted until all have been healthy for
 * `recovery`.
 */
export function opensAfterRecovery(
  world: World,
  template: PodTemplate,
  homes: Homes,
  recovery: number,
): void {
  const { app } = template;
  workload(world, { kind: 'StatefulSet', ...template }, homes);
  const isClean = heldFor(world, recovery, () => world.healthy(app).length === homes.length);
  world.budgets.push(
    { name: app, selector: { app }, spec: { minAvailable: homes.length - 1 }, exists: isClean },
    {
      name: app,
      selector: { app },
      spec: { minAvailable: homes.length },
      exists: () => !isClean(),
    },
  );
}

/**
 * The same for whole nodes: during the recovery, closed budgets for the other nodes replace the
 * common one.
 */
export function recoversByNode(
  world: World,
  template: PodTemplate,
  perNode: number,
  recovery: number,
): void {
  const { app } = template;
  const homes = world.names.flatMap((name) => Array<string>(perNode).fill(name));
  workload(world, { tie: 'selector', ...template }, homes);
  const isClean = heldFor(world, recovery, () => world.healthy(app).length === homes.length);
  let degraded: string | undefined;
  world.controllers.push(() => {
    degraded = isClean()
      ? undefined
      : (degraded ?? world.pods.find((pod) => pod.app === app && !world.isHealthy(pod))?.home);
  });
  world.budgets.push({
    name: app,
    selector: { app },
    spec: { maxUnavailable: 1 },
    scale: homes.length,
    exists: isClean,
  });
  for (const home of world.names) {
    const exists = (): boolean => !isClean() && home !== degraded;
    world.budgets.push({
      name: `${app}-host-${home}`,
      selector: { app, home },
      spec: { maxUnavailable: 0 },
      scale: perNode,
      exists,
    });
  }
}

/**
 * A webhook answers 429 and starts a copy of the pod. The original stops when the copy is ready.
 */
export function migrates(world: World, template: PodTemplate, homes: Homes): void {
  const create = (home: string): ModelPod =>
    world.createPod({ kind: 'VirtualMachineInstance', runsOnce: true, ...template }, home);
  world.webhooks.set(template.app, (pod) => {
    pod.isMoving ||= world.isHealthy(pod);
    return 429;
  });
  for (const home of homes) {
    let source = create(home);
    let copy: ModelPod | undefined;
    world.controllers.push(() => {
      if (source.isMoving) copy ??= create(home);
      if (copy === undefined || !world.isHealthy(copy)) return;
      world.stop(source);
      source = copy;
      copy = undefined;
    });
  }
}

/**
 * A webhook answers 500. The operator restarts the pod itself, once all have been healthy for
 * `catchUp`.
 */
export function restartsItself(
  world: World,
  template: PodTemplate,
  homes: Homes,
  catchUp: number,
): void {
  const { app } = template;
  workload(world, { kind: 'PodSet', ...template }, homes, 1);
  const isInSync = heldFor(world, catchUp, () => world.healthy(app).length === homes.length);
  const asked = new Set<ModelPod>();
  world.webhooks.set(app, (pod) => {
    asked.add(pod);
    return 500;
  });
  world.controllers.push(() => {
    const pod = world.healthy(app).find((each) => asked.has(each));
    if (pod && isInSync()) world.stop(pod);
  });
}

/** A webhook refuses every eviction before the minute `until`. */
export function refuses(
  world: World,
  template: PodTemplate,
  homes: Homes,
  code: number,
  until: number,
): void {
  workload(world, template, homes);
  world.webhooks.set(template.app, () => (world.minute < until ? code : undefined));
}

/** Each job has an exhausted budget of its own. When it ends, the next one starts. */
export function protectedJobs(world: World, app: string, homes: Homes, duration: number): void {
  for (const home of homes) {
    let job: ModelPod | undefined;
    world.controllers.push(() => {
      if (job && world.minute < job.readyAt + duration) return;
      if (job) world.stop(job);
      const name = `${app}-${world.budgets.length}`;
      const pod = world.createPod({ app: name, kind: 'Job', runsOnce: true }, home);
      job = pod;
      world.budgets.push({
        name,
        selector: { app: name },
        spec: { minAvailable: 1 },
        exists: () => pod.goneAt === undefined,
      });
    });
  }
}

/** Two pods under one budget and a job fill each node. The jobs end at the minute `until`. */
export function littleRoom(
  world: World,
  template: PodTemplate,
  maxUnavailable: number,
  until: number,
): void {
  workload(world, { ...template, isLarge: true }, [...world.names, ...world.names], maxUnavailable);
  world.room = 3;
  for (const home of world.names) {
    const create = (): ModelPod =>
      world.createPod({ app: 'batch', kind: 'Job', runsOnce: true, isLarge: true }, home);
    let job = create();
    world.controllers.push(() => {
      if (world.minute >= until) world.stop(job);
      else if (job.goneAt !== undefined) job = create();
    });
  }
}
