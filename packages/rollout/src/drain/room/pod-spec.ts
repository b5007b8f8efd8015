// Reads the fields of a pod's spec that only the model of the scheduler needs. No plan uses these
// fields, so they are validated here instead of when the pod arrives.
import type { LabelSelector, Pod } from '@gardener-inplace/api';
import {
  flag,
  integer,
  list,
  map,
  object,
  readAs,
  scalar,
  text,
} from '@gardener-inplace/node-state/internal';
import { selector } from '../../objects/shapes.js';
import { parseMilliValue } from './quantities.js';

/** The fields of a PodSpec that say what the pod needs from its node. */
export interface SchedulingSpec {
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
  readonly resources?: ResourceRequirements;
  readonly overhead?: ResourceList;
  readonly hostNetwork?: boolean;
  readonly topologySpreadConstraints?: readonly SpreadConstraint[];
}

export interface Container {
  readonly restartPolicy?: string;
  readonly resources?: ResourceRequirements;
  readonly ports?: readonly ContainerPort[];
}

export interface ResourceRequirements {
  readonly requests?: ResourceList;
  readonly limits?: ResourceList;
}

type ResourceList = Readonly<Record<string, string | number>>;

interface ContainerPort {
  readonly containerPort?: number;
  readonly hostPort?: number;
  readonly protocol?: string;
  readonly hostIP?: string;
}

export interface SpreadConstraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly whenUnsatisfiable?: string;
  readonly labelSelector?: LabelSelector;
  readonly matchLabelKeys?: readonly string[];
  readonly minDomains?: number;
  readonly nodeAffinityPolicy?: string;
  readonly nodeTaintsPolicy?: string;
}

export interface AntiAffinityTerm {
  readonly topologyKey: string;
  readonly labelSelector?: LabelSelector;
  readonly namespaces?: readonly string[];
  readonly namespaceSelector?: LabelSelector;
}

interface Affinity {
  readonly podAntiAffinity?: {
    readonly requiredDuringSchedulingIgnoredDuringExecution?: readonly AntiAffinityTerm[];
  };
}

/**
 * Returns the validated spec of a pod. Returns undefined if one of the fields is malformed, or if a
 * cache has trimmed the pod's containers away.
 */
export function readSchedulingSpec({ spec }: Pod): SchedulingSpec | undefined {
  if (spec?.containers === undefined) return undefined;
  const { value, problems } = readAs<SchedulingSpec>(spec, specShape);
  return problems.length === 0 ? value : undefined;
}

/**
 * Returns the required anti-affinity terms of a pod, without the parts that are malformed. Such a
 * part also makes `readSchedulingSpec` reject the whole spec, so that `notes.ts` reports the pod as
 * not fully modeled. The terms that can be read still apply.
 */
export function readAntiAffinityTerms({ spec = {} }: Pod): readonly AntiAffinityTerm[] {
  const { value } = readAs<Affinity>(Reflect.get(spec, 'affinity'), affinityShape);
  return value?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

function isNonNegativeQuantity(value: unknown): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  return parseMilliValue(value) >= 0;
}

// The shapes leave out `restartPolicy`, `whenUnsatisfiable`, `nodeAffinityPolicy` and
// `nodeTaintsPolicy`. Those pass unchecked, and are only ever compared with a fixed string.
const resourceListShape = map(scalar('a quantity', isNonNegativeQuantity));
const resourcesShape = object({ requests: resourceListShape, limits: resourceListShape });
const portShape = object({
  containerPort: integer,
  hostPort: integer,
  protocol: text,
  hostIP: text,
});
const containerShape = object({ resources: resourcesShape, ports: list(portShape) });

const spreadConstraintShape = object(
  {
    topologyKey: text,
    maxSkew: integer,
    minDomains: integer,
    labelSelector: selector,
    matchLabelKeys: list(text),
  },
  ['topologyKey', 'maxSkew'],
);

const antiAffinityTermShape = object(
  {
    topologyKey: text,
    labelSelector: selector,
    namespaces: list(text),
    namespaceSelector: selector,
  },
  ['topologyKey'],
);

const affinityShape = object({
  podAntiAffinity: object({
    requiredDuringSchedulingIgnoredDuringExecution: list(antiAffinityTermShape),
  }),
});

const specShape = object(
  {
    containers: list(containerShape),
    initContainers: list(containerShape),
    resources: resourcesShape,
    overhead: resourceListShape,
    hostNetwork: flag,
    topologySpreadConstraints: list(spreadConstraintShape),
    affinity: affinityShape,
  },
  ['containers'],
);
