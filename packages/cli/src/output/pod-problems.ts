// Formats what `explain` says about pods that crash or cannot start. Most such pods do not stop the
// rollout, so `status` leaves them out.
import type { NodeReport } from '@gardener-inplace/rollout';
import { advisesNothing } from '@gardener-inplace/rollout/internal';
import type { ReportedPool } from '../pools/pool.js';
import { formatBlocker } from './advice.js';
import type { ReasonWriter } from './causes.js';
import { counted } from './summarize.js';

const help = "check the pod's events and logs";

/** Rewords the reason of each node that has "nothing to do" although one of its pods fails. */
export const withPodProblems = (pool: ReportedPool): ReportedPool => ({
  ...pool,
  report: { ...pool.report, nodes: pool.report.nodes.map(withFirstPodProblem) },
});

/**
 * Adds the node's first pod problem to its cause.
 *
 * @example 'up to date, but pod lab/web-a is crash-looping (and 2 more pods)'
 */
function withFirstPodProblem(node: NodeReport): NodeReport {
  const { blocker, podProblems = [] } = node;
  const [first, ...others] = podProblems;
  if (first === undefined || !advisesNothing(blocker)) return node;

  const more = others.length === 0 ? '' : ` (and ${counted(others.length, 'more pod')})`;
  const cause = `${blocker.cause}, but ${first}${more}`;
  const detail = `${cause}; ${help}`;
  return { ...node, detail, blocker: { ...blocker, cause, help, detail } };
}

/**
 * Warns of the pods that the node's reason does not name. If the pool waits for one of the node's
 * pods, a further line says so.
 *
 * @example "warning: pod lab/web-a is crash-looping; check the pod's events and logs"
 */
export function podProblemLines(
  pool: ReportedPool,
  node: NodeReport,
  writer: ReasonWriter,
): readonly string[] {
  const warnings = (node.podProblems ?? [])
    .filter((problem) => !node.blocker.cause.includes(problem))
    .map((problem) => `warning: ${problem}; ${help}`);
  return [...warnings, ...poolWaitLines(pool, node, writer)];
}

function poolWaitLines(
  { report, advice }: ReportedPool,
  node: NodeReport,
  writer: ReasonWriter,
): readonly string[] {
  const { blocker, needsPerson } = report.poolStatus;
  if (blocker === undefined) return [];

  const isExplainedElsewhere = needsPerson !== undefined || blocker.cause === node.blocker.cause;
  const waitsForPod = node.podProblems?.some((problem) => blocker.cause.includes(problem));
  if (isExplainedElsewhere || !waitsForPod) return [];

  const title = `its pool waits (${blocker.shownAs ?? blocker.code})`;
  return writer.formatReason(title, blocker, formatBlocker(blocker, advice));
}
