// The caches that the loop can do without: PersistentVolumes and ResourceSlices.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  type Clock,
  createInformer,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeError,
  type KubeObject,
  missingAccess,
  type Resource,
  sleep,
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
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms?: readonly Term[] };
    };
  };
}

/** What is kept of a ResourceSlice. Plans only count its devices and read their taints. */
export type CachedSlice = KubeObject & {
  readonly spec?: {
    nodeName?: string;
    driver?: string;
    pool?: object;
    devices?: { taints?: unknown }[];
  };
};

/** Reports once that something optional may not be listed, and what is lost by that. */
export type OnRefused = (what: string, loss: string, error: unknown) => void;

export type OptionalCache<T extends KubeObject> = Informer<T> & { isReadable(): boolean };

export interface OptionalOptions {
  /**
   * Resolves once the server has answered another list. One that has just started refuses
   * everything until it has loaded its roles.
   */
  readonly serving: Promise<boolean>;
  readonly clock: Clock;
  readonly onFailure: (error: unknown) => void;
  readonly onRefused: OnRefused;
}

const trimVolume = ({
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

function trimSlice({
  metadata: { name = '', uid = '', resourceVersion = '' } = {},
  spec = {},
}: CachedSlice): CachedSlice {
  return {
    metadata: { name, uid, resourceVersion },
    spec: { ...spec, devices: spec.devices?.map(({ taints }) => (taints ? { taints } : {})) ?? [] },
  };
}

export const createOptionalCaches = (target: KubeClient, options: OptionalOptions) => ({
  volumes: createOptionalCache(
    target,
    resources.persistentVolumes,
    trimVolume,
    affinityValues,
    options,
  ),
  slices: createOptionalCache(
    target,
    resources.resourceSlices,
    trimSlice,
    ({ spec }) => [spec?.nodeName ?? ''],
    options,
  ),
});

const unnoticed: Record<string, string> = {
  PersistentVolume: 'pods that are tied to their node',
  ResourceSlice: 'lost DRA devices',
};
const reviewMilliseconds = 60_000;
/** A resource that the cluster does not have comes only with an upgrade. */
const absentMilliseconds = 5 * 60_000;

export const isRefusal = (error: unknown): error is KubeError =>
  isKubeError(error) && (error.code === 403 || error.code === 404);

/**
 * A server that allows the review has loaded its roles, so another refusal has a cause that lasts.
 */
async function mayList(
  target: KubeClient,
  resource: Resource,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const access = [
    { apiGroups: [resource.group], resources: [resource.plural], verbs: ['list', 'watch'] },
  ];
  try {
    // A review that is itself refused for this long is not refused because of a restart.
    if (
      (await missingAccess(target, access, { patienceMilliseconds: reviewMilliseconds, signal }))
        .length > 0
    ) {
      return false;
    }
    await target.list(resource, { limit: 1, signal });
    return true;
  } catch (error) {
    if (isRefusal(error)) return false;
    throw error;
  }
}

/**
 * Older installations lack the right to read these resources, and older clusters lack
 * ResourceSlices. So a refused cache counts as synced and healthy. It keeps trying, and fills once
 * it can. A restarting server refuses too, so a refusal counts only once it is confirmed.
 */
function createOptionalCache<T extends KubeObject>(
  target: KubeClient,
  resource: Resource,
  transform: (object: T) => T,
  nodesOf: (object: T) => readonly string[],
  { serving, clock, onFailure, onRefused }: OptionalOptions,
): OptionalCache<T> {
  let refusal: KubeError | undefined;
  let isCheckingAccess = false;
  let stopped: AbortSignal | undefined;
  let startedAt = Infinity;
  let stopWaiting = (): void => undefined;
  const refused = new Promise<boolean>((resolve) => {
    stopWaiting = () => resolve(true);
  });
  const list: KubeClient['list'] = async (_, request) => {
    if (refusal?.code === 404 && request?.continue === undefined) {
      await sleep(clock, absentMilliseconds, stopped);
    }
    return target.list(resource, request);
  };
  const informer = createInformer<T>({ ...target, list }, resource, {
    transform,
    indexers: { node: nodesOf },
    onFailure(error) {
      if (!isRefusal(error)) onFailure(error);
      else if (!isRefused() && !isCheckingAccess) void confirm(error);
    },
  });

  function isRefused(): boolean {
    if (informer.hasSynced() && informer.health().consecutiveFailures === 0) refusal = undefined;
    return refusal !== undefined;
  }

  async function confirm(error: KubeError): Promise<void> {
    isCheckingAccess = true;
    try {
      if (await mayList(target, resource, stopped)) return;
      if (!informer.hasSynced() && error.code === 403) {
        onRefused(`${resource.kind}s`, `${unnoticed[resource.kind]} are not noticed`, error);
      }
      refusal = error;
      stopWaiting();
    } catch (failure) {
      if (stopped?.aborted !== true) onFailure(failure);
    } finally {
      isCheckingAccess = false;
    }
  }

  return {
    ...informer,
    async start(signal) {
      stopped = signal;
      await serving;
      startedAt = clock.monotonic();
      await informer.start(signal);
    },
    synced: Promise.race([informer.synced, refused]),
    hasSynced: () => isRefused() || informer.hasSynced(),
    isReadable: () => !isRefused() && informer.hasSynced(),
    health: () => ({
      // Waiting for the other list is not a stall.
      ...(!informer.hasSynced() && {
        stalledMilliseconds: Math.max(0, clock.monotonic() - startedAt),
      }),
      ...informer.health(),
      ...(isRefused() && { hasSynced: true, refusedMilliseconds: 0 }),
    }),
  };
}

/**
 * Undefined if they cannot be read: an empty list would mean that the nodes have lost their
 * devices.
 */
export const slicesOn = (
  slices: OptionalCache<CachedSlice>,
  nodeNames: Iterable<string>,
): readonly CachedSlice[] | undefined =>
  slices.isReadable() ? [...nodeNames].flatMap((name) => slices.byIndex('node', name)) : undefined;

/** The volumes whose node affinity names one of these nodes. */
export const volumesOn = (
  volumes: Informer<CachedVolume>,
  nodes: readonly Pick<Node, 'metadata'>[],
): readonly CachedVolume[] => [
  ...new Set(
    nodes
      .flatMap((node) => [nameOf(node), node.metadata?.labels?.['kubernetes.io/hostname'] ?? ''])
      .flatMap((host) => volumes.byIndex('node', host)),
  ),
];
