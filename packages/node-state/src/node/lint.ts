import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { isReadyMarkCurrent, derivePhase } from './decode.js';
import { conductorPrefix, wayBackOwner } from './drain-note.js';
import { hasOwnExclusion } from './load-balancers.js';
import { labelsOf, type NodeMarks, readMarks } from './marks.js';
import { holdsSlot } from './phase.js';
import { suffixedKeys } from './pool-notes.js';

/** The controller in charge of a pool. */
export type Leader = 'gardener-inplace-controller' | 'machine-controller-manager' | 'nobody';

/** A stale or contradictory combination of labels and annotations on a node. */
export interface Finding {
  /** What kind of finding it is. Later releases may add codes. */
  readonly code:
    /**
     * The node is labeled both successful and failed, and counts as failed. Fix: Remove the wrong
     * label.
     */
    | 'CONTRADICTING_RESULTS'
    /**
     * The node has a result label, but is not being updated. machine-controller-manager would take
     * the label for the result of the next update. Fix: Remove the label.
     */
    | 'RESULT_WITHOUT_ROLLOUT'
    /**
     * The node is labeled as selected, but needs no update. It would be drained as soon as the next
     * rollout begins. Fix: Remove the label.
     */
    | 'SELECTED_WITHOUT_CANDIDATE'
    /**
     * The label or condition that lets the agent start belongs to an earlier update. The controller
     * removes it.
     */
    | 'STALE_READY'
    /**
     * The label `candidate-for-update` was removed during the node's update. The update continues.
     */
    | 'CLAIM_WITHOUT_CANDIDATE'
    /** The node was uncordoned during its update. The controller cordons it again. */
    | 'CORDON_LOST'
    /**
     * Only one of the annotations `target` and `selected-since` is valid. The controller restores
     * both.
     */
    | 'HALF_A_CLAIM'
    /** The annotation `attempt` is malformed. The agent overwrites it on its next run. */
    | 'UNREADABLE_ATTEMPT'
    /**
     * The label `selected-for-update` is `false`, but any value selects the node. Fix: Remove the
     * label to deselect the node.
     */
    | 'SELECTED_BY_FALSE'
    /**
     * The label `update-result` is neither `successful` nor `failed`, and has no effect. Fix:
     * Remove the label.
     */
    | 'UNKNOWN_RESULT'
    /**
     * The node still has annotations of this project's controller. machine-controller-manager is in
     * charge, and ignores them.
     */
    | 'CLAIM_LEFT_BEHIND'
    /**
     * Gardener started this update, and this project's controller has not taken it over yet. Fix:
     * If this lasts, check that the controller is running.
     */
    | 'TAKEN_UP_ELSEWHERE'
    /**
     * The node is not being updated, but is still flagged as ready for an update. Its agent could
     * start the next update without a drain. Fix: The controller and `runNodeRollout` clean this
     * up. With `transitionNode`, send `template-changed`, then `template-reverted`.
     */
    | 'READY_LEFT_BEHIND'
    /**
     * The node is not being updated, but still has the cordon of an update. Fix: The controller and
     * `runNodeRollout` clean this up. With `transitionNode`, send `template-changed`, then
     * `template-reverted`.
     */
    | 'CORDON_LEFT_BEHIND'
    /**
     * The node is uncordoned, but is still excluded from load balancers. Fix: If this lasts, remove
     * the label `node.kubernetes.io/exclude-from-external-load-balancers` and the annotation
     * `inplace.gardener.cloud/excluded-from-load-balancers`.
     */
    | 'EXCLUSION_LEFT_BEHIND';
  /** What is wrong. */
  readonly detail: string;
  /** What to do about it. */
  readonly help: string;
}

interface Check {
  readonly finding: Finding;
  /**
   * Limits the check to pools that machine-controller-manager manages, or to the others. Default:
   * all pools.
   */
  readonly where?: 'managed' | 'unmanaged';
  /** Replaces the help on the node of an InPlacePool. */
  readonly plainHelp?: string;
  readonly isPresent: (state: NodeMarks, node: Node) => boolean;
}

const cleanUp =
  'gardener-inplace-controller and runNodeRollout remove it; with transitionNode, send template-changed, then template-reverted';

const checks: readonly Check[] = [
  {
    finding: {
      code: 'CONTRADICTING_RESULTS',
      detail: 'the node is marked both successful and failed',
      help: 'remove the wrong label; until then the node counts as failed',
    },
    isPresent: ({ results }) => results.length > 1,
  },
  {
    finding: {
      code: 'RESULT_WITHOUT_ROLLOUT',
      detail: 'the node has an update result but is not being updated',
      help: 'remove the label, or machine-controller-manager will take it for the result of the next update',
    },
    plainHelp: 'remove the label',
    isPresent: ({ results, claim, candidate, selected }) =>
      results.length > 0 && claim === undefined && !(candidate && selected),
  },
  {
    finding: {
      code: 'SELECTED_WITHOUT_CANDIDATE',
      detail: 'the node is selected but is not a candidate',
      help: 'remove the label, or the node is drained as soon as the next rollout begins',
    },
    isPresent: ({ selected, candidate, claim }) => selected && !candidate && claim === undefined,
  },
  {
    finding: {
      code: 'STALE_READY',
      detail: 'the ready-for-update label or condition belongs to an earlier update',
      help: 'no action needed: the controller removes it',
    },
    where: 'unmanaged',
    isPresent: (state) => state.ready && state.claim !== undefined && !isReadyMarkCurrent(state),
  },
  {
    finding: {
      code: 'CLAIM_WITHOUT_CANDIDATE',
      detail: 'the node is being updated, but its candidate label was removed',
      help: 'no action needed: the update continues without the label',
    },
    where: 'unmanaged',
    isPresent: ({ claim, candidate }) => claim !== undefined && !candidate,
  },
  {
    finding: {
      code: 'CORDON_LOST',
      detail: 'the node was uncordoned during its update',
      help: 'the controller cordons it again',
    },
    where: 'unmanaged',
    isPresent: ({ claim, cordoned }) => claim !== undefined && !cordoned,
  },
  {
    finding: {
      code: 'HALF_A_CLAIM',
      detail: 'only one of the annotations target and selected-since is valid',
      help: 'the controller restores them from the stored state of the rollout',
    },
    where: 'unmanaged',
    isPresent: ({ claim }, node) => {
      const annotations = annotationsOf(node);
      return (
        claim === undefined && (marks.target in annotations || marks.selectedSince in annotations)
      );
    },
  },
  {
    finding: {
      code: 'UNREADABLE_ATTEMPT',
      detail: 'the attempt annotation is malformed',
      help: 'the agent overwrites it on its next run',
    },
    isPresent: ({ attempt }, node) =>
      attempt === undefined && annotationsOf(node)[marks.attempt] !== undefined,
  },
  {
    finding: {
      code: 'SELECTED_BY_FALSE',
      detail: 'the selected label has the value false, but any value selects the node',
      help: 'remove the label to deselect the node',
    },
    isPresent: (_, node) => labelsOf(node)[marks.selected]?.toLowerCase() === 'false',
  },
  {
    finding: {
      code: 'CLAIM_LEFT_BEHIND',
      detail: 'the node has a claim from gardener-inplace-controller, which is no longer in charge',
      help: 'no action needed: machine-controller-manager and the agent ignore it',
    },
    where: 'managed',
    isPresent: ({ claim }) => claim !== undefined,
  },
  {
    finding: {
      code: 'TAKEN_UP_ELSEWHERE',
      detail:
        'machine-controller-manager or a machine controller started this update, and it has not been taken over yet',
      help: 'if this lasts, check that gardener-inplace-controller is running',
    },
    where: 'unmanaged',
    isPresent: ({ claim, candidate, reason = '' }) =>
      claim === undefined && candidate && takenUp.includes(reason),
  },
  {
    finding: {
      code: 'UNKNOWN_RESULT',
      detail: 'update-result is neither successful nor failed',
      help: 'remove the label; it has no effect',
    },
    isPresent: ({ results }, node) =>
      labelsOf(node)[marks.updateResult] !== undefined && results.length === 0,
  },
  {
    finding: {
      code: 'READY_LEFT_BEHIND',
      detail:
        'the node is not being updated but is marked ready, so its agent may start the next update without a drain',
      help: cleanUp,
    },
    // gardenlet cordons a node and marks it ready without any label, and it records no last update.
    isPresent: (state) =>
      state.ready &&
      !holdsSlot(derivePhase(state)) &&
      (!state.cordoned || state.lastUpdate !== undefined),
  },
  {
    finding: {
      code: 'CORDON_LEFT_BEHIND',
      detail: 'the node is not being updated but still has the cordon of an update',
      help: cleanUp,
    },
    // A conductor's name may stay on a node after its cordon has gone. The cordon of a way back is
    // a user's.
    isPresent: (state) =>
      state.cordoned &&
      state.cordonOwner !== wayBackOwner &&
      state.cordonOwner?.startsWith(conductorPrefix) === false &&
      derivePhase(state) === 'Idle',
  },
  {
    finding: {
      code: 'EXCLUSION_LEFT_BEHIND',
      detail: 'the node is not cordoned, but an update still keeps it out of its load balancers',
      help: `if this lasts, remove the label ${marks.excludeFromLoadBalancers} and the annotation ${marks.excludedByUs}`,
    },
    isPresent: ({ cordoned }, node) => !cordoned && hasOwnExclusion(node),
  },
];

const takenUp: readonly string[] = ['SelectedForUpdate', 'DrainSuccessful', 'ReadyForUpdate'];

/**
 * Finds stale or contradictory update labels and annotations on a node. Some findings depend on
 * which controller is in charge; the default is gardener-inplace-controller.
 */
export function lint(node: Node, leader?: Leader): readonly Finding[] {
  const state = readMarks(node);
  // The leader of the pools with Machines does not act on the node of an InPlacePool.
  const isPlain =
    (marks.hostReport in annotationsOf(node) || suffixedKeys(node).length > 0) &&
    labelsOf(node)[marks.pool] === undefined;
  const underLeader = leader === 'machine-controller-manager' ? 'managed' : 'unmanaged';
  const here = leader === undefined || isPlain ? undefined : underLeader;
  return checks
    .filter(
      ({ where, finding, isPresent }) => applies(where, here, finding) && isPresent(state, node),
    )
    .map(({ finding, plainHelp }) =>
      isPlain && plainHelp !== undefined ? { ...finding, help: plainHelp } : finding,
    );
}

const applies = (where: Check['where'], here: Check['where'], { code }: Finding): boolean =>
  where === undefined ||
  where === here ||
  (here === undefined && code !== 'CLAIM_LEFT_BEHIND' && code !== 'TAKEN_UP_ELSEWHERE');
