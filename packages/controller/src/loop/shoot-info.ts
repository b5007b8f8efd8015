// Reads the ConfigMap `kube-system/shoot-info`, in which Gardener publishes a Shoot's maintenance
// window. Pools with `window: shoot` need it.
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import type { PoolSnapshot } from '@gardener-inplace/rollout';
import { getIfExists } from './live-nodes.js';

export type ShootInfo = PoolSnapshot['shootInfo'];

interface ConfigMap extends KubeObject {
  readonly data?: ShootInfo;
}

/** Returns the ConfigMap's data, or undefined while it cannot be read, which closes the window. */
export type ShootInfoReader = (signal: AbortSignal) => Promise<ShootInfo>;

const shootInfoName = { namespace: 'kube-system', name: 'shoot-info' };
const cacheMilliseconds = 30_000;

/** Reads the ConfigMap's data once. Returns undefined if the ConfigMap does not exist. */
export async function readShootInfo(
  target: Pick<KubeClient, 'get'>,
  signal: AbortSignal,
): Promise<ShootInfo> {
  const configMap = await getIfExists<ConfigMap>(
    target,
    resources.configMaps,
    shootInfoName,
    signal,
  );
  return configMap?.data;
}

/** Creates a reader that many pools share. It caches the data, and warns once of API errors. */
export function createShootInfoReader(
  target: Pick<KubeClient, 'get'>,
  log: Pick<Logger, 'warn'>,
  clock: Clock,
): ShootInfoReader {
  const cache = new ShootInfoCache(target, log, clock);
  return (signal) => cache.read(signal);
}

class ShootInfoCache {
  private cached: { readonly data: ShootInfo; readonly expiresAt: number } | undefined;
  /** Whether a failure was logged since the last successful read. */
  private hasWarned = false;

  constructor(
    private readonly target: Pick<KubeClient, 'get'>,
    private readonly log: Pick<Logger, 'warn'>,
    private readonly clock: Clock,
  ) {}

  async read(signal: AbortSignal): Promise<ShootInfo> {
    if (this.cached === undefined || this.clock.monotonic() >= this.cached.expiresAt) {
      const data = await this.getOrWarn(signal);
      this.cached = { data, expiresAt: this.clock.monotonic() + cacheMilliseconds };
    }
    return this.cached.data;
  }

  private async getOrWarn(signal: AbortSignal): Promise<ShootInfo> {
    const { target } = this;
    try {
      const { data } = await target.get<ConfigMap>(resources.configMaps, shootInfoName, { signal });
      this.hasWarned = false;
      return data;
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;
      if (!this.hasWarned) {
        this.log.warn(
          { err: error },
          'Cannot get ConfigMap kube-system/shoot-info; pools with "window: shoot" start no node',
        );
      }
      this.hasWarned = true;
      return undefined;
    }
  }
}
