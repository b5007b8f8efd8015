// The phases of a node's update. decode.ts derives them, and transitions.ts connects them.

/**
 * The phases of a node in an in-place update. `phaseMeanings` describes them.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export const phases = [
  'Idle',
  'Candidate',
  'Selected',
  'Draining',
  'Ready',
  'Updating',
  'Succeeded',
  'Failed',
] as const;

/**
 * Where a node is in an in-place update. `decodeNode` derives it from the node's marks, and
 * `phaseMeanings` describes each.
 */
export type Phase = (typeof phases)[number];

/** A short description of each phase. */
export const phaseMeanings: Readonly<Record<Phase, string>> = {
  Idle: 'no update is pending',
  Candidate: 'needs an update; protected from the autoscaler',
  Selected: 'selected by a user; the drain has not started yet',
  Draining: 'cordoned and being drained',
  Ready: 'drained, so the agent may start',
  Updating: 'the agent is updating the node',
  Succeeded: 'the agent reported success; not yet back in service',
  Failed:
    'the update failed or timed out; unavailable until the update succeeds, is retried or gets a new target',
};

/** Whether a node in this phase takes one of the pool's slots. */
export const holdsSlot = (phase: Phase): boolean =>
  phase !== 'Idle' && phase !== 'Candidate' && phase !== 'Selected';
