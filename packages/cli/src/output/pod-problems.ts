// What `explain` says about pods that crash or cannot start. Most of them do not stop the rollout,
// so `status` leaves them out.
import { blockerCodes, type NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { formatBlocker } from './advice.js';
import type { ReasonWriter } from './causes.js';
import { counted } from './summarize.js';

const help = "check the pod's events and logs";

/** The pool, in which no node with such a pod has "nothing to do". */
export const withPodProblems = (pool: ReportedPool): ReportedPool => ({
  ...pool,
  report: { ...pool.report, nodes: pool.report.nodes.map(namingFirstPod) },
});

function namingFirstPod(report: NodeReport): NodeReport {
  const { blocker, podProblems: [first, ...others] = [] } = report;
  if (first === undefined || blocker.help !== blockerCodes.DONE.help) return report;
  const more = others.length === 0 ? '' : ` (and ${counted(others.length, 'more pod')})`;
  const cause = `${blocker.cause}, but ${first}${more}`;
  const detail = `${cause}; ${help}`;
  return { ...report, detail, blocker: { ...blocker, cause, help, detail } };
}

/**
 * The pods that the node's reason does not name, and what the pool does if it waits for one of the
 * node's pods.
 */
export function podProblemLines(
  { report, advice }: ReportedPool,
  { podProblems = [], blocker: own }: NodeReport,
  writer: ReasonWriter,
): readonly string[] {
  const { blocker, needsPerson } = report.poolStatus;
  const unnamed = podProblems.filter((problem) => !own.cause.includes(problem));
  const lines = unnamed.map((problem) => `warning: ${problem}; ${help}`);
  const isSaid = needsPerson !== undefined || blocker?.cause === own.cause;
  if (
    blocker === undefined ||
    isSaid ||
    !podProblems.some((problem) => blocker.cause.includes(problem))
  ) {
    return lines;
  }
  return [
    ...lines,
    ...writer.lines(
      `its pool waits (${blocker.shownAs ?? blocker.code})`,
      blocker,
      formatBlocker(blocker, advice),
    ),
  ];
}
