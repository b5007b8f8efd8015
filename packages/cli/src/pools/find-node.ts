// Looks up the nodes of pools by name, and explains why a name is not found.
import { nameOf } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { LoadedPools } from './cluster-objects.js';
import { availablePoolsHelp } from './find-pool.js';
import type { PoolMember } from './pool.js';
import { findStrandedNodes } from './stranded-nodes.js';

/** Whether the first argument has the form `node/NAME`, and so cannot mean a pool. */
export const isNodeArgument = ({ names }: Call): boolean => names?.[0]?.kind === 'node';

/** Returns the nodes of all pools. */
export const membersOf = ({ pools }: LoadedPools): readonly PoolMember[] =>
  pools.flatMap((pool) => pool.members());

/** Returns a function that looks up a node by name, and throws a `Problem` if it is in no pool. */
export function indexMembers(
  call: Pick<Call, 'flags'>,
  loaded: LoadedPools,
): (name: string) => PoolMember {
  // A later entry replaces an earlier one, so the member with the highest priority stays.
  const members = membersOf(loaded).toSorted(byAscendingPriority);
  const membersByName = new Map(members.map((member) => [member.name, member]));

  return (name) => {
    const member = membersByName.get(name);
    if (member !== undefined) return member;
    refuseStranded(call, loaded, name);
    throw nodeUnknown(call, loaded, name, [...membersByName.keys()]);
  };
}

/**
 * Orders the entries of a node that is in several pools. A pool that has work for the node has
 * priority. If that does not decide, a manual pool has priority.
 */
function byAscendingPriority(a: PoolMember, b: PoolMember): number {
  if (hasWork(a) !== hasWork(b)) return hasWork(a) ? 1 : -1;
  if (isManual(a) !== isManual(b)) return isManual(a) ? 1 : -1;
  return 0;
}

const hasWork = ({ phase }: PoolMember): boolean => phase !== 'Idle';
const isManual = ({ isAuto }: PoolMember): boolean => isAuto === false;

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
