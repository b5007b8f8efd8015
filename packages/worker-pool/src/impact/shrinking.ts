import { isManualInPlace, resolveIntOrPercent } from '@gardener-inplace/api';
import { poolSize } from '../gardenlet/machine-settings.js';
import { listOf } from '../values.js';
import { shareOf, shareOfBudget } from '../zones.js';
import type { PlacedPool } from './hash-triggers.js';
import { type ImpactNote, note } from './note.js';

/**
 * Paths of changes that leave less room for the machines of a pool, whatever its update
 * strategy. @internal
 */
export function shrinkingChanges(before: PlacedPool, after: PlacedPool): readonly string[] {
  const was = before.pool.maximum;
  const is = after.pool.maximum;
  if (typeof was !== 'number' || typeof is !== 'number') return [];
  if (is < was) return [`${after.path}.maximum`];
  // Each zone has a MachineDeployment, named after its position, with a share of the maximum.
  const old = listOf(before.pool.zones);
  const zones = listOf(after.pool.zones);
  const loses = old.some(
    (zone, index) =>
      (zones[index] === zone ? shareOf(is, index, zones.length) : 0) <
      shareOf(was, index, old.length),
  );
  return loses ? [`${after.path}.zones`] : [];
}

/**
 * The machines that an in-place update deletes because of `maxSurge`. Each zone rounds up by
 * itself. A Shoot does not say how many machines run, so the count is for a pool at its maximum.
 *
 * @source machine-controller-manager, `NewISNewReplicas`
 * @internal
 */
export function surgeNotes({ pool, path }: PlacedPool): readonly ImpactNote[] {
  const size = poolSize({
    minimum: 0,
    maximum: pool.maximum ?? 0,
    maxSurge: pool.maxSurge ?? 0,
    maxUnavailable: 0,
  });
  if (!size.ok || isManualInPlace(pool.updateStrategy)) return [];
  const { maximum, maxSurge } = size.value;
  const zones = listOf(pool.zones).length || 1;
  let count = 0;
  for (let zone = 0; zone < zones; zone += 1) {
    const machines = shareOf(maximum, zone, zones);
    const surge = resolveIntOrPercent(
      shareOfBudget(maxSurge, maximum, zone, zones),
      machines,
      'up',
    );
    count += surge.ok ? Math.min(surge.value, machines) : machines;
  }
  const detail = `the update replaces up to ${count} of the machines, and deletes their local data`;
  return count > 0 ? [note('deletesMachines', `${path}.maxSurge`, detail)] : [];
}
