// Reconstructs the phases of one node's update from the times in its marks, on its Machine and in a
// conductor's record. Any of these times may be missing.
import type { NodeMarks } from '@gardener-inplace/node-state';
import type { Attempt } from '@gardener-inplace/node-state/agent';
import { claimStartOf, holdsSlot } from '@gardener-inplace/node-state/internal';
import type { NodeReport } from '../core/status/report.js';
import type { ConductedUpdate } from '../drivers/conductor/record-slot.js';
import type { PoolNode } from '../node/pool-node.js';
import { isoTime } from '../objects/time.js';
import type { TimelineNode, TimelinePhase } from './timeline.js';

export interface HistoryNode extends PoolNode {
  /** When the update timed out. Only the Machine records that. */
  readonly timedOutAt?: string | undefined;
}

interface PhaseStart {
  readonly phase: TimelinePhase['phase'];
  /** The phase is left out of the timeline if this time is missing or malformed. */
  readonly since: string | undefined;
}

/**
 * Builds the row of a node in a timeline.
 *
 * @param update what a conductor has recorded about the node's update
 */
export function buildTimelineRow(
  member: HistoryNode,
  report: NodeReport | undefined,
  update: ConductedUpdate | undefined,
  now: string,
): TimelineNode {
  const { name, zone, phase, marks } = member;
  const note = report?.detail;
  const isRunning = holdsSlot(phase) || phase === 'Selected';

  // The times on a waiting node belong to its previous update.
  const isWaiting = !isRunning && !report?.isUpdated;
  if (isWaiting) return { name, zone, phases: [], note };

  const failure = phase === 'Failed' ? (marks.failureMessage ?? note) : update?.failure;
  const phases = isRunning
    ? listRunningPhases(member, update, now)
    : listFinishedPhases(member, update);
  return { name, zone, phases, isCanary: update?.isCanary, failure, note };
}

/** If the end of the drain is unknown, the phase `Away` covers both the drain and the update. */
function listRunningPhases(
  member: HistoryNode,
  update: ConductedUpdate | undefined,
  now: string,
): readonly TimelinePhase[] {
  const { phase, marks } = member;
  const startedAt = findDrainStart(marks, update);
  if (phase === 'Selected' || phase === 'Draining') {
    return chainPhases([{ phase: 'Draining', since: startedAt ?? now }], now);
  }

  const readyAt = marks.readySince ?? conditionTime(marks, 'ReadyForUpdate');
  const attempt = findAttemptSince(marks, startedAt ?? readyAt);
  const isDrainEndKnown = Boolean(readyAt ?? attempt);
  const starts: PhaseStart[] = [
    { phase: isDrainEndKnown ? 'Draining' : 'Away', since: startedAt },
    // Gardener's agent reports no attempt, so its update counts from the ready mark.
    { phase: attempt ? 'Ready' : 'Updating', since: readyAt },
    { phase: 'Updating', since: attempt?.started },
  ];
  if (phase === 'Failed' || phase === 'Succeeded') {
    starts.push({ phase, since: findResultTime(member, attempt, update) ?? now });
  }
  return chainPhases(starts, now);
}

const findDrainStart = (
  marks: NodeMarks,
  update: ConductedUpdate | undefined,
): string | undefined =>
  marks.claim?.since ??
  update?.startedAt ??
  conditionTime(marks, 'SelectedForUpdate') ??
  conditionTime(marks, 'DrainSuccessful');

/** Returns since when the node's update condition has had this reason, if it has it now. */
const conditionTime = (marks: NodeMarks, reason: string): string | undefined =>
  marks.reason === reason ? marks.reasonSince : undefined;

/** Returns the agent's attempt, if it is known to belong to the update that began at this time. */
const findAttemptSince = ({ attempt }: NodeMarks, time: string | undefined): Attempt | undefined =>
  isAtOrAfter(attempt?.started, time) ? attempt : undefined;

/** Returns false if either time is missing or malformed. */
const isAtOrAfter = (time = '', other = ''): boolean => Date.parse(time) >= Date.parse(other);

/** Returns when the update of a node in the phase `Failed` or `Succeeded` got that result. */
function findResultTime(
  { phase, marks, timedOutAt }: HistoryNode,
  attempt: Attempt | undefined,
  update: ConductedUpdate | undefined,
): string | undefined {
  const reportedAt =
    phase === 'Failed'
      ? (conditionTime(marks, 'UpdateFailed') ?? update?.failedAt)
      : conditionTime(marks, 'UpdateSuccessful');
  return timedOutAt ?? attempt?.ended ?? reportedAt;
}

function listFinishedPhases(
  { marks, updatedAt }: PoolNode,
  update: ConductedUpdate | undefined,
): readonly TimelinePhase[] {
  if (updatedAt === undefined) return [];

  const startedAt = update?.startedAt ?? (marks.lastUpdate && claimStartOf(marks.lastUpdate));
  const attempt = findAttemptSince(marks, startedAt);
  // A failure is left out if it came after the start of the attempt that succeeded.
  const failedAt = isAtOrAfter(update?.failedAt, attempt?.started) ? undefined : update?.failedAt;
  const isDrainEndKnown = attempt !== undefined && !failedAt;
  const starts: readonly PhaseStart[] = [
    { phase: isDrainEndKnown ? 'Draining' : 'Away', since: startedAt },
    { phase: 'Failed', since: failedAt },
    { phase: 'Updating', since: attempt?.started },
    { phase: 'Succeeded', since: updatedAt },
  ];
  return chainPhases(starts, updatedAt);
}

/**
 * Lets each phase last until the next one starts. The times come from different clocks, so a phase
 * may seem to start before the previous one. It then starts together with that one.
 */
function chainPhases(starts: readonly PhaseStart[], end: string): readonly TimelinePhase[] {
  const known = starts
    .map(({ phase, since = '' }) => ({ phase, time: Date.parse(since) }))
    .filter(({ time }) => !Number.isNaN(time));
  const times = [...known.map(({ time }) => time), Date.parse(end)];
  const boundary = (index: number): string => isoTime(Math.max(...times.slice(0, index + 1)));

  return known.map(({ phase }, index) => ({
    phase,
    from: boundary(index),
    to: boundary(index + 1),
  }));
}
