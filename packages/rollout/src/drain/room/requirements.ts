// Works out what a pod needs in order to be scheduled: its total requests, its host ports and its
// required topology spread.
import type { Pod } from '@gardener-inplace/api';
import {
  type Container,
  readAntiAffinityTerms,
  readSchedulingSpec,
  type ResourceRequirements,
  type SchedulingSpec,
  type SpreadConstraint,
} from './pod-spec.js';
import { parseMilliValue, type ResourceAmounts } from './quantities.js';

export interface PodRequirements {
  readonly requests: ResourceAmounts;
  readonly hostPorts: readonly HostPort[];
  /** The constraints that can keep the pod off a node. `ScheduleAnyway` ones are left out. */
  readonly spreadConstraints: readonly SpreadConstraint[];
}

/** A port that a pod binds on its node, with the defaults filled in. */
export interface HostPort {
  readonly hostPort: number;
  readonly protocol: string;
  readonly hostIP: string;
}

/** A port with this `hostIP` is bound on all addresses of the node. */
export const wildcardHostIP = '0.0.0.0';

/** What the model assumes for a pod whose spec cannot be read. */
export const noRequirements: PodRequirements = {
  requests: new Map(),
  hostPorts: [],
  spreadConstraints: [],
};

/** Returns the requirements of a pod, or undefined if its spec is incomplete or malformed. */
export function readRequirements(pod: Pod): PodRequirements | undefined {
  const spec = readSchedulingSpec(pod);
  if (spec === undefined) return undefined;

  const constraints = spec.topologySpreadConstraints ?? [];
  return {
    requests: sumPodRequests(spec),
    hostPorts: listHostPorts(spec),
    spreadConstraints: constraints.filter((each) => each.whenUnsatisfiable !== 'ScheduleAnyway'),
  };
}

/**
 * Builds the smallest part of a spec that has the same requirements and anti-affinity as the pod,
 * for a cache to keep. A single container carries the requests and host ports of the whole pod.
 * Returns undefined if the pod's spec is incomplete or malformed.
 *
 * @param trimmedAffinity the other parts of the pod's `affinity` that the cache keeps
 */
export function trimToSchedulingFields(
  pod: Pod,
  trimmedAffinity: object | undefined,
): object | undefined {
  const requirements = readRequirements(pod);
  if (requirements === undefined) return undefined;

  const { hostPorts, spreadConstraints } = requirements;
  const requests = Object.fromEntries(
    [...requirements.requests].map(([resource, amount]) => [resource, `${amount}m`]),
  );
  const container: Record<string, unknown> = { resources: { requests } };
  if (hostPorts.length > 0) container['ports'] = hostPorts;

  const fields: Record<string, unknown> = { containers: [container] };
  if (spreadConstraints.length > 0) fields['topologySpreadConstraints'] = spreadConstraints;

  const terms = readAntiAffinityTerms(pod);
  if (terms.length > 0) {
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: terms };
    fields['affinity'] = { ...trimmedAffinity, podAntiAffinity };
  }
  return fields;
}

/**
 * Computes the effective requests of a pod. For each resource, the pod needs the larger of what it
 * uses while it starts and what it uses afterwards. A pod-level request replaces that amount, and
 * the pod's overhead comes on top.
 *
 * @source kubernetes, `PodRequests` in component-helpers/resource/helpers.go
 */
function sumPodRequests(spec: SchedulingSpec): ResourceAmounts {
  const total = new Map<string, number>();
  const startupPeaks = new Map<string, number>();

  for (const container of spec.initContainers ?? []) {
    if (isSidecar(container)) {
      addRequests(total, container.resources);
      continue;
    }
    // An ordinary init container runs beside only the sidecars that are listed before it. Those are
    // all that `total` holds at this point.
    const initRequests = new Map<string, number>();
    addRequests(initRequests, container.resources);
    for (const [resource, amount] of initRequests) {
      raiseTo(startupPeaks, resource, amount + (total.get(resource) ?? 0));
    }
  }
  for (const container of spec.containers) addRequests(total, container.resources);
  for (const [resource, peak] of startupPeaks) raiseTo(total, resource, peak);

  for (const [resource, quantity] of Object.entries(spec.resources?.requests ?? {})) {
    total.set(resource, parseMilliValue(quantity));
  }
  if (spec.overhead !== undefined) addRequests(total, { requests: spec.overhead });
  return total;
}

const isSidecar = (initContainer: Container): boolean => initContainer.restartPolicy === 'Always';

function addRequests(
  total: Map<string, number>,
  { requests = {}, limits = {} }: ResourceRequirements = {},
): void {
  for (const resource of Object.keys(requests)) addQuantity(total, resource, requests[resource]!);
  // The API server fills in a missing request from the limit.
  for (const resource of Object.keys(limits)) {
    if (requests[resource] === undefined) addQuantity(total, resource, limits[resource]!);
  }
}

function addQuantity(
  total: Map<string, number>,
  resource: string,
  quantity: string | number,
): void {
  total.set(resource, (total.get(resource) ?? 0) + parseMilliValue(quantity));
}

function raiseTo(amounts: Map<string, number>, resource: string, minimum: number): void {
  amounts.set(resource, Math.max(minimum, amounts.get(resource) ?? 0));
}

/** Lists the host ports of the containers that keep running, which includes the sidecars. */
function listHostPorts(spec: SchedulingSpec): readonly HostPort[] {
  const sidecars = spec.initContainers?.filter(isSidecar) ?? [];
  const hostPorts: HostPort[] = [];
  for (const { ports = [] } of [...spec.containers, ...sidecars]) {
    for (const port of ports) {
      // On the host network, every container port is a port of the node.
      const hostPort = spec.hostNetwork ? port.containerPort : port.hostPort;
      if (!hostPort) continue;
      hostPorts.push({
        hostPort,
        protocol: port.protocol || 'TCP',
        hostIP: port.hostIP || wildcardHostIP,
      });
    }
  }
  return hostPorts;
}
