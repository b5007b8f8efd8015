// Reads the snapshot of a pool without Machines, and decides which nodes belong to the pool. The
// caller names those nodes, but one that it no longer names may still have the pool's claim.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeState } from '@gardener-inplace/node-state';
import {
  decodeNode,
  isAgentUpdatingHost,
  poolNamedIn,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import { isHalfUpdated } from '../../node/history.js';
import { lazy, nameOf, own } from '../../objects/helpers.js';
import { findActiveSetAside, type SetAsideNodes } from '../../core/record/set-aside.js';
import type { ClusterFacts } from '../../core/types.js';
import {
  decodeAsIdle,
  type ForeignNode,
  readForeignNode,
  withoutStagingOfPools,
} from './other-rollouts.js';
import { type NodesRecord, parseNodesRecord } from './record.js';
import type { NodesSnapshot } from './types.js';

/** A Node with its phase and marks, and the target of the pool. */
export interface DecodedNode extends NodeState {
  readonly node: Node;
  readonly target: string;
}

/** How an InPlacePool reads a node, which other pools may select too. */
export interface NodeReader {
  /** Decodes a node, and leaves out what belongs to other pools. */
  readonly decodeForPool: (node: Node) => NodeState & { readonly node: Node };
  /** Whether a node outside the pool has the pool's claim. */
  readonly hasClaimed: (node: Node) => boolean;
}

/** The objects of a snapshot, with the nodes grouped by their relation to the pool. */
export interface ObservedSnapshot {
  /** Undefined if there is no record, or if it cannot be read. */
  readonly record: NodesRecord | undefined;
  readonly setAside: SetAsideNodes;
  /** The nodes that the caller names, and those that may not leave the pool yet. */
  readonly members: readonly DecodedNode[];
  readonly memberNames: ReadonlySet<string>;
  /** The members that have the marks of another rollout, by name. They count as `Idle`. */
  readonly foreignNodes: ReadonlyMap<string, ForeignNode>;
  /** Every node that is not a member. */
  readonly otherNodes: readonly Node[];
  /** Those of `otherNodes` that still have the pool's claim, and are to be given back. */
  readonly departed: readonly DecodedNode[];
  /** The members and the other nodes. */
  readonly nodesByName: ReadonlyMap<string, Node>;
  readonly objects: Pick<ClusterFacts, 'budgets' | 'volumes'> & { readonly pods: readonly Pod[] };
}

/** Reads a snapshot. Only an InPlacePool passes a `reader`. */
export function observeSnapshot(snapshot: NodesSnapshot, reader?: NodeReader): ObservedSnapshot {
  const { nodes: listed, ...objects } = readNodeObjects('planNodes', snapshot);
  const listedNames = new Set(listed.map(nameOf));
  const { nodes: rest } = readNodeObjects('planNodes', { nodes: snapshot.otherNodes ?? [] });
  const unlisted = rest.filter((node) => !listedNames.has(nameOf(node)));
  const allNodes = [...listed, ...unlisted];

  const record = snapshot.record === undefined ? undefined : parseNodesRecord(snapshot.record);
  const setAside = collectSetAside(snapshot, record, allNodes, listedNames);

  const isOwnId = reader === undefined ? createOwnIdCheck(snapshot, () => record) : isPoolId;
  const foreignNodes = findForeignNodes(listed, isOwnId);

  function decode(node: Node): DecodedNode {
    const state = reader?.decodeForPool(node) ?? decodeForProgram(node);
    const asIdle = foreignNodes.has(nameOf(node)) && decodeAsIdle(node);
    return { ...state, ...asIdle, target: snapshot.target };
  }
  const claimed = unlisted
    .filter((node) => reader?.hasClaimed(node) ?? hasRecordedClaim(record, node))
    .filter((node) => readForeignNode(node, isOwnId) === undefined)
    .map(decode);
  const kept = claimed.filter((each) => mustStayInPool(each) && !setAside.has(nameOf(each.node)));
  const memberNames = new Set([...listedNames, ...kept.map(({ node }) => nameOf(node))]);

  return {
    record,
    setAside,
    members: [...listed.map(decode), ...kept],
    memberNames,
    foreignNodes,
    otherNodes: unlisted.filter((node) => !memberNames.has(nameOf(node))),
    departed: claimed.filter((each) => !mustStayInPool(each)),
    nodesByName: new Map(allNodes.map((node) => [nameOf(node), node])),
    objects,
  };
}

/** InPlacePools share their marks with each other: see `in-place-pool/foreign-nodes.ts`. */
const isPoolId = (id: string): boolean => poolNamedIn(id) !== undefined;

/**
 * Whether the node has the marks of a rollout of `planNodes`, which an InPlacePool leaves alone.
 */
export const hasMarksOfProgram = (node: Node): boolean =>
  readForeignNode(node, isPoolId) !== undefined;

/**
 * Returns a function that says whether marks with an id belong to this rollout of `planNodes`. One
 * that began without an id keeps the id that its record has.
 */
export function createOwnIdCheck(
  snapshot: Pick<NodesSnapshot, 'id' | 'record'>,
  getRecord = lazy(() => parseNodesRecord(snapshot.record ?? '')),
): (id: string) => boolean {
  return (id) => snapshot.id === undefined || id === snapshot.id || id === getRecord()?.id;
}

function findForeignNodes(
  nodes: readonly Node[],
  isOwnId: (id: string) => boolean,
): ObservedSnapshot['foreignNodes'] {
  const foreignNodes = new Map<string, ForeignNode>();
  for (const node of nodes) {
    const foreign = readForeignNode(node, isOwnId);
    if (foreign !== undefined) foreignNodes.set(nameOf(node), foreign);
  }
  return foreignNodes;
}

function decodeForProgram(node: Node): NodeState & { readonly node: Node } {
  return { node: withoutStagingOfPools(node), ...decodeNode(node) };
}

/** Joins the decisions in the pool's Lease with those that the caller passes, which win. */
function collectSetAside(
  snapshot: NodesSnapshot,
  record: NodesRecord | undefined,
  allNodes: readonly Node[],
  listedNames: ReadonlySet<string>,
): SetAsideNodes {
  const isOfPool = (node: Node): boolean =>
    listedNames.has(nameOf(node)) || hasRecordedClaim(record, node);

  const lease = { annotations: snapshot.steering ?? {} };
  const inLease = findActiveSetAside([lease], allNodes, record?.progress, isOfPool);
  return new Map([...inLease, ...Object.entries(snapshot.setAside ?? {})]);
}

/**
 * Whether the node's claim belongs to a slot in the record. A claim that is renewed, or changed to
 * the record's target, is written before the slot shows that. So only its target is compared, with
 * those of the slot and of the record. A claim for any other target is another pool's.
 */
function hasRecordedClaim(record: NodesRecord | undefined, node: Node): boolean {
  const slot = own(record?.selected, nameOf(node));
  if (slot === undefined) return false;

  const { claim } = readMarks(node);
  if (claim === undefined) return false;
  return claim.target === slot.target || claim.target === record?.templateHash;
}

/**
 * Whether a claimed node that the caller no longer names stays in the pool until a user sets it
 * aside. Changing a label must not erase a failure, or leave a request to reboot unanswered.
 */
function mustStayInPool(decoded: DecodedNode): boolean {
  if (isHalfUpdated(decoded)) return true;
  return isAgentUpdatingHost(decoded) && marks.reboot in annotationsOf(decoded.node);
}
