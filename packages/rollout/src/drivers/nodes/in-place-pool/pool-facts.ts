// Reads the facts about an InPlacePool from which the rest of this folder starts: its nodes, its
// record and the other pools.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import {
  parseTarget,
  readableNode,
  readMarks,
  revisionOf,
} from '@gardener-inplace/node-state/internal';
import type { PoolMemory } from '../../../core/record/progress.js';
import type { SetAsideNodes } from '../../../core/record/set-aside.js';
import { findCondition, nameOf } from '../../../objects/helpers.js';
import { sortByNamespaceAndName, withoutStrays } from '../../../objects/read.js';
import type { NodesRecord } from '../record.js';
import type { InPlacePoolSnapshot } from '../types.js';
import type { WantedState } from './host-reports.js';
import { readMemoryFromNodes } from './memory.js';
import {
  createUnbackedClaimCheck,
  readInPlacePoolRecord,
  readSetAsideNodes,
  type StoredProgress,
} from './record.js';
import { observeSharing, type Sharing } from './sharing/sharing.js';

export interface PoolFacts {
  readonly snapshot: InPlacePoolSnapshot;
  /** The time of the plan, RFC 3339. */
  readonly now: string;
  readonly pool: InPlacePool;
  readonly name: string;
  /** Names the pool with its current target and commands. */
  readonly revision: string;
  readonly wanted: WantedState;
  readonly otherPools: readonly InPlacePool[];
  /** This pool, followed by the other pools. */
  readonly allPools: readonly InPlacePool[];
  /** Every node of the cluster, sorted by name. */
  readonly allNodes: readonly Node[];
  /** The nodes that match the pool's `nodeSelector`. */
  readonly selectedNodes: readonly Node[];
  /** Undefined if the pool has no record, or a damaged one. */
  readonly record: NodesRecord | undefined;
  /**
   * What the pool keeps between two rounds, such as its unhealthy nodes. Without a record, it is
   * read from the nodes.
   */
  readonly memory: PoolMemory | undefined;
  /** The record's progress on top of that memory. */
  readonly stored: StoredProgress;
  readonly setAside: SetAsideNodes;
  /** Whether a node has the claim of a pool that neither selects it nor has it in its record. */
  readonly hasUnbackedClaim: (node: Node) => boolean;
  /** Undefined if no other pool selects one of this pool's nodes. */
  readonly sharing: Sharing | undefined;
}

export function readPoolFacts(snapshot: InPlacePoolSnapshot, now: string): PoolFacts {
  const { pool, pools, nodes } = snapshot;
  const name = nameOf(pool);
  const otherPools = pools.filter((each) => nameOf(each) !== name);
  const allPools = [pool, ...otherPools];
  const allNodes = sortByNamespaceAndName(withoutStrays('Node', nodes).map(readableNode));
  const selectedNodes = allNodes.filter((node) => selectsNode(pool, node));

  const revision = revisionOf(pool);
  const { kubernetesVersion } = pool.spec;
  const record = readInPlacePoolRecord(pool);
  const memory = record === undefined ? readMemoryFromNodes(selectedNodes) : record.memory;

  return {
    snapshot,
    now,
    pool,
    name,
    revision,
    wanted: { revision, kubernetesVersion, since: findStartOfWork(pool, now) },
    otherPools,
    allPools,
    allNodes,
    selectedNodes,
    record,
    memory,
    stored: { ...memory, ...record?.progress },
    setAside: readSetAsideNodes(pool, allNodes),
    hasUnbackedClaim: createUnbackedClaimCheck(allPools),
    sharing: observeSharing({ pool, otherPools, allNodes, selectedNodes, now }),
  };
}

/** A time in milliseconds that stands for "long ago". */
const longAgo = 0;

/**
 * Returns when the pool got its work, in milliseconds, as far as its status shows. The status has
 * no time for an edit in the middle of a rollout.
 */
function findStartOfWork(pool: InPlacePool, now: string): number {
  const complete = findCondition(pool, 'Complete');
  if (complete?.status === 'True') {
    const isJustEdited = complete.observedGeneration !== pool.metadata?.generation;
    return isJustEdited ? Date.parse(now) : longAgo;
  }
  return (
    Date.parse(complete?.lastTransitionTime ?? pool.metadata?.creationTimestamp ?? '') || longAgo
  );
}

/** Whether the node's claim names this pool. Such a claim may be unbacked. */
export function claimNamesPool({ name }: PoolFacts, node: Node): boolean {
  return parseTarget(readMarks(node).claim?.target)?.pool === name;
}

/** Whether the node has a claim of this pool that the pool's selector or record backs. */
export function isClaimedByPool(facts: PoolFacts, node: Node): boolean {
  return claimNamesPool(facts, node) && !facts.hasUnbackedClaim(node);
}
