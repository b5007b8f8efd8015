import { listed } from '@gardener-inplace/api/helpers';
import type { AgentProblem, NodeReport } from '@gardener-inplace/rollout';
import { atMost, grouped } from './summarize.js';

export const problemText = ({ code, place, detail, help }: AgentProblem): string =>
  `${place ? `${place}: ` : ''}${detail} (${code}); ${help}`;

/**
 * One line per problem, with the nodes that have it. A bad configuration causes the same problem on
 * every node of a pool.
 */
export function agentWarnings(nodes: readonly NodeReport[], limit = Infinity): readonly string[] {
  const reported = nodes.flatMap(({ node, agentProblems = [] }) =>
    agentProblems.map((problem) => ({ node, text: problemText(problem) })),
  );
  const lines = grouped(reported, ({ text }) => text).map(
    (same) => `warning: agent on ${listed(same.map(({ node }) => node))}: ${same[0].text}`,
  );
  return atMost(lines, limit);
}
