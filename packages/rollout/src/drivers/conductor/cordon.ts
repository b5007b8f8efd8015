// Sets a conductor's cordon, and takes it back together with the marks of the drain and the node's
// exclusion from load balancers.
import { marks } from '@gardener-inplace/api';
import {
  drainNoteOf,
  exclusionRemoval,
  hasExclusionMarks,
} from '@gardener-inplace/node-state/internal';
import type { Drain } from '../../core/steps/drain.js';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { conductedSince } from '../../node/other-programs.js';
import type { ObservedNode } from './observe.js';
import type { ConductorWrite } from './types.js';
import { nodeWrite } from './writes.js';

/** The changes to a node's annotations, in which null removes a key. */
type AnnotationChanges = Readonly<Record<string, string | null>>;

const drainMarksRemoval: AnnotationChanges = { [marks.cordonOwner]: null, [marks.drain]: null };

/** Begins a drain: cordons the node, and notes who has done that and when. */
export function cordonWrite(observed: ObservedNode, owner: string, since: string): ConductorWrite {
  const annotations = { [marks.cordonOwner]: owner, [marks.drain]: JSON.stringify({ since }) };
  return nodeWrite('cordon', observed, { annotations }, { unschedulable: true });
}

/** Gives back a node whose drain has timed out, and notes the reason on the node. */
export function timedOutDrainWrite(
  observed: ObservedNode,
  { message, obstacle }: NonNullable<Drain['canceledDrain']>,
  now: string,
): ConductorWrite {
  const metadata = withExclusionRemoval(observed, {
    ...drainMarksRemoval,
    [marks.drainRefused]: `${now} ${message}`,
    ...(obstacle && { [marks.drain]: JSON.stringify({ obstacle }) }),
  });
  return nodeWrite('give-back', observed, metadata, { unschedulable: null });
}

/**
 * Takes back the conductor's cordon and its marks, unless the node has been handed over and its
 * update is still running.
 */
export function releaseWrites(observed: ObservedNode, owner: string): readonly ConductorWrite[] {
  if (isGardenerUpdating(observed)) return [];
  if (observed.marks.cordonOwner !== owner) return rejoinWrites(observed, owner);

  // The reason for an earlier timeout stays as long as the node needs its update.
  const annotations = observed.isCandidate
    ? drainMarksRemoval
    : { ...drainMarksRemoval, [marks.drainRefused]: null };
  const metadata = withExclusionRemoval(observed, annotations);

  const hasOurCordon = observed.marks.cordoned && !wasUncordonedByGardener(observed);
  if (!hasOurCordon) return [nodeWrite('note', observed, metadata)];
  return [nodeWrite('give-back', observed, metadata, { unschedulable: null })];
}

/** Whether the node is in an update, and that update is not in a conductor's drain. */
export const isGardenerUpdating = ({ step, node }: ObservedNode): boolean =>
  step !== undefined && conductedSince(node) === undefined;

/**
 * Whether machine-controller-manager has updated the node since we cordoned it. It uncordons the
 * nodes that it has updated, so a cordon after that is a user's. But if `last-update` differs
 * from the one in the drain note, our own controller has updated the node and left our cordon.
 */
function wasUncordonedByGardener(observed: ObservedNode): boolean {
  const { since = '', handedOver } = drainNoteOf(observed.node);

  // We have not selected the node, but someone else may have: look for a success since our cordon.
  if (!handedOver) return Date.parse(observed.succeededAt ?? '') > Date.parse(since);

  // `handedOver` has the values that these two marks had when we selected the node.
  const hasNewUpdateCondition = handedOver.reasonSince !== observed.marks.reasonSince;
  const wasUpdatedByOurController = handedOver.lastUpdate !== observed.marks.lastUpdate;
  return hasNewUpdateCondition && !wasUpdatedByOurController;
}

/**
 * Returns a node to its load balancers. machine-controller-manager does not know our exclusion. So
 * a conductor that exits has to end it, or the node would come back without traffic.
 */
export function rejoinWrites(observed: ObservedNode, owner: string): readonly ConductorWrite[] {
  const isOurDrain = observed.marks.cordonOwner === owner;
  const isDue = isOurDrain ? hasExclusionMarks(observed.node) : isExclusionLeftOver(observed.node);
  return isDue ? [nodeWrite('note', observed, withExclusionRemoval(observed, {}))] : [];
}

/** Returns the metadata of a patch that makes these changes, and ends our exclusion of the node. */
function withExclusionRemoval({ node }: ObservedNode, annotations: AnnotationChanges): object {
  const removal = exclusionRemoval(node);
  return { ...removal, annotations: { ...removal.annotations, ...annotations } };
}
