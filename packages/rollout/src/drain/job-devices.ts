// Finds and counts the devices that the pods of a job use, such as GPUs. A pod asks for them as
// extended resources, or by claims of dynamic resource allocation.
import { parseQuantity, type Pod } from '@gardener-inplace/api';
import { limit, list, map, object, readAs, text } from '@gardener-inplace/node-state/internal';
import { counted } from '../objects/helpers.js';

/** Quantities by the name of their resource. */
type ResourceList = Readonly<Record<string, string | number>>;

interface ContainerResources {
  readonly limits?: ResourceList;
  readonly requests?: ResourceList;
}

/** A claim of dynamic resource allocation. It has no name here if it is made from a template. */
interface DeviceClaim {
  readonly resourceClaimName?: string;
}

/** The fields of a pod's spec that can name devices. `deviceShape` checks them. */
interface SpecWithDevices {
  readonly containers?: readonly { readonly resources?: ContainerResources }[];
  readonly resourceClaims?: readonly DeviceClaim[];
}

const deviceShape = object({
  containers: list(object({ resources: object({ limits: map(limit), requests: map(limit) }) })),
  resourceClaims: list(object({ resourceClaimName: text })),
});

/** A pod's devices, in the form of a pod spec so that a trimmed pod can keep them. */
interface PodDevices {
  readonly containers: readonly { readonly resources: { readonly limits: ResourceList } }[];
  readonly resourceClaims: readonly DeviceClaim[];
}

/**
 * Reduces a pod's spec to its devices: the extended resources of its containers, and its claims of
 * dynamic resource allocation.
 */
export function deviceFields({ spec }: Pod): PodDevices {
  const { containers = [], resourceClaims = [] } =
    readAs<SpecWithDevices>(spec, deviceShape).value ?? {};
  return {
    containers: containers
      .map(({ resources }) => pickExtendedResources(resources))
      .filter((limits) => Object.keys(limits).length > 0)
      .map((limits) => ({ resources: { limits } })),
    resourceClaims: resourceClaims.map(({ resourceClaimName }) =>
      resourceClaimName === undefined ? {} : { resourceClaimName },
    ),
  };
}

/** Picks a container's extended resources. If one has a request and a limit, the limit counts. */
function pickExtendedResources(resources: ContainerResources | undefined): ResourceList {
  const quantities = Object.entries({ ...resources?.requests, ...resources?.limits });
  return Object.fromEntries(quantities.filter(([name]) => isExtendedResource(name)));
}

/** Matches a name in the domain `kubernetes.io` or in one of its subdomains. */
const kubernetesDomain = /^([^/]*\.)?kubernetes\.io\//;

/** Whether a resource has a domain other than that of Kubernetes, as `nvidia.com/gpu` does. */
function isExtendedResource(name: string): boolean {
  return name.includes('/') && !kubernetesDomain.test(name);
}

/** Lists the devices that these pods use together, such as `32 nvidia.com/gpu`. */
export function describeDevices(pods: readonly Pod[]): readonly string[] {
  const podDevices = pods.map(deviceFields);
  const totals = sumExtendedResources(podDevices);
  const descriptions = [...totals.keys()].sort().map((name) => `${totals.get(name)} ${name}`);

  const claimCount = countDeviceClaims(podDevices);
  if (claimCount > 0) descriptions.push(counted(claimCount, 'device claim'));
  return descriptions;
}

const nanosPerUnit = 1e9;

/** Adds up each extended resource. Quantities that are malformed or not positive are left out. */
function sumExtendedResources(podDevices: readonly PodDevices[]): ReadonlyMap<string, number> {
  const totals = new Map<string, number>();
  for (const { resources } of podDevices.flatMap(({ containers }) => containers)) {
    for (const [name, amount] of Object.entries(resources.limits)) {
      const quantity = parseQuantity(amount);
      if (!quantity.ok || quantity.value.nano <= 0n) continue;
      totals.set(name, (totals.get(name) ?? 0) + Number(quantity.value.nano) / nanosPerUnit);
    }
  }
  return totals;
}

/** Counts device claims. Pods share a named claim, but each pod gets its own from a template. */
function countDeviceClaims(podDevices: readonly PodDevices[]): number {
  const claims = podDevices.flatMap(({ resourceClaims }) => resourceClaims);
  const names = claims.map((claim) => claim.resourceClaimName).filter((name) => name !== undefined);
  const claimsFromTemplates = claims.length - names.length;
  return new Set(names).size + claimsFromTemplates;
}
