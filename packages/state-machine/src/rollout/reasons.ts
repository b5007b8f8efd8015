import type { NodeMarks } from '../node/marks.js';
import type { WaitsFor } from './waits-for.js';

/** A stable code, and one sentence with the cause and what to do. */
export type Reason = readonly [code: WaitsFor, detail: string];

/** Reasons that are the same under every orchestrator. */
export const reasons = {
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

/** Why the pool starts no node, as the reason of one that waits. It is not the waiting node that is worse or lost. */
export const waitReason = ({ code, detail }: { readonly code: WaitsFor; readonly detail: string }): Reason => [
  code === 'NODE_WORSE' || code === 'NODE_LOST' ? 'NO_FREE_SLOT' : code,
  detail,
];

const wait = 'no action needed';

/** What to do, for causes that are also shown without advice, in events and progress lines. */
const remedies: ReadonlyMap<string, string> = new Map(
  Object.entries({
    BLOCKED: 'resolve that to let the update start',
    BUDGET_IN_USE: 'wait for its other pods to be ready',
    CANARY_UPDATING: wait,
    DELETION: wait,
    DRAIN: wait,
    MANAGED_ELSEWHERE: wait,
    MIN_READY: wait,
    MOVE: wait,
    NO_FREE_SLOT: 'wait for a free slot, or raise the limit',
    NODE_MISSING: 'if this lasts, check the status of the Machine',
    NODES_FAILED: 'fix the cause, then run kubectl inplace retry',
    NOTHING_TO_SELECT: 'if this lasts, check that the controller is running',
    OTHER_ZONE_FIRST: wait,
    PAUSE_BETWEEN_WAVES: wait,
    PODS_LEAVING: 'if this lasts, check the pod',
    POOL_SEEMS_AUTOMATIC: "check the pool's updateStrategy in the Shoot",
    RECORD_UNREADABLE: "upgrade kubectl inplace, or stop all conductors and remove the annotation from the pool's Lease",
    REPLACEMENT_BLOCKED: 'wait, or repair the node',
    SCALED_DOWN: wait,
    SLOT: wait,
    SOAKING: wait,
    START: wait,
    VOLUMES: 'if this lasts, check the CSI driver',
    WAITING_FOR_SURGE: wait,
    WAVE_UPDATING: wait,
  }),
);

/** Adds what to do, unless the sentence already has that second half. */
export const withRemedy = ([code, detail]: Reason): Reason => [
  code,
  remedies.has(code) && !detail.includes('; ') ? `${detail}; ${remedies.get(code)}` : detail,
];
