// Problems in the cluster that have nothing to do with the version. They must neither stop a good
// version nor let a bad one pass.
import { type Pod, resources } from '@gardener-inplace/api';
import type { Clock, KubeClient } from '@gardener-inplace/kube-runtime';
import type { HostFacts } from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { appOf, minute, type Noise } from './story.js';

type Behavior = NonNullable<HostFacts['podBehavior']>;

export interface Noises {
  /**
   * Creates the workloads that are there before the pool is changed. Returns whether there are any.
   */
  prepare(): boolean;
  /** Called when the pool is changed. */
  start(): void;
  /** Returns whether the DaemonSet had a wrong tag. */
  correctTag(): boolean;
  /** How pods run on a host whose version does this to them. */
  behavior(ofVersion: Behavior | undefined): Behavior;
  /** A client for the kubelets. They know no registry, so it reports the failed pull for them. */
  pulling(client: KubeClient): KubeClient;
}

interface Surroundings {
  readonly cluster: TestCluster;
  readonly clock: Clock;
  /** Makes a node's kubelet look at its pods. */
  wake(node: string): void;
}

const namespace = 'default';
const wrongImage = 'registry.example/app:typo';
const crashing = new Set<string | undefined>(['legacy', 'logs', 'report']);

export const workload = (name: string, replicas?: number, image = 'registry.example/app:1') => ({
  metadata: { namespace, name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        tolerations: [{ key: 'dedicated', operator: 'Exists' }],
        containers: [{ name: 'main', image }],
      },
    },
  },
});

const failedPull = (now: number) => ({
  phase: 'Pending',
  conditions: [
    {
      type: 'Ready',
      status: 'False',
      reason: 'ContainersNotReady',
      lastTransitionTime: new Date(now).toISOString(),
    },
  ],
  containerStatuses: [
    {
      name: 'main',
      image: wrongImage,
      imageID: '',
      ready: false,
      restartCount: 0,
      state: { waiting: { reason: 'ImagePullBackOff' } },
    },
  ],
});

export function createNoise(
  noises: readonly Noise[],
  { cluster: { store }, clock, wake }: Surroundings,
): Noises {
  /** When each pod of the slow loader is ready, by UID. */
  const loadedAt = new Map<string | undefined, number>();
  let loadMinutes = 0;
  let isTagWrong = false;

  /** Replaces the pods on all nodes at once, as `maxUnavailable: 100%` does. */
  const tagDaemonSet = (image?: string): void => {
    isTagWrong = image === wrongImage;
    const stored = store.get(resources.daemonSets, { namespace, name: 'metrics' })!;
    store.put(resources.daemonSets, {
      ...stored,
      spec: workload('metrics', undefined, image).spec,
    });
    // The workload controller has to see the template first.
    clock.startTimer(1000, () => {
      for (const pod of store.list(resources.pods) as readonly Pod[]) {
        if (appOf(pod) === 'metrics') {
          store.remove(resources.pods, { namespace, name: pod.metadata!.name! });
        }
      }
    });
  };

  /** Each Job replaces the one before it, as `concurrencyPolicy: Replace` does. */
  const runJob = (count: number, everyMinutes: number): void => {
    const name = `report-${count}`;
    const { metadata, spec } = workload('report').spec.template;
    const ownerReferences = [
      { apiVersion: 'batch/v1', kind: 'Job', name, uid: name, controller: true },
    ];
    store.remove(resources.pods, { namespace, name: `report-${count - 1}-pod` });
    store.put(resources.pods, {
      metadata: { ...metadata, namespace, name: `${name}-pod`, ownerReferences },
      spec,
    });
    clock.startTimer(everyMinutes * minute, () => runJob(count + 1, everyMinutes));
  };

  const isLoading = ({ metadata, spec }: Pod): boolean => {
    if (!loadedAt.has(metadata?.uid)) {
      loadedAt.set(metadata?.uid, clock.monotonic() + loadMinutes * minute);
      clock.startTimer(loadMinutes * minute, () => wake(spec!.nodeName!));
    }
    return clock.monotonic() < loadedAt.get(metadata?.uid)!;
  };

  return {
    prepare: () => {
      for (const noise of noises) {
        if (noise.kind === 'old crash') {
          store.put(resources.deployments, workload('legacy', noise.replicas));
        }
        if (noise.kind === 'restarting DaemonSet') {
          store.put(resources.daemonSets, workload('logs'));
        }
        if (noise.kind === 'slow loader') store.put(resources.deployments, workload('model', 1));
        if (noise.kind === 'wrong tag in a DaemonSet') {
          store.put(resources.daemonSets, workload('metrics'));
        }
      }
      return noises.length > 0;
    },
    start: () => {
      for (const noise of noises) {
        if (noise.kind === 'slow loader') loadMinutes = noise.minutes;
        if (!('at' in noise)) continue;
        clock.startTimer(noise.at * minute, () => {
          if (noise.kind === 'failing CronJob') runJob(1, noise.everyMinutes);
          else if (noise.kind === 'wrong tag in a DaemonSet') tagDaemonSet(wrongImage);
          // The simulation has no ReplicaSets. This stands for the new one, whose first pod holds
          // up the Deployment's rollout.
          else store.put(resources.deployments, workload('web-next', 1, wrongImage));
        });
      }
    },
    correctTag: () => {
      if (!isTagWrong) return false;
      tagDaemonSet();
      return true;
    },
    behavior: (ofVersion) => (pod) => {
      const behavior = ofVersion?.(pod) ?? 'healthy';
      if (behavior !== 'healthy') return behavior;
      if (crashing.has(appOf(pod))) return 'crash-looping';
      return appOf(pod) === 'model' && isLoading(pod) ? 'unready' : 'healthy';
    },
    pulling: (client) => ({
      ...client,
      patch: (async (resource, at, patch, options) => {
        const pod =
          resource.kind === 'Pod' ? (store.get(resource, at) as Pod | undefined) : undefined;
        const isStart = (patch.body as Pod).status?.phase === 'Running';
        if (!isStart || pod?.spec?.containers?.[0]?.image !== wrongImage) {
          return client.patch(resource, at, patch, options);
        }
        if (pod.status?.containerStatuses !== undefined) return pod;
        return client.patch(
          resource,
          at,
          { type: 'strategic', body: { status: failedPull(clock.now()) } },
          options,
        );
      }) as KubeClient['patch'],
    }),
  };
}
