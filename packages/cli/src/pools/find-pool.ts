// Looks up pools by name, and explains why a name is not found.
import { listed } from '@gardener-inplace/api/internal';
import type { Name } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { LoadedPools } from './cluster-objects.js';
import type { Pool } from './pool.js';

type NamedPool = Pick<Pool, 'name'> & Partial<Pick<Pool, 'kind' | 'namespace'>>;

const maxListedPools = 20;

/** Keeps only the named pool, if a name is given. */
export const narrowPools = (
  loaded: LoadedPools,
  wanted: Name | string | undefined,
): LoadedPools => ({
  ...loaded,
  pools: filterPoolsByName(loaded.pools, wanted),
});

/**
 * Returns the pools that match a name, or all pools if no name is given.
 *
 * @throws Problem `POOL_UNKNOWN` if none matches.
 */
export function filterPoolsByName<Named extends NamedPool>(
  pools: readonly Named[],
  argument: Name | string | undefined,
): readonly Named[] {
  if (argument === undefined) return pools;
  const wanted = typeof argument === 'string' ? { name: argument } : argument;
  const matches = pools.filter((pool) => matchesName(pool, wanted));
  if (matches.length > 0) return matches;

  const names = pools.map(({ name }) => name);
  throw new Problem('POOL_UNKNOWN', {
    where: `pool ${wanted.name}`,
    detail: names.includes(wanted.name)
      ? 'the pool of this name has another kind or namespace'
      : 'no in-place pool has this name',
    help: helpWithSuggestion(wanted.name, names, availablePoolsHelp(pools)),
  });
}

/**
 * Drops the pools that have the wanted name, but another kind or namespace. Pools with other names
 * stay, because this is for commands whose argument may also be a node.
 */
export function withoutSameNamedPools(loaded: LoadedPools, wanted: Name | undefined): LoadedPools {
  if (wanted === undefined || wanted.kind === 'node') return loaded;
  return {
    ...loaded,
    pools: loaded.pools.filter((pool) => pool.name !== wanted.name || matchesName(pool, wanted)),
  };
}

/** Compares kind and namespace too if the user gave them, because pools may share a name. */
function matchesName(pool: NamedPool, { name, kind = 'pool', namespace }: Name): boolean {
  const fitsKind = kind === 'pool' || kind === pool.kind;
  const fitsNamespace = namespace === undefined || namespace === pool.namespace;
  return pool.name === name && fitsKind && fitsNamespace;
}

/** Returns the help for a pool name that was not found. */
export function availablePoolsHelp(pools: readonly { readonly name: string }[]): string {
  const names = pools.map(({ name }) => name);
  return names.length === 0
    ? 'no in-place pools were found; check the namespace (-n) and the context (--context)'
    : `available pools: ${listed(names, maxListedPools)}`;
}
