import { sanitize } from '../output/sanitize.js';
import { joined, widthOf, wrapLines } from '../output/wrap.js';
import type { Output } from '../run-options.js';

/** Trouble that a person is to hear of. It is printed as three lines: what, where, what to do. */
export class Problem extends Error {
  override readonly name = 'Problem';

  constructor(
    /** Stable, for example `NODE_UNKNOWN`. */
    readonly code: string,
    readonly facts: { readonly where: string; readonly detail: string; readonly help: string },
  ) {
    super(facts.detail);
  }
}

/** The three lines of a problem, wrapped at `width`. */
export const describeProblem = ({ code, facts: { where, detail, help } }: Problem, width = Infinity): string =>
  joined(wrapLines([`error: ${detail} (${code})`, `  where: ${where}`, `  help: ${help}`].map(sanitize), width));

export const writeProblems = (output: Output, problems: readonly Problem[]): void =>
  void output.write(problems.map((problem) => describeProblem(problem, widthOf(output))).join(''));
