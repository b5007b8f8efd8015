// Looks up pools and their nodes by name, and explains why a name is not found.
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { Call, Name } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { LoadedPools } from './cluster-objects.js';
import type { Pool, PoolMember } from './pool.js';
import { findStrandedNodes } from './stranded-nodes.js';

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

/** Whether the first argument has the form `node/NAME`, and so cannot mean a pool. */
export const isNodeArgument = ({ names }: Call): boolean => names?.[0]?.kind === 'node';

/** Returns the help for a pool name that was not found. */
export function availablePoolsHelp(pools: readonly { readonly name: string }[]): string {
  const names = pools.map(({ name }) => name);
  return names.length === 0
    ? 'no in-place pools were found; check the namespace (-n) and the context (--context)'
    : `available pools: ${listed(names, maxListedPools)}`;
}

/** Returns the nodes of all pools. */
export const membersOf = ({ pools }: LoadedPools): readonly PoolMember[] =>
  pools.flatMap((pool) => pool.members());

/** Returns a function that looks up a node by name, and throws a `Problem` if it is in no pool. */
export function indexMembers(
  call: Pick<Call, 'flags'>,
  loaded: LoadedPools,
): (name: string) => PoolMember {
  // A later entry replaces an earlier one, so the member with the highest priority stays.
  const members = membersOf(loaded).toSorted((a, b) => memberPriority(a) - memberPriority(b));
  const membersByName = new Map(members.map((member) => [member.name, member]));

  return (name) => {
    const member = membersByName.get(name);
    if (member !== undefined) return member;
    refuseStranded(call, loaded, name);
    throw nodeUnknown(call, loaded, name, [...membersByName.keys()]);
  };
}

/** Ranks the pools that share a node: first a pool that has work for it, then a manual pool. */
function memberPriority({ phase, isAuto }: PoolMember): number {
  const forWork = phase === 'Idle' ? 0 : 2;
  const forManualPool = isAuto === false ? 1 : 0;
  return forWork + forManualPool;
}

function nodeUnknown(
  call: Pick<Call, 'flags'>,
  loaded: LoadedPools,
  name: string,
  memberNames: readonly string[],
): Problem {
  const selectingPools = findSelectingPools(loaded, name);
  if (selectingPools.length > 1) {
    return new Problem('NODE_UNKNOWN', {
      where: `node/${name}`,
      detail: `the pools ${listed(selectingPools)} select the node, and it obeys none that fits this command`,
      help: `run ${commandsFor(call).explain(name)}`,
    });
  }
  return new Problem('NODE_UNKNOWN', {
    where: `node/${name}`,
    detail: 'the node is not in an in-place pool',
    help: unknownNodeHelp(loaded, name, memberNames),
  });
}

/**
 * Returns the help for a node that is in no pool. If the node exists, its name is not a typo, so no
 * similar name is suggested.
 */
export function unknownNodeHelp(
  { pools, objects }: LoadedPools,
  name: string,
  knownNames: readonly string[],
): string {
  const isInNoPool = pools.length > 0 && objects.nodes.some((node) => nameOf(node) === name);
  return isInNoPool
    ? `check the node's labels; ${availablePoolsHelp(pools)}`
    : helpWithSuggestion(name, knownNames, availablePoolsHelp(pools));
}

/** Returns the names of the InPlacePools that select the node. */
export function findSelectingPools(
  { objects: { nodes, inPlacePools = [] } }: LoadedPools,
  name: string,
): readonly string[] {
  const node = nodes.find((each) => nameOf(each) === name);
  return node === undefined ? [] : assignmentOf(node, inPlacePools).selectedBy;
}

/** Throws `NODE_UNKNOWN` if the node has failed and its InPlacePool has been deleted. */
export function refuseStranded(call: Pick<Call, 'flags'>, loaded: LoadedPools, name: string): void {
  const stranded = findStrandedNodes(call, loaded.objects).find(
    ({ where }) => where === `node/${name}`,
  );
  if (stranded !== undefined) throw new Problem('NODE_UNKNOWN', stranded);
}
