// Sets and removes the taint that closes a node to new pods while its jobs finish. The taint names
// the pool's Lease as its owner, so every conductor of the pool recognizes it, even on a node that
// has left the pool.
import type { Node } from '@gardener-inplace/api';
import { listClosedNodes } from '../../core/gates/closing.js';
import type { Starts } from '../../core/outcome.js';
import { closingPatch, openingPatch } from '../../node/closed.js';
import { nameOf } from '../../objects/helpers.js';
import type { ObservedNode } from './observe.js';
import type { ConductorWrite } from './types.js';
import type { ConductorView } from './view.js';
import { nodePatchWrite } from './writes.js';

interface ClosingWrites {
  readonly open: readonly ConductorWrite[];
  readonly close: readonly ConductorWrite[];
}

/** Returns the writes that close the nodes which the gates have chosen, and open all others. */
export function planClosingWrites(view: ConductorView, starts: Starts, now: string): ClosingWrites {
  // If the record cannot be read, a newer conductor may be at work.
  if (!view.stored.ok) return { open: [], close: [] };

  const closedNames = listClosedNodes(starts.progress, now);
  const shouldBeClosed = (node: Node): boolean => closedNames.includes(nameOf(node));

  // A node that starts keeps its taint until it is cordoned, or a new job could land on it.
  const nodes = view.nodes
    .filter((observed) => !awaitsCordon(observed, starts))
    .map(({ node }) => node);
  const toOpen = [...nodes.filter((node) => !shouldBeClosed(node)), ...view.otherNodes];
  const toClose = nodes.filter(shouldBeClosed);
  return {
    open: toOpen.flatMap((node) => openWrites(node, view.owner)),
    close: toClose.flatMap((node) => closeWrites(node, view.owner)),
  };
}

/** Whether the node starts with this plan, or has been selected and is not cordoned yet. */
function awaitsCordon({ name, step, node }: ObservedNode, { start }: Starts): boolean {
  if (start.includes(name)) return true;

  const isSelected = step === 'selected' || step === 'draining';
  return isSelected && node.spec?.unschedulable !== true;
}

/** Removes the taint if it is this owner's. */
export function openWrites(node: Node, owner: string): readonly ConductorWrite[] {
  const patch = openingPatch(node, owner);
  return patch === undefined ? [] : [nodePatchWrite('open', nameOf(node), patch)];
}

/** Sets the taint, unless the node has it already. */
function closeWrites(node: Node, owner: string): readonly ConductorWrite[] {
  const patch = closingPatch(node, owner);
  return patch === undefined ? [] : [nodePatchWrite('close', nameOf(node), patch)];
}
