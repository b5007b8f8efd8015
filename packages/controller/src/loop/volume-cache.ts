import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  type Clock,
  createInformer,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeObject,
  missingAccess,
} from '@gardener-inplace/kube-runtime';

interface Term {
  readonly matchExpressions?: readonly { readonly values?: readonly string[] }[];
  readonly matchFields?: Term['matchExpressions'];
}

/** What is kept of a PersistentVolume. The planner checks it. */
export interface CachedVolume extends KubeObject {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
    readonly hostPath?: object;
    readonly nodeAffinity?: { readonly required?: { readonly nodeSelectorTerms?: readonly Term[] } };
  };
}

interface VolumeOptions {
  /** Resolves once the server has answered another list. One that has just started refuses everything until it has loaded its roles. */
  readonly serving: Promise<boolean>;
  readonly clock: Clock;
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Called once if the volumes may not be read. */
  readonly onVolumesRefused?: ((error: unknown) => void) | undefined;
}

const byAffinity = 'affinity';

const trim = ({
  metadata: { name = '', uid = '', resourceVersion = '' } = {},
  spec: { claimRef, nodeAffinity, hostPath } = {},
}: CachedVolume): CachedVolume => ({
  metadata: { name, uid, resourceVersion },
  ...(claimRef && hostPath && { spec: { claimRef, hostPath } }),
  ...(claimRef && nodeAffinity && { spec: { claimRef, nodeAffinity } }),
});

const affinityValues = ({ spec }: CachedVolume): readonly string[] =>
  (spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [])
    .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
    .flatMap(({ values = [] }) => values);

const volumeAccess = [{ apiGroups: [''], resources: ['persistentvolumes'], verbs: ['list', 'watch'] }];
const reviewMilliseconds = 60_000;

const isRefusal = (error: unknown): boolean => isKubeError(error) && (error.code === 403 || error.code === 404);

/** A server that allows the review has loaded its roles, so another refusal has a cause that lasts. */
async function mayListVolumes(target: KubeClient, signal: AbortSignal | undefined): Promise<boolean> {
  try {
    // A review that is itself refused for this long is not refused because of a restart.
    if ((await missingAccess(target, volumeAccess, { patienceMilliseconds: reviewMilliseconds, signal })).length > 0) return false;
    await target.list(resources.persistentVolumes, { limit: 1, signal });
    return true;
  } catch (error) {
    if (isRefusal(error)) return false;
    throw error;
  }
}

/**
 * The PersistentVolumes. Older installations lack the right to read them, so a refused cache counts as synced and healthy. It keeps trying,
 * and fills once the right is granted. A restarting server refuses too, so a 403 counts only once an access review has backed it up.
 */
export function createVolumeCache(
  target: KubeClient,
  { serving, clock, onFailure, onVolumesRefused }: VolumeOptions,
): Informer<CachedVolume> {
  let isRefused = false;
  let isAsking = false;
  let stopped: AbortSignal | undefined;
  let startedAt = Infinity;
  let giveUpWaiting = (): void => undefined;
  const refused = new Promise<boolean>((resolve) => (giveUpWaiting = () => resolve(true)));
  const informer = createInformer<CachedVolume>(target, resources.persistentVolumes, {
    transform: trim,
    indexers: { [byAffinity]: affinityValues },
    onFailure(error) {
      if (!isRefusal(error)) onFailure?.(error);
      else if (!isRefused && !isAsking) void confirm(error);
    },
  });

  async function confirm(refusal: unknown): Promise<void> {
    isAsking = true;
    try {
      if (await mayListVolumes(target, stopped)) return;
      if (!informer.hasSynced()) onVolumesRefused?.(refusal);
      isRefused = true;
      giveUpWaiting();
    } catch (error) {
      if (stopped?.aborted !== true) onFailure?.(error);
    } finally {
      isAsking = false;
    }
  }

  // The right was granted after all.
  void informer.synced.then(() => (isRefused = false));
  return {
    ...informer,
    async start(signal) {
      stopped = signal;
      await serving;
      startedAt = clock.monotonic();
      await informer.start(signal);
    },
    synced: Promise.race([informer.synced, refused]),
    hasSynced: () => isRefused || informer.hasSynced(),
    health: () => ({
      // Waiting for the other list is not a stall.
      ...(!informer.hasSynced() && { stalledMilliseconds: Math.max(0, clock.monotonic() - startedAt) }),
      ...informer.health(),
      ...(isRefused && { hasSynced: true, refusedMilliseconds: 0 }),
    }),
  };
}

/** The volumes whose node affinity names one of these nodes. */
export const volumesOn = (volumes: Informer<CachedVolume>, nodes: readonly Pick<Node, 'metadata'>[]): readonly CachedVolume[] => [
  ...new Set(
    nodes
      .flatMap((node) => [nameOf(node), node.metadata?.labels?.['kubernetes.io/hostname'] ?? ''])
      .flatMap((host) => volumes.byIndex(byAffinity, host)),
  ),
];
