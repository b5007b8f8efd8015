// Admits or rejects the update of a pod, as kube-apiserver's `NodeDeclaredFeatureValidator` does.
// A pod that is bound to a node must not change in a way that needs a feature which the node lacks.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import type { ResolvedComponent } from '../component.js';
import { inferForUpdate } from '../inference.js';
import { match } from '../match.js';
import { requireDeclaredFeatures, describeWrongKind } from '../reading.js';
import { isSince } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import type { AdmissionRequest, AdmissionState, ClusterNodes } from './request.js';
import {
  allowed,
  badRequest,
  forbidden,
  kindOf,
  notReady,
  type AdmissionVerdict,
} from './verdict.js';

/** A change to the spec of a pod that is bound to a node. */
interface BoundPodUpdate {
  readonly oldPod: Pod;
  readonly pod: Pod;
  readonly nodeName: string;
}

/**
 * Decides a request for the resource `pods`. The order of the checks matters: if several apply, the
 * first one determines the verdict.
 *
 * @internal
 */
export function admitPodUpdate(
  request: AdmissionRequest,
  { nodes, isReady = true }: AdmissionState<Input<Node>>,
  server: ResolvedComponent,
): AdmissionVerdict {
  const { operation, subresource, object: pod, oldObject: oldPod } = request;
  if (operation !== 'UPDATE' || !isCheckedSubresource(subresource, server)) return allowed;

  if (!isPod(pod)) return badRequest(`expected a pod but got a ${kindOf(pod, 'Pod')}`);
  const podProblem = describeWrongKind(pod, 'Pod');
  if (podProblem !== undefined) return badRequest(podProblem);

  const nodeName = stringOrEmpty(pod.spec?.nodeName);
  const isBound = nodeName !== '';
  if (!isBound) return allowed;

  if (!isPod(oldPod)) return badRequest(`expected an old pod but got a ${kindOf(oldPod, 'Pod')}`);
  const oldPodProblem = describeWrongKind(oldPod, 'Pod');
  if (oldPodProblem !== undefined) return badRequest(oldPodProblem);

  // The API server raises the generation whenever the spec changes.
  if (generationOf(pod) === generationOf(oldPod)) return allowed;

  if (!isReady) return forbid(pod, notReady);
  return checkNodeFeatures({ oldPod, pod, nodeName }, nodes, server);
}

/** Whether the plugin checks updates of this subresource. An empty one means the pod itself. */
function isCheckedSubresource(
  subresource: AdmissionRequest['subresource'],
  server: ResolvedComponent,
): boolean {
  if (subresource === 'dynamic') return isSince(server.release, '1.38');
  return !subresource || subresource === 'resize';
}

/** Allows the update if the pod's node declares every feature that the update needs. */
function checkNodeFeatures(
  { oldPod, pod, nodeName }: BoundPodUpdate,
  nodes: ClusterNodes<Input<Node>>,
  server: ResolvedComponent,
): AdmissionVerdict {
  const required = inferForUpdate(oldPod, pod, server);
  if (!required.ok) {
    return forbid(pod, `failed to infer pod capability requirements: ${required.error.detail}`);
  }
  if (required.value.length === 0) return allowed;

  const node = nodes.get(nodeName);
  if (!node) return forbid(pod, `node "${nodeName}" not found`);

  const result = match(required.value, requireDeclaredFeatures(node));
  if (result.isMatch) return allowed;
  return forbid(
    pod,
    `pod update requires features ${result.unsatisfied.join(', ')} which are not available on node "${nodeName}"`,
  );
}

const isPod = (object: unknown): object is Pod => kindOf(object, 'Pod') === 'Pod';

const generationOf = (pod: Pod): number => pod.metadata?.generation ?? 0;

const forbid = (pod: Pod, message: string): AdmissionVerdict =>
  forbidden('pods', pod.metadata?.name, message);
