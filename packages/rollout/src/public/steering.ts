// Builds the writes with which a user selects one node, or retries its failed update.
import { marks, type Node, type Result } from '@gardener-inplace/api';
import { nearMisses, requireOptions, requireTimestamp } from '@gardener-inplace/api/internal';
import {
  type Leader,
  type NodeMarks,
  type ObjectInput,
  type PatchWrite,
  type Phase,
  type Transition,
  transitionFor,
} from '@gardener-inplace/node-state';
import { encodeEffects, nodePatch, requireNode } from '@gardener-inplace/node-state/internal';
import type { NodePatch } from '@gardener-inplace/node-state/marks';
import { strategyMistakes } from '../drivers/nodes/input.js';
import type { NodesOptions } from '../drivers/nodes/types.js';
import { holdOf } from '../node/hold.js';
import { readPoolNode } from '../node/pool-node.js';
import { nameOf } from '../objects/helpers.js';

interface SteeringOptions {
  /** The current time. */
  readonly now: string | Date;
  /** The strategy of the node's pool, which the Node does not show. Default: it may be manual. */
  readonly updateStrategy?: NodesOptions['updateStrategy'];
  /**
   * The node's phase in a report of its pool, which also knows of a timeout on its Machine.
   * Default: what the Node shows.
   */
  readonly phase?: Phase | undefined;
}

interface SelectOptions extends SteeringOptions {
  /**
   * If the node waits in several manual InPlacePools: the name of the one whose update is meant.
   * Default: none is named.
   */
  readonly pool?: string | undefined;
}

interface RetryOptions extends SteeringOptions {
  /** What the node is to be updated to. Default: the target of the update that has failed. */
  readonly target?: string | undefined;
  /**
   * Who drains the node. Default: our controller if there is a target, and otherwise Gardener's own
   * components.
   */
  readonly leader?: Leader | undefined;
}

/** The checked arguments that both functions have in common. */
interface SteeredNode {
  readonly node: Node;
  readonly nodeMarks: NodeMarks;
  readonly phase: Phase;
  /** Whether the node's pool is known to be automatic. */
  readonly isAuto: boolean;
  readonly now: string;
}

/**
 * Returns the write that selects a node of a manual pool, as `kubectl inplace select` does. The
 * value is undefined if the node is selected already, or being updated. The write conflicts if the
 * node has changed since it was read.
 *
 * @returns the error `NOT_MANUAL`, `FAILED`, `NO_CANDIDATE` or `HELD`
 * @example selectWrite(node, { now: new Date() })
 */
export function selectWrite(
  given: ObjectInput<Node>,
  options: SelectOptions,
): Result<PatchWrite | undefined> {
  const steered = readArguments('selectWrite', given, options);
  const { node, phase, isAuto, now } = steered;
  if (isAuto) return refuse(node, 'NOT_MANUAL', 'the pool selects its nodes automatically');
  if (phase === 'Failed') return refuse(node, 'FAILED', 'its update failed');
  if (phase === 'Idle' || isLeftToGardenlet(steered)) {
    return refuse(node, 'NO_CANDIDATE', 'the node is not a candidate');
  }
  if (!needsSelection(steered, options.pool)) return toWriteResult(node, undefined);

  // machine-controller-manager knows nothing of holds, and would drain the node.
  const hold = holdOf(node, now);
  if (hold !== undefined) {
    const remark = hold.reason ? `: ${hold.reason}` : '';
    return refuse(node, 'HELD', `the node is held${remark}`);
  }
  return toWriteResult(node, buildSelectPatch(steered, options.pool));
}

const isLeftToGardenlet = (steered: SteeredNode): boolean =>
  (steered.phase === 'Candidate' || steered.phase === 'Draining') && isGardenletNode(steered);

/** Returns whether the node still has to be selected, for `pool` if the user has named one. */
function needsSelection({ node, phase }: SteeredNode, pool: string | undefined): boolean {
  const { labels = {}, annotations = {} } = node.metadata ?? {};
  switch (phase) {
    case 'Candidate':
      return true;
    case 'Selected':
      return pool !== undefined && annotations[marks.selectedFor] !== pool;
    case 'Draining':
      // A conductor drains a node before it selects it.
      return labels[marks.selected] === undefined;
    default:
      return false;
  }
}

function buildSelectPatch(
  { node, nodeMarks, now }: SteeredNode,
  pool: string | undefined,
): NodePatch | undefined {
  if (pool === undefined) {
    const context = { vocabulary: 'shipped', now, owner: '' } as const;
    return encodeEffects(node, nodeMarks, ['add selected'], context);
  }

  const metadata = {
    resourceVersion: node.metadata?.resourceVersion,
    labels: { [marks.selected]: 'true' },
    annotations: { [marks.selectedFor]: pool },
  };
  return { subresource: undefined, body: { metadata } };
}

/**
 * Returns the write that retries a failed update in any kind of pool, as `kubectl inplace retry`
 * does. Under our controller the write renews the claim, so that a late result of the failed
 * attempt is ignored. The write conflicts if the node has changed since it was read.
 *
 * @returns the error `NOT_FAILED`. The value is undefined if nothing changes.
 * @example retryWrite(node, { now: new Date() })
 */
export function retryWrite(
  given: ObjectInput<Node>,
  options: RetryOptions,
): Result<PatchWrite | undefined> {
  const steered = readArguments('retryWrite', given, options);
  const { node, nodeMarks, phase } = steered;
  const target = chooseRetryTarget(nodeMarks, options);

  // With a target, we renew the claim. Without one, Gardener is asked to drain the node again.
  const event = target === undefined ? 'drain-requested' : 'retry-requested';
  const transition = transitionFor(phase, event, 'user');
  if (transition === undefined) {
    return refuse(node, 'NOT_FAILED', `its update did not fail: it is ${phase}`);
  }

  const patch = buildRetryPatch(steered, transition, target);
  const needsDrainRequest = patch !== undefined && isGardenletNode(steered);
  return toWriteResult(node, needsDrainRequest ? withDrainRequest(patch, steered) : patch);
}

/** Returns the target of the new claim, or undefined if Gardener's components drain the node. */
function chooseRetryTarget(
  { claim }: NodeMarks,
  { target, leader }: RetryOptions,
): string | undefined {
  if (target === '' || typeof (target ?? '') !== 'string') {
    throw new TypeError('retryWrite: "target" must be a non-empty string');
  }
  return leader === 'machine-controller-manager' ? undefined : (target ?? claim?.target);
}

function buildRetryPatch(
  { node, nodeMarks, isAuto, now }: SteeredNode,
  transition: Transition,
  target: string | undefined,
): NodePatch | undefined {
  const isDrainedByGardener = target === undefined;
  // machine-controller-manager drains only a selected node, and the label may have been removed
  // since the failure.
  const mustSelect = isDrainedByGardener && nodeMarks.candidate;
  const effects = mustSelect ? [...transition.then, 'add selected' as const] : transition.then;

  // The label `selected-for-update` stays, because it starts the drain. The exception is a node
  // that we have claimed in an automatic pool, since we drain that node without the label.
  const keepsSelection = isDrainedByGardener || !isAuto || nodeMarks.claim === undefined;

  return encodeEffects(node, nodeMarks, effects, {
    // This vocabulary resets the condition as well as the labels of GEP-0031.
    vocabulary: 'shipped',
    now,
    owner: '',
    ...(target !== undefined && { claim: { target, since: now } }),
    keepsSelection,
  });
}

/**
 * Adds the request for gardenlet to drain the node. gardenlet drains a node whose agent asks for
 * that, but assumes that a cordoned node is in progress already. It drains such a node only if the
 * node has a start time, and then tells the agent to begin.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate/reconciler.go
 */
function withDrainRequest(
  { subresource, body }: NodePatch,
  { nodeMarks, now }: SteeredNode,
): NodePatch {
  const { metadata } = body as Node;
  const annotations = {
    ...metadata?.annotations,
    [marks.gardenletNeedsDrain]: 'true',
    ...(nodeMarks.cordoned && { [marks.gardenletDrainStart]: now }),
  };
  return { subresource, body: { ...body, metadata: { ...metadata, annotations } } };
}

/**
 * Returns whether gardenlet updates the node. In a self-hosted Shoot, it updates the control plane
 * nodes that have no Machine, and uses neither candidates nor claims.
 */
function isGardenletNode({ node, nodeMarks }: SteeredNode): boolean {
  const hasLabel = (label: string): boolean => node.metadata?.labels?.[label] !== undefined;
  const isShootControlPlane = hasLabel(marks.pool) && hasLabel(marks.controlPlane);
  const isCandidateOrClaimed = nodeMarks.candidate || nodeMarks.claim !== undefined;
  return isShootControlPlane && !hasLabel(marks.nodeMachineName) && !isCandidateOrClaimed;
}

function readArguments(
  caller: string,
  given: ObjectInput<Node>,
  options: SteeringOptions,
): SteeredNode {
  requireOptions(caller, options, ['now']);
  const mistakes = [
    ...nearMisses(options, ['updateStrategy', 'phase', 'pool', 'target', 'leader'], 'option'),
    ...strategyMistakes(options.updateStrategy),
  ];
  if (mistakes.length > 0) throw new TypeError(`${caller}: ${mistakes[0]}`);

  const { node, name, phase, marks: nodeMarks } = readPoolNode(requireNode(given));
  if (name === '') throw new TypeError(`${caller}: the first argument must be a Node with a name`);

  return {
    node,
    nodeMarks,
    phase: options.phase ?? phase,
    isAuto: options.updateStrategy === 'AutoInPlaceUpdate',
    now: requireTimestamp(options.now, `${caller}: now`),
  };
}

const refuse = (node: Node, code: string, detail: string): Result<never> => ({
  ok: false,
  error: { code, value: nameOf(node), detail },
});

const toWriteResult = (
  node: Node,
  patch: NodePatch | undefined,
): Result<PatchWrite | undefined> => ({
  ok: true,
  value: patch && nodePatch(node, patch),
});
