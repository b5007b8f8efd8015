import type { Phase } from './phase.js';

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
  | 'add ready'
  | 'close gate'
  | 'start over'
  | 'remove result'
  | 'count rejection'
  | 'add failure'
  | 'add success'
  | 'clear marks'
  | 'taint'
  | 'remember update'
  | 'remember refusal'
  | 'written by its actor';

interface Row<Event extends string, By extends string> {
  /** The phase before the event. */
  readonly from: Phase;
  /** The event that causes the transition. */
  readonly on: Event;
  /** The component or user that acts. */
  readonly by: By;
  /** The phase after the event. */
  readonly to: Phase;
  /** The changes of the node's marks. `encodeEffects` turns them into a patch. */
  readonly then: readonly Effect[];
  /** The reason for the transition, as `explain` and the manual show it. */
  readonly why: string;
}

const row = <const Event extends string, const By extends string>(
  from: Phase,
  on: Event,
  by: By,
  to: Phase,
  then: readonly Effect[],
  why: string,
): Row<Event, By> => ({ from, on, by, to, then, why });

const byActor: readonly Effect[] = ['written by its actor'];

/** Every way back to Idle. A node may reach it from any earlier step, so it undoes them all. */
const backToService: readonly Effect[] = [
  'close gate',
  'clear marks',
  'uncordon',
  'release autoscaler',
];

const table = [
  row(
    'Idle',
    'template-changed',
    'orchestrator',
    'Candidate',
    [
      'add candidate',
      'protect from autoscaler',
      'remember update',
      'drop claim',
      'remove result',
      'start over',
    ],
    'the node needs an update; the autoscaler must not remove it meanwhile',
  ),
  row(
    'Candidate',
    'template-reverted',
    'orchestrator',
    'Idle',
    backToService,
    'the node no longer needs the update',
  ),
  row(
    'Candidate',
    'slot-granted',
    'orchestrator',
    'Draining',
    ['claim', 'cordon'],
    'maxUnavailable allows another update',
  ),
  row(
    'Candidate',
    'user-selected',
    'user',
    'Selected',
    byActor,
    'in a manual pool a user chooses the node',
  ),
  row(
    'Selected',
    'user-unselected',
    'user',
    'Candidate',
    byActor,
    'the drain has not started, so the selection can be undone',
  ),
  row(
    'Selected',
    'slot-granted',
    'orchestrator',
    'Draining',
    ['claim', 'cordon', 'start over'],
    'a user selected the node',
  ),
  row(
    'Draining',
    'taken-over',
    'orchestrator',
    'Draining',
    ['claim', 'cordon'],
    'machine-controller-manager selected the node, and another orchestrator finishes it',
  ),
  row(
    'Ready',
    'taken-over',
    'orchestrator',
    'Ready',
    ['claim', 'cordon'],
    'the agent may continue with its update',
  ),
  row(
    'Failed',
    'taken-over',
    'orchestrator',
    'Failed',
    ['claim', 'cordon'],
    'the previous orchestrator selected the node, so its update continues',
  ),
  row(
    'Selected',
    'template-reverted',
    'orchestrator',
    'Idle',
    backToService,
    'the node no longer needs the update, so the selection is dropped',
  ),
  row(
    'Draining',
    'retargeted',
    'orchestrator',
    'Draining',
    ['claim', 'cordon', 'start over'],
    'the target changed before the update started',
  ),
  row(
    'Draining',
    'user-unselected',
    'user',
    'Draining',
    byActor,
    'removing the label does not stop a drain',
  ),
  row(
    'Draining',
    'template-reverted',
    'orchestrator',
    'Idle',
    backToService,
    'the change was reverted before the update started',
  ),
  row(
    'Draining',
    'drained',
    'orchestrator',
    'Ready',
    ['add selected', 'add ready'],
    'the node is drained, so its update may start',
  ),
  row(
    'Draining',
    'drain-given-up',
    'orchestrator',
    'Candidate',
    [
      'remove selected',
      'drop claim',
      'uncordon',
      'close gate',
      'remember update',
      'remember refusal',
    ],
    'its pods could not leave in time, so it returns to service and is retried later',
  ),
  row(
    'Draining',
    'already-updated',
    'orchestrator',
    'Succeeded',
    ['add success'],
    'the node already has the target configuration, so the agent would report nothing',
  ),
  row(
    'Ready',
    'already-updated',
    'orchestrator',
    'Succeeded',
    ['add success'],
    'the agent had already applied the target configuration, and reports nothing',
  ),
  row(
    'Ready',
    'attempt-started',
    'agent',
    'Updating',
    byActor,
    'the agent started and recorded the boot ID',
  ),
  row('Ready', 'update-succeeded', 'agent', 'Succeeded', byActor, 'nothing was left to do'),
  row('Ready', 'update-failed', 'agent', 'Failed', byActor, 'the update could not begin'),
  row(
    'Updating',
    'update-succeeded',
    'agent',
    'Succeeded',
    byActor,
    'the node reached its target and its pods were restarted',
  ),
  row(
    'Updating',
    'update-failed',
    'agent',
    'Failed',
    byActor,
    'the agent gave up; its message says why',
  ),
  row(
    'Ready',
    'update-succeeded',
    'gardener-node-agent',
    'Succeeded',
    byActor,
    'gardener-node-agent does not record when it starts',
  ),
  row(
    'Ready',
    'update-failed',
    'gardener-node-agent',
    'Failed',
    byActor,
    'gardener-node-agent does not record when it starts',
  ),
  row(
    'Ready',
    'deadline-passed',
    'orchestrator',
    'Failed',
    ['add failure'],
    'the update did not begin in time',
  ),
  row(
    'Updating',
    'deadline-passed',
    'orchestrator',
    'Failed',
    ['add failure'],
    'the update did not finish in time',
  ),
  row('Failed', 'update-succeeded', 'agent', 'Succeeded', byActor, 'a late success still counts'),
  row(
    'Failed',
    'update-succeeded',
    'gardener-node-agent',
    'Succeeded',
    byActor,
    'a late success still counts',
  ),
  row(
    'Failed',
    'retry-requested',
    'user',
    'Draining',
    ['remove result', 'claim', 'start over'],
    'drains and updates again under a new claim, so late results of the failed attempt are ignored',
  ),
  row(
    'Failed',
    'drain-requested',
    'user',
    'Selected',
    ['remove result', 'drop claim', 'start over'],
    'drains and updates again under machine-controller-manager, which does not use claims',
  ),
  row(
    'Failed',
    'result-removed',
    'user',
    'Draining',
    byActor,
    'the failure label was removed by hand',
  ),
  row(
    'Draining',
    'run-over',
    'orchestrator',
    'Draining',
    ['claim', 'start over'],
    'the last attempt has ended, so a new drain starts with a new deadline',
  ),
  row(
    'Failed',
    'retargeted',
    'orchestrator',
    'Draining',
    ['remove result', 'claim', 'cordon', 'start over'],
    'a new target may fix the failure; the node still counts as unavailable',
  ),
  row(
    'Failed',
    'acknowledged',
    'orchestrator',
    'Failed',
    ['close gate'],
    'ready-for-update is removed so that the update does not start again',
  ),
  row(
    'Succeeded',
    'acknowledged',
    'orchestrator',
    'Succeeded',
    ['close gate'],
    'ready-for-update is removed before the node returns to service',
  ),
  row(
    'Succeeded',
    'retargeted',
    'orchestrator',
    'Draining',
    ['remove result', 'claim', 'cordon', 'start over'],
    'the target has changed, and the agent does not report which one it reached',
  ),
  row(
    'Succeeded',
    'result-rejected',
    'orchestrator',
    'Draining',
    ['remove result', 'start over', 'count rejection'],
    'the agent reported success for the wrong target',
  ),
  row(
    'Succeeded',
    'rejected-too-often',
    'orchestrator',
    'Failed',
    ['remove result', 'add failure', 'close gate'],
    'the agent keeps reporting another target, so a retry would not help',
  ),
  row(
    'Succeeded',
    'move-seen',
    'orchestrator',
    'Idle',
    [...backToService, 'remember update'],
    'the node is updated, and returns to service',
  ),
  row(
    'Candidate',
    'slot-granted',
    'machine-controller-manager',
    'Selected',
    byActor,
    'machine-controller-manager sets the label, then reports progress in the condition',
  ),
  row(
    'Selected',
    'slot-granted',
    'machine-controller-manager',
    'Draining',
    byActor,
    'condition SelectedForUpdate: cordoned and draining',
  ),
  row(
    'Draining',
    'drained',
    'machine-controller-manager',
    'Ready',
    byActor,
    'condition ReadyForUpdate',
  ),
  row(
    'Succeeded',
    'move-seen',
    'machine-controller-manager',
    'Idle',
    byActor,
    'machine-controller-manager cleans up what it wrote',
  ),
];

/**
 * What can happen to a node. Hover over a call of `transitionNode` to see who sends its event, and
 * when.
 *
 * In a usual update your controller sends `template-changed`, `slot-granted` and `drained`. The
 * node's agent sends `attempt-started`, and then `update-succeeded` or `update-failed`. Your
 * controller ends it with `move-seen`.
 */
export type NodeEvent = (typeof table)[number]['on'];

/** The component or user that causes a transition. */
export type Actor = (typeof table)[number]['by'];

/**
 * One row of `transitions`: in a phase, an actor's event leads to another phase and changes the
 * node's marks.
 */
export type Transition = Row<NodeEvent, Actor>;

/**
 * All transitions of a node in an in-place update, including those that users and Gardener's own
 * components cause. The planner, the documentation and the diagram all use this table.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export const transitions: readonly Transition[] = table;

/** What can happen next to a node in a phase, and who would do it. */
export const possibleTransitions = (phase: Phase): readonly Transition[] =>
  transitions.filter(({ from }) => from === phase);

/**
 * The transition for an event. Undefined if it is not allowed. To list all that are allowed, use
 * `possibleTransitions`.
 */
export const transitionFor = (from: Phase, on: NodeEvent, by: Actor): Transition | undefined =>
  transitions.find(
    (candidate) => candidate.from === from && candidate.on === on && candidate.by === by,
  );
