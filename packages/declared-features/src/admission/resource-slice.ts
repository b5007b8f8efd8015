// Admits or rejects a ResourceSlice. A device that hands out a node's own CPU or memory may be
// offered only on nodes that declare the feature for such devices.
import type { Input, Node } from '@gardener-inplace/api';
import { requireKeptFields } from '@gardener-inplace/api/internal';
import {
  draExtraNodeAllocatableResources,
  draNodeAllocatableResources,
} from '../features/dra-node-allocatable-resources.js';
import { requireDeclaredFeatures, nameOf, describeWrongKind } from '../reading.js';
import { isSince, type Release } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import type { AdmissionRequest, AdmissionState, ClusterNodes } from './request.js';
import { findSelectorProblem, selectsNode, type NodeSelector } from './node-selector.js';
import {
  allowed,
  badRequest,
  forbidden,
  kindOf,
  notReady,
  type AdmissionVerdict,
} from './verdict.js';

/** The nodes on which a device is available. The first field that is set counts. */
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

/** What the checks of a slice's devices have in common. */
interface SliceCheck {
  readonly sliceName: string | undefined;
  /** The feature that every node of a device must declare. */
  readonly feature: string;
  readonly nodes: ClusterNodes<Input<Node>>;
}

/**
 * Decides a request for the resource `resourceslices`. Nodes that join the cluster or lose the
 * feature later are not checked again.
 *
 * @internal
 */
export function admitResourceSlice(
  request: AdmissionRequest,
  { nodes, isReady = true }: AdmissionState<Input<Node>>,
  release: Release,
): AdmissionVerdict {
  const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE';
  if (!isWrite || request.subresource) return allowed;

  const slice = request.object;
  if (!isResourceSlice(slice)) {
    return badRequest(`expected a ResourceSlice but got a ${kindOf(slice, 'ResourceSlice')}`);
  }
  const kindError = describeWrongKind(slice, 'ResourceSlice');
  if (kindError !== undefined) return badRequest(kindError);
  requireKeptFields(slice, [['spec', 'devices', 'nodeAllocatableResources']]);

  const { metadata, spec } = slice;
  const check = { sliceName: metadata?.name, feature: requiredFeatureIn(release), nodes };
  const devices: readonly Device[] = Array.isArray(spec?.devices) ? spec.devices : [];
  for (const device of devices) {
    if (!isNonEmptyObject(device?.nodeAllocatableResources)) continue;
    if (!isReady) return forbid(check, notReady);

    const location = spec?.perDeviceNodeSelection === true ? device : (spec ?? {});
    const verdict = admitDevice(stringOrEmpty(device.name), location, check);
    if (!verdict.allowed) return verdict;
  }
  return allowed;
}

/** Returns the name of the feature, which Kubernetes 1.38 has changed. */
function requiredFeatureIn(release: Release): string {
  if (isSince(release, '1.38')) return draExtraNodeAllocatableResources.name;
  return draNodeAllocatableResources.name;
}

/** Allows a device if every node on which it is available declares the feature. */
function admitDevice(
  deviceName: string,
  location: DeviceLocation,
  check: SliceCheck,
): AdmissionVerdict {
  const nodeName = stringOrEmpty(location.nodeName);
  if (nodeName !== '') {
    const node = check.nodes.get(nodeName);
    if (!node) return forbid(check, `node "${nodeName}" not found for device "${deviceName}"`);
    return declaresFeature(node, check) ? allowed : forbidNode(check, nodeName);
  }

  const { nodeSelector, allNodes } = location;
  if (nodeSelector) {
    const problem = findSelectorProblem(nodeSelector);
    if (problem !== undefined) {
      return badRequest(`node selector of device "${deviceName}" can't be used: ${problem}`);
    }
    return admitOnNodes(check, (node) => selectsNode(nodeSelector, node));
  }

  if (allNodes === true) return admitOnNodes(check, () => true);
  return forbid(
    check,
    `device "${deviceName}" in ResourceSlice has NodeAllocatableResources but does not map to any nodes`,
  );
}

/** Rejects the slice for the first selected node that does not declare the feature. */
function admitOnNodes(
  check: SliceCheck,
  isSelected: (node: Input<Node>) => boolean,
): AdmissionVerdict {
  for (const node of check.nodes.values()) {
    if (isSelected(node) && !declaresFeature(node, check)) {
      return forbidNode(check, nameOf(node) ?? '');
    }
  }
  return allowed;
}

const declaresFeature = (node: Input<Node>, { feature }: SliceCheck): boolean =>
  requireDeclaredFeatures(node).includes(feature);

const forbidNode = (check: SliceCheck, nodeName: string): AdmissionVerdict =>
  forbid(check, `node "${nodeName}" does not support ${check.feature} feature`);

const forbid = ({ sliceName }: SliceCheck, message: string): AdmissionVerdict =>
  forbidden('resourceslices.resource.k8s.io', sliceName, message);

const isResourceSlice = (object: unknown): object is ResourceSlice =>
  kindOf(object, 'ResourceSlice') === 'ResourceSlice';

const isNonEmptyObject = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;
