// Decides admission requests as kube-apiserver's `NodeDeclaredFeatureValidator` does, by passing
// each to the check for its resource.
import type { Input, Node } from '@gardener-inplace/api';
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import { resolveComponent, type Component } from '../component.js';
import { nodeAllocatableGate } from '../features/dra-node-allocatable-resources.js';
import { tryRead, describeThrown } from '../reading.js';
import { defaultGates } from '../registry/gates.js';
import { isSince, type Release } from '../registry/releases.js';
import { stringOrEmpty } from '../text.js';
import { admitPodUpdate } from './pod-update.js';
import { admitResourceSlice } from './resource-slice.js';
import { allowed, forbidden, type AdmissionVerdict } from './verdict.js';
import type { AdmissionRequest, AdmissionState } from './request.js';

const operations = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'];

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
 * @throws TypeError if an option or a gate is misspelt.
 * @source KEP-5328; kube-apiserver, `NodeDeclaredFeatureValidator`
 * @example
 * const verdict = admit(
 *   { operation: 'UPDATE', resource: 'pods', subresource: 'resize', object, oldObject },
 *   { nodes },
 *   { version: '1.36.2' },
 * );
 */
export function admit(
  request: AdmissionRequest,
  state: AdmissionState<Input<Node>>,
  server: Component,
): AdmissionVerdict {
  requireOptions('admit', state, ['nodes']);
  requireKnownKeys(state, ['nodes', 'isReady'], 'option');
  if (state.isReady !== undefined && typeof state.isReady !== 'boolean') {
    throw new TypeError('"isReady" must be true or false');
  }
  const resolved = resolveComponent(server);
  if (!resolved.isEnabled) return allowed;

  try {
    if (typeof request.resource !== 'string') {
      throw new TypeError('"resource" must be a name such as "pods"');
    }
    if (!operations.includes(request.operation)) {
      throw new TypeError(`"operation" must be one of ${operations.join(', ')}`);
    }
    if (request.resource === 'pods') return admitPodUpdate(request, state, resolved);
    const isSliceCheckEnabled = checksResourceSlices(server, resolved.release);
    if (request.resource === 'resourceslices' && isSliceCheckEnabled) {
      return admitResourceSlice(request, state, resolved.release);
    }
    return allowed;
  } catch (error) {
    const resource = tryRead(() => request.resource);
    const name = tryRead(() => (request.object as NamedObject).metadata?.name);
    return forbidden(
      stringOrEmpty(resource),
      name,
      `the request could not be checked: ${describeThrown(error)}`,
    );
  }
}

/** Whether the server checks ResourceSlices, which it does from 1.37 on if their gate is on. */
function checksResourceSlices({ featureGates }: Component, release: Release): boolean {
  const gate = featureGates?.[nodeAllocatableGate] ?? defaultGates(release)[nodeAllocatableGate];
  return isSince(release, '1.37') && gate === true;
}

interface NamedObject {
  readonly metadata?: { readonly name?: unknown };
}
