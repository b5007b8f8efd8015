import { type Condition, type InPlaceReason, marks, type Node } from '@gardener-inplace/api';
import { inPlaceConditionFor } from './condition.js';
import { isCordonOfMachineController } from './decode.js';
import { conductorPrefix, drainNoteOf, type Obstacle } from './drain-note.js';
import { exclusionRemoval } from './load-balancers.js';
import { type Claim, claimId, hasRetryRequest, type NodeMarks } from './marks.js';
import { type Draft, type NodePatch, buildPatch } from './patch.js';
import {
  hasSoftTaint,
  hasTaintOfRollout,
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
  readonly vocabulary: 'gep' | 'shipped';
  /** RFC 3339. */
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

/** Not in the table of transitions: these depend on more than the node's phase. */
export type TaintEffect =
  | 'add soft taint'
  | 'suspend soft taint'
  | 'remove soft taint'
  | 'ask before reboot'
  | 'join queue'
  | 'rejoin load balancers'
  | 'disown exclusion'
  | 'forget attempt';

interface WriterContext extends EncodeContext {
  /** Names the pool on its candidates. */
  readonly pool?: string | undefined;
  readonly obstacle?: Obstacle | undefined;
  /** The node is under a planner, whose `last-update` also names slots that were given back. */
  readonly isPlanned?: boolean;
}

/**
 * Turns the effects of one transition into one patch. Undefined if the node already has them. A
 * patch that changes the condition goes to the status subresource, which cannot change the spec. If
 * both are due, the condition goes first and the next call adds the rest.
 */
export function encodeEffects(
  node: Node,
  before: NodeMarks,
  effects: readonly (Effect | TaintEffect)[],
  context: WriterContext,
): NodePatch | undefined {
  const draft: Draft = {
    labels: {},
    annotations: {},
    unschedulable: undefined,
    taints: undefined,
    condition: undefined,
  };
  for (const effect of effects) writers[effect](draft, before, context, node);
  const patch = buildPatch(node, draft);
  const isReleased = draft.unschedulable === false || draft.taints !== undefined;
  // The other marks stay until the cordon can go with them. After a crash, the node is then still
  // in the phase that has this event.
  const closesGateFirst =
    patch?.subresource === 'status' && isReleased && effects.includes('close gate');
  return closesGateFirst ? encodeEffects(node, before, ['close gate'], context) : patch;
}

const resultLabels = [marks.updateResult, marks.updateSuccessful, marks.updateFailed];
/**
 * If the last of these stays, Gardener's agent treats the next update as failed and does not start
 * it.
 */
const resultTexts = [marks.updateFailedReason, marks.updateFailureMessage, marks.updatingOsVersion];

type Writer = (draft: Draft, nodeMarks: NodeMarks, context: WriterContext, node: Node) => void;

const writers: Readonly<Record<Effect | TaintEffect, Writer>> = {
  'add candidate': (draft) => {
    draft.labels[marks.candidate] = 'true';
  },
  'protect from autoscaler': (draft, _, __, node) => {
    const { annotations = {} } = node.metadata ?? {};
    if (annotations[marks.autoscalerScaleDownDisabledByUs] !== undefined) return;
    // Save the previous value, to restore it after the update.
    const previous = annotations[marks.autoscalerScaleDownDisabled];
    draft.annotations[marks.autoscalerScaleDownDisabled] = 'true';
    draft.annotations[marks.autoscalerScaleDownDisabledByUs] = 'true';
    if (previous !== undefined) draft.annotations[marks.autoscalerPrevious] = previous;
  },
  'release autoscaler': (draft, _, __, node) => {
    const { annotations = {} } = node.metadata ?? {};
    if (annotations[marks.autoscalerScaleDownDisabledByUs] === undefined) return;
    draft.annotations[marks.autoscalerScaleDownDisabled] =
      annotations[marks.autoscalerPrevious] ?? null;
    draft.annotations[marks.autoscalerScaleDownDisabledByUs] = null;
    draft.annotations[marks.autoscalerPrevious] = null;
  },
  'add selected': (draft) => {
    draft.labels[marks.selected] = 'true';
  },
  'remove selected': (draft) => {
    draft.labels[marks.selected] = null;
    draft.annotations[marks.selectedFor] = null;
  },
  claim: (draft, nodeMarks, { claim }, node) => {
    if (claim === undefined) return;
    if (nodeMarks.claim === undefined) draft.annotations[marks.taintsBefore] = taintsBefore(node);
    if (claim.target !== nodeMarks.claim?.target) draft.annotations[marks.rejectedResults] = null;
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
  'ask before reboot': (draft) => {
    draft.annotations[marks.reboot] = 'ask';
  },
  'join queue': (draft, _, { now }) => {
    draft.annotations[marks.waitingSince] = now;
  },
  'forget attempt': (draft) => {
    draft.annotations[marks.attempt] = null;
  },
  'count rejection': (draft, nodeMarks) => {
    draft.annotations[marks.rejectedResults] = String(nodeMarks.rejectedResults + 1);
  },
  cordon: (draft, nodeMarks, { owner }, node) => {
    // An existing cordon belongs to someone else, and stays after the update. A conductor hands its
    // own over with the node.
    if (
      nodeMarks.cordoned &&
      !isCordonOfMachineController(nodeMarks) &&
      !isCordonOfConductor(node, nodeMarks)
    ) {
      return;
    }
    draft.unschedulable = true;
    draft.annotations[marks.cordonOwner] = owner;
  },
  uncordon: (draft, nodeMarks, context, node) => {
    const { owner } = context;
    writers['rejoin load balancers'](draft, nodeMarks, context, node);
    if (nodeMarks.cordonOwner !== owner && !isCordonOfMachineController(nodeMarks)) return;
    draft.unschedulable = false;
    draft.annotations[marks.cordonOwner] = null;
  },
  'disown exclusion': (draft) => {
    draft.annotations[marks.excludedByUs] = null;
  },
  'rejoin load balancers': (draft, _, __, node) => {
    const { labels, annotations } = exclusionRemoval(node);
    Object.assign(draft.labels, labels);
    Object.assign(draft.annotations, annotations);
  },
  'add ready': (draft, nodeMarks, { vocabulary, now, isPlanned }) => {
    const { claim, lastUpdate = '' } = nodeMarks;
    if (claim !== undefined) draft.annotations[marks.readyFor] = claimId(claim);
    // An earlier slot for this target must not pass for the end of the attempt that is ordered now.
    if (isPlanned && claim !== undefined && lastUpdate.startsWith(`${claim.target}@`)) {
      draft.annotations[marks.lastUpdate] = null;
    }
    draft.annotations[marks.readySince] = now;
    draft.annotations[marks.reboot] = null;
    if (vocabulary === 'gep') draft.labels[marks.readyForUpdate] = 'true';
    else draft.condition = conditionAt('ReadyForUpdate', now);
  },
  'close gate': (draft, nodeMarks, { now }, node) => {
    draft.labels[marks.readyForUpdate] = null;
    draft.labels[marks.readyToUpdate] = null;
    draft.annotations[marks.readyFor] = null;
    draft.annotations[marks.readySince] = null;
    // A request to retry refers to the failure, so it stays until the node starts over.
    if (hasRetryRequest(node) && nodeMarks.results.includes('failed')) return;
    // Agents obey the condition, so it has to go in either vocabulary.
    if (nodeMarks.reason === 'ReadyForUpdate' || hasRetryRequest(node)) {
      draft.condition = conditionForResult(draft, nodeMarks, now);
    }
  },
  'start over': (draft, nodeMarks, { now, keepsSelection = false }, node) => {
    for (const label of [marks.readyForUpdate, marks.readyToUpdate]) draft.labels[label] = null;
    for (const annotation of [marks.readyFor, marks.readySince]) {
      draft.annotations[annotation] = null;
    }
    // With both labels and this condition, a machine controller would drain the node. In an
    // automatic pool we do that.
    if (!keepsSelection) draft.labels[marks.selected] = null;
    if (
      nodeMarks.reason !== undefined &&
      (!isWaiting.has(nodeMarks.reason) || hasRetryRequest(node))
    ) {
      draft.condition = conditionAt('CandidateForUpdate', now);
    }
  },
  'add success': (draft, _, { vocabulary, now }) => {
    if (vocabulary === 'gep') {
      draft.labels[marks.updateSuccessful] = 'true';
    } else {
      draft.labels[marks.updateResult] = 'successful';
      draft.condition = conditionAt('UpdateSuccessful', now);
    }
  },
  'remove result': (draft) => {
    for (const label of resultLabels) draft.labels[label] = null;
    for (const annotation of resultTexts) draft.annotations[annotation] = null;
  },
  'add failure': (draft, _, { vocabulary, message = timeoutMessage }) => {
    if (vocabulary === 'gep') {
      draft.labels[marks.updateFailed] = 'true';
      draft.annotations[marks.updateFailureMessage] = message;
    } else {
      draft.labels[marks.updateResult] = 'failed';
      draft.annotations[marks.updateFailedReason] = message;
    }
  },
  'clear marks': (draft, nodeMarks, context, node) => {
    draft.labels[marks.candidate] = null;
    draft.annotations[marks.drainRefused] = null;
    draft.annotations[marks.waitingSince] = null;
    for (const effect of ['remove selected', 'drop claim', 'remove result'] as const) {
      writers[effect](draft, nodeMarks, context, node);
    }
    draft.labels[marks.readyForUpdate] = null;
    draft.labels[marks.readyToUpdate] = null;
    writers['remove soft taint'](draft, nodeMarks, context, node);
  },
  'add soft taint': (draft, _, { owner, pool }, node) => {
    if (!hasSoftTaint(node)) draft.taints = withSoftTaint(node);
    // An existing taint belongs to someone else, and stays after the update.
    draft.annotations[taintOwnerAnnotation] = hasSoftTaint(node)
      ? (taintOwnerOf(node) ?? '')
      : owner;
    draft.annotations[poolAnnotation] = pool ?? null;
  },
  'suspend soft taint': (draft, nodeMarks, { pool }, node) => {
    if (hasTaintOfRollout(node, nodeMarks)) draft.taints = withoutSoftTaint(node);
    draft.annotations[taintOwnerAnnotation] = '';
    draft.annotations[poolAnnotation] = pool ?? null;
  },
  'remove soft taint': (draft, nodeMarks, _, node) => {
    if (hasTaintOfRollout(node, nodeMarks)) draft.taints = withoutSoftTaint(node);
    draft.annotations[taintOwnerAnnotation] = null;
    draft.annotations[poolAnnotation] = null;
  },
  // Goes into the same patch as the uncordon, so that no pod is scheduled in between. The taint is
  // never added twice.
  taint: (draft, _, __, node) => {
    const existing = draft.taints ?? node.spec?.taints ?? [];
    if (existing.some(({ key }) => key === marks.criticalComponentsTaint)) return;
    draft.taints = [...existing, { key: marks.criticalComponentsTaint, effect: 'NoSchedule' }];
  },
  'remember update': (draft, nodeMarks) => {
    if (nodeMarks.claim !== undefined) {
      draft.annotations[marks.lastUpdate] = claimId(nodeMarks.claim);
    }
  },
  'remember refusal': (
    draft,
    _,
    { now, obstacle, message = 'its pods could not leave in time' },
  ) => {
    draft.annotations[marks.drainRefused] = `${now} ${message}`;
    draft.annotations[marks.drain] = obstacle === undefined ? null : JSON.stringify({ obstacle });
  },
  'written by its actor': () => undefined,
};

/**
 * A conductor that stops leaves its name on a node that machine-controller-manager uncordons. A
 * later cordon is not its own.
 */
function isCordonOfConductor(node: Node, nodeMarks: NodeMarks): boolean {
  if (!nodeMarks.cordonOwner?.startsWith(conductorPrefix)) return false;
  const { since, handedOver } = drainNoteOf(node);
  const isCurrent =
    handedOver === undefined
      ? since !== undefined
      : handedOver.reasonSince === nodeMarks.reasonSince;
  return isCurrent || isCordonOfMachineController({ ...nodeMarks, cordonOwner: undefined });
}

/** With these reasons, machine controllers leave a node alone unless it has the selected label. */
const isWaiting: ReadonlySet<string> = new Set(['CandidateForUpdate', 'UpdateSuccessful']);

const conditionAt = (reason: InPlaceReason, now: string, detail?: string): Condition => ({
  ...inPlaceConditionFor(reason, detail),
  lastTransitionTime: now,
});

/**
 * The condition that replaces `ReadyForUpdate`. It reflects the result as this patch leaves it. It
 * is never `SelectedForUpdate`: a provider's machine controller drains every node with that reason,
 * whatever its labels (`inPlaceUpdate`, machine_util.go).
 */
function conditionForResult(
  { labels, annotations }: Draft,
  { results, failureMessage }: NodeMarks,
  now: string,
): Condition {
  const written = labels[marks.updateResult];
  const message =
    annotations[marks.updateFailedReason] ?? annotations[marks.updateFailureMessage] ?? undefined;
  if (written === 'failed' || labels[marks.updateFailed] === 'true') {
    return conditionAt('UpdateFailed', now, message);
  }
  if (written === null) return conditionAt('CandidateForUpdate', now);
  if (results.includes('failed')) return conditionAt('UpdateFailed', now, failureMessage);
  return conditionAt(
    results.includes('successful') ? 'UpdateSuccessful' : 'CandidateForUpdate',
    now,
  );
}
