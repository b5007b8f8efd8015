import { requireOptions, type Input, type Node } from '@gardener-inplace/api';
import { settle, type Component } from '../component.js';
import { nodeAllocatableGate } from '../features/dra-node-allocatable-resources.js';
import { readable, describeThrown } from '../reading.js';
import { defaultGates } from '../registry/gates.js';
import { isSince } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import { admitPodUpdate } from './pod-update.js';
import { admitResourceSlice } from './resource-slice.js';
import { allowed, forbidden, type AdmissionVerdict } from './verdict.js';
import type { AdmissionRequest, AdmissionState } from './request.js';

/**
 * Decides a request as the `NodeDeclaredFeatureValidator` admission plugin does. Rejects updates of
 * bound pods that need a feature their node lacks and, from 1.37 on, ResourceSlices with
 * node-allocatable resources that the node does not support. Pod creation is not checked. A failed
 * node lookup or a malformed object is rejected.
 *
 * For an AdmissionReview, use `declaredFeaturesHandler` of `@gardener-inplace/admission-handlers`.
 *
 * It checks updates of `pods`, `pods/resize` and, from 1.38 on, `pods/dynamic`, and only if they
 * change `metadata.generation`.
 *
 * ```ts
 * const verdict = admit(
 *   { operation: 'UPDATE', resource: 'pods', subresource: 'resize', object, oldObject },
 *   { nodes },
 *   { version: '1.36.2' },
 * );
 * ```
 * @source KEP-5328; kube-apiserver, `NodeDeclaredFeatureValidator`
 */
export function admit(
  request: AdmissionRequest,
  state: AdmissionState<Input<Node>>,
  server: Component,
): AdmissionVerdict {
  requireOptions('admit', state, ['nodes']);
  const settled = settle(server);
  if (!settled.isOn) return allowed;
  try {
    if (typeof request.resource !== 'string') {
      throw new TypeError('"resource" must be a name such as "pods"');
    }
    if (request.resource === 'pods') return admitPodUpdate(request, state, settled);
    const { release } = settled;
    const isGateOn =
      (server.featureGates?.[nodeAllocatableGate] ?? defaultGates(release)[nodeAllocatableGate]) ===
      true;
    const checksSlices = isSince(release, '1.37') && isGateOn;
    return request.resource === 'resourceslices' && checksSlices
      ? admitResourceSlice(request, state, release)
      : allowed;
  } catch (error) {
    const resource = readable(() => request.resource);
    const name = readable(() => (request.object as Named).metadata?.name);
    return forbidden(
      stringOrEmpty(resource),
      name,
      `the request could not be checked: ${describeThrown(error)}`,
    );
  }
}

interface Named {
  readonly metadata?: { readonly name?: unknown };
}
