// Turns the effects of a transition into a patch of the Node. An effect is one named change, such
// as `cordon`. The table `writers` says which marks and taints each effect writes.
import { type Condition, marks, type Node } from '@gardener-inplace/api';
import type { InPlaceReason } from '@gardener-inplace/api/internal';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { inPlaceConditionFor } from './condition.js';
import { conductorPrefix, drainNoteOf, type Obstacle } from './drain-note.js';
import { isCordonOfMachineController } from './gardener-components.js';
import { exclusionRemoval } from './load-balancers.js';
import { type Claim, claimId, hasRetryRequest, isLastUpdateFor, type NodeMarks } from './marks.js';
import { buildPatch, type Draft, type NodePatch } from './patch.js';
import {
  hasSoftTaint,
  hasTaintOfRollout,
  noTaintOwner,
  poolAnnotation,
  taintOwnerAnnotation,
  taintOwnerOf,
  taintsBefore,
  withoutSoftTaint,
  withSoftTaint,
} from './taints.js';
import type { Effect } from './transitions.js';

export const timeoutMessage = 'The update did not finish in time';

/** The values that `encodeEffects` writes. */
export interface EncodeContext {
  /** Which set of names to use for ready marks and results. */
  readonly vocabulary: 'gep' | 'shipped';
  /** The current time, in RFC 3339. */
  readonly now: string;
  /** Name under which cordons are owned, for example `gardener-inplace`. */
  readonly owner: string;
  /** The claim to write, or the one being finished. */
  readonly claim?: Claim;
  /** Text for `add failure` and `remember refusal`. */
  readonly message?: string;
  /**
   * Whether to keep the label `selected-for-update` when a node is drained again. Set it in manual
   * pools and under machine-controller-manager, where the label starts the drain. Default: false.
   */
  readonly keepsSelection?: boolean;
}

/** Adds the values that only the planner in `rollout` passes. */
interface WriterContext extends EncodeContext {
  /** The pool to name in the annotation `candidate-of`. */
  readonly pool?: string | undefined;
  /** What kept a pod on the node, for `remember refusal`. */
  readonly obstacle?: Obstacle | undefined;
  /** Whether the caller is the planner, which writes `last-update` for canceled updates too. */
  readonly isPlanned?: boolean;
}

/**
 * The effects that are not in the table of transitions, because they depend on more than the node's
 * phase. The soft taint is the `PreferNoSchedule` taint of nodes that wait for their update.
 */
export type ExtraEffect =
  | 'add soft taint'
  | 'suspend soft taint'
  | 'remove soft taint'
  | 'ask before reboot'
  | 'join queue'
  | 'rejoin load balancers'
  | 'disown exclusion'
  | 'forget attempt';

export type AnyEffect = Effect | ExtraEffect;

/**
 * Turns the effects of one transition into one patch, or returns undefined if the node already has
 * them. A patch that changes the condition goes to the status subresource, which cannot change the
 * spec. If both are due, the condition goes first and the next call adds the rest.
 *
 * @param nodeMarks the marks from before the transition. Pass the same ones to that next call.
 */
export function encodeEffects(
  node: Node,
  nodeMarks: NodeMarks,
  effects: readonly AnyEffect[],
  context: WriterContext,
): NodePatch | undefined {
  const draft: Draft = {
    labels: {},
    annotations: {},
    unschedulable: undefined,
    taints: undefined,
    condition: undefined,
  };
  const input: WriterInput = { node, nodeMarks, context };
  for (const effect of effects) writers[effect](draft, input);
  const patch = buildPatch(node, draft);

  // A status patch cannot uncordon the node or change its taints, so those changes need a second
  // patch. The first patch then removes only the ready mark (`close gate`) and keeps the other
  // marks. If the process crashes between the two, the node's phase still accepts the same event.
  const uncordonsOrChangesTaints = draft.unschedulable === false || draft.taints !== undefined;
  const needsSecondPatch = uncordonsOrChangesTaints && patch?.subresource === 'status';
  if (needsSecondPatch && effects.includes('close gate')) {
    return encodeEffects(node, nodeMarks, ['close gate'], context);
  }
  return patch;
}

interface WriterInput {
  readonly node: Node;
  readonly nodeMarks: NodeMarks;
  readonly context: WriterContext;
}

/** Adds the changes of one effect to the draft. It may overwrite those of an earlier effect. */
type Writer = (draft: Draft, input: WriterInput) => void;

/** In a draft, as in a merge patch, `null` removes a label or an annotation. */
const writers: Readonly<Record<AnyEffect, Writer>> = {
  // Candidates and their selection

  'add candidate': (draft) => {
    draft.labels[marks.candidate] = 'true';
  },

  'join queue': (draft, { context }) => {
    draft.annotations[marks.waitingSince] = context.now;
  },

  'add selected': (draft) => {
    draft.labels[marks.selected] = 'true';
  },

  'remove selected': (draft) => {
    draft.labels[marks.selected] = null;
    draft.annotations[marks.selectedFor] = null;
  },

  // The cluster autoscaler

  'protect from autoscaler': (draft, { node }) => {
    const annotations = annotationsOf(node);
    if (annotations[marks.autoscalerScaleDownDisabledByUs] !== undefined) return;

    draft.annotations[marks.autoscalerScaleDownDisabled] = 'true';
    draft.annotations[marks.autoscalerScaleDownDisabledByUs] = 'true';

    // `release autoscaler` restores the annotation's previous value after the update.
    const previous = annotations[marks.autoscalerScaleDownDisabled];
    if (previous !== undefined) draft.annotations[marks.autoscalerPrevious] = previous;
  },

  'release autoscaler': (draft, { node }) => {
    const annotations = annotationsOf(node);
    if (annotations[marks.autoscalerScaleDownDisabledByUs] === undefined) return;

    draft.annotations[marks.autoscalerScaleDownDisabled] =
      annotations[marks.autoscalerPrevious] ?? null;
    draft.annotations[marks.autoscalerScaleDownDisabledByUs] = null;
    draft.annotations[marks.autoscalerPrevious] = null;
  },

  // The claim

  claim: (draft, { node, nodeMarks, context }) => {
    const { claim } = context;
    if (claim === undefined) return;

    const isFirstClaim = nodeMarks.claim === undefined;
    if (isFirstClaim) draft.annotations[marks.taintsBefore] = taintsBefore(node);

    const isNewTarget = claim.target !== nodeMarks.claim?.target;
    if (isNewTarget) draft.annotations[marks.rejectedResults] = null;

    draft.annotations[marks.target] = claim.target;
    draft.annotations[marks.selectedSince] = claim.since;
  },

  'drop claim': (draft) => {
    draft.annotations[marks.target] = null;
    draft.annotations[marks.selectedSince] = null;
    draft.annotations[marks.readyFor] = null;
    draft.annotations[marks.readySince] = null;
    draft.annotations[marks.rejectedResults] = null;
    draft.annotations[marks.taintsBefore] = null;
    draft.annotations[marks.drain] = null;
    draft.annotations[marks.reboot] = null;
  },

  // The cordon and the load balancers

  cordon: (draft, { node, nodeMarks, context }) => {
    if (mustKeepCordonOwner(node, nodeMarks)) return;

    draft.unschedulable = true;
    draft.annotations[marks.cordonOwner] = context.owner;
  },

  uncordon: (draft, input) => {
    writers['rejoin load balancers'](draft, input);

    const { nodeMarks, context } = input;
    const mayUncordon =
      nodeMarks.cordonOwner === context.owner || isCordonOfMachineController(nodeMarks);
    if (!mayUncordon) return;

    draft.unschedulable = false;
    draft.annotations[marks.cordonOwner] = null;
  },

  'rejoin load balancers': (draft, { node }) => {
    const { labels, annotations } = exclusionRemoval(node);
    Object.assign(draft.labels, labels);
    Object.assign(draft.annotations, annotations);
  },

  // Removes the note that we excluded the node from load balancers, and leaves the label alone.
  'disown exclusion': (draft) => {
    draft.annotations[marks.excludedByUs] = null;
  },

  // The ready mark

  'add ready': (draft, { nodeMarks, context }) => {
    const { claim } = nodeMarks;
    if (claim !== undefined) {
      draft.annotations[marks.readyFor] = claimId(claim);
      // If `last-update` still named this target from an earlier claim, the agent's new attempt
      // would be taken for that of a finished update.
      if (context.isPlanned && isLastUpdateFor(nodeMarks, claim.target)) {
        draft.annotations[marks.lastUpdate] = null;
      }
    }
    draft.annotations[marks.readySince] = context.now;
    draft.annotations[marks.reboot] = null;

    if (context.vocabulary === 'gep') draft.labels[marks.readyForUpdate] = 'true';
    else draft.condition = conditionAt('ReadyForUpdate', context.now);
  },

  'ask before reboot': (draft) => {
    draft.annotations[marks.reboot] = 'ask';
  },

  // Removes the ready mark.
  'close gate': (draft, { node, nodeMarks, context }) => {
    removeReadyMetadata(draft);

    // A user's request to retry is stored in the condition. While the node shows the failure that
    // the request refers to, the condition is left alone. `start over` resets it.
    const isRetryRequested = hasRetryRequest(node);
    if (isRetryRequested && nodeMarks.results.includes('failed')) return;

    // An agent starts on the reason `ReadyForUpdate`, so the condition is replaced even if our own
    // vocabulary uses a label as the ready mark.
    if (nodeMarks.reason === 'ReadyForUpdate' || isRetryRequested) {
      draft.condition = conditionForResult(draft, nodeMarks, context.now);
    }
  },

  // Removes the ready mark and resets the condition, so that a new drain can begin.
  'start over': (draft, { node, nodeMarks, context }) => {
    removeReadyMetadata(draft);

    // A provider's machine controller drains every candidate that is labeled as selected. In an
    // automatic pool we drain the node ourselves, so the label is removed.
    if (!context.keepsSelection) draft.labels[marks.selected] = null;

    const { reason } = nodeMarks;
    if (reason === undefined) return;
    if (!idleReasons.has(reason) || hasRetryRequest(node)) {
      draft.condition = conditionAt('CandidateForUpdate', context.now);
    }
  },

  // The attempt and its result

  'add success': (draft, { context }) => {
    if (context.vocabulary === 'gep') {
      draft.labels[marks.updateSuccessful] = 'true';
    } else {
      draft.labels[marks.updateResult] = 'successful';
      draft.condition = conditionAt('UpdateSuccessful', context.now);
    }
  },

  'add failure': (draft, { context }) => {
    const { vocabulary, message = timeoutMessage } = context;
    if (vocabulary === 'gep') {
      draft.labels[marks.updateFailed] = 'true';
      draft.annotations[marks.updateFailureMessage] = message;
    } else {
      draft.labels[marks.updateResult] = 'failed';
      draft.annotations[marks.updateFailedReason] = message;
    }
  },

  'remove result': (draft) => {
    draft.labels[marks.updateResult] = null;
    draft.labels[marks.updateSuccessful] = null;
    draft.labels[marks.updateFailed] = null;
    draft.annotations[marks.updateFailedReason] = null;
    draft.annotations[marks.updateFailureMessage] = null;
    // If this annotation stayed, gardener-node-agent would treat the next update as failed and
    // would not start it.
    draft.annotations[marks.updatingOsVersion] = null;
  },

  'count rejection': (draft, { nodeMarks }) => {
    draft.annotations[marks.rejectedResults] = String(nodeMarks.rejectedResults + 1);
  },

  'forget attempt': (draft) => {
    draft.annotations[marks.attempt] = null;
  },

  // Taints

  'add soft taint': (draft, { node, context }) => {
    if (hasSoftTaint(node)) {
      // An existing taint keeps its owner. A taint without one is not ours, so it has to stay after
      // the update.
      draft.annotations[taintOwnerAnnotation] = taintOwnerOf(node) ?? noTaintOwner;
    } else {
      draft.taints = withSoftTaint(node);
      draft.annotations[taintOwnerAnnotation] = context.owner;
    }
    draft.annotations[poolAnnotation] = context.pool ?? null;
  },

  // Removes our taint from a candidate that the rollout skips. Unlike `remove soft taint`, it keeps
  // the annotation, by which the planner knows that it may set the taint again later.
  'suspend soft taint': (draft, { node, nodeMarks, context }) => {
    if (hasTaintOfRollout(node, nodeMarks)) draft.taints = withoutSoftTaint(node);
    draft.annotations[taintOwnerAnnotation] = noTaintOwner;
    draft.annotations[poolAnnotation] = context.pool ?? null;
  },

  'remove soft taint': (draft, { node, nodeMarks }) => {
    if (hasTaintOfRollout(node, nodeMarks)) draft.taints = withoutSoftTaint(node);
    draft.annotations[taintOwnerAnnotation] = null;
    draft.annotations[poolAnnotation] = null;
  },

  // Adds the taint that keeps pods off an updated node until its critical DaemonSets run. It goes
  // into the same patch as the uncordon, so that no pod is scheduled in between.
  taint: (draft, { node }) => {
    const existing = draft.taints ?? node.spec?.taints ?? [];
    if (existing.some(({ key }) => key === marks.criticalComponentsTaint)) return;

    draft.taints = [...existing, { key: marks.criticalComponentsTaint, effect: 'NoSchedule' }];
  },

  // The end of an update

  'clear marks': (draft, input) => {
    draft.labels[marks.candidate] = null;
    draft.annotations[marks.drainRefused] = null;
    draft.annotations[marks.waitingSince] = null;
    writers['remove selected'](draft, input);
    writers['drop claim'](draft, input);
    writers['remove result'](draft, input);
    removeReadyMetadata(draft);
    writers['remove soft taint'](draft, input);
  },

  'remember update': (draft, { nodeMarks }) => {
    const { claim } = nodeMarks;
    if (claim !== undefined) draft.annotations[marks.lastUpdate] = claimId(claim);
  },

  'remember refusal': (draft, { context }) => {
    const { now, obstacle, message = 'its pods could not leave in time' } = context;
    draft.annotations[marks.drainRefused] = `${now} ${message}`;
    draft.annotations[marks.drain] = obstacle === undefined ? null : JSON.stringify({ obstacle });
  },

  // This effect writes nothing. It belongs to the transitions whose marks another party writes,
  // such as a user who labels the node.
  'written by its actor': () => undefined,
};

/**
 * While the condition has one of these reasons, a provider's machine controller leaves the node
 * alone unless it is labeled as selected.
 */
const idleReasons: ReadonlySet<string> = new Set(['CandidateForUpdate', 'UpdateSuccessful']);

/** Removes the labels and annotations of the ready mark, but not its condition. */
function removeReadyMetadata(draft: Draft): void {
  draft.labels[marks.readyForUpdate] = null;
  draft.labels[marks.readyToUpdate] = null;
  draft.annotations[marks.readyFor] = null;
  draft.annotations[marks.readySince] = null;
}

/**
 * Whether the node has a cordon whose owner must not change. A cordon from before the update has to
 * outlast it. The exceptions are the cordons of a machine controller and of a conductor, which
 * belong to the update, so we become their owner.
 */
function mustKeepCordonOwner(node: Node, nodeMarks: NodeMarks): boolean {
  if (!nodeMarks.cordoned) return false;
  return !isCordonOfMachineController(nodeMarks) && !isCordonOfConductor(node, nodeMarks);
}

/**
 * Whether a conductor set the current cordon. Its name alone does not prove that: if the conductor
 * stops, the name stays on the node after machine-controller-manager has uncordoned it.
 */
function isCordonOfConductor(node: Node, nodeMarks: NodeMarks): boolean {
  if (!nodeMarks.cordonOwner?.startsWith(conductorPrefix)) return false;

  if (hasCurrentDrainNote(node, nodeMarks)) return true;

  // The cordon is also still the conductor's while a machine controller continues the update. The
  // check for such an update accepts only cordons without an owner, so the owner is left out.
  return isCordonOfMachineController({ ...nodeMarks, cordonOwner: undefined });
}

/** Whether the drain note shows that no other program has acted since the conductor's drain. */
function hasCurrentDrainNote(node: Node, nodeMarks: NodeMarks): boolean {
  const { since: drainStart, handedOver: marksAtSelection } = drainNoteOf(node);
  if (marksAtSelection === undefined) return drainStart !== undefined;

  // The conductor has selected the node, which hands it over to Gardener. Gardener changes the
  // condition when it begins, so an unchanged condition means that it has not begun.
  return marksAtSelection.reasonSince === nodeMarks.reasonSince;
}

/**
 * Chooses the condition that replaces `ReadyForUpdate`, by the result that the node has after this
 * patch. The reason is never `SelectedForUpdate`: a provider's machine controller drains every node
 * with that reason, whatever its labels (`inPlaceUpdate`, machine_util.go).
 */
function conditionForResult(
  { labels, annotations }: Draft,
  { results, failureMessage }: NodeMarks,
  now: string,
): Condition {
  const addsFailure =
    labels[marks.updateResult] === 'failed' || labels[marks.updateFailed] === 'true';
  if (addsFailure) {
    const message =
      annotations[marks.updateFailedReason] ?? annotations[marks.updateFailureMessage];
    return conditionAt('UpdateFailed', now, message ?? undefined);
  }

  const removesResult = labels[marks.updateResult] === null;
  if (removesResult) return conditionAt('CandidateForUpdate', now);

  if (results.includes('failed')) return conditionAt('UpdateFailed', now, failureMessage);
  if (results.includes('successful')) return conditionAt('UpdateSuccessful', now);
  return conditionAt('CandidateForUpdate', now);
}

function conditionAt(reason: InPlaceReason, now: string, detail?: string): Condition {
  return { ...inPlaceConditionFor(reason, detail), lastTransitionTime: now };
}
