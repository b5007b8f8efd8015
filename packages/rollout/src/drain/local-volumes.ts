// Reads PersistentVolumes, and finds the volume claims that keep a pod on its node. The claim of a
// pod is "local" if no other existing node can mount its volume. A claim is "tied" to a node if its
// volume names that node, so that a new node would not help either.
import type { Node, Pod } from '@gardener-inplace/api';
import {
  type NodeSelector,
  type NodeSelectorTerm,
  termSelectsNode,
} from '@gardener-inplace/api/internal';
import { list, object, readAs, text } from '@gardener-inplace/node-state/internal';
import { nameOf } from '../objects/helpers.js';
import { nodeSelector } from '../objects/shapes.js';

/** The fields of a PersistentVolume that give its claim and the nodes that can mount it. */
export interface PersistentVolume {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
    readonly hostPath?: object;
    readonly nodeAffinity?: { readonly required?: NodeSelector };
  };
}

type VolumeSpec = PersistentVolume['spec'];

/** The shape against which a list of PersistentVolumes is checked. */
export const volumeListShape = list(
  object({
    spec: object({
      claimRef: object({ namespace: text, name: text }),
      hostPath: object({}),
      nodeAffinity: object({ required: nodeSelector }),
    }),
  }),
);

/** Checks a caller's PersistentVolumes, and leaves out the parts that are malformed. */
export function readVolumes(volumes: unknown): readonly PersistentVolume[] {
  return readAs<PersistentVolume[]>(volumes, volumeListShape).value ?? [];
}

/** Maps each volume claim, as `namespace/name`, to the spec of its PersistentVolume. */
export function volumesByClaim(
  volumes: readonly PersistentVolume[],
): ReadonlyMap<string, VolumeSpec> {
  return new Map(volumes.map(({ spec }) => [claimKeyOf(spec), spec]));
}

function claimKeyOf(spec: VolumeSpec): string {
  return `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`;
}

/**
 * Returns a function that lists the names of a pod's volume claims whose volumes no other node can
 * mount. The drain check reports these claims.
 */
export function indexLocalClaims(
  specByClaim: ReadonlyMap<string, VolumeSpec>,
  nodes: readonly Node[],
): (pod: Pod) => readonly string[] {
  return (pod) =>
    claimNamesOf(pod).filter((claimName) => {
      const spec = specByClaim.get(`${pod.metadata?.namespace}/${claimName}`);
      return isLocalVolume(spec, pod, nodes);
    });
}

/** Lists each claim once, although a pod may mount a claim under several volume names. */
function claimNamesOf({ spec }: Pod): readonly string[] {
  const names = (spec?.volumes ?? []).map((volume) => volume.persistentVolumeClaim?.claimName);
  return [...new Set(names)].filter((name) => name !== undefined);
}

/**
 * Whether no node but the pod's own can mount the volume. The node affinity shows that for `local`
 * volumes, for CSI drivers of local disks, and for a zonal disk on the only node of its zone. A
 * volume without node affinity is local only if it is a `hostPath`.
 */
function isLocalVolume(spec: VolumeSpec, pod: Pod, nodes: readonly Node[]): boolean {
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms;
  if (terms === undefined) return spec?.hostPath !== undefined;

  const isOtherNode = (node: Node): boolean => node.metadata?.name !== pod.spec?.nodeName;
  const canMount = (node: Node): boolean => terms.some((term) => termSelectsNode(term, node));
  return !nodes.some((node) => isOtherNode(node) && canMount(node));
}

const hostnameLabel = 'kubernetes.io/hostname';

/**
 * Returns a function that lists the volume claims, as `namespace/name`, whose volumes name a given
 * node and no other. The pods of these claims cannot run until that node is back. A zonal disk does
 * not count, even on the only node of its zone, because an autoscaler can add a second node there.
 */
export function indexTiedClaims(
  volumes: readonly PersistentVolume[],
): (node: Node) => ReadonlySet<string> {
  const claimsByValue = new Map<string, string[]>();
  for (const { spec } of volumes) {
    if (spec?.claimRef === undefined) continue;

    const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    for (const value of valuesRequiredByAllTerms(terms)) {
      const claims = claimsByValue.get(value) ?? [];
      claims.push(claimKeyOf(spec));
      claimsByValue.set(value, claims);
    }
  }

  // The keys of the node affinity are ignored. Each CSI driver for local disks has a label of its
  // own, so only the value shows that the label names a node.
  return (node) => {
    const hostname = node.metadata?.labels?.[hostnameLabel] ?? '';
    const claimsForName = claimsByValue.get(nameOf(node)) ?? [];
    const claimsForHostname = claimsByValue.get(hostname) ?? [];
    return new Set([...claimsForName, ...claimsForHostname]);
  };
}

/**
 * Lists the values that a node must have to match a node selector. The terms of a selector are
 * alternatives, so a value is required only if every term requires it.
 */
function valuesRequiredByAllTerms(terms: readonly NodeSelectorTerm[]): readonly string[] {
  const [ofFirstTerm = [], ...ofOtherTerms] = terms.map(valuesRequiredByTerm);
  return ofFirstTerm.filter((value) => ofOtherTerms.every((values) => values.includes(value)));
}

/** Lists the values of those requirements of a term that allow exactly one value. */
function valuesRequiredByTerm(term: NodeSelectorTerm): readonly string[] {
  const { matchExpressions = [], matchFields = [] } = term;
  return [...matchExpressions, ...matchFields]
    .filter(({ operator, values }) => operator === 'In' && values?.length === 1)
    .flatMap(({ values = [] }) => values);
}
