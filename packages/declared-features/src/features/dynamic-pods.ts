// Defines the features for changes to a running pod through the subresource `pods/dynamic`.
import type { Feature } from '../feature.js';
import { entriesOf } from './entries.js';
import { gatedFeature } from './gated.js';

type NamedItems = readonly { readonly name: string }[] | undefined;

/** Whether two lists have the same names in the same order. */
const haveSameNames = (a: NamedItems, b: NamedItems): boolean => {
  const before = entriesOf(a);
  const after = entriesOf(b);
  return (
    before.length === after.length &&
    before.every((item, position) => (item?.name ?? '') === (after[position]?.name ?? ''))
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
  ...gatedFeature('DynamicContainers'),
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
  ...gatedFeature('DynamicNodeLocalEphemeralVolumes'),
  isNeededToUpdate: (oldPod, newPod) => !haveSameNames(oldPod.spec?.volumes, newPod.spec?.volumes),
};
