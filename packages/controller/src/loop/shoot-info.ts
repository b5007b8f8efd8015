import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import type { PoolSnapshot } from '@gardener-inplace/rollout';
import { find } from './live-nodes.js';

export type ShootInfo = PoolSnapshot['shootInfo'];

interface ConfigMap extends KubeObject {
  readonly data?: ShootInfo;
}

const reference = { namespace: 'kube-system', name: 'shoot-info' };

/** The data of the ConfigMap `kube-system/shoot-info`. Undefined if it does not exist. */
export const readShootInfo = async (
  target: Pick<KubeClient, 'get'>,
  signal: AbortSignal,
): Promise<ShootInfo> =>
  (await find<ConfigMap>(target, resources.configMaps, reference, signal))?.data;

/**
 * The same for many pools: cached, and undefined while it cannot be read, which keeps their windows
 * closed.
 */
export type ShootInfoReader = (signal: AbortSignal) => Promise<ShootInfo>;

const shootInfoCacheMilliseconds = 30_000;

export function createShootInfoReader(
  target: Pick<KubeClient, 'get'>,
  log: Pick<Logger, 'warn'>,
  clock: Clock,
): ShootInfoReader {
  let last: { readonly data: ShootInfo; readonly until: number } | undefined;
  let hasWarned = false;
  const read: ShootInfoReader = async (signal) => {
    try {
      const { data } = await target.get<ConfigMap>(resources.configMaps, reference, { signal });
      hasWarned = false;
      return data;
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;
      if (!hasWarned) {
        log.warn(
          { err: error },
          'Cannot get ConfigMap kube-system/shoot-info; pools with "window: shoot" start no node',
        );
      }
      hasWarned = true;
      return undefined;
    }
  };
  return async (signal) => {
    if (last === undefined || clock.monotonic() >= last.until) {
      last = { data: await read(signal), until: clock.monotonic() + shootInfoCacheMilliseconds };
    }
    return last.data;
  };
}
