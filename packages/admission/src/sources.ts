import { type Node, resources } from '@gardener-inplace/api';
import {
  type Clock,
  createInformer,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
  type Metrics,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { idleMilliseconds, isCurrent, reportStaleness } from './staleness.js';

/** A kind of object that the webhook's checks depend on. */
export type SourceName =
  | 'cloudprofiles'
  | 'namespacedcloudprofiles'
  | 'machinedeployments'
  | 'nodes';

/**
 * Whether a kind could be listed. `absent`: the server has no such kind. `forbidden`: the account
 * may not list it, whether or not it exists.
 */
export type SourceState = 'unknown' | 'listed' | 'absent' | 'forbidden';

export const sourceResources: Readonly<Record<SourceName, Resource>> = {
  cloudprofiles: resources.cloudProfiles,
  namespacedcloudprofiles: resources.namespacedCloudProfiles,
  machinedeployments: resources.machineDeployments,
  nodes: resources.nodes,
};

/** Most of a Node is its list of images, which no check reads. */
const trimNodeForFeatures = ({
  metadata: { annotations: _, ...metadata } = {},
  status,
}: Node): Node => ({
  metadata,
  status: status?.declaredFeatures ? { declaredFeatures: status.declaredFeatures } : {},
});

/** Returns the part of an object that is kept in memory. */
export const trimObject = (name: SourceName, object: KubeObject): KubeObject =>
  name === 'nodes' ? trimNodeForFeatures(object as Node) : object;

/** `cloudprofiles.core.gardener.cloud`, as kubectl names it. */
export const fullName = (name: SourceName): string =>
  [sourceResources[name].plural, sourceResources[name].group].filter(Boolean).join('.');

interface SourcesOptions {
  readonly client: KubeClient;
  readonly log: Logger;
  readonly metrics: Pick<Metrics, 'gauge' | 'informer'> | undefined;
  readonly clock: Clock;
}

const probeRetryMilliseconds = 2000;

/** Watches kinds, and retries those that fail, because permissions and CRDs may be added later. */
export class Sources {
  private readonly informers: Readonly<Record<SourceName, Informer<KubeObject>>>;
  /** The kinds that are not watched, and that `probe` could list. */
  private readonly probed = new Set<SourceName>();
  private readonly refusals = new Map<SourceName, SourceState>();

  /** @param onChange called whenever the state of a kind may have changed */
  constructor(
    private readonly options: SourcesOptions,
    readonly names: readonly SourceName[],
    private readonly onChange: () => void,
  ) {
    this.informers = {
      cloudprofiles: this.buildInformer('cloudprofiles'),
      namespacedcloudprofiles: this.buildInformer('namespacedcloudprofiles'),
      machinedeployments: this.buildInformer('machinedeployments'),
      nodes: this.buildInformer('nodes'),
    };
  }

  /** Resolves when the signal has aborted and all watches have stopped. */
  async run(signal: AbortSignal): Promise<void> {
    const running = this.names.map((name) =>
      needsCache(name) ? this.watch(name, signal) : this.probe(name, signal),
    );
    const caches = new Map(
      this.names.filter(needsCache).map((name) => [name, this.informers[name]]),
    );
    await Promise.all([...running, reportStaleness(caches, this.options, signal)]);
  }

  stateOf(name: SourceName): SourceState {
    if (this.informers[name].hasSynced() || this.probed.has(name)) return 'listed';
    return this.refusals.get(name) ?? 'unknown';
  }

  informer(name: SourceName): Informer<KubeObject> {
    return this.informers[name];
  }

  /** Whether the cache follows the server, as far as can be known. */
  isCurrent(name: SourceName): boolean {
    return isCurrent(this.informers[name].health());
  }

  /** Milliseconds since any first list last got a page further. */
  stalledMilliseconds(): number {
    const informers = Object.values(this.informers);
    return Math.min(...informers.map((each) => each.health().stalledMilliseconds ?? Infinity));
  }

  private buildInformer(name: SourceName): Informer<KubeObject> {
    return createInformer(this.options.client, sourceResources[name], {
      onFailure: (error) => this.recordFailure(name, error),
      transform: (object) => trimObject(name, object),
      idleMilliseconds,
      relistAfterFailure: true,
      clock: this.options.clock,
    });
  }

  private watch(name: SourceName, signal: AbortSignal): Promise<void> {
    void this.informers[name].synced.then(() => this.onChange());
    return this.informers[name].start(signal);
  }

  /** Finds out once whether the kind exists. */
  private async probe(name: SourceName, signal: AbortSignal): Promise<void> {
    const { client, clock } = this.options;
    while (!signal.aborted && this.stateOf(name) === 'unknown') {
      try {
        await client.list(sourceResources[name], { limit: 1, signal });
        this.probed.add(name);
        this.onChange();
      } catch (error) {
        if (signal.aborted) return;
        this.recordFailure(name, error);
        if (!this.refusals.has(name)) await sleep(clock, probeRetryMilliseconds, signal);
      }
    }
  }

  private recordFailure(name: SourceName, error: unknown): void {
    const refusal = refusalIn(error);
    // Refusals are logged with the questions, and a filled cache that stays behind is reported as
    // stale.
    const isReportedElsewhere = refusal !== undefined || this.informers[name].hasSynced();
    this.options.log[isReportedElsewhere ? 'debug' : 'warn']({ err: error }, 'Watch interrupted');
    // A temporary outage does not clear an earlier refusal.
    if (refusal !== undefined) this.refusals.set(name, refusal);
    this.onChange();
  }
}

/** A MachineDeployment is judged alone, and arrives with its request. */
const needsCache = (name: SourceName): boolean => name !== 'machinedeployments';

const refusalIn = (error: unknown): SourceState | undefined => {
  if (!isKubeError(error)) return undefined;
  if (error.code === 404) return 'absent';
  if (error.code === 403) return 'forbidden';
  return undefined;
};
