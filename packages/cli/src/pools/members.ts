import type { Node } from '@gardener-inplace/api';
import { type Leader, type NodeMarks, type Phase, viewPool } from '@gardener-inplace/state-machine';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import { knownPools, type LoadedPools } from './find-pool.js';

/** A node with what is known about its pool. */
export interface PoolMember {
  readonly name: string;
  readonly pool: string;
  readonly node: Node;
  readonly phase: Phase;
  readonly marks: NodeMarks;
  /** Absent if the machines are not visible. */
  readonly machine?: {
    readonly isAuto: boolean;
    readonly isUpdated: boolean;
    readonly targetHash: string;
    readonly leader: Leader | undefined;
  };
}

/** Every node of the pools. */
export const membersOf = ({ pools, nodePools }: LoadedPools): readonly PoolMember[] => [
  ...pools.flatMap(({ name: pool, snapshot }) =>
    viewPool(snapshot).members.flatMap(({ node, state, phase, isUpdated, deployment: { isAuto, hash } }) => {
      if (node === undefined || state === undefined) return [];
      const machine = { isAuto, isUpdated, targetHash: hash, leader: snapshot.leader };
      return [{ name: node.metadata?.name ?? '', pool, node, phase, marks: state.marks, machine }];
    }),
  ),
  ...nodePools.flatMap(({ name: pool, members }) => members.map(({ name, node, phase, marks }) => ({ name, pool, node, phase, marks }))),
];

/** Looks nodes up by name, and throws a `Problem` for one that is in none of the pools. */
export function indexMembers(loaded: LoadedPools): (name: string) => PoolMember {
  const byName = new Map(membersOf(loaded).map((member) => [member.name, member]));
  return (name) => {
    const member = byName.get(name);
    if (member !== undefined) return member;
    throw new Problem('NODE_UNKNOWN', {
      where: `node/${name}`,
      detail: 'the node is not in an in-place pool',
      help: suggesting(name, [...byName.keys()], knownPools([...loaded.pools, ...loaded.nodePools])),
    });
  };
}
