// Finds the problems that a soaking canary has had between two plans, or while no controller was
// running. The objects still show them: the Ready condition has its last transition time, and pods
// have the times at which they crashed or were rejected.
import type { Pod } from '@gardener-inplace/api';
import { timestamp } from '../../objects/time.js';
import { type CanaryProblem, findCanaryProblems } from '../observe/pod-traces.js';
import type { Tracking } from '../observe/tracks.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

/**
 * What the record keeps of a canary's problems, as `[readyAt, podProblemAt]`: when the node became
 * ready, and when a pod last crashed or was rejected. Both are milliseconds by the node's clock, or
 * 0 if there is no such time.
 */
type Trace = readonly number[];

interface RunningSoak {
  /** Each of them must exist, and have an entry in the `tracks` of the `Tracking`. */
  readonly canaries: readonly string[];
  /** RFC 3339. */
  readonly soakingSince: string;
  /** One for each canary. Undefined if no earlier plan has seen this soak. */
  readonly traces: readonly Trace[] | undefined;
}

/** What the objects show about one canary, beside what the record has seen of it. */
interface CanaryHistory {
  readonly name: string;
  /** The end of the node's last outage: the last time at which it became ready. */
  readonly outage: CanaryProblem;
  readonly podProblems: readonly CanaryProblem[];
  /** Empty if the record has none. */
  readonly storedTrace: Trace;
}

interface MissedProblem {
  /** When the soak starts again, RFC 3339. */
  readonly at: string;
  readonly cause: string;
}

/** Returns the latest problem that interrupts the soak, if any, and the traces to store. */
export function findMissedProblem(
  context: StartContext,
  soak: RunningSoak,
  tracking: Tracking,
): { readonly missed: MissedProblem | undefined; readonly traces: readonly Trace[] } {
  const histories = soak.canaries.map((name, index) =>
    readHistory(context, tracking, name, soak.traces?.[index] ?? []),
  );
  const traces = histories.map(buildTrace);

  const startTime = Date.parse(soak.soakingSince);
  const [latest] = histories
    .flatMap((history) => listInterruptions(history, startTime, context.time))
    .sort((a, b) => b.time - a.time);
  if (latest === undefined) return { missed: undefined, traces };

  return { missed: { at: timestamp(latest.time), cause: latest.cause }, traces };
}

function readHistory(
  { nodeNamed }: StartContext,
  { tracks, workloadHealth }: Tracking,
  name: string,
  storedTrace: Trace,
): CanaryHistory {
  const { node } = nodeNamed(name)!;
  const track = tracks.get(name)!;

  const isCrashDueToVersion = (pod: Pod): boolean =>
    !workloadHealth.isIgnored(pod, 'fails') &&
    workloadHealth.compareWithPeers(pod, 'restarts', track) !== undefined;

  const pods = workloadHealth.podsToJudge(name, track);
  const problems = findCanaryProblems(node, pods, Date.parse(track.startedAt), isCrashDueToVersion);
  return { name, outage: problems.outage, podProblems: problems.others, storedTrace };
}

function buildTrace({ outage, podProblems, storedTrace }: CanaryHistory): Trace {
  const [, podProblemAt = 0] = storedTrace;
  return [outage.time, Math.max(podProblemAt, ...podProblems.map(({ time }) => time))];
}

/** The problems of one canary that restart the soak, each with the time from which it does. */
function listInterruptions(
  history: CanaryHistory,
  soakStartTime: number,
  currentTime: number,
): readonly CanaryProblem[] {
  const isDuringSoak = ({ time }: CanaryProblem): boolean =>
    time > soakStartTime && time <= currentTime;
  const duringSoak = [history.outage, ...history.podProblems].filter(isDuringSoak);

  // The node's clock may differ from ours. So a problem that the record has not seen counts even
  // if its time lies outside the soak, and restarts the soak now.
  const misdated = listNewProblems(history)
    .filter((problem) => !isDuringSoak(problem))
    .map(({ cause }) => ({ time: currentTime, cause }));

  return [...duringSoak, ...misdated].map(({ time, cause }) => ({
    time,
    cause: `on ${history.name}, ${cause}`,
  }));
}

/** The problems that have appeared since the trace was stored. Without a trace, none is new. */
function listNewProblems({
  outage,
  podProblems,
  storedTrace: [readyAt, podProblemAt],
}: CanaryHistory): readonly CanaryProblem[] {
  const problems: CanaryProblem[] = [];
  if (readyAt !== undefined && outage.time !== readyAt) problems.push(outage);
  if (podProblemAt !== undefined) {
    problems.push(...podProblems.filter(({ time }) => time > podProblemAt));
  }
  return problems;
}

/** Whether the record has seen a pod crash or be rejected on one of the soaking canaries. */
export const hasSeenPodProblem = ({ traces = [] }: RolloutProgress): boolean =>
  traces.some(([, podProblemAt = 0]) => podProblemAt > 0);
