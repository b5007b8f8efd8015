import { listOf } from '../values.js';
import { shareOf } from '../zones.js';
import type { PlacedPool } from './hash-triggers.js';

const isHibernated = ({ shoot }: PlacedPool): boolean => (shoot.spec['hibernation'] as { enabled?: unknown } | undefined)?.enabled === true;

/** Paths of changes that leave less room for the machines of a pool, whatever its update strategy. @internal */
export function shrinkingChanges(before: PlacedPool, after: PlacedPool): readonly string[] {
  if (isHibernated(before)) return [];
  if (isHibernated(after)) return ['spec.hibernation.enabled'];
  const [was, is] = [before.pool.maximum, after.pool.maximum];
  if (typeof was !== 'number' || typeof is !== 'number') return [];
  if (is < was) return [`${after.path}.maximum`];
  // Each zone has a MachineDeployment, named after its position, with a share of the maximum.
  const [old, zones] = [listOf(before.pool.zones), listOf(after.pool.zones)];
  const loses = old.some((zone, index) => (zones[index] === zone ? shareOf(is, index, zones.length) : 0) < shareOf(was, index, old.length));
  return loses ? [`${after.path}.zones`] : [];
}
