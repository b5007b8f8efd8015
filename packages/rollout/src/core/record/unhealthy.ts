// Reads and writes `ill`, the record's set of unhealthy nodes. It is stored as the keys of a map.
import { own } from '../../objects/helpers.js';
import type { PoolMemory } from './progress.js';

type StoredHealth = Pick<PoolMemory, 'ill'>;

export function wasUnhealthy(stored: StoredHealth | undefined, name: string): boolean {
  return own(stored?.ill, name) !== undefined;
}

export function unpackUnhealthyNodes({ ill = {} }: StoredHealth): readonly string[] {
  return Object.keys(ill);
}

export function packUnhealthyNodes(names: readonly string[]): PoolMemory['ill'] {
  return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, '']));
}
