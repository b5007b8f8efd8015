// Decides which nodes take part in the rollout of an InPlacePool. Those are the nodes that it
// selects, with two exceptions. The pool leaves a node alone whose agent does not obey it because
// other pools select the node too. And it keeps a node that it no longer selects while the result
// of that node's update is in doubt, unless the node is set aside or has moved to another pool.
import type { Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import { readMarks } from '@gardener-inplace/node-state/internal';
import { classifySoak } from '../../../core/proof/state.js';
import { isReregistered } from '../../../core/record/set-aside.js';
import { unpackUnhealthyNodes } from '../../../core/record/unhealthy.js';
import type { Blocker } from '../../../objects/blocker.js';
import { nameOf } from '../../../objects/helpers.js';
import { type AnsweredPool, findOverlap } from './host-answers.js';
import { isClaimedByPool, type PoolFacts } from './pool-facts.js';
import { findUnhealthyOrDegraded } from './record.js';

export interface PoolMembers {
  /** The nodes that take part in the rollout. */
  readonly members: readonly Node[];
  /** The nodes that the pool selects but leaves alone, each with the reason. */
  readonly leftAlone: ReadonlyMap<Node, Blocker>;
  /** The names of the nodes whose update the record still watches, or that are unhealthy. */
  readonly trackedNames: ReadonlySet<string>;
}

export function chooseMembers(facts: AnsweredPool): PoolMembers {
  const { tracked = [] } = facts.stored;
  const unhealthy = unpackUnhealthyNodes(facts.stored);
  const trackedNames = new Set([...tracked.map(({ name }) => name), ...unhealthy]);

  const leftAlone = findNodesToLeaveAlone(facts, trackedNames);
  const selected = facts.selectedNodes.filter((node) => !leftAlone.has(node));
  const kept = trackedNames.size > 0 ? findNodesToKeep(facts) : [];
  return { members: [...selected, ...kept], leftAlone, trackedNames };
}

function findNodesToLeaveAlone(
  facts: AnsweredPool,
  trackedNames: ReadonlySet<string>,
): ReadonlyMap<Node, Blocker> {
  const leftAlone = new Map<Node, Blocker>();
  for (const node of facts.selectedNodes) {
    const overlap = findOverlap(facts, nameOf(node));
    if (overlap === undefined) continue;

    // A node whose update has begun stays, or the pool would forget the result of that update.
    const isInRollout = trackedNames.has(nameOf(node)) || isClaimedByPool(facts, node);
    if (!isInRollout) leftAlone.set(node, overlap);
  }
  return leftAlone;
}

/** Finds the nodes that stay members although the pool no longer selects them. */
function findNodesToKeep(facts: PoolFacts): readonly Node[] {
  const { allNodes, stored, setAside } = facts;
  const unhealthyOrDegraded = findUnhealthyOrDegraded(stored);

  return allNodes.filter((node) => {
    const hasProblem = unhealthyOrDegraded.has(nameOf(node)) && !isReregistered(stored, node);
    if (!hasProblem && !isUnproven(facts, node)) return false;
    return !setAside.has(nameOf(node)) && !hasResponsiblePool(facts, node);
  });
}

/**
 * Whether the node has been updated, and either is a soaking canary or belongs to a pool that now
 * selects nothing. A mistyped selector must not cost such a node its baseline and its soak.
 */
function isUnproven({ selectedNodes, record, stored }: PoolFacts, node: Node): boolean {
  const { tracked = [], canaries = [] } = stored;
  const name = nameOf(node);
  const isSoaking = classifySoak(record?.progress) === 'running' && canaries.includes(name);
  if (selectedNodes.length > 0 && !isSoaking) return false;

  return tracked.some((track) => {
    if (track.name !== name) return false;
    // A node is `updating` as soon as it has a slot. Only an attempt shows that its agent has run.
    return track.state !== 'updating' || readMarks(node).attempt !== undefined;
  });
}

/**
 * Whether this pool still selects the node, or the node has moved to another pool. A pool that
 * shares our other nodes does not count, because it would not take over the problems that are
 * recorded for this node.
 */
function hasResponsiblePool({ snapshot, sharing }: PoolFacts, node: Node): boolean {
  const overlappingPools = sharing?.overlappingPoolsOn(nameOf(node)) ?? [];
  return snapshot.pools
    .filter((pool) => selectsNode(pool, node))
    .some((pool) => !overlappingPools.some(({ name }) => name === nameOf(pool)));
}
