// What a pod asks of its node and of the pods around it. No plan reads these fields, so they are
// checked here and not on arrival.
import { type LabelSelector, parseQuantity, type Pod } from '@gardener-inplace/api';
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

type Quantities = Readonly<Record<string, string | number>>;

/** By resource, in thousandths. */
export type ResourceAmounts = ReadonlyMap<string, number>;

export interface HostPort {
  readonly hostPort: number;
  readonly protocol: string;
  readonly hostIP: string;
}

export interface Spread {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly whenUnsatisfiable?: string;
  readonly labelSelector?: LabelSelector;
  readonly matchLabelKeys?: readonly string[];
  readonly minDomains?: number;
  readonly nodeAffinityPolicy?: string;
  readonly nodeTaintsPolicy?: string;
}

export interface AntiAffinity {
  readonly topologyKey: string;
  readonly labelSelector?: LabelSelector;
  readonly namespaces?: readonly string[];
  readonly namespaceSelector?: LabelSelector;
}

export interface Needs {
  readonly requests: ResourceAmounts;
  readonly ports: readonly HostPort[];
  /** Only the required ones. */
  readonly spreads: readonly Spread[];
}

interface Container {
  readonly restartPolicy?: string;
  readonly resources?: { readonly requests?: Quantities; readonly limits?: Quantities };
  readonly ports?: readonly (Partial<HostPort> & { readonly containerPort?: number })[];
}

interface Spec {
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
  readonly resources?: Container['resources'];
  readonly overhead?: Quantities;
  readonly hostNetwork?: boolean;
  readonly topologySpreadConstraints?: readonly Spread[];
}

/** A cluster repeats few quantities very often. */
const parsed = new Map<string | number, number>();
const maximumParsed = 10_000;

/** NaN if it is not a quantity. */
export function parseAmount(quantity: string | number): number {
  const known = parsed.get(quantity);
  if (known !== undefined) return known;
  const result = parseQuantity(quantity);
  if (!result.ok) return NaN;
  const amount = Number((result.value.nano + 999_999n) / 1_000_000n);
  if (parsed.size >= maximumParsed) parsed.clear();
  parsed.set(quantity, amount);
  return amount;
}

const quantities = map(
  scalar(
    'a quantity',
    (value) => (typeof value === 'string' || typeof value === 'number') && parseAmount(value) >= 0,
  ),
);
const resources = object({ requests: quantities, limits: quantities });
const containers = list(
  object({
    resources,
    ports: list(
      object({ containerPort: integer, hostPort: integer, protocol: text, hostIP: text }),
    ),
  }),
);
const spread = object(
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
const affinity = object({
  podAntiAffinity: object({
    requiredDuringSchedulingIgnoredDuringExecution: list(antiAffinityTermShape),
  }),
});
const specShape = object(
  {
    containers,
    initContainers: containers,
    resources,
    overhead: quantities,
    hostNetwork: flag,
    topologySpreadConstraints: list(spread),
    affinity,
  },
  ['containers'],
);

function add(
  sum: Map<string, number>,
  { requests = {}, limits = {} }: Container['resources'] = {},
): Map<string, number> {
  const addOne = (name: string, quantity: string | number) =>
    sum.set(name, (sum.get(name) ?? 0) + parseAmount(quantity));
  for (const name of Object.keys(requests)) addOne(name, requests[name]!);
  // The API server fills in a missing request from the limit.
  for (const name of Object.keys(limits)) {
    if (requests[name] === undefined) addOne(name, limits[name]!);
  }
  return sum;
}

const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always';

/** @source kubernetes, `PodRequests` in component-helpers/resource/helpers.go */
function sumPodRequests(spec: Spec): ResourceAmounts {
  const running = new Map<string, number>();
  const starting: (readonly [name: string, peak: number])[] = [];
  for (const container of spec.initContainers ?? []) {
    if (isSidecar(container)) {
      add(running, container.resources);
    } else {
      for (const [name, amount] of add(new Map(), container.resources)) {
        starting.push([name, amount + (running.get(name) ?? 0)]);
      }
    }
  }
  for (const container of spec.containers) add(running, container.resources);
  for (const [name, peak] of starting) running.set(name, Math.max(peak, running.get(name) ?? 0));
  for (const [name, quantity] of Object.entries(spec.resources?.requests ?? {})) {
    running.set(name, parseAmount(quantity));
  }
  return spec.overhead === undefined ? running : add(running, { requests: spec.overhead });
}

export const anyAddress = '0.0.0.0';

function listHostPorts(spec: Spec): readonly HostPort[] {
  const hostPorts: HostPort[] = [];
  for (const { ports = [] } of [
    ...spec.containers,
    ...(spec.initContainers?.filter(isSidecar) ?? []),
  ]) {
    for (const port of ports) {
      const hostPort = spec.hostNetwork ? port.containerPort : port.hostPort;
      if (hostPort) {
        hostPorts.push({
          hostPort,
          protocol: port.protocol || 'TCP',
          hostIP: port.hostIP || anyAddress,
        });
      }
    }
  }
  return hostPorts;
}

/** Undefined if the pod has lost its containers in a cache, or one of the fields is malformed. */
function readSpec({ spec }: Pod): Spec | undefined {
  if (spec?.containers === undefined) return undefined;
  const { value, problems } = readAs<Spec>(spec, specShape);
  return problems.length === 0 ? value : undefined;
}

export const isReadable = (pod: Pod): boolean => readSpec(pod) !== undefined;

export function readNeeds(pod: Pod): Needs | undefined {
  const spec = readSpec(pod);
  if (spec === undefined) return undefined;
  const spreads =
    spec.topologySpreadConstraints?.filter(
      ({ whenUnsatisfiable }) => whenUnsatisfiable !== 'ScheduleAnyway',
    ) ?? [];
  return { requests: sumPodRequests(spec), ports: listHostPorts(spec), spreads };
}

interface Affinity {
  readonly podAntiAffinity?: {
    readonly requiredDuringSchedulingIgnoredDuringExecution?: readonly AntiAffinity[];
  };
}

export function antiAffinityOf({ spec = {} }: Pod): readonly AntiAffinity[] {
  const { value } = readAs<Affinity>(Reflect.get(spec, 'affinity'), affinity);
  return value?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/**
 * The smallest part of a spec that has the same needs: one container stands for all.
 *
 * @param kept what else the trimmed pod keeps of its affinity
 */
export function placementFields(pod: Pod, kept: object | undefined): object | undefined {
  const needs = readNeeds(pod);
  if (needs === undefined) return undefined;
  const requests = Object.fromEntries(
    [...needs.requests].map(([name, amount]) => [name, `${amount}m`]),
  );
  const terms = antiAffinityOf(pod);
  return {
    containers: [
      { resources: { requests }, ...(needs.ports.length > 0 && { ports: needs.ports }) },
    ],
    ...(needs.spreads.length > 0 && { topologySpreadConstraints: needs.spreads }),
    ...(terms.length > 0 && {
      affinity: {
        ...kept,
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
      },
    }),
  };
}
