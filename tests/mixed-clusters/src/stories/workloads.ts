// The controllers of a mixed cluster: Deployments, StatefulSets, a DaemonSet and a CronJob.
import { type ModelPod, ownerOf, type PodTemplate, type World } from '../world/world.js';
import type { Application, Story } from './story.js';

/** Hashes of pod templates, in the alphabet that Kubernetes uses. */
export const revisions = { first: '5d4b9c7f6', next: '7f5c8d6b4' } as const;

/** What can be changed about a running application. */
export interface Spec {
  replicas: number;
  revision: string;
  hasBudget: boolean;
}

export const livePods = (world: World, app: string): ModelPod[] =>
  world.pods.filter((pod) => pod.app === app && pod.goneAt === undefined);

const homeOf = ({ names }: World, { home }: Application, index: number): string =>
  names[(home + index) % names.length]!;

/**
 * A rolling update with a surge of one pod, and none unavailable. Each ReplicaSet replaces its own
 * pods.
 */
export function deployment(world: World, application: Application, spec: Spec): () => void {
  const { name: app, start } = application;
  const podsOf = (revision: string): ModelPod[] =>
    livePods(world, app).filter((pod) => pod.revision === revision);

  function scale(revision: string, count: number): void {
    const template: PodTemplate = { app, start, revision };
    const pods = podsOf(revision).sort(
      (a, b) => Number(world.isHealthy(b)) - Number(world.isHealthy(a)),
    );
    world.replicas[ownerOf(template)] = count;
    for (const pod of pods.slice(count)) world.stop(pod);
    for (let index = pods.length; index < count; index += 1) {
      world.createPod(template, homeOf(world, application, index));
    }
  }

  return () => {
    const former = spec.revision === revisions.first ? revisions.next : revisions.first;
    const missing = Math.max(
      0,
      spec.replicas - podsOf(spec.revision).filter(world.isHealthy).length,
    );
    const kept = Math.min(world.replicas[ownerOf({ app, revision: former })] ?? 0, missing);
    scale(former, kept);
    scale(spec.revision, Math.min(spec.replicas, spec.replicas + 1 - kept));
  };
}

/** A pod is replaced once it is gone, because its name comes back. */
function statefulSet(world: World, application: Application, spec: Spec): () => void {
  const { name: app, start } = application;
  return () => {
    const names = Array.from({ length: spec.replicas }, (_, index) => `${app}-${index}`);
    world.replicas[app] = spec.replicas;
    for (const pod of livePods(world, app)) if (!names.includes(pod.name)) world.stop(pod);
    for (const [index, name] of names.entries()) {
      if (!world.pods.some((pod) => pod.name === name)) {
        world.createPod(
          { app, start, kind: 'StatefulSet' },
          homeOf(world, application, index),
          name,
        );
      }
    }
  };
}

export function runApplication(world: World, application: Application): Spec {
  const { name, kind, replicas, hasBudget = false, releasedAt, scalesEvery } = application;
  const spec: Spec = { replicas, revision: revisions.first, hasBudget };
  const reconcile = (kind === 'Deployment' ? deployment : statefulSet)(world, application, spec);
  world.budgets.push({
    name,
    selector: { app: name },
    spec: { maxUnavailable: 1 },
    exists: () => spec.hasBudget,
    get scale() {
      return spec.replicas;
    },
  });
  world.controllers.push(() => {
    if (world.minute === releasedAt) spec.revision = revisions.next;
    if (scalesEvery !== undefined && world.minute > 0) {
      spec.replicas = replicas + (Math.floor(world.minute / scalesEvery) % 2);
    }
    reconcile();
  });
  return spec;
}

/** Every quarter of an hour, a Job runs for four minutes. */
function cronJob(world: World, app: string): void {
  world.controllers.push(() => {
    for (const pod of livePods(world, app)) if (world.minute >= pod.createdAt + 4) world.stop(pod);
    if (world.minute % 15 === 0) {
      world.createPod(
        { app, kind: 'Job', revision: String(29_000_060 + world.minute) },
        world.names[0]!,
      );
    }
  });
}

/** Starts every workload of the story, and returns the spec of `shop`. */
export function runWorkloads(world: World, { applications, fault, incident }: Story): Spec {
  const [shop] = applications.map((each) => runApplication(world, each));
  for (const name of world.names) world.createPod({ app: 'network', kind: 'DaemonSet' }, name);
  cronJob(world, 'backup');
  if (fault === 'a release of shop crashes') {
    world.controllers.push(() => {
      if (world.minute === incident?.from) shop!.revision = revisions.next;
      if (world.minute === incident?.until) shop!.revision = revisions.first;
    });
  }
  return shop!;
}
