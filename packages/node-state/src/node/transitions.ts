// The table of transitions that `transitionNode` follows. Its exceptions, such as the guards that
// refuse an event, are all listed in event-rules.ts. A caller's own mistakes, such as
// `slot-granted` without a target, throw before the table is read; see
// public/transition-arguments.ts.
import { requireOneOf } from '@gardener-inplace/api/internal';
import { type Phase, phases } from './phase.js';

/**
 * One row of `transitions`: in a phase, an actor's event leads to another phase and changes the
 * node's marks.
 */
export interface Transition {
  /** The phase before the event. */
  readonly from: Phase;
  /** The event that causes the transition. */
  readonly on: NodeEvent;
  /** The component or user that acts. */
  readonly by: Actor;
  /** The phase after the event. */
  readonly to: Phase;
  /** The changes of the node's marks. `encodeEffects` turns them into a patch. */
  readonly then: readonly Effect[];
  /** The reason for the transition, as `explain` and the manual show it. */
  readonly why: string;
}

/**
 * What can happen to a node. Hover over a call of `transitionNode` to see who sends its event, and
 * when.
 *
 * In a usual update your controller sends `template-changed`, `slot-granted` and `drained`. The
 * node's agent sends `attempt-started`, and then `update-succeeded` or `update-failed`. Your
 * controller ends it with `move-seen`.
 */
export type NodeEvent =
  // The orchestrator sends these.
  | 'template-changed'
  | 'template-reverted'
  | 'slot-granted'
  | 'taken-over'
  | 'retargeted'
  | 'drained'
  | 'drain-given-up'
  | 'already-updated'
  | 'deadline-passed'
  | 'run-over'
  | 'acknowledged'
  | 'result-rejected'
  | 'rejected-too-often'
  | 'move-seen'
  // The node's agent sends these.
  | 'attempt-started'
  | 'update-succeeded'
  | 'update-failed'
  // A user sends these.
  | 'user-selected'
  | 'user-unselected'
  | 'retry-requested'
  | 'drain-requested'
  | 'result-removed';

/** The component or user that causes a transition. */
export type Actor =
  | 'orchestrator'
  | 'user'
  | 'agent'
  | 'gardener-node-agent'
  | 'machine-controller-manager';

/** One change of a node's marks. `encodeEffects` turns effects into a patch. */
export type Effect =
  | 'add candidate'
  | 'protect from autoscaler'
  | 'release autoscaler'
  | 'add selected'
  | 'remove selected'
  | 'claim'
  | 'drop claim'
  | 'cordon'
  | 'uncordon'
  // Sets the ready mark, which lets the agent start.
  | 'add ready'
  // Removes the ready mark.
  | 'close gate'
  // Removes the ready mark and resets the condition, so that a new drain can begin.
  | 'start over'
  | 'remove result'
  // Counts a success that was reported for the wrong target.
  | 'count rejection'
  | 'add failure'
  | 'add success'
  | 'clear marks'
  // Keeps pods off an updated node until its critical DaemonSets run.
  | 'taint'
  // Copies the claim to the annotation `last-update`.
  | 'remember update'
  // Notes when and why a drain was canceled.
  | 'remember refusal'
  // Changes nothing, because the actor writes the marks itself.
  | 'written by its actor';

const byActor: readonly Effect[] = ['written by its actor'];

/** A node may return to Idle from any step of its update, so these effects undo all the steps. */
const backToService: readonly Effect[] = [
  'close gate',
  'clear marks',
  'uncordon',
  'release autoscaler',
];

/**
 * All transitions of a node in an in-place update, including those that users and Gardener's own
 * components cause. The planner, the documentation and the diagram all use this table.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export const transitions: readonly Transition[] = [
  // A node becomes a candidate and gets its slot, or another orchestrator takes its update over.
  {
    from: 'Idle',
    on: 'template-changed',
    by: 'orchestrator',
    to: 'Candidate',
    then: [
      'add candidate',
      'protect from autoscaler',
      'remember update',
      'drop claim',
      'remove result',
      'start over',
    ],
    why: 'the node needs an update; the autoscaler must not remove it meanwhile',
  },
  {
    from: 'Candidate',
    on: 'template-reverted',
    by: 'orchestrator',
    to: 'Idle',
    then: backToService,
    why: 'the node no longer needs the update',
  },
  {
    from: 'Candidate',
    on: 'slot-granted',
    by: 'orchestrator',
    to: 'Draining',
    then: ['claim', 'cordon'],
    why: 'maxUnavailable allows another update',
  },
  {
    from: 'Candidate',
    on: 'user-selected',
    by: 'user',
    to: 'Selected',
    then: byActor,
    why: 'in a manual pool a user chooses the node',
  },
  {
    from: 'Selected',
    on: 'user-unselected',
    by: 'user',
    to: 'Candidate',
    then: byActor,
    why: 'the drain has not started, so the selection can be undone',
  },
  {
    from: 'Selected',
    on: 'slot-granted',
    by: 'orchestrator',
    to: 'Draining',
    then: ['claim', 'cordon', 'start over'],
    why: 'a user selected the node',
  },
  {
    from: 'Draining',
    on: 'taken-over',
    by: 'orchestrator',
    to: 'Draining',
    then: ['claim', 'cordon'],
    why: 'machine-controller-manager selected the node, and another orchestrator finishes it',
  },
  {
    from: 'Ready',
    on: 'taken-over',
    by: 'orchestrator',
    to: 'Ready',
    then: ['claim', 'cordon'],
    why: 'the agent may continue with its update',
  },
  {
    from: 'Failed',
    on: 'taken-over',
    by: 'orchestrator',
    to: 'Failed',
    then: ['claim', 'cordon'],
    why: 'the previous orchestrator selected the node, so its update continues',
  },
  {
    from: 'Selected',
    on: 'template-reverted',
    by: 'orchestrator',
    to: 'Idle',
    then: backToService,
    why: 'the node no longer needs the update, so the selection is dropped',
  },

  // The node is drained.
  {
    from: 'Draining',
    on: 'retargeted',
    by: 'orchestrator',
    to: 'Draining',
    then: ['claim', 'cordon', 'start over'],
    why: 'the target changed before the update started',
  },
  {
    from: 'Draining',
    on: 'user-unselected',
    by: 'user',
    to: 'Draining',
    then: byActor,
    why: 'removing the label does not stop a drain',
  },
  {
    from: 'Draining',
    on: 'template-reverted',
    by: 'orchestrator',
    to: 'Idle',
    then: backToService,
    why: 'the change was reverted before the update started',
  },
  {
    from: 'Draining',
    on: 'drained',
    by: 'orchestrator',
    to: 'Ready',
    then: ['add selected', 'add ready'],
    why: 'the node is drained, so its update may start',
  },
  {
    from: 'Draining',
    on: 'drain-given-up',
    by: 'orchestrator',
    to: 'Candidate',
    then: [
      'remove selected',
      'drop claim',
      'uncordon',
      'close gate',
      'remember update',
      'remember refusal',
    ],
    why: 'its pods could not leave in time, so it returns to service and is retried later',
  },
  {
    from: 'Draining',
    on: 'already-updated',
    by: 'orchestrator',
    to: 'Succeeded',
    then: ['add success'],
    why: 'the node already has the target configuration, so the agent would report nothing',
  },

  // The agent updates the node.
  {
    from: 'Ready',
    on: 'already-updated',
    by: 'orchestrator',
    to: 'Succeeded',
    then: ['add success'],
    why: 'the agent had already applied the target configuration, and reports nothing',
  },
  {
    from: 'Ready',
    on: 'attempt-started',
    by: 'agent',
    to: 'Updating',
    then: byActor,
    why: 'the agent started and recorded the boot ID',
  },
  {
    from: 'Ready',
    on: 'update-succeeded',
    by: 'agent',
    to: 'Succeeded',
    then: byActor,
    why: 'nothing was left to do',
  },
  {
    from: 'Ready',
    on: 'update-failed',
    by: 'agent',
    to: 'Failed',
    then: byActor,
    why: 'the update could not begin',
  },
  {
    from: 'Updating',
    on: 'update-succeeded',
    by: 'agent',
    to: 'Succeeded',
    then: byActor,
    why: 'the node reached its target and its pods were restarted',
  },
  {
    from: 'Updating',
    on: 'update-failed',
    by: 'agent',
    to: 'Failed',
    then: byActor,
    why: 'the agent gave up; its message says why',
  },
  {
    from: 'Ready',
    on: 'update-succeeded',
    by: 'gardener-node-agent',
    to: 'Succeeded',
    then: byActor,
    why: 'gardener-node-agent does not record when it starts',
  },
  {
    from: 'Ready',
    on: 'update-failed',
    by: 'gardener-node-agent',
    to: 'Failed',
    then: byActor,
    why: 'gardener-node-agent does not record when it starts',
  },
  {
    from: 'Ready',
    on: 'deadline-passed',
    by: 'orchestrator',
    to: 'Failed',
    then: ['add failure'],
    why: 'the update did not begin in time',
  },
  {
    from: 'Updating',
    on: 'deadline-passed',
    by: 'orchestrator',
    to: 'Failed',
    then: ['add failure'],
    why: 'the update did not finish in time',
  },

  // The update has failed.
  {
    from: 'Failed',
    on: 'update-succeeded',
    by: 'agent',
    to: 'Succeeded',
    then: byActor,
    why: 'a late success still counts',
  },
  {
    from: 'Failed',
    on: 'update-succeeded',
    by: 'gardener-node-agent',
    to: 'Succeeded',
    then: byActor,
    why: 'a late success still counts',
  },
  {
    from: 'Failed',
    on: 'retry-requested',
    by: 'user',
    to: 'Draining',
    then: ['remove result', 'claim', 'start over'],
    why: 'drains and updates again under a new claim, so late results of the failed attempt are ignored',
  },
  {
    from: 'Failed',
    on: 'drain-requested',
    by: 'user',
    to: 'Selected',
    then: ['remove result', 'drop claim', 'start over'],
    why: 'drains and updates again under machine-controller-manager, which does not use claims',
  },
  {
    from: 'Failed',
    on: 'result-removed',
    by: 'user',
    to: 'Draining',
    then: byActor,
    why: 'the failure label was removed by hand',
  },
  {
    from: 'Draining',
    on: 'run-over',
    by: 'orchestrator',
    to: 'Draining',
    then: ['claim', 'start over'],
    why: 'the last attempt has ended, so a new drain starts with a new deadline',
  },
  {
    from: 'Failed',
    on: 'retargeted',
    by: 'orchestrator',
    to: 'Draining',
    then: ['remove result', 'claim', 'cordon', 'start over'],
    why: 'a new target may fix the failure; the node still counts as unavailable',
  },
  {
    from: 'Failed',
    on: 'acknowledged',
    by: 'orchestrator',
    to: 'Failed',
    then: ['close gate'],
    why: 'ready-for-update is removed so that the update does not start again',
  },

  // The update has succeeded.
  {
    from: 'Succeeded',
    on: 'acknowledged',
    by: 'orchestrator',
    to: 'Succeeded',
    then: ['close gate'],
    why: 'ready-for-update is removed before the node returns to service',
  },
  {
    from: 'Succeeded',
    on: 'retargeted',
    by: 'orchestrator',
    to: 'Draining',
    then: ['remove result', 'claim', 'cordon', 'start over'],
    why: 'the target has changed, and the agent does not report which one it reached',
  },
  {
    from: 'Succeeded',
    on: 'result-rejected',
    by: 'orchestrator',
    to: 'Draining',
    then: ['remove result', 'start over', 'count rejection'],
    why: 'the agent reported success for the wrong target',
  },
  {
    from: 'Succeeded',
    on: 'rejected-too-often',
    by: 'orchestrator',
    to: 'Failed',
    then: ['remove result', 'add failure', 'close gate'],
    why: 'the agent keeps reporting another target, so a retry would not help',
  },
  {
    from: 'Succeeded',
    on: 'move-seen',
    by: 'orchestrator',
    to: 'Idle',
    then: [...backToService, 'remember update'],
    why: 'the node is updated, and returns to service',
  },

  // machine-controller-manager does the work of the orchestrator.
  {
    from: 'Candidate',
    on: 'slot-granted',
    by: 'machine-controller-manager',
    to: 'Selected',
    then: byActor,
    why: 'machine-controller-manager sets the label, then reports progress in the condition',
  },
  {
    from: 'Selected',
    on: 'slot-granted',
    by: 'machine-controller-manager',
    to: 'Draining',
    then: byActor,
    why: 'condition SelectedForUpdate: cordoned and draining',
  },
  {
    from: 'Draining',
    on: 'drained',
    by: 'machine-controller-manager',
    to: 'Ready',
    then: byActor,
    why: 'condition ReadyForUpdate',
  },
  {
    from: 'Succeeded',
    on: 'move-seen',
    by: 'machine-controller-manager',
    to: 'Idle',
    then: byActor,
    why: 'machine-controller-manager cleans up what it wrote',
  },
];

/**
 * Lists what can happen next to a node in a phase, and who would do it.
 *
 * @example
 * possibleTransitions('Draining').map(({ on, by, to }) => `${by} sends ${on}: ${to}`);
 */
export function possibleTransitions(phase: Phase): readonly Transition[] {
  requireOneOf(phase, phases, 'the phase');
  return transitions.filter(({ from }) => from === phase);
}

/**
 * Returns the transition for an event, or undefined if the event is not allowed. To list all that
 * are allowed, use `possibleTransitions`.
 */
export const transitionFor = (from: Phase, on: NodeEvent, by: Actor): Transition | undefined =>
  transitions.find((row) => row.from === from && row.on === on && row.by === by);
