// The type, reason and action of every Event that the loop records.
import type { DecisionKind } from '@gardener-inplace/rollout';

export interface EventKind {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly action: string;
}

/** An Event that does not come from a decision, and so has its own line in the log. */
export interface ObservedEventKind extends EventKind {
  readonly logMessage: string;
}

const nodeReleased: EventKind = { type: 'Normal', reason: 'NodeReleased', action: 'Releasing' };

/**
 * The Events of applied decisions, by the kind that the planner gives them. Decisions that change a
 * size, a record or a status have no Event, because those would be noise.
 */
export const decisionEvents: Readonly<Partial<Record<DecisionKind, EventKind>>> = {
  select: { type: 'Normal', reason: 'NodesSelected', action: 'Selecting' },
  // A drain was canceled, and the node was given back without its update.
  'give-up': { type: 'Warning', reason: 'DrainGivenUp', action: 'Draining' },
  'mark-ready': { type: 'Normal', reason: 'ReadyForUpdate', action: 'Draining' },
  'fail-overdue': { type: 'Warning', reason: 'UpdateOverdue', action: 'Updating' },
  // A Machine's health has changed, the preservation of a failed Machine begins or ends, or the
  // pool's record notes that the node of a slot has failed.
  judge: { type: 'Warning', reason: 'NodeUnhealthy', action: 'Updating' },
  repair: { type: 'Warning', reason: 'MarksRepaired', action: 'Repairing' },
  move: { type: 'Normal', reason: 'MachinesMoved', action: 'Moving' },
  release: nodeReleased,
  'create-machine': { type: 'Normal', reason: 'MachineCreated', action: 'Scaling' },
  replace: { type: 'Warning', reason: 'FailedMachineDeleted', action: 'Repairing' },
  'delete-surplus': { type: 'Normal', reason: 'MachineDeleted', action: 'Scaling' },
};

/** The Events about what the loop observes, such as a change in a pool's status. */
export const observedEvents = {
  poolWarning: {
    type: 'Warning',
    reason: 'PoolWarning',
    action: 'Validating',
    logMessage: 'Pool settings have a warning',
  },
  rolloutStarted: {
    type: 'Normal',
    reason: 'RolloutStarted',
    action: 'Updating',
    logMessage: 'Rollout started',
  },
  nodeReleased: { ...nodeReleased, logMessage: 'Node is back in service' },
  updateFailed: {
    type: 'Warning',
    reason: 'UpdateFailed',
    action: 'Updating',
    logMessage: 'Update of node failed',
  },
  nodeUnwritable: {
    type: 'Warning',
    reason: 'NodeUnwritable',
    action: 'Updating',
    logMessage: 'Node refuses writes',
  },
  notificationFailed: {
    type: 'Warning',
    reason: 'NotificationFailed',
    action: 'Notifying',
    logMessage: 'Notification given up',
  },
  rolloutStopped: {
    type: 'Warning',
    reason: 'RolloutStopped',
    action: 'Updating',
    logMessage: 'Rollout needs manual action',
  },
  rolloutCompleted: {
    type: 'Normal',
    reason: 'RolloutCompleted',
    action: 'Updating',
    logMessage: 'Rollout completed',
  },
} satisfies Record<string, ObservedEventKind>;
