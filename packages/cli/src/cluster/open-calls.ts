// Reads the Lease in which `runNodeRollout` notes its calls of `update`.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { callKeysOf } from '@gardener-inplace/controller/internal';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { type OpenCall, readOpenCall } from '@gardener-inplace/rollout/internal';

/** Returns the call of `update` for the node that has not ended, if the Lease shows one. */
export function openCallOf(node: Node, lease: KubeObject | undefined): OpenCall | undefined {
  const keys = callKeysOf(nameOf(node));
  const annotations = lease?.metadata?.annotations ?? {};
  return readOpenCall(node, {
    storedNote: annotations[keys.note],
    storedReport: annotations[keys.report],
  });
}
