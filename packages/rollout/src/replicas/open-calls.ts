// What a reader such as `kubectl inplace` can tell about a call of `update` that has not ended.
//
// A replica measures the silence of another process by its own clock, and from the moment that it
// began to watch. Only that replica knows when it will repeat the update, so it stores a report
// beside the call's note (update-notes.ts).
import type { Node } from '@gardener-inplace/api';
import { formatDuration, isRecord } from '@gardener-inplace/api/internal';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import type { NodesPlan } from '../drivers/nodes/types.js';
import { advice, blocked, type Blocker, formatCauseAndHelp } from '../objects/blocker.js';
import { formatTime } from '../objects/time.js';
import {
  type CallJudgment,
  isRunningNote,
  maxDeaths,
  parseNote,
  shortestSilenceMilliseconds,
  signOfCall,
  type UpdateNote,
} from './update-notes.js';

/** A replica that waits for a silent process renews its report this often. */
export const reportRenewalMilliseconds = 15_000;
/** A note or report is stale at this age. A minute of it allows for a writer's slow clock. */
const staleMilliseconds = 75_000;

/** Says that a replica waits for a silent process. Times are milliseconds since 1970. */
interface SilenceReport {
  /** The sign of life that has not changed. The report is void once the call has another. */
  readonly sign: string;
  readonly reportedAt: number;
  /** When the replica takes the process for dead. */
  readonly deadAt: number;
}

/** A call of `update` that has begun, and whose end the Node does not show. */
export interface OpenCall {
  /** Changes whenever the process of the call shows life. */
  readonly sign: string;
  /** The note of the call. Undefined if its process fell silent before it wrote one. */
  readonly note: UpdateNote | undefined;
  /** Set if a replica has seen the process stay silent since its last sign of life. */
  readonly report: SilenceReport | undefined;
  /** Whether the call has ended without an outcome, so that the next replica repeats it at once. */
  readonly hasStopped: boolean;
  /** The note that tells the replicas that the call is over. */
  readonly endNote: UpdateNote;
}

/** What the Lease with the notes has about one node, as JSON. */
interface StoredCall {
  readonly storedNote: string | undefined;
  readonly storedReport: string | undefined;
}

/**
 * Builds the report of a replica that waits for a silent process. Undefined if it does not.
 *
 * @param now in milliseconds since 1970
 */
export function reportSilence(
  { silence, previousCall }: CallJudgment,
  now: number,
): SilenceReport | undefined {
  const { isFree, silenceLimit } = previousCall;
  if (isFree || silenceLimit === undefined) return undefined;

  const deadAt = Math.round(now + silenceLimit - silence.milliseconds);
  return { sign: silence.sign, reportedAt: now, deadAt };
}

/** Returns the node's call that still runs or has yet to be repeated, if there is one. */
export function readOpenCall(
  node: Node,
  { storedNote, storedReport }: StoredCall,
): OpenCall | undefined {
  const { phase, marks } = decodeNode(node);
  const lastAttempt = marks.attempt?.started;
  const runningAttempt = phase === 'Updating' ? lastAttempt : undefined;
  const sign = signOfCall(runningAttempt, storedNote);

  const anyReport = parseReport(storedReport);
  const report = anyReport?.sign === sign ? anyReport : undefined;
  const anyNote = parseNote(storedNote);
  const note = anyNote !== null && isRunningNote(anyNote) ? anyNote : undefined;
  const isSameAttempt = runningAttempt !== undefined && anyNote?.stopped === runningAttempt;
  const hasStopped = isSameAttempt && anyNote.carried === undefined;
  if (note === undefined && report === undefined && !hasStopped) return undefined;

  // The end note has no count of deaths, because a user's retry begins that count again.
  return { sign, note, report, hasStopped, endNote: { stopped: lastAttempt ?? '' } };
}

function parseReport(json: string | undefined): SilenceReport | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(json ?? 'null');
  } catch {
    return undefined;
  }
  if (!isRecord(parsed)) return undefined;

  const { sign, reportedAt, deadAt } = parsed;
  const hasTimes = typeof reportedAt === 'number' && typeof deadAt === 'number';
  return hasTimes && typeof sign === 'string' ? { sign, reportedAt, deadAt } : undefined;
}

/**
 * Says that the process of a call is silent, and when the update is repeated. The result is
 * undefined while the process shows life.
 *
 * @param now in milliseconds since 1970
 */
export function explainSilence(
  node: string,
  { note, report, hasStopped }: OpenCall,
  now: number,
): Blocker | undefined {
  if (hasStopped) {
    const cause = `the update of ${node} has stopped, and is repeated when the program runs`;
    return blocked('UPDATE_SILENT', cause, { help: 'check that the program is running' });
  }

  const isNoteFresh = now - (note?.runningAt ?? 0) <= staleMilliseconds;
  if (report === undefined && isNoteFresh) return undefined;

  const silent = `the process that updates ${node} is silent`;
  const isLastDeath = (note?.deaths ?? 0) + 1 >= maxDeaths;
  const outcome = isLastDeath ? 'counts as failed' : 'is repeated';

  if (report !== undefined && now - report.reportedAt <= staleMilliseconds) {
    const until = formatTime(report.deadAt);
    const intro = 'to repeat it now, make sure that the process is gone, then';
    return blocked('UPDATE_SILENT', `${silent}, so the update ${outcome} at ${until}`, {
      until,
      ...advice({ type: 'retry', node, intro }),
    });
  }

  const cause = `${silent}, and no replica waits to take over`;
  const intro = `start the program, and the update ${outcome} ${describeWait(note)} later; to repeat it at once, make sure that the old process is gone, then`;
  return blocked('UPDATE_SILENT', cause, advice({ type: 'retry', node, intro }));
}

/** Says for how long a replica that starts now waits for the process of a note. */
function describeWait(note: UpdateNote | undefined): string {
  const timeout = note?.timeout ?? 0;
  if (timeout <= 0 || !Number.isFinite(timeout)) return 'one updateTimeout';

  const milliseconds = Math.round(Math.max(timeout, shortestSilenceMilliseconds));
  return formatDuration(BigInt(milliseconds) * 1_000_000n);
}

/**
 * Shows the silent processes in a reader's plan. The planner sees only the Nodes, on which the
 * update of a dead process looks like one that runs.
 *
 * @param openCalls by node name
 * @param now in milliseconds since 1970
 */
export function withSilentCalls(
  plan: NodesPlan,
  openCalls: ReadonlyMap<string, OpenCall>,
  now: number,
): NodesPlan {
  const blockers = new Map<string, Blocker>();
  for (const { node, waitsFor } of plan.nodes) {
    const call = waitsFor === 'AGENT' ? openCalls.get(node) : undefined;
    const blocker = call && explainSilence(node, call, now);
    if (blocker !== undefined) blockers.set(node, blocker);
  }
  if (blockers.size === 0) return plan;

  const nodes = plan.nodes.map((report) => {
    const blocker = blockers.get(report.node);
    if (blocker === undefined) return report;
    return { ...report, blocker, waitsFor: blocker.code, detail: formatCauseAndHelp(blocker) };
  });
  const statusNodes = plan.poolStatus.nodes.map((status) => {
    const blocker = blockers.get(status.name);
    if (blocker === undefined) return status;
    return { ...status, reason: blocker.code, detail: blocker.cause };
  });
  // The program leaves the deadline of an update to the process that calls `update`.
  const decisions = plan.decisions.filter(({ kind }) => kind !== 'fail-overdue');
  return { ...plan, nodes, decisions, poolStatus: { ...plan.poolStatus, nodes: statusNodes } };
}
