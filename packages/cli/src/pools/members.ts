import type { Node } from '@gardener-inplace/api';
import { decodeNode, type Leader, type NodeMarks, type Phase, viewPool } from '@gardener-inplace/state-machine';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import { allPools, knownPools, type LoadedPools } from './find-pool.js';
import { isAuto, nodesOf, overlapOf } from './plain-pools.js';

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
  /** Only for a node of an InPlacePool. */
  readonly plain?: { readonly isAuto: boolean };
}

/** Every node of the pools. */
export const membersOf = ({ pools, nodePools, plainPools, objects }: LoadedPools): readonly PoolMember[] => [
  ...pools.flatMap(({ name: pool, snapshot }) =>
    viewPool(snapshot).members.flatMap(({ node, state, phase, isUpdated, deployment }) => {
      if (node === undefined || state === undefined) return [];
      const machine = { isAuto: deployment.isAuto, isUpdated, targetHash: deployment.hash, leader: snapshot.leader };
      return [{ name: node.metadata?.name ?? '', pool, node, phase, marks: state.marks, machine }];
    }),
  ),
  ...nodePools.flatMap(({ name: pool, members }) => members.map(({ name, node, phase, marks }) => ({ name, pool, node, phase, marks }))),
  ...plainPools.flatMap((each) =>
    nodesOf(each, objects).map((node) => {
      const { phase, marks } = decodeNode(node);
      return { name: node.metadata?.name ?? '', pool: each.name, node, phase, marks, plain: { isAuto: isAuto(each.pool) } };
    }),
  ),
];

/** Looks nodes up by name, and throws a `Problem` for one that is in none of the pools. */
export function indexMembers(loaded: LoadedPools): (name: string) => PoolMember {
  const byName = new Map(membersOf(loaded).map((member) => [member.name, member]));
  return (name) => {
    const member = byName.get(name);
    if (member !== undefined) return member;
    const overlap = overlapOf(loaded, name);
    if (overlap !== undefined)
      throw new Problem('NODE_UNKNOWN', { where: `node/${name}`, detail: overlap, help: "change the node's labels, or a nodeSelector" });
    throw new Problem('NODE_UNKNOWN', {
      where: `node/${name}`,
      detail: 'the node is not in an in-place pool',
      help: suggesting(name, [...byName.keys()], knownPools(allPools(loaded))),
    });
  };
}
