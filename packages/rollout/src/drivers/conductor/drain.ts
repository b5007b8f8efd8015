// The conductor's own drain. A selection cannot be taken back and ends in force, so the label comes
// last: slot, cordon, evictions, label.
import { marks } from '@gardener-inplace/api';
import {
  type DrainNote,
  drainNoteOf,
  exclusionRemoval,
  hasExclusionMarks,
  hasLostExclusion,
} from '@gardener-inplace/node-state/internal';
import { drainedNodeBlocker, suspectedFailureBlocker } from '../../core/steps/drained-node.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { buildDrainedCheck, buildDrainWrites } from '../../drain/writes.js';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { conductedSince } from '../../node/other-programs.js';
import { minute } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import { quorumBlocker } from '../../core/gates/control-plane.js';
import { userRequestGate } from '../../core/gates/gates.js';
import { whyCanceled } from '../../core/steps/cancel-drain.js';
import { planDrainStep } from '../../core/steps/drain.js';
import { planExclusionAfterDrain } from '../../core/steps/load-balancers.js';
import type { ConductedNode, ConductorRollout } from './driver.js';
import type { ObservedNode } from './observe.js';
import type { ConductorWrite, DrainingWrite } from './types.js';
import type { ConductorView } from './view.js';
import { nodeWrite } from './writes.js';

export const cordonWrite = (
  observedNode: ObservedNode,
  owner: string,
  since: string,
): ConductorWrite =>
  nodeWrite(
    'cordon',
    observedNode,
    { annotations: { [marks.cordonOwner]: owner, [marks.drain]: JSON.stringify({ since }) } },
    { unschedulable: true },
  );

const unmarked = { [marks.cordonOwner]: null, [marks.drain]: null };

/** Removes our exclusion from load balancers, and changes these annotations. */
function rejoining(
  { node }: ObservedNode,
  changes: Readonly<Record<string, string | null>> = {},
): object {
  const removal = exclusionRemoval(node);
  return { ...removal, annotations: { ...removal.annotations, ...changes } };
}

/**
 * machine-controller-manager does not know the exclusion. So a conductor that stops ends it, or the
 * node would come back without traffic.
 */
export function rejoinWrites(observedNode: ObservedNode, owner: string): readonly ConductorWrite[] {
  const isDue =
    observedNode.marks.cordonOwner === owner
      ? hasExclusionMarks(observedNode.node)
      : isExclusionLeftOver(observedNode.node);
  return isDue ? [nodeWrite('note', observedNode, rejoining(observedNode))] : [];
}

/**
 * Takes back the conductor's cordon and its marks, unless the node has been handed over and its
 * update is still running.
 */
export function releaseWrites(
  observedNode: ObservedNode,
  owner: string,
): readonly ConductorWrite[] {
  const { node, step, isCandidate, marks: nodeMarks } = observedNode;
  if (step !== undefined && conductedSince(node) === undefined) return [];
  if (nodeMarks.cordonOwner !== owner) return rejoinWrites(observedNode, owner);
  const { since = '', handedOver } = drainNoteOf(node);
  // machine-controller-manager uncordons what it has updated, so a cordon after that is a user's.
  // Our earlier controllers do not.
  const wasUncordoned = handedOver
    ? handedOver.reasonSince !== nodeMarks.reasonSince &&
      handedOver.lastUpdate === nodeMarks.lastUpdate
    : Date.parse(observedNode.succeededAt ?? '') > Date.parse(since);
  const isOurs = nodeMarks.cordoned && !wasUncordoned;
  const metadata = rejoining(
    observedNode,
    isCandidate ? unmarked : { ...unmarked, [marks.drainRefused]: null },
  );
  return [
    isOurs
      ? nodeWrite('give-back', observedNode, metadata, { unschedulable: null })
      : nodeWrite('note', observedNode, metadata),
  ];
}

const having = (purpose: 'note' | 'drain', writes: readonly Write[]) =>
  writes.map((write) => ({ ...write, purpose }) as DrainingWrite);

/** The next writes for a node of the pool that does not start with this plan. */
export function drainStep(
  view: ConductorView,
  rollout: ConductorRollout,
  member: ConductedNode,
): readonly DrainingWrite[] {
  const { name, node, marks: nodeMarks } = member;
  const { now, cluster, disruptions } = rollout;
  const since = conductedSince(node);
  if (
    nodeMarks.cordonOwner === undefined &&
    !member.isCandidate &&
    node.metadata?.annotations?.[marks.drainRefused] !== undefined
  ) {
    return [
      nodeWrite('note', member, {
        annotations: { [marks.drain]: null, [marks.drainRefused]: null },
      }),
    ];
  }
  if (hasLostExclusion(node)) {
    return [nodeWrite('note', member, { annotations: { [marks.excludedByUs]: null } })];
  }
  const isHandedOver =
    member.step !== undefined && since === undefined && nodeMarks.cordonOwner === view.owner;
  if (isHandedOver && cluster.evictions !== undefined) {
    return having('note', planExclusionAfterDrain(rollout, member));
  }
  // After a change of the pool, the node has to pass the gates again: it may have to wait for a new
  // canary.
  const isUnwanted =
    since === undefined ||
    userRequestGate(node, rollout) !== undefined ||
    view.started.get(name)?.isSuperseded === true;
  if (
    isUnwanted ||
    nodeMarks.cordonOwner !== view.owner ||
    whyCanceled(rollout, member) !== undefined
  ) {
    return releaseWrites(member, view.owner);
  }

  const { plan, canceledDrain, stuck, refusal, hasProtectedPod, deadline, before, after } =
    planDrainStep(rollout, member)!;
  if (cluster.evictions === undefined) {
    // A conductor that may evict could be at work. If a pod is protected, only the end of that
    // drain shows that none is.
    const isProtected =
      stuck.some(({ eviction }) => eviction) ||
      (refusal !== undefined && refusal.outcome !== 'forbidden');
    const end = isProtected
      ? Date.parse(drainNoteOf(node).at ?? since) + rollout.policy.drainTimeoutMilliseconds
      : Date.parse(since);
    return Date.parse(now) < end + minute ? [] : releaseWrites(member, view.owner);
  }
  if (plan.isUnreachable && Date.parse(now) > deadline) return releaseWrites(member, view.owner);
  if (canceledDrain !== undefined) {
    const { message, obstacle } = canceledDrain;
    const annotations = {
      ...unmarked,
      [marks.drainRefused]: `${now} ${message}`,
      ...(obstacle && { [marks.drain]: JSON.stringify({ obstacle }) }),
    };
    return [
      nodeWrite('give-back', member, rejoining(member, annotations), { unschedulable: null }),
    ];
  }
  // A conductor may not delete pods, so it leaves force to machine-controller-manager, which spares
  // none.
  const isForced =
    !hasProtectedPod &&
    plan.end.length + plan.remove.length > 0 &&
    suspectedFailureBlocker(rollout, member) === undefined;
  if (
    !(plan.isDrained ? drainedNodeBlocker(rollout, member) === undefined : isForced) ||
    member.isBeingRemoved ||
    quorumBlocker(rollout, member) !== undefined
  ) {
    const { writes } = buildDrainWrites({ ...plan, end: [], remove: [] }, now);
    return [...having('note', before), ...having('drain', writes), ...having('note', after)];
  }
  const note: DrainNote = {
    handedOver: { reasonSince: nodeMarks.reasonSince, lastUpdate: nodeMarks.lastUpdate },
  };
  const pods = rollout.podsOn(name);
  const { podSelector } = disruptions.facts;
  const check = buildDrainedCheck(
    name,
    since,
    selectedPods(pods, podSelector).length < pods.length ? podSelector : undefined,
  );
  const annotations = { [marks.drain]: JSON.stringify(note), [marks.drainRefused]: null };
  return [
    ...having('drain', isForced ? [] : check),
    nodeWrite('select', member, { labels: { [marks.selected]: 'true' }, annotations }),
  ];
}
