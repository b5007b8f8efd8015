// What a user decides about one node: to select it, or to retry its update.
import {
  marks,
  nearMisses,
  type Node,
  requireOptions,
  requireTimestamp,
  type Result,
} from '@gardener-inplace/api';
import {
  type Leader,
  type NodeMarks,
  type ObjectInput,
  type PatchWrite,
  type Phase,
  transitionFor,
} from '@gardener-inplace/node-state';
import { encodeEffects, nodePatch, readableNode } from '@gardener-inplace/node-state/internal';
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

function readArguments(caller: string, given: ObjectInput<Node>, options: SteeringOptions) {
  requireOptions(caller, options, ['now']);
  const [mistake] = [
    ...nearMisses(options, ['updateStrategy', 'phase', 'pool', 'target', 'leader'], 'option'),
    ...strategyMistakes(options.updateStrategy),
  ];
  if (mistake !== undefined) throw new TypeError(`${caller}: ${mistake}`);
  const { node, name, phase, marks: nodeMarks } = readPoolNode(readableNode(given));
  if (name === '') throw new TypeError(`${caller}: the first argument must be a Node with a name`);
  const isAuto = options.updateStrategy === 'AutoInPlaceUpdate';
  return {
    node,
    nodeMarks,
    isAuto,
    phase: options.phase ?? phase,
    now: requireTimestamp(options.now, `${caller}: now`),
  };
}

const refusal = (node: Node, code: string, detail: string): Result<never> => ({
  ok: false,
  error: { code, value: nameOf(node), detail },
});

const toWriteResult = (node: Node, patch?: NodePatch): Result<PatchWrite | undefined> => ({
  ok: true,
  value: patch && nodePatch(node, patch),
});

/**
 * The write that selects a node of a manual pool, as `kubectl inplace select` does. The value is
 * undefined if the node is selected already, or being updated. The write conflicts if the node has
 * changed since it was read.
 *
 * @returns the error `NOT_MANUAL`, `FAILED`, `NO_CANDIDATE` or `HELD`
 * @example selectWrite(node, { now: new Date() })
 */
export function selectWrite(
  given: ObjectInput<Node>,
  options: SelectOptions,
): Result<PatchWrite | undefined> {
  const { node, nodeMarks, isAuto, phase, now } = readArguments('selectWrite', given, options);
  const { pool } = options;
  if (isAuto) return refusal(node, 'NOT_MANUAL', 'the pool selects its nodes automatically');
  if (phase === 'Failed') return refusal(node, 'FAILED', 'its update failed');
  const isLeftToGardenlet =
    (phase === 'Candidate' || phase === 'Draining') && isGardenlets(node, nodeMarks);
  if (phase === 'Idle' || isLeftToGardenlet) {
    return refusal(node, 'NO_CANDIDATE', 'the node is not a candidate');
  }
  const { labels = {}, annotations = {}, resourceVersion } = node.metadata ?? {};
  const isRedirected =
    pool !== undefined && phase === 'Selected' && annotations[marks.selectedFor] !== pool;
  // A conductor drains a node before it selects it.
  const isWaiting =
    phase === 'Candidate' || (phase === 'Draining' && labels[marks.selected] === undefined);
  if (!isRedirected && !isWaiting) return toWriteResult(node);
  // machine-controller-manager knows nothing of holds, and would drain the node.
  const hold = holdOf(node, now);
  if (hold !== undefined) {
    return refusal(node, 'HELD', `the node is held${hold.reason ? `: ${hold.reason}` : ''}`);
  }
  if (pool === undefined) {
    return toWriteResult(
      node,
      encodeEffects(node, nodeMarks, ['add selected'], { vocabulary: 'shipped', now, owner: '' }),
    );
  }
  const metadata = {
    resourceVersion,
    labels: { [marks.selected]: 'true' },
    annotations: { [marks.selectedFor]: pool },
  };
  return toWriteResult(node, { subresource: undefined, body: { metadata } });
}

/**
 * The write that retries a failed update in any kind of pool, as `kubectl inplace retry` does.
 * Under our controller it renews the claim, so that a late result of the failed attempt is ignored.
 * The write conflicts if the node has changed since it was read.
 *
 * @returns the error `NOT_FAILED`. The value is undefined if nothing changes.
 * @example retryWrite(node, { now: new Date() })
 */
export function retryWrite(
  given: ObjectInput<Node>,
  options: RetryOptions,
): Result<PatchWrite | undefined> {
  const { node, nodeMarks, isAuto, phase, now } = readArguments('retryWrite', given, options);
  if (options.target === '' || typeof (options.target ?? '') !== 'string') {
    throw new TypeError('retryWrite: "target" must be a non-empty string');
  }
  const target =
    options.leader === 'machine-controller-manager'
      ? undefined
      : (options.target ?? nodeMarks.claim?.target);
  const isManaged = target === undefined;
  const row = transitionFor(phase, isManaged ? 'drain-requested' : 'retry-requested', 'user');
  if (row === undefined) {
    return refusal(node, 'NOT_FAILED', `its update did not fail: it is ${phase}`);
  }
  // machine-controller-manager drains only a selected node, and the label may have been removed
  // since the failure.
  const patch = encodeEffects(
    node,
    nodeMarks,
    isManaged && nodeMarks.candidate ? [...row.then, 'add selected'] : row.then,
    {
      // This vocabulary resets the condition as well as the labels of GEP-0031.
      vocabulary: 'shipped',
      now,
      owner: '',
      ...(target !== undefined && { claim: { target, since: now } }),
      keepsSelection: isManaged || !isAuto || nodeMarks.claim === undefined,
    },
  );
  return toWriteResult(
    node,
    patch && isGardenlets(node, nodeMarks) ? withDrainRequest(patch, nodeMarks, now) : patch,
  );
}

/**
 * In a self-hosted Shoot, gardenlet updates the control plane nodes that have no Machine. It uses
 * neither candidates nor claims.
 */
function isGardenlets({ metadata }: Node, { candidate, claim }: NodeMarks): boolean {
  const has = (label: string): boolean => metadata?.labels?.[label] !== undefined;
  return (
    has(marks.pool) &&
    has(marks.controlPlane) &&
    !has(marks.nodeMachineName) &&
    !candidate &&
    claim === undefined
  );
}

/**
 * gardenlet drains a node whose agent asks for it, but takes one that is cordoned already for one
 * in progress. It drains that only if the node has a start time, and then tells the agent to begin.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate/reconciler.go
 */
function withDrainRequest(
  { subresource, body }: NodePatch,
  { cordoned }: NodeMarks,
  now: string,
): NodePatch {
  const { metadata } = body as Node;
  const annotations = {
    ...metadata?.annotations,
    [marks.gardenletNeedsDrain]: 'true',
    ...(cordoned && { [marks.gardenletDrainStart]: now }),
  };
  return { subresource, body: { ...body, metadata: { ...metadata, annotations } } };
}
