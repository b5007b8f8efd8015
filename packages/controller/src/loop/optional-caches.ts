// The caches that the loop can do without: PersistentVolumes and ResourceSlices. Both keep only the
// fields that plans read, and are indexed by node.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { Informer, KubeClient, KubeObject } from '@gardener-inplace/kube-runtime';
import {
  createOptionalInformer,
  type OptionalInformer,
  type OptionalInformerOptions,
  type OptionalResource,
} from './optional-informer.js';

export interface OptionalCaches {
  readonly volumes: OptionalInformer<CachedVolume>;
  readonly slices: OptionalInformer<CachedSlice>;
}

/** The cached fields of a PersistentVolume. The planner validates them. */
interface CachedVolume extends KubeObject {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
    readonly hostPath?: object;
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms?: readonly NodeSelectorTerm[] };
    };
  };
}

interface NodeSelectorTerm {
  readonly matchExpressions?: readonly NodeSelectorRequirement[];
  readonly matchFields?: readonly NodeSelectorRequirement[];
}

interface NodeSelectorRequirement {
  readonly values?: readonly string[];
}

/** The cached fields of a ResourceSlice. Plans only count its devices and read their taints. */
export interface CachedSlice extends KubeObject {
  readonly spec?: {
    nodeName?: string;
    driver?: string;
    pool?: object;
    devices?: { taints?: unknown }[];
  };
}

const persistentVolumes: OptionalResource<CachedVolume> = {
  resource: resources.persistentVolumes,
  transform: trimVolume,
  nodesOf: nodeAffinityValues,
  loss: 'pods that are tied to their node are not noticed',
};

const resourceSlices: OptionalResource<CachedSlice> = {
  resource: resources.resourceSlices,
  transform: trimSlice,
  nodesOf: ({ spec }) => [spec?.nodeName ?? ''],
  loss: 'lost DRA devices are not noticed',
};

export function createOptionalCaches(
  target: KubeClient,
  options: OptionalInformerOptions,
): OptionalCaches {
  return {
    volumes: createOptionalInformer(target, persistentVolumes, options),
    slices: createOptionalInformer(target, resourceSlices, options),
  };
}

/** Returns the volumes whose node affinity has the name or hostname of one of these nodes. */
export function volumesOn(
  volumes: Informer<CachedVolume>,
  nodes: readonly Pick<Node, 'metadata'>[],
): readonly CachedVolume[] {
  const names = nodes.flatMap((node) => [nameOf(node), hostnameOf(node)]);
  return [...new Set(names.flatMap((name) => volumes.byIndex('node', name)))];
}

/**
 * Returns the ResourceSlices of these nodes, or undefined if they cannot be read. An empty list
 * would mean that the nodes have lost their devices.
 */
export function slicesOn(
  slices: OptionalInformer<CachedSlice>,
  nodeNames: Iterable<string>,
): readonly CachedSlice[] | undefined {
  if (!slices.isReadable()) return undefined;
  return [...nodeNames].flatMap((name) => slices.byIndex('node', name));
}

/** Keeps the spec only of a claimed volume that can tie its pod to a node. */
function trimVolume(volume: CachedVolume): CachedVolume {
  const metadata = trimMetadata(volume);
  const { spec = {} } = volume;
  const { claimRef, nodeAffinity, hostPath } = spec;
  if (claimRef && nodeAffinity) return { metadata, spec: { claimRef, nodeAffinity } };
  if (claimRef && hostPath) return { metadata, spec: { claimRef, hostPath } };
  return { metadata };
}

function trimSlice(slice: CachedSlice): CachedSlice {
  const { spec = {} } = slice;
  const devices = (spec.devices ?? []).map(({ taints }) => (taints ? { taints } : {}));
  return { metadata: trimMetadata(slice), spec: { ...spec, devices } };
}

function trimMetadata({ metadata = {} }: KubeObject): NonNullable<KubeObject['metadata']> {
  const { name = '', uid = '', resourceVersion = '' } = metadata;
  return { name, uid, resourceVersion };
}

function nodeAffinityValues({ spec }: CachedVolume): readonly string[] {
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return terms
    .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
    .flatMap(({ values = [] }) => values);
}

function hostnameOf({ metadata }: Pick<Node, 'metadata'>): string {
  return metadata?.labels?.['kubernetes.io/hostname'] ?? '';
}
