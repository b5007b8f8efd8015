// Formats the problems that node agents report about themselves and their hosts.
import { listed } from '@gardener-inplace/api/internal';
import type { AgentProblem, NodeReport } from '@gardener-inplace/rollout';
import { grouped, truncateLines } from './summarize.js';

/**
 * Formats one line for each problem, with the nodes that have it. A bad configuration causes the
 * same problem on every node of a pool, which would otherwise fill the screen.
 *
 * @example 'warning: agent on gpu-1, gpu-2: /opt: no space (DISK_FULL); free some'
 */
export function agentWarnings(nodes: readonly NodeReport[], limit = Infinity): readonly string[] {
  const problems = nodes.flatMap(({ node, agentProblems = [] }) =>
    agentProblems.map((problem) => ({ node, text: problemText(problem) })),
  );
  const lines = grouped(problems, ({ text }) => text).map((group) => {
    const names = listed(group.map(({ node }) => node));
    return `warning: agent on ${names}: ${group[0].text}`;
  });
  return truncateLines(lines, limit);
}

/** Formats a problem as `place: detail (CODE); help`. The place is optional. */
export function problemText({ code, place, detail, help }: AgentProblem): string {
  const text = `${detail} (${code}); ${help}`;
  return place ? `${place}: ${text}` : text;
}
