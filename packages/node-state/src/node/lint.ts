// Finds marks on a node that are stale or contradict each other, and says what to do about them.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { derivePhase, isReadyMarkCurrent } from './decode.js';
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
  /** Skips the check if the leader is unknown. Default: it then runs, whatever `where` says. */
  readonly needsKnownLeader?: true;
  /** Replaces the help on the node of an InPlacePool. */
  readonly helpForInPlacePool?: string;
  readonly isPresent: (nodeMarks: NodeMarks, node: Node) => boolean;
}

/**
 * Finds stale or contradictory update labels and annotations on a node. Some findings depend on
 * which controller is in charge; the default is gardener-inplace-controller.
 */
export function lint(node: Node, leader?: Leader): readonly Finding[] {
  const nodeMarks = readMarks(node);
  const hasInPlacePool = belongsToInPlacePool(node);
  // The leader of the pools with Machines does not act on the node of an InPlacePool.
  const leaderOfNode = hasInPlacePool ? undefined : leader;

  return checks
    .filter((check) => appliesUnder(check, leaderOfNode) && check.isPresent(nodeMarks, node))
    .map(({ finding, helpForInPlacePool: help }) =>
      hasInPlacePool && help !== undefined ? { ...finding, help } : finding,
    );
}

/** Whether an agent reports to an InPlacePool on this node, and it is in no pool of a Shoot. */
function belongsToInPlacePool(node: Node): boolean {
  const hasReport = marks.hostReport in annotationsOf(node) || suffixedKeys(node).length > 0;
  return hasReport && labelsOf(node)[marks.pool] === undefined;
}

function appliesUnder({ where, needsKnownLeader }: Check, leader: Leader | undefined): boolean {
  if (where === undefined) return true;
  if (leader === undefined) return !needsKnownLeader;
  return where === (leader === 'machine-controller-manager' ? 'managed' : 'unmanaged');
}

const helpToCleanUp =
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
    helpForInPlacePool: 'remove the label',
    isPresent: ({ results, claim, candidate, selected }) => {
      const isBeingUpdated = claim !== undefined || (candidate && selected);
      return results.length > 0 && !isBeingUpdated;
    },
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
    isPresent: (nodeMarks) =>
      nodeMarks.ready && nodeMarks.claim !== undefined && !isReadyMarkCurrent(nodeMarks),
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
      const hasClaimAnnotation = marks.target in annotations || marks.selectedSince in annotations;
      return claim === undefined && hasClaimAnnotation;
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
    needsKnownLeader: true,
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
    needsKnownLeader: true,
    isPresent: ({ claim, candidate, reason = '' }) =>
      claim === undefined && candidate && reasonsInProgress.includes(reason),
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
      help: helpToCleanUp,
    },
    isPresent: (nodeMarks) => {
      if (!nodeMarks.ready || holdsSlot(derivePhase(nodeMarks))) return false;

      // gardenlet cordons a node and marks it ready without any label, and records no last update.
      const mayBeUpdateOfGardenlet = nodeMarks.cordoned && nodeMarks.lastUpdate === undefined;
      return !mayBeUpdateOfGardenlet;
    },
  },
  {
    finding: {
      code: 'CORDON_LEFT_BEHIND',
      detail: 'the node is not being updated but still has the cordon of an update',
      help: helpToCleanUp,
    },
    isPresent: (nodeMarks) => {
      const { cordoned, cordonOwner } = nodeMarks;
      if (!cordoned || cordonOwner === undefined) return false;

      // A user sets the cordons of a way back. A conductor's name may outlast its cordon, so the
      // current cordon need not be the conductor's.
      if (cordonOwner === wayBackOwner || cordonOwner.startsWith(conductorPrefix)) return false;
      return derivePhase(nodeMarks) === 'Idle';
    },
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

/** The reasons of the condition while Gardener's components drain or update a node. */
const reasonsInProgress: readonly string[] = [
  'SelectedForUpdate',
  'DrainSuccessful',
  'ReadyForUpdate',
];
