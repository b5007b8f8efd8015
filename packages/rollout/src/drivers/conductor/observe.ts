import type { Node } from '@gardener-inplace/api';
import type { Phase } from '@gardener-inplace/node-state';
import { type AwayReason, readPoolNode } from '../../node/pool-node.js';
import { describeNodeOutage, whyBeingRemoved } from '../../node/taints.js';
import { isTerminating } from '../../objects/helpers.js';
import type { NodeFacts } from '../../core/node.js';

/** What a node's own labels, conditions and taints say about its update. */
export interface ObservedNode extends NodeFacts {
  readonly zone: string | undefined;
  readonly isCandidate: boolean;
  /**
   * Labelled as selected without being a candidate. It would be drained as soon as the next rollout
   * begins.
   */
  readonly hasStraySelection: boolean;
  /** The step of a running update. */
  readonly step: 'selected' | 'draining' | 'updating' | undefined;
  /** When a running update last entered a step. A retry renews it. */
  readonly stepSince: string | undefined;
  readonly failure: string | undefined;
  /** Why the node takes no pods, apart from a running update. */
  readonly outOfService: string | undefined;
  /**
   * Identifies the last success. The condition stays for ever, so only a change of this value shows
   * a new one.
   */
  readonly success: string | undefined;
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

const outages: ReadonlySet<AwayReason | undefined> = new Set(['not-ready', 'cordoned', 'starting']);

const longestSuccess = 200;

export function observeNode(node: Node): ObservedNode {
  const { name, zone, phase, away, isFailed, hasStraySelection, marks, isReady } =
    readPoolNode(node);
  const succeededAt = marks.reason === 'UpdateSuccessful' ? marks.reasonSince : undefined;
  return {
    node,
    name,
    marks,
    phase,
    selection: 'handed-over',
    // Only the Shoot and its machines show these.
    target: undefined,
    isOverdue: false,
    isPaused: false,
    isLeaving: false,
    isBeingDeleted: false,
    settings: {},
    isUpdated: phase === 'Idle',
    isReady,
    isAvailable: away === undefined,
    isWorking: away === undefined,
    zone: zone || undefined,
    isCandidate: marks.candidate,
    hasStraySelection,
    step: stepByPhase[phase],
    stepSince: marks.claim?.since ?? (succeededAt === undefined ? marks.reasonSince : undefined),
    failure: isFailed ? marks.failureMessage || 'the node agent reported a failure' : undefined,
    outOfService: isTerminating(node) || outages.has(away) ? describeNodeOutage(node) : undefined,
    // It goes into the Lease, and a kubelet can write an annotation of any length.
    success: (succeededAt ?? marks.lastUpdate)?.slice(0, longestSuccess),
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
