// Resolves the Kubernetes settings that a worker pool may set itself or inherit from its Shoot.
import { toPlain, type Input } from '../input/input.js';
import { requireFound, requireKind } from '../input/kinds.js';
import type { KubeletConfig } from '../kinds/kubelet.js';
import type { Shoot } from '../kinds/shoot.js';
import type { ShootWorker } from '../kinds/shoot-worker.js';

/**
 * The Kubernetes version that a pool runs: its own, or else that of the Shoot. Empty if neither is
 * set.
 *
 * @source Gardener, `CalculateEffectiveKubernetesVersion`
 * @example
 * shoot.spec.provider.workers?.map((pool) => effectiveKubernetesVersion(shoot, pool));
 */
export function effectiveKubernetesVersion(
  shoot: Input<Shoot>,
  worker: Input<ShootWorker>,
): string {
  requireKind(shoot, 'Shoot');
  requireFound(worker, 'worker pool');
  return worker?.kubernetes?.version ?? shoot.spec?.kubernetes?.version ?? '';
}

/**
 * The kubelet settings that a pool runs with: its own section as a whole, even an empty one, or
 * else that of the Shoot. Sections are never merged.
 *
 * @source Gardener, `CalculateEffectiveKubeletConfiguration`
 */
export function effectiveKubelet(
  shoot: Input<Shoot>,
  worker: Input<ShootWorker>,
): KubeletConfig | undefined {
  requireKind(shoot, 'Shoot');
  requireFound(worker, 'worker pool');
  return toPlain<KubeletConfig | undefined>(
    worker?.kubernetes?.kubelet ?? shoot.spec?.kubernetes?.kubelet ?? undefined,
  );
}
