// The world as a planner meets it: Kubernetes objects to read, and writes to send.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { createEvictionMemory } from '@gardener-inplace/controller';
import type { Write } from '@gardener-inplace/rollout';
import {
  keepsPending,
  type ModelBudget,
  type ModelContainer,
  type ModelPod,
  ownerOf,
  type PodProblem,
  type World,
} from './world.js';

const namespace = 'apps';
const hostname = 'kubernetes.io/hostname';
const apiVersions: Readonly<Record<string, string>> = {
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  Job: 'batch/v1',
  ReplicationController: 'v1',
};
const waits: Readonly<Partial<Record<PodProblem, string>>> = {
  crashes: 'CrashLoopBackOff',
  'no-image': 'ImagePullBackOff',
  stuck: 'ContainerCreating',
  initializes: 'PodInitializing',
};

function containerStatusOf(
  time: World['time'],
  { problem, restarts, lastExit }: ModelContainer,
  ready: boolean,
) {
  const reason = problem && waits[problem];
  const exit = lastExit?.isByReboot
    ? { exitCode: 255, reason: 'Unknown' }
    : { exitCode: 1, reason: 'Error' };
  return {
    name: 'main',
    ready,
    restartCount: restarts,
    state: reason === undefined ? { running: {} } : { waiting: { reason } },
    ...(lastExit && { lastState: { terminated: { ...exit, finishedAt: time(lastExit.at) } } }),
  };
}

function annotationsOf({ annotations, isMarked, isMoving }: ModelPod): Record<string, string> {
  return {
    ...annotations,
    ...(isMarked && { 'inplace.gardener.cloud/do-not-disturb': 'true' }),
    ...(isMoving && { 'descheduler.alpha.kubernetes.io/eviction-in-progress': 'true' }),
  };
}

function podOf({ time, minute }: World, pod: ModelPod): Pod {
  const {
    name,
    uid,
    app,
    role,
    home,
    node,
    kind = 'ReplicaSet',
    grace = 0.5,
    goneAt,
    readyAt,
    createdAt,
    revision,
    container,
  } = pod;
  const isReady = readyAt <= minute;
  const changedAt = isReady ? readyAt : (container?.unreadySince ?? createdAt);
  const isPending = container?.restarts === 0 && keepsPending(container.problem);
  const annotations = annotationsOf(pod);
  const phase = isPending ? 'Pending' : 'Running';
  const readyStatus = isReady ? 'True' : 'False';
  const owner = ownerOf(pod);
  const controller = {
    apiVersion: apiVersions[kind] ?? 'operator.example/v1',
    kind,
    name: owner,
    uid: owner,
    controller: true,
  };
  return {
    metadata: {
      name,
      namespace,
      uid,
      creationTimestamp: time(createdAt),
      labels: { app, role, home, ...(revision !== undefined && { 'pod-template-hash': revision }) },
      ownerReferences: pod.isBare ? [] : [controller],
      ...(goneAt !== undefined && {
        deletionTimestamp: time(goneAt),
        deletionGracePeriodSeconds: grace * 60,
      }),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    },
    spec: {
      containers: [{ name: 'main' }],
      restartPolicy: pod.runsOnce ? 'Never' : 'Always',
      terminationGracePeriodSeconds: grace * 60,
      ...(node !== undefined && { nodeName: node }),
      ...(pod.isCritical && { priority: 2_000_001_000, priorityClassName: 'system-node-critical' }),
      ...(pod.slowStart?.problem === 'initializes' && { initContainers: [{ name: 'init' }] }),
      ...(pod.toleratesCordon && {
        tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }],
      }),
      ...(pod.tie === 'selector' && { nodeSelector: { [hostname]: home } }),
      ...(pod.tie === 'volume' && {
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }],
      }),
    },
    status:
      node === undefined
        ? {
            phase: 'Pending',
            conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
          }
        : {
            phase,
            conditions: [
              { type: 'Ready', status: readyStatus, lastTransitionTime: time(changedAt) },
            ],
            ...(container && { containerStatuses: [containerStatusOf(time, container, isReady)] }),
            ...(pod.slowStart && { startTime: time(pod.landedAt ?? createdAt) }),
            ...(container?.problem === 'initializes' && {
              initContainerStatuses: [
                { ...containerStatusOf(time, { restarts: 0 }, false), name: 'init' },
              ],
            }),
          },
  };
}

const volumeOf = ({ name, home }: ModelPod): object => ({
  metadata: { name },
  spec: {
    claimRef: { namespace, name },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [
          { matchExpressions: [{ key: hostname, operator: 'In', values: [home] }] },
        ],
      },
    },
  },
});

function budgetOf(world: World, budget: ModelBudget): PodDisruptionBudget {
  const status = world.statusOf(budget);
  const state =
    status.disruptionsAllowed > 0
      ? { status: 'True' as const, reason: 'SufficientPods' }
      : { status: 'False' as const, reason: 'InsufficientPods' };
  const conditions = [
    {
      type: 'DisruptionAllowed',
      ...state,
      lastTransitionTime: world.time(world.lastTransition(budget)),
    },
  ];
  return {
    metadata: { name: budget.name, namespace, uid: budget.name, generation: 1 },
    spec: { ...budget.spec, selector: { matchLabels: budget.selector } },
    status: { ...status, conditions, observedGeneration: 1 },
  };
}

/** Like the controller's check, it ignores the pods that have come despite the cordon. */
function isDrained(world: World, name: string, cordonedSince: string | undefined): boolean {
  const cordonedAt = cordonedSince === undefined ? Infinity : Date.parse(cordonedSince);
  const hasReturned = ({ toleratesCordon = false, createdAt }: ModelPod): boolean =>
    toleratesCordon && Date.parse(world.time(createdAt)) >= cordonedAt;
  return world.podsToDrain(name).every(hasReturned);
}

export function clientOf(world: World) {
  const { store } = world;
  const memory = createEvictionMemory(() => new Date(world.time()));
  const volumes = world.pods.filter(({ tie }) => tie === 'volume').map(volumeOf);
  const cache = new Map<string, Pod>();

  function cachedPod(pod: ModelPod): Pod {
    const key = [
      pod.uid,
      pod.role,
      pod.node,
      pod.readyAt <= world.minute,
      pod.goneAt,
      pod.isMoving,
      pod.isMarked,
      JSON.stringify(pod.container),
    ].join();
    if (!cache.has(key)) cache.set(key, podOf(world, pod));
    return cache.get(key)!;
  }

  function perform(write: Write): boolean {
    const { plural } = write.resource;
    const { name } = write.object;
    const pod = world.pods.find(({ uid }) => 'uid' in write && uid === write.uid);
    switch (write.verb) {
      case 'create':
        return store.create(plural, write.body, world.time());
      case 'patch':
        return store.patch(plural, name, write.body, write.type);
      case 'evict':
        memory.remember(write.uid, pod ? world.evict(pod) : { outcome: 'gone' });
        return true;
      case 'delete':
        if (pod) world.kill(pod);
        else store.table(plural).delete(name);
        return true;
      case 'check-unchanged':
        return store.get(plural, name)?.metadata?.resourceVersion === write.resourceVersion;
      case 'check-gone':
        return pod === undefined && store.get(plural, name)?.metadata?.uid !== write.uid;
      case 'check-drained':
        return isDrained(world, name, write.cordonedSince);
    }
  }

  function performAndNote(write: Write): boolean {
    const { plural } = write.resource;
    const { name } = write.object;
    const isDone = perform(write);
    const isStored = isDone && (write.verb === 'create' || write.verb === 'patch');
    if (isStored) world.circles.noteWrite(`${plural}/${name}`, store.get(plural, name));
    for (const react of world.afterWrite) react();
    return isDone;
  }

  return {
    /** Stops at the first write that fails. */
    send: (writes: readonly Write[]): boolean => writes.every(performAndNote),
    read: () => ({
      nodes: store.list<Node>('nodes'),
      pods: world.pods.map(cachedPod),
      budgets: world.currentBudgets().map((budget) => budgetOf(world, budget)),
      volumes,
      replicas: world.replicas,
      answers: {},
      evictions: memory.answers(),
    }),
  };
}
