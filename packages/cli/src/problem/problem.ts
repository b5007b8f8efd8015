import { sanitize } from '../output/sanitize.js';
import { joined, wrapWidth, wrapLines } from '../output/wrap.js';
import type { Output } from '../run-options.js';

/**
 * An error that is reported to the user. It is printed as three lines: what, where, what to do. A
 * list of remedies may follow.
 */
export class Problem extends Error {
  override readonly name = 'Problem';

  constructor(
    /** Stable, for example `NODE_UNKNOWN`. */
    readonly code: string,
    readonly facts: {
      readonly where: string;
      readonly detail: string;
      readonly help: string;
      readonly remedies?: readonly string[];
    },
  ) {
    super(facts.detail);
  }
}

/** The lines of a problem, wrapped at `width`. */
export function describeProblem({ code, facts }: Problem, width = Infinity): string {
  const { where, detail, help, remedies = [] } = facts;
  const lines = [
    `error: ${detail} (${code})`,
    `  where: ${where}`,
    `  help: ${help}`,
    ...remedies.map((remedy) => `    - ${remedy}`),
  ];
  return joined(wrapLines(lines.map(sanitize), width));
}

export const writeProblems = (output: Output, problems: readonly Problem[]): void => {
  output.write(problems.map((problem) => describeProblem(problem, wrapWidth(output))).join(''));
};
