import type { Node, Pod } from '@gardener-inplace/api';
import { list, object, readAs, text } from '@gardener-inplace/node-state/internal';
import { nodeSelector } from '../objects/shapes.js';
import { type NodeSelector, type NodeSelectorTerm, termSelectsNode } from './placement.js';

/** The fields of a PersistentVolume that give its claim and the nodes that can mount it. */
export interface PersistentVolume {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
    readonly hostPath?: object;
    readonly nodeAffinity?: { readonly required?: NodeSelector };
  };
}

export const volumeList = list(
  object({
    spec: object({
      claimRef: object({ namespace: text, name: text }),
      hostPath: object({}),
      nodeAffinity: object({ required: nodeSelector }),
    }),
  }),
);

/** Checks a caller's volumes. What is malformed is left out. */
export const readVolumes = (volumes: unknown): readonly PersistentVolume[] =>
  readAs<PersistentVolume[]>(volumes, volumeList).value ?? [];

/** By `namespace/name` of the claim. */
export const volumesByClaim = (
  volumes: readonly PersistentVolume[],
): ReadonlyMap<string, PersistentVolume['spec']> =>
  new Map(
    volumes.map(({ spec }) => [`${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`, spec]),
  );

/**
 * The claims of a pod whose volumes no other node can mount. Checking node affinity covers local
 * volumes, CSI drivers for local disks, and a zonal disk on the only node of its zone.
 */
export function indexLocalClaims(
  volumes: readonly PersistentVolume[],
  nodes: readonly Node[],
): (pod: Pod) => readonly string[] {
  const byClaim = volumesByClaim(volumes);
  const isLocal = (claim: string, pod: Pod): boolean => {
    const spec = byClaim.get(`${pod.metadata?.namespace}/${claim}`);
    const allowed = spec?.nodeAffinity?.required?.nodeSelectorTerms;
    if (allowed === undefined) return spec?.hostPath !== undefined;
    return !nodes.some(
      (node) =>
        node.metadata?.name !== pod.spec?.nodeName &&
        allowed.some((term) => termSelectsNode(term, node)),
    );
  };
  return (pod) => {
    const claims = new Set(
      pod.spec?.volumes?.flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []),
    );
    return [...claims].filter((claim) => isLocal(claim, pod));
  };
}

/**
 * The claims, as `namespace/name`, whose volumes name this node and no other. Their pods cannot run
 * until the node is back. A zonal disk is not among them even on the only node of its zone: an
 * autoscaler can add a second one.
 */
export function indexTiedClaims(
  volumes: readonly PersistentVolume[],
): (node: Node) => ReadonlySet<string> {
  const byHost = new Map<string, string[]>();
  for (const { spec } of volumes) {
    const [first = [], ...others] = (spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).map(
      onlyValues,
    );
    const claim = `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`;
    for (const host of spec?.claimRef === undefined
      ? []
      : first.filter((value) => others.every((values) => values.includes(value)))) {
      byHost.set(host, [...(byHost.get(host) ?? []), claim]);
    }
  }
  return ({ metadata }) =>
    new Set(
      [metadata?.name, metadata?.labels?.[hostnameLabel]].flatMap(
        (host = '') => byHost.get(host) ?? [],
      ),
    );
}

const hostnameLabel = 'kubernetes.io/hostname';

/** CSI drivers for local disks each have a label of their own, whose value is the node's name. */
const onlyValues = ({
  matchExpressions = [],
  matchFields = [],
}: NodeSelectorTerm): readonly string[] =>
  [...matchExpressions, ...matchFields].flatMap(({ operator, values = [] }) =>
    operator === 'In' && values.length === 1 ? values : [],
  );
