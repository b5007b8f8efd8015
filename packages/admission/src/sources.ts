import { resources } from '@gardener-inplace/api';
import {
  createInformer,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
  type Resource,
  sleep,
  systemClock,
} from '@gardener-inplace/kube-runtime';

export type SourceName = 'cloudprofiles' | 'namespacedcloudprofiles' | 'machinedeployments' | 'nodes';

/**
 * The result of reading a kind. `absent`: the server has no such kind. `forbidden`: the account may not read it, whether or not it exists.
 */
export type Reading = 'unknown' | 'read' | 'absent' | 'forbidden';

const served: Readonly<Record<SourceName, Resource>> = {
  cloudprofiles: resources.cloudProfiles,
  namespacedcloudprofiles: resources.namespacedCloudProfiles,
  machinedeployments: resources.machineDeployments,
  nodes: resources.nodes,
};

/** `cloudprofiles.core.gardener.cloud`, as kubectl names it. */
export const fullName = (name: SourceName): string => [served[name].plural, served[name].group].filter(Boolean).join('.');

export interface Sources {
  readonly reading: (name: SourceName) => Reading;
  readonly informer: <T extends KubeObject>(name: SourceName) => Informer<T>;
  /** Resolves when all watches have stopped. */
  readonly start: (signal: AbortSignal) => Promise<void>;
}

/**
 * Watches kinds, and retries those that fail, because permissions and CRDs may be added later.
 *
 * @param changed called whenever the state of a kind may have changed
 */
export function createSources(client: KubeClient, log: Logger, names: ReadonlySet<SourceName>, changed: () => void): Sources {
  const refusals = new Map<SourceName, Reading>();
  const found = new Set<SourceName>();
  const refuse = (name: SourceName, error: unknown): void => {
    const refusal = refusalIn(error);
    // Broken watches are routine, but a server that was never reached is not. Refusals are logged with the questions.
    const isUsual = refusal !== undefined || (isKubeError(error) && error.code === 0 && informers[name].hasSynced());
    log[isUsual ? 'debug' : 'warn']({ err: error }, 'Watch interrupted');
    // A temporary outage does not clear an earlier refusal.
    if (refusal !== undefined) refusals.set(name, refusal);
    changed();
  };
  const follow = (name: SourceName): Informer<KubeObject> =>
    createInformer(client, served[name], { onFailure: (error) => refuse(name, error) });
  const informers: Readonly<Record<SourceName, Informer<KubeObject>>> = {
    cloudprofiles: follow('cloudprofiles'),
    namespacedcloudprofiles: follow('namespacedcloudprofiles'),
    machinedeployments: follow('machinedeployments'),
    nodes: follow('nodes'),
  };

  /** Checks once whether the kind exists. Its objects arrive with each request. */
  const look = async (name: SourceName, signal: AbortSignal): Promise<void> => {
    while (!signal.aborted && !found.has(name) && !refusals.has(name)) {
      try {
        await client.list(served[name], { limit: 1, signal });
        found.add(name);
        changed();
      } catch (error) {
        if (signal.aborted) return;
        refuse(name, error);
        if (!refusals.has(name)) await sleep(systemClock, lookMilliseconds, signal);
      }
    }
  };

  return {
    reading: (name) => (informers[name].hasSynced() || found.has(name) ? 'read' : (refusals.get(name) ?? 'unknown')),
    informer: <T extends KubeObject>(name: SourceName) => informers[name] as Informer<T>,
    start: async (signal) => {
      const running = [...names].map((name) => {
        if (name === 'machinedeployments') return look(name, signal);
        void informers[name].synced.then(changed);
        return informers[name].start(signal);
      });
      await Promise.all(running);
    },
  };
}

const lookMilliseconds = 2000;

const refusalIn = (error: unknown): Reading | undefined => {
  if (!isKubeError(error)) return undefined;
  return error.code === 404 ? 'absent' : error.code === 403 ? 'forbidden' : undefined;
};
