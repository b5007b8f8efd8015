// Computes the plugin's part of the signature by which kube-scheduler batches similar pods.
import type { Input, Pod, Result } from '@gardener-inplace/api';
import { featureSetOf, formatFeatureSet } from '../feature-set.js';
import { isSince } from '../registry/releases.js';
import { requiredByPlugin, resolveScheduler, type Scheduler } from './scheduler.js';

/**
 * Returns the plugin's part of a pod's signature. Pods with the same signature fit the same nodes
 * and can be scheduled in one batch. Since 1.36 it has one digit per registered feature; in 1.35 it
 * is the sorted names.
 *
 * It works even if the plugin is off, but needs a version.
 *
 * ```ts
 * podSignature(pod, { version: '1.36.2' }); // { ok: true, value: '00010' }
 * ```
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function podSignature(
  pod: Input<Pod>,
  scheduler: Scheduler,
): Result<string | readonly string[]> {
  const resolved = resolveScheduler(scheduler);
  const { release, registry } = resolved;
  const required = requiredByPlugin(pod, resolved);
  if (!required.ok) return required;
  return {
    ok: true,
    value: isSince(release, '1.36')
      ? formatFeatureSet(featureSetOf(registry, required.value))
      : required.value,
  };
}
