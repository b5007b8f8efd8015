import type { Input, Node } from '@gardener-inplace/api';
import { warnOfDroppedFields } from '@gardener-inplace/api/helpers';
import {
  draExtraNodeAllocatableResources,
  draNodeAllocatableResources,
} from '../features/dra-node-allocatable-resources.js';
import { featuresOrWarn, nameOf, wrongKind } from '../reading.js';
import { isSince, type Release } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import type { AdmissionRequest, AdmissionState, ClusterNodes } from './request.js';
import { problemWith, selects, type NodeSelector } from './node-selector.js';
import {
  allowed,
  badRequest,
  forbidden,
  kindOf,
  notReady,
  type AdmissionVerdict,
} from './verdict.js';

/** Where devices are: the first of the three that is set. */
interface DeviceLocation {
  readonly nodeName?: string | null;
  readonly nodeSelector?: NodeSelector | null;
  readonly allNodes?: boolean | null;
}

interface Device extends DeviceLocation {
  readonly name?: string;
  readonly nodeAllocatableResources?: object | null;
}

/** The fields of a ResourceSlice (resource.k8s.io) that this check reads. */
export interface ResourceSlice {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string };
  readonly spec?: DeviceLocation & {
    readonly perDeviceNodeSelection?: boolean | null;
    readonly devices?: readonly Device[] | null;
  };
}

const isResourceSlice = (object: unknown): object is ResourceSlice =>
  kindOf(object, 'ResourceSlice') === 'ResourceSlice';

const isNonEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

/**
 * Devices that hand out a node's own resources may only be offered where every node in question
 * declares that it can. Nodes that join or lose the feature later are not looked at again.
 *
 * @internal
 */
export const admitResourceSlice = (
  request: AdmissionRequest,
  { nodes, isReady = true }: AdmissionState<Input<Node>>,
  release: Release,
): AdmissionVerdict => {
  if ((request.operation !== 'CREATE' && request.operation !== 'UPDATE') || request.subresource) {
    return allowed;
  }
  if (!isResourceSlice(request.object)) {
    return badRequest(
      `expected a ResourceSlice but got a ${kindOf(request.object, 'ResourceSlice')}`,
    );
  }
  const mistake = wrongKind(request.object, 'ResourceSlice');
  if (mistake !== undefined) return badRequest(mistake);
  warnOfDroppedFields(request.object, [['spec', 'devices', 'nodeAllocatableResources']]);
  const { metadata, spec } = request.object;
  const { name: feature } = isSince(release, '1.38')
    ? draExtraNodeAllocatableResources
    : draNodeAllocatableResources;

  const refuse = (message: string): AdmissionVerdict =>
    forbidden('resourceslices.resource.k8s.io', metadata?.name, message);
  for (const device of Array.isArray(spec?.devices) ? spec.devices : []) {
    if (!isNonEmpty(device?.nodeAllocatableResources)) continue;
    if (!isReady) return refuse(notReady);
    const verdict = admitDevice(
      stringOrEmpty(device.name),
      spec?.perDeviceNodeSelection === true ? device : (spec ?? {}),
      feature,
      nodes,
      refuse,
    );
    if (!verdict.allowed) return verdict;
  }
  return allowed;
};

const admitDevice = (
  device: string,
  place: DeviceLocation,
  feature: string,
  nodes: ClusterNodes<Input<Node>>,
  refuse: (message: string) => AdmissionVerdict,
): AdmissionVerdict => {
  const declares = (node: Input<Node>): boolean => featuresOrWarn(node).includes(feature);
  const lacks = (name: string): AdmissionVerdict =>
    refuse(`node "${name}" does not support ${feature} feature`);
  const nodeName = stringOrEmpty(place.nodeName);
  const { nodeSelector, allNodes } = place;
  if (nodeName) {
    const node = nodes.get(nodeName);
    if (!node) return refuse(`node "${nodeName}" not found for device "${device}"`);
    return declares(node) ? allowed : lacks(nodeName);
  }
  if (!nodeSelector && allNodes !== true) {
    return refuse(
      `device "${device}" in ResourceSlice has NodeAllocatableResources but does not map to any nodes`,
    );
  }
  const problem = nodeSelector ? problemWith(nodeSelector) : undefined;
  if (problem) return badRequest(`node selector of device "${device}" can't be used: ${problem}`);
  for (const node of nodes.values()) {
    if ((!nodeSelector || selects(nodeSelector, node)) && !declares(node)) {
      return lacks(nameOf(node) ?? '');
    }
  }
  return allowed;
};
