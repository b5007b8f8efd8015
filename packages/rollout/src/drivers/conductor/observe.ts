// Reads what a Node shows about its update. A conductor sees no Machines, so it knows no more than
// this and its own record.
import type { Node } from '@gardener-inplace/api';
import type { Phase } from '@gardener-inplace/node-state';
import { type AwayReason, readPoolNode } from '../../node/pool-node.js';
import { describeNodeOutage, whyBeingRemoved } from '../../node/taints.js';
import { isTerminating } from '../../objects/helpers.js';
import type { NodeFacts } from '../../core/node.js';

/** What a node's own labels, conditions and taints say about its update. */
export interface ObservedNode extends NodeFacts {
  readonly zone: string | undefined;
  /** The node has the candidate label, so it needs the update. */
  readonly isCandidate: boolean;
  /**
   * The node is labelled as selected without being a candidate. It would be drained as soon as the
   * next rollout begins.
   */
  readonly hasStraySelection: boolean;
  /** The step of a running update. Undefined if none is running. */
  readonly step: 'selected' | 'draining' | 'updating' | undefined;
  /** When a running update last entered a step. A retry renews it. */
  readonly stepSince: string | undefined;
  /** Why the update has failed, if the node reports that. */
  readonly failure: string | undefined;
  /** Why the node takes no pods, apart from a running update. */
  readonly outOfService: string | undefined;
  /**
   * Identifies the last success. The condition stays for ever, so only a change of this value shows
   * a new one.
   */
  readonly success: string | undefined;
  /** When the node's update condition reported that success, if it still does. */
  readonly succeededAt: string | undefined;
  /** An autoscaler or machine-controller-manager is removing the node. */
  readonly isBeingRemoved: boolean;
}

const stepByPhase: Readonly<Record<Phase, ObservedNode['step']>> = {
  Idle: undefined,
  Candidate: undefined,
  Selected: 'selected',
  Draining: 'draining',
  Ready: 'updating',
  Updating: 'updating',
  Succeeded: 'updating',
  Failed: 'updating',
};

/** The reasons for which a node is unavailable that have nothing to do with an update. */
const outages: ReadonlySet<AwayReason | undefined> = new Set(['not-ready', 'cordoned', 'starting']);

/** A success is stored in the Lease, and a kubelet can write an annotation of any length. */
const maxSuccessLength = 200;

/** Reads the state of a node's update from the node alone. */
export function observeNode(node: Node): ObservedNode {
  const { name, zone, phase, away, isFailed, hasStraySelection, marks, isReady } =
    readPoolNode(node);
  const succeededAt = marks.reason === 'UpdateSuccessful' ? marks.reasonSince : undefined;
  const isOutOfService = isTerminating(node) || outages.has(away);

  return {
    node,
    name,
    marks,
    phase,
    selection: 'handed-over',

    // Only the Shoot and its Machines show these facts.
    target: undefined,
    isOverdue: false,
    isPaused: false,
    isLeaving: false,
    isBeingDeleted: false,
    settings: {},

    isUpdated: phase === 'Idle',
    isReady,
    isAvailable: away === undefined,
    // `isWorking` also depends on the slots in the record, so `conducted-nodes.ts` replaces this.
    isWorking: away === undefined,
    zone: zone || undefined,
    isCandidate: marks.candidate,
    hasStraySelection,
    step: stepByPhase[phase],
    stepSince: marks.claim?.since ?? (succeededAt === undefined ? marks.reasonSince : undefined),
    failure: isFailed ? marks.failureMessage || 'the node agent reported a failure' : undefined,
    outOfService: isOutOfService ? describeNodeOutage(node) : undefined,
    success: (succeededAt ?? marks.lastUpdate)?.slice(0, maxSuccessLength),
    succeededAt,
    isBeingRemoved: whyBeingRemoved(node) !== undefined,
  };
}

/** Whether the node counts against the limit, with or without a slot. */
export const isUnavailable = ({ step, outOfService, hasStraySelection }: ObservedNode): boolean =>
  step !== undefined || outOfService !== undefined || hasStraySelection;

/** Whether the node needs an update that has not started. */
export const isWaiting = ({ isCandidate, step }: ObservedNode): boolean =>
  isCandidate && step === undefined;

/** Whether the node is in the pool with this UID. A Node that registers again has another one. */
export const isSameNode = (observed: ObservedNode | undefined, uid: string | undefined): boolean =>
  observed !== undefined && observed.node.metadata?.uid === uid;
