// The informers of a loop, as one group: those of the cluster's caches, and those that the driver
// adds.
import { resources } from '@gardener-inplace/api';
import {
  type Informer,
  informerCheck,
  type KubeObject,
  type Metrics,
} from '@gardener-inplace/kube-runtime';
import type { ClusterCaches } from './cluster-caches.js';
import { WatchCheck } from './watch-check.js';

interface Watch {
  readonly informer: Informer<KubeObject>;
  /** The resource's plural, if plans write to it and so must wait for the cache to show that. */
  readonly writtenResource?: string;
  /** Set if no pool may be planned while this watch stays broken. */
  readonly check?: WatchCheck;
}

export class Watches {
  /** By their name in the metrics and in the readiness probe. */
  private readonly watches: Record<string, Watch>;

  constructor({ nodes, pods, budgets, volumes, slices }: ClusterCaches) {
    const writtenResource = resources.nodes.plural;
    this.watches = {
      nodes: { informer: nodes, check: new WatchCheck(nodes), writtenResource },
      pods: { informer: pods, check: new WatchCheck(pods) },
      budgets: { informer: budgets, check: new WatchCheck(budgets) },
      volumes: { informer: volumes },
      slices: { informer: slices },
    };
  }

  /**
   * Adds the cache of a resource that the driver writes to. It gets no `WatchCheck`, so pools are
   * planned even while its watch is broken. Call it before `start`, or the informer never runs.
   */
  addWrittenCache<T extends KubeObject>(
    name: string,
    plural: string,
    informer: Informer<T>,
  ): Informer<T> {
    this.watches[name] = { informer, writtenResource: plural };
    return informer;
  }

  /** Returns a promise for each informer, which resolves when it has stopped. */
  start(signal: AbortSignal, metrics: Metrics | undefined): readonly Promise<void>[] {
    for (const [name, { informer }] of Object.entries(this.watches)) {
      metrics?.informer(name, informer);
    }
    return this.list().map((informer) => informer.start(signal));
  }

  list(): readonly Informer<KubeObject>[] {
    return Object.values(this.watches).map(({ informer }) => informer);
  }

  /** Returns the caches of the resources that plans write to, by the resource's plural. */
  writtenCaches(): Readonly<Record<string, Informer<KubeObject>>> {
    const caches: Record<string, Informer<KubeObject>> = {};
    for (const { informer, writtenResource } of Object.values(this.watches)) {
      if (writtenResource !== undefined) caches[writtenResource] = informer;
    }
    return caches;
  }

  haveSynced(): boolean {
    return this.list().every((informer) => informer.hasSynced());
  }

  createReadinessCheck(): () => string | undefined {
    const entries = Object.entries(this.watches);
    return informerCheck(
      Object.fromEntries(entries.map(([name, { informer }]) => [name, informer])),
    );
  }

  /**
   * Has every `WatchCheck` note its informer's latest attempts. Returns the failure of the first
   * watch that cannot be reopened, if any.
   */
  pollChecks(): unknown {
    const failures = Object.values(this.watches).map(({ check }) => check?.poll());
    return failures.find((failure) => failure !== undefined);
  }
}
