// Lets a rollout of `planNodes` share its nodes with another, or with an InPlacePool. They cannot
// read each other's records, so they take turns as whole rollouts, and go by the nodes' marks
// alone. InPlacePools can read each other, and take turns node by node: see
// `in-place-pool/sharing/`.
//
// A rollout writes its id on each node that it makes a candidate, and so owns that node's marks. It
// claims a node only in a later plan, and only if that plan sees no other rollout at work on one of
// its nodes. So of two rollouts that mark nodes at the same time, at least one sees the other.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeState } from '@gardener-inplace/node-state';
import {
  decodeNode,
  hasSoftTaint,
  holdsSlot,
  noTaintOwner,
  poolAnnotation,
  poolNamedIn,
  readMarks,
  taintOwnerOf,
} from '@gardener-inplace/node-state/internal';
import { type SetAsideNodes, takesNoSlot } from '../../core/record/set-aside.js';
import { stuckMilliseconds } from '../../core/record/stall.js';
import { planTransition, type UpdateContext } from '../../core/steps/driver.js';
import { holdBlocker } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';

/** A node that has the marks of another rollout. Its phase and marks are that rollout's. */
export interface ForeignNode extends NodeState {
  readonly node: Node;
  /** The id of that rollout. */
  readonly owner: string;
}

/** What other rollouts do with the members of a pool. */
export interface OtherRollouts {
  /** By name. */
  readonly foreignNodes: ReadonlyMap<string, ForeignNode>;
  /** Those of `foreignNodes` that their rollout is updating, or is going to update. */
  readonly busyNodes: readonly ForeignNode[];
  /** Why the pool has to wait for its turn. Undefined if there are no `busyNodes`. */
  readonly blocker: Blocker | undefined;
}

/** A pool, as the steps below need it. */
interface SharingPool {
  readonly rollout: UpdateContext;
  /** The `id` of the snapshot. An InPlacePool has none. */
  readonly id: string | undefined;
  readonly others: OtherRollouts;
}

/**
 * Returns the node with its owner if it has the marks of another rollout.
 *
 * @param isOwnId whether marks with this id are the pool's to change
 */
export function readForeignNode(
  node: Node,
  isOwnId: (id: string) => boolean,
): ForeignNode | undefined {
  const owner = annotationsOf(node)[poolAnnotation];
  if (owner === undefined || isOwnId(owner)) return undefined;

  const state = decodeNode(node);
  return state.phase === 'Idle' ? undefined : { ...state, node, owner };
}

/** Decodes a node as a pool sees it that has no say in its update: in the phase `Idle`. */
export function decodeAsIdle(node: Node): NodeState {
  const { cordoned, attempt, lastUpdate } = readMarks(node);
  return { phase: 'Idle', marks: { ...readMarks({}), cordoned, attempt, lastUpdate } };
}

export function observeOtherRollouts(
  foreignNodes: ReadonlyMap<string, ForeignNode>,
  setAside: SetAsideNodes,
  now: string,
): OtherRollouts {
  const busyNodes = [...foreignNodes.values()].filter(
    (each) => !setAside.has(nameOf(each.node)) && isBusy(each, now),
  );
  const first = busyNodes.find(({ phase }) => holdsSlot(phase)) ?? busyNodes[0];
  return { foreignNodes, busyNodes, blocker: first && explainForeignNode(first, now) };
}

/** A rollout goes on without a node that has failed, is set aside or is held. */
function isBusy({ node, phase }: ForeignNode, now: string): boolean {
  if (holdsSlot(phase)) return phase !== 'Failed';

  const isSetAside = taintOwnerOf(node) === noTaintOwner && !hasSoftTaint(node);
  return !isSetAside && holdBlocker(node, now) === undefined;
}

/**
 * Returns the blocker of a wait for this node. An InPlacePool reports its own problems, and loses
 * its marks when it is deleted. But nothing shows whether a program still runs, so the wait for one
 * counts as planned only during an update that has begun recently.
 */
function explainForeignNode(foreign: ForeignNode, now: string): Blocker {
  const { node, phase, marks: nodeMarks, owner } = foreign;
  const name = nameOf(node);
  const pool = poolNamedIn(owner);
  const rollout = pool === undefined ? `the rollout ${owner}` : `the InPlacePool ${pool}`;

  if (!isBusy(foreign, now)) {
    const state = phase === 'Failed' ? 'has failed' : 'is held or set aside';
    const help = 'resolve that there, or set the node aside in this pool';
    return blocked('OTHER_POOL_FIRST', `${name} ${state} in ${rollout}`, { help });
  }

  const cause = `${rollout} came first, and has not finished with ${name}`;
  if (pool !== undefined) return blocked('OTHER_POOL_BUSY', cause);

  const isAtWork = Date.parse(now) - Date.parse(nodeMarks.claim?.since ?? '') < stuckMilliseconds;
  const help = `see what it waits for; if its program is gone for good, remove the annotation ${poolAnnotation} from its nodes`;
  return blocked(isAtWork ? 'OTHER_POOL_BUSY' : 'OTHER_POOL_FIRST', cause, { help });
}

/** Returns why another rollout keeps a member from starting. */
export function findTurnBlocker(
  { foreignNodes, blocker }: OtherRollouts,
  node: Node,
  now: string,
): Blocker | undefined {
  const foreign = foreignNodes.get(nameOf(node));
  if (foreign !== undefined) return blocker ?? explainForeignNode(foreign, now);

  // A user's selection is never withdrawn, so it must not wait for a rollout that waits for it.
  return blocker !== undefined && !readMarks(node).selected ? blocker : undefined;
}

/** Drops the decisions about foreign nodes, and those that make a candidate too early. */
export function respectOtherRollouts(
  pool: SharingPool,
  decisions: readonly Decision[],
): readonly Decision[] {
  const { foreignNodes, blocker } = pool.others;
  if (foreignNodes.size === 0 && pool.rollout.setAside.size === 0) return decisions;

  return decisions.filter(({ kind, subject }) => {
    const name = subject.slice('Node/'.length);
    if (foreignNodes.has(name)) return false;
    return kind !== 'candidate' || (blocker === undefined && !isLeftToOthers(pool, name));
  });
}

/** A program may end without a node that it has set aside, so it keeps no marks on that node. */
const isLeftToOthers = ({ id, rollout }: SharingPool, name: string): boolean =>
  id !== undefined && takesNoSlot(rollout.setAside, name);

/**
 * Gives up candidates. If two rollouts both have some, and so wait for each other, the one whose id
 * sorts first gives up all, and marks them again when it is its turn.
 */
export function planYielding(pool: SharingPool): readonly Decision[] {
  const { rollout, others } = pool;
  const { id = '', nodes, slots, setAside } = rollout;
  const losesTie = others.busyNodes.some(({ owner }) => id < owner);
  if (!losesTie && setAside.size === 0) return [];

  return decideEach(nodes, (member) => {
    if (member.phase !== 'Candidate' || slots.has(member.name)) return undefined;
    if (!losesTie && !isLeftToOthers(pool, member.name)) return undefined;

    const release = planTransition(rollout, member, {
      kind: 'release',
      event: 'template-reverted',
    });
    const why = losesTie ? 'another rollout goes first' : 'the node is set aside';
    return release && { ...release, why };
  });
}

/** Writes the pool's id on its nodes that have marks without an owner, so that others see them. */
export function planAdoptions({ id, nodes }: UpdateContext): readonly Decision[] {
  if (id === undefined) return [];

  return decideEach(nodes, ({ name, node, phase }) => {
    if (phase === 'Idle' || poolAnnotation in annotationsOf(node)) return undefined;
    // With our id, another rollout's success would pass for ours.
    if (phase === 'Succeeded') return undefined;

    const write = annotateNode(node, { [poolAnnotation]: id });
    return decide('configure', `Node/${name}`, 'its marks have no owner', [write]);
  });
}

const stagingKeys = [marks.staging, marks.stagingRequest];

/** Hides the `prepare` of an InPlacePool, which another rollout would take for its own staging. */
export function withoutStagingOfPools(node: Node): Node {
  const existing = annotationsOf(node);
  const keys = stagingKeys.filter((key) => poolNamedIn(existing[key]) !== undefined);
  if (keys.length === 0) return node;

  const annotations = { ...existing };
  for (const key of keys) Reflect.deleteProperty(annotations, key);
  return { ...node, metadata: { ...node.metadata, annotations } };
}
