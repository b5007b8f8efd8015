import { fieldPath, type FieldPath } from '../field-path.js';
import { memberAt } from '../unknown-value.js';
import { collect, type Findings } from './findings.js';
import type { ShootView } from './shoot-view.js';

/**
 * Checks the kubelet settings of the Shoot and of each pool that has a `kubernetes` section. Such a pool may run an older version,
 * so the server checks the settings that it inherits again, at the pool.
 */
export function inKubelets(shoot: ShootView, check: (kubelet: unknown, path: FieldPath, version: string) => Findings): Findings {
  const ofPools = collect(shoot.pools, ({ kubelet, worker, path, version }) =>
    kubelet === undefined || memberAt(worker, 'kubernetes') === undefined
      ? []
      : check(kubelet, path.child('kubernetes', 'kubelet'), version),
  );
  const shared = memberAt(shoot.spec, 'kubernetes', 'kubelet');
  if (shared === undefined || shoot.pools.length === 0) return ofPools;
  return [...check(shared, fieldPath('spec', 'kubernetes', 'kubelet'), shoot.version), ...ofPools];
}
