// Decides which Events follow from the difference between a pool's status and the one that was
// reported last.
import { listed } from '@gardener-inplace/api/internal';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { PoolStatus } from '@gardener-inplace/rollout';
import { listUnfinishedNodes } from '@gardener-inplace/rollout/internal';
import type { PoolView, Step } from './driver.js';
import { observedEvents } from './event-kinds.js';
import type { ObservedEvent } from './event-writer.js';
import { formatReason, isRolloutOver } from './pool-status.js';

/** The part of a pool's status whose changes cause Events. */
export interface ReportedState {
  readonly isRunning: boolean;
  /** The nodes that are unavailable for their update, and get an Event when they are back. */
  readonly unavailableNodes: readonly string[];
  readonly failedNodes: readonly string[];
  /** Why the pool needs manual action, as the reason of a condition. */
  readonly stopReason: string | undefined;
}

interface StatusChange {
  readonly pool: string;
  readonly view: PoolView;
  readonly before: ReportedState;
  readonly after: ReportedState;
  readonly nodeReference: (name: string) => KubeObject;
}

/** Returns the Events in the order in which to record them. */
export function listStatusEvents(change: StatusChange): readonly ObservedEvent[] {
  const { pool, view, before, after } = change;
  const { status, regarding } = view;
  const events: ObservedEvent[] = [];

  if (!before.isRunning && after.isRunning) {
    const note = `the update of pool ${pool} has started`;
    events.push({ kind: observedEvents.rolloutStarted, regarding, note });
  }
  events.push(...listNodeEvents(change));
  if (status.needsPerson !== undefined && after.stopReason !== before.stopReason) {
    events.push(buildStopEvent(regarding, status.needsPerson));
  }
  if (before.isRunning && !after.isRunning) {
    const note = status.blocker?.detail ?? describeCompletion(pool, status);
    events.push({ kind: observedEvents.rolloutCompleted, regarding, note });
  }
  return events;
}

function describeCompletion(pool: string, status: PoolStatus): string {
  const leftOut = listUnfinishedNodes(status);
  if (leftOut.length === 0) return `no node of pool ${pool} is waiting for an update`;
  return `in pool ${pool}, only nodes that are set aside are left: ${listed(leftOut)}`;
}

function listNodeEvents({ view, before, nodeReference }: StatusChange): readonly ObservedEvent[] {
  return view.status.nodes.flatMap(({ name, state, detail = 'the update failed' }) => {
    if (state === 'failed' && !before.failedNodes.includes(name)) {
      return [{ kind: observedEvents.updateFailed, regarding: nodeReference(name), note: detail }];
    }
    if (state === 'done' && before.unavailableNodes.includes(name)) {
      const note = 'the node is back in service';
      return [{ kind: observedEvents.nodeReleased, regarding: nodeReference(name), note }];
    }
    return [];
  });
}

export function buildStopEvent(
  regarding: KubeObject | undefined,
  blocker: NonNullable<PoolStatus['needsPerson']>,
): ObservedEvent {
  return {
    kind: observedEvents.rolloutStopped,
    regarding,
    note: `${blocker.code}: ${blocker.detail}`,
    action: `StoppingFor${formatReason(blocker)}`,
    node: blocker.node,
  };
}

/** Infers from the stored objects what an earlier process has reported, so as not to repeat it. */
export function inferReportedState(view: PoolView, steps: readonly Step[]): ReportedState {
  const { status } = view;
  const stored = view.stored();
  const wasRunning = stored.isRunning ?? hasCandidates(status);
  const failedNodes = stored.areFailuresKnown ? nodeNamesInStates(status, ['failed']) : [];
  const { stopReason } = stored;

  // A rollout or an update may have ended before this process began. Only the plan that replaces
  // the record reports that end, so that it is reported once.
  const replacesRecord = steps.some(({ isRecord }) => isRecord);
  if (replacesRecord) {
    const unavailableNodes = stored.unavailableNodes ?? [];
    return { isRunning: wasRunning, unavailableNodes, failedNodes, stopReason };
  }
  const isRunning = !isRolloutOver(status) && (wasRunning || hasCandidates(status));
  return { isRunning, unavailableNodes: [], failedNodes, stopReason };
}

export function nextReportedState(
  before: ReportedState,
  { status, isReleasedByOthers }: PoolView,
  steps: readonly Step[],
): ReportedState {
  const marksCandidate = steps.some(({ kind }) => kind === 'candidate');
  const hasStarted = before.isRunning || hasCandidates(status) || marksCandidate;
  return {
    isRunning: hasStarted && !isRolloutOver(status),
    // If the plan releases the nodes itself, the Event of that decision reports their return.
    unavailableNodes: isReleasedByOthers ? nodeNamesInStates(status, ['updating', 'failed']) : [],
    failedNodes: nodeNamesInStates(status, ['failed']),
    stopReason: status.needsPerson === undefined ? undefined : formatReason(status.needsPerson),
  };
}

function hasCandidates({ nodes }: PoolStatus): boolean {
  return nodes.some(({ phase }) => phase !== 'Idle');
}

function nodeNamesInStates({ nodes }: PoolStatus, states: readonly string[]): readonly string[] {
  return nodes.filter(({ state }) => states.includes(state)).map(({ name }) => name);
}
