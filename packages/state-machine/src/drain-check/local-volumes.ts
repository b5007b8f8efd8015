import type { LabelSelector, Node, Pod } from '@gardener-inplace/api';
import { matches } from '../drain/budgets.js';
import { list, object, readAs, text } from '../readable/shape.js';

type Requirements = NonNullable<LabelSelector['matchExpressions']>;

interface NodeSelectorTerm {
  readonly matchExpressions?: Requirements;
  readonly matchFields?: Requirements;
}

interface PersistentVolume {
  readonly spec?: {
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
    readonly hostPath?: object;
    readonly nodeAffinity?: { readonly required?: { readonly nodeSelectorTerms?: readonly NodeSelectorTerm[] } };
  };
}

const requirements = list(object({ key: text, operator: text, values: list(text) }, ['key', 'operator']));
const terms = list(object({ matchExpressions: requirements, matchFields: requirements }));
const shape = object({
  spec: object({
    claimRef: object({ namespace: text, name: text }),
    hostPath: object({}),
    nodeAffinity: object({ required: object({ nodeSelectorTerms: terms }) }),
  }),
});

/**
 * The claims of a pod whose volumes no other node can mount. Going by node affinity covers local volumes, CSI drivers for local disks,
 * and a zonal disk on the only node of its zone.
 */
export function indexLocalClaims(volumes: readonly object[], nodes: readonly Node[]): (pod: Pod) => readonly string[] {
  const specs = volumes.flatMap((volume) => readAs<PersistentVolume>(volume, shape).value?.spec ?? []);
  const byClaim = new Map(specs.map((spec) => [`${spec.claimRef?.namespace}/${spec.claimRef?.name}`, spec]));
  const isLocal = (claim: string, pod: Pod): boolean => {
    const spec = byClaim.get(`${pod.metadata?.namespace}/${claim}`);
    const allowed = spec?.nodeAffinity?.required?.nodeSelectorTerms;
    if (allowed === undefined) return spec?.hostPath !== undefined;
    return !nodes.some((node) => node.metadata?.name !== pod.spec?.nodeName && allowed.some((term) => selects(term, node)));
  };
  return (pod) =>
    (pod.spec?.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []).filter((claim) => isLocal(claim, pod));
}

const selects = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, { metadata }: Node): boolean =>
  matchExpressions.length + matchFields.length > 0 &&
  matches({ matchExpressions }, metadata?.labels ?? {}) &&
  matches({ matchExpressions: matchFields }, { 'metadata.name': metadata?.name ?? '' });
