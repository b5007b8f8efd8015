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

export type SourceName =
  | 'cloudprofiles'
  | 'namespacedcloudprofiles'
  | 'machinedeployments'
  | 'nodes';

/**
 * The result of reading a kind. `absent`: the server has no such kind. `forbidden`: the account may
 * not read it, whether or not it exists.
 */
export type Reading = 'unknown' | 'read' | 'absent' | 'forbidden';

export const served: Readonly<Record<SourceName, Resource>> = {
  cloudprofiles: resources.cloudProfiles,
  namespacedcloudprofiles: resources.namespacedCloudProfiles,
  machinedeployments: resources.machineDeployments,
  nodes: resources.nodes,
};

const asItIs = (object: KubeObject): KubeObject => object;

/** Most of a Node is its list of images, which no check reads. */
const trimNodeForFeatures = ({
  metadata: { annotations: _, ...metadata } = {},
  status,
}: Node): Node => ({
  metadata,
  status: status?.declaredFeatures ? { declaredFeatures: status.declaredFeatures } : {},
});

/** What is kept of an object. */
export const trimmed = (name: SourceName): ((object: KubeObject) => KubeObject) =>
  name === 'nodes' ? (trimNodeForFeatures as typeof asItIs) : asItIs;

/** `cloudprofiles.core.gardener.cloud`, as kubectl names it. */
export const fullName = (name: SourceName): string =>
  [served[name].plural, served[name].group].filter(Boolean).join('.');

export interface Sources {
  readonly reading: (name: SourceName) => Reading;
  readonly informer: <T extends KubeObject>(name: SourceName) => Informer<T>;
  /** Whether the cache follows the server, as far as can be known. */
  readonly isCurrent: (name: SourceName) => boolean;
  /** Milliseconds since any first list last got a page further. */
  readonly stalledMilliseconds: () => number;
  /** Resolves when all watches have stopped. */
  readonly start: (signal: AbortSignal) => Promise<void>;
}

export interface SourcesOptions {
  readonly client: KubeClient;
  readonly log: Logger;
  readonly metrics: Pick<Metrics, 'gauge' | 'informer'> | undefined;
  readonly clock: Clock;
}

/**
 * Watches kinds, and retries those that fail, because permissions and CRDs may be added later.
 *
 * @param changed called whenever the state of a kind may have changed
 */
export function createSources(
  options: SourcesOptions,
  names: ReadonlySet<SourceName>,
  changed: () => void,
): Sources {
  const { client, log, clock } = options;
  const refusals = new Map<SourceName, Reading>();
  const existingKinds = new Set<SourceName>();
  const refuse = (name: SourceName, error: unknown): void => {
    const refusal = refusalIn(error);
    // Refusals are logged with the questions, and a filled cache that stays behind is reported as
    // stale.
    const isUsual = refusal !== undefined || informers[name].hasSynced();
    log[isUsual ? 'debug' : 'warn']({ err: error }, 'Watch interrupted');
    // A temporary outage does not clear an earlier refusal.
    if (refusal !== undefined) refusals.set(name, refusal);
    changed();
  };
  const follow = (name: SourceName): Informer<KubeObject> =>
    createInformer(client, served[name], {
      onFailure: (error) => refuse(name, error),
      transform: trimmed(name),
      idleMilliseconds,
      relistAfterFailure: true,
      clock,
    });
  const informers: Readonly<Record<SourceName, Informer<KubeObject>>> = {
    cloudprofiles: follow('cloudprofiles'),
    namespacedcloudprofiles: follow('namespacedcloudprofiles'),
    machinedeployments: follow('machinedeployments'),
    nodes: follow('nodes'),
  };

  /** Checks once whether the kind exists. Its objects arrive with each request. */
  const look = async (name: SourceName, signal: AbortSignal): Promise<void> => {
    while (!signal.aborted && !existingKinds.has(name) && !refusals.has(name)) {
      try {
        await client.list(served[name], { limit: 1, signal });
        existingKinds.add(name);
        changed();
      } catch (error) {
        if (signal.aborted) return;
        refuse(name, error);
        if (!refusals.has(name)) await sleep(clock, lookMilliseconds, signal);
      }
    }
  };

  return {
    reading: (name) =>
      informers[name].hasSynced() || existingKinds.has(name)
        ? 'read'
        : (refusals.get(name) ?? 'unknown'),
    informer: <T extends KubeObject>(name: SourceName) => informers[name] as Informer<T>,
    isCurrent: (name) => isCurrent(informers[name].health()),
    stalledMilliseconds: () =>
      Math.min(
        ...Object.values(informers).map((each) => each.health().stalledMilliseconds ?? Infinity),
      ),
    start: async (signal) => {
      const running = [...names].map((name) => {
        if (name === 'machinedeployments') return look(name, signal);
        void informers[name].synced.then(changed);
        return informers[name].start(signal);
      });
      const caches = [...names]
        .filter((name) => name !== 'machinedeployments')
        .map((name) => [name, informers[name]] as const);
      await Promise.all([...running, reportStaleness(new Map(caches), options, signal)]);
    },
  };
}

const lookMilliseconds = 2000;

const refusalIn = (error: unknown): Reading | undefined => {
  if (!isKubeError(error)) return undefined;
  if (error.code === 404) return 'absent';
  if (error.code === 403) return 'forbidden';
  return undefined;
};
