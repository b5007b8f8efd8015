// Changes through the subresource `pods/dynamic`.
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gated } from './gated.js';

type Members = readonly { readonly name: string }[] | undefined;

const haveSameNames = (a: Members, b: Members): boolean => {
  const before = entriesOf(a);
  const after = entriesOf(b);
  return (
    before.length === after.length &&
    before.every((member, position) => (member?.name ?? '') === (after[position]?.name ?? ''))
  );
};

/**
 * Adding, removing or reordering the containers of a running pod. Init containers and ephemeral
 * containers don't count.
 *
 * @source KEP-5972
 * @since Kubernetes 1.38
 */
export const dynamicContainers: Feature = {
  ...gated('DynamicContainers'),
  isNeededToUpdate: (oldPod, newPod) =>
    !haveSameNames(oldPod.spec?.containers, newPod.spec?.containers),
};

/**
 * Adding, removing or reordering the volumes of a running pod, of any kind.
 *
 * @source KEP-6395
 * @since Kubernetes 1.38
 */
export const dynamicVolumes: Feature = {
  ...gated('DynamicNodeLocalEphemeralVolumes'),
  isNeededToUpdate: (oldPod, newPod) => !haveSameNames(oldPod.spec?.volumes, newPod.spec?.volumes),
};
