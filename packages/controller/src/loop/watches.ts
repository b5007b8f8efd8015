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

export class Watches {
  /** The caches of the resources that plans write to, by the resource's plural. */
  readonly writtenCaches: Record<string, Informer<KubeObject>>;
  /** By their name in the metrics and in the readiness probe. */
  private readonly informers: Record<string, Informer<KubeObject>>;
  private readonly checks: readonly WatchCheck[];

  constructor(caches: ClusterCaches) {
    const { nodes, pods, budgets } = caches;
    this.writtenCaches = { [resources.nodes.plural]: nodes };
    this.informers = { ...caches };
    this.checks = [nodes, pods, budgets].map((informer) => new WatchCheck(informer));
  }

  add<T extends KubeObject>(name: string, plural: string, cache: Informer<T>): Informer<T> {
    this.writtenCaches[plural] = cache;
    this.informers[name] = cache;
    return cache;
  }

  /** Returns a promise for each informer, which resolves when it has stopped. */
  start(signal: AbortSignal, metrics: Metrics | undefined): readonly Promise<void>[] {
    for (const [name, cache] of Object.entries(this.informers)) metrics?.informer(name, cache);
    return this.list().map((informer) => informer.start(signal));
  }

  list(): readonly Informer<KubeObject>[] {
    return Object.values(this.informers);
  }

  haveSynced(): boolean {
    return this.list().every((informer) => informer.hasSynced());
  }

  createReadinessCheck(): () => string | undefined {
    return informerCheck(this.informers);
  }

  /** Returns the failure of a watch of nodes, pods or budgets that cannot be reopened, if any. */
  check(): unknown {
    // Every check has to run, because each keeps track of its informer's attempts.
    const failures = this.checks.map((watch) => watch.check());
    return failures.find((failure) => failure !== undefined);
  }
}
