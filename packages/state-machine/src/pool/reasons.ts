import type { NodeMarks } from '../node/marks.js';

/** A stable code, and one sentence with the cause and what to do. */
export type Reason = readonly [code: string, detail: string];

/** Reasons that are the same under every orchestrator. */
export const reasons = {
  done: ['DONE', 'up to date; nothing to do'],
  deleted: ['DELETION', 'its machine is being deleted; nothing to do'],
  gardenlet: ['GARDENLET', 'gardenlet updates this node itself; no action needed'],
  paused: ['PAUSED', 'the pool is paused; run kubectl inplace resume'],
  manual: ['MANUAL', 'waiting to be selected; use kubectl inplace roll or select'],
  machineController: ['MACHINE_CONTROLLER', 'the machine controller is draining it; if that stalls, run kubectl inplace drain-check'],
  drained: ['READY', 'drained, and the update starts next; no action needed'],
  notReady: ['NODE_NOT_READY', 'updated but not Ready, so it keeps its slot; check its kubelet'],
  move: ['MOVE', 'updated, and about to return to service; no action needed'],
} as const satisfies Record<string, Reason>;

/** gardener-node-agent does not record when it starts, so a node in phase `Ready` may already be updating. */
export function agentReason(phase: 'Ready' | 'Updating', { attempt }: NodeMarks): Reason {
  const cause =
    phase === 'Updating' && attempt ? `the node agent has been updating since ${attempt.started}` : 'waiting for the node agent';
  return ['AGENT', `${cause}; if this takes too long, check its log on the node`];
}

export const failureReason = (message = 'the update did not finish in time'): Reason => [
  'FAILED',
  `${message}; fix the cause, then run kubectl inplace retry`,
];
