// The one type of error that the plugin shows to its user, and how it is printed.
import { sanitize } from '../output/sanitize.js';
import { joinLines, wrapLines, wrapWidth } from '../output/wrap.js';
import type { Output } from '../run-options.js';

interface ProblemFacts {
  /** The object, file, flag or server that the problem is about. */
  readonly where: string;
  /** What is wrong. */
  readonly detail: string;
  /** What the user can do about it. */
  readonly help: string;
  /** Alternatives, which are listed below the help. */
  readonly remedies?: readonly string[];
}

/** An error for the user. It is printed as three lines: what is wrong, where, and what to do. */
export class Problem extends Error {
  override readonly name = 'Problem';

  constructor(
    /** An identifier that scripts can rely on, such as `NODE_UNKNOWN`. */
    readonly code: string,
    readonly facts: ProblemFacts,
  ) {
    super(facts.detail);
  }
}

/** Formats a problem as text, wrapped at `width`. */
export function describeProblem({ code, facts }: Problem, width = Infinity): string {
  const { where, detail, help, remedies = [] } = facts;
  const lines = [
    `error: ${detail} (${code})`,
    `  where: ${where}`,
    `  help: ${help}`,
    ...remedies.map((remedy) => `    - ${remedy}`),
  ];
  return joinLines(wrapLines(lines.map(sanitize), width));
}

/** Prints the problems, wrapped to the width of the terminal if the output is one. */
export function writeProblems(output: Output, problems: readonly Problem[]): void {
  const width = wrapWidth(output);
  output.write(problems.map((problem) => describeProblem(problem, width)).join(''));
}
