// The agent's loop and its periodic tasks report to this one list, which is published on the Node.
import { redact } from '@gardener-inplace/api/internal';
import { monotonic } from '../monotonic.js';
import type { Clock, ProblemReporter } from '../ports.js';
import { type Problem, classifyError } from './problem.js';

export interface ListedProblem extends Problem {
  /** When this process first saw it, in RFC 3339. */
  readonly since: string;
}

/** The present problems, in memory: a full disk must not keep them from being reported. */
export interface ProblemList extends ProblemReporter {
  readonly current: () => readonly ListedProblem[];
}

interface Entry {
  readonly problem: ListedProblem;
  readonly described: number;
}

const maximumProblems = 10;
const maximumLength = 1000;
/**
 * Details often carry a timestamp. Following each would write to the Node at every retry, and each
 * write triggers a retry.
 */
const keepDetailFor = 5 * 60_000;

/** @param changed called when a source reports or withdraws something */
export function createProblemList(clock: Clock, changed: () => void): ProblemList {
  const bySource = new Map<string, readonly Entry[]>();
  const entries = (): readonly Entry[] => [...bySource.values()].flat();
  const toEntry = ({ code, place, detail, help }: Problem): Entry => {
    const problem = { code, place: shorten(place), detail: shorten(detail), help: shorten(help) };
    const known = entries().find((entry) => isSameProblem(entry.problem, problem));
    if (known !== undefined && monotonic(clock) - known.described < keepDetailFor) return known;
    return {
      problem: { ...problem, since: known?.problem.since ?? new Date(clock.now()).toISOString() },
      described: monotonic(clock),
    };
  };
  return {
    report: (source, error) => {
      const errors: readonly unknown[] = error instanceof AggregateError ? error.errors : [error];
      const problems = errors.flatMap((each) => classifyError(each, source) ?? []);
      if (problems.length === 0) return;
      bySource.set(source, problems.slice(0, maximumProblems).map(toEntry));
      changed();
    },
    clear: (source) => {
      if (bySource.delete(source)) changed();
    },
    current: () =>
      entries()
        .map(({ problem }) => problem)
        .filter(
          (problem, at, all) => all.findIndex((other) => isSameProblem(problem, other)) === at,
        )
        .slice(0, maximumProblems),
  };
}

/** Missing rights differ only in the server's message. */
const isSameProblem = (a: Problem, b: Problem): boolean =>
  a.code === b.code &&
  a.place === b.place &&
  (a.code !== 'ACCESS_MISSING' || a.detail === b.detail);

/** Keeps both ends: the command comes first and its reason last. */
function shorten(text: string): string {
  const line = redact(text).replaceAll(/[\p{Cc}\s]+/gu, ' ');
  return line.length <= maximumLength
    ? line
    : `${line.slice(0, maximumLength / 2 - 1)}…${line.slice(-maximumLength / 2)}`;
}
