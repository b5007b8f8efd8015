// Determines which features a kubelet writes to its Node, and which ones there are stale.
import { type Component, requireRelease, resolveComponent } from '../component.js';
import { requireNames } from '../settings.js';

/**
 * Returns the Node's list after a kubelet status sync, which overwrites it with the discovered
 * features. If the gate is off, or the discovered list is undefined or null, the stored list is
 * kept. To match upstream, pass `undefined` when `discover` returns an empty list.
 *
 * ```ts
 * const found = discover(configuration);
 * reportedFeatures(found.length > 0 ? found : undefined, node.status?.declaredFeatures, {
 *   version: '1.36.2',
 * });
 * reportedFeatures(undefined, ['A'], { version: '1.36.2' }); // ['A']: stale, and never removed
 * ```
 * @source KEP-5328 "Discovery"
 */
export function reportedFeatures(
  discovered: readonly string[] | null | undefined,
  previous: readonly string[] | null | undefined,
  kubelet: Component,
): readonly string[] | undefined {
  const { isEnabled } = resolveComponent(kubelet);
  requireRelease(kubelet);
  if (isEnabled && Array.isArray(discovered)) return discovered;
  return Array.isArray(previous) ? previous : undefined;
}

/**
 * Returns the features that a Node lists, but that its kubelet's current version and configuration
 * would not declare. Such an entry attracts pods that the kubelet refuses, or runs with the feature
 * missing.
 *
 * @param discovered what the kubelet would declare (`discover`)
 */
export const staleFeatures = (
  declared: readonly string[] | null | undefined,
  discovered: readonly string[],
): readonly string[] => {
  requireNames(declared ?? [], 'the declared features');
  requireNames(discovered, 'the discovered features');
  const current = new Set(discovered);
  return (declared ?? []).filter((name) => !current.has(name));
};
