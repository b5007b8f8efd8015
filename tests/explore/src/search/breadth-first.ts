import { createHash } from 'node:crypto';
import type { Finding, Outcome } from './finding.js';

export interface Transition<State> {
  readonly words: string;
  readonly next: State;
  /** The invariant that this step breaks. */
  readonly problem?: string | undefined;
  /** The rollout must be able to finish without this step. */
  readonly isOptional?: boolean;
  /** The rollout finishes with this step. */
  readonly isFinal?: boolean;
}

/** A model whose states count their own faults. */
interface Graph<State> {
  readonly name: string;
  /** The maximum number of states to visit. */
  readonly cap: number;
  readonly start: State;
  /** Equal for states that are the same. */
  readonly textOf: (state: State) => string;
  readonly stepsOf: (state: State) => Iterable<Transition<State>>;
}

interface Visit {
  readonly from?: Visit;
  readonly words: string;
  /** The states that lead here by a step that is not optional. */
  readonly sources: Visit[];
}

const traceOf = ({ from, words }: Visit): readonly string[] =>
  from === undefined ? [] : [...traceOf(from), words];

/** Visits every state breadth-first, so a broken invariant comes with its shortest trace. */
export function breadthFirst<State>({ name, cap, start, textOf, stepsOf }: Graph<State>): Outcome {
  const begun = performance.now();
  const keyOf = (state: State): string => createHash('sha1').update(textOf(state)).digest('base64');
  const first: Visit = { words: '', sources: [] };
  const visits = new Map([[keyOf(start), first]]);
  const queue = new Set([{ state: start, visit: first }]);
  const canFinish = new Set<Visit>();
  let transitions = 0;
  const outcome = (...findings: readonly Finding[]): Outcome => {
    const end = findings.length === 0 ? 'exhausted' : 'broken';
    return {
      name,
      end,
      states: visits.size,
      transitions,
      findings,
      milliseconds: performance.now() - begun,
    };
  };

  for (const entry of queue) {
    if (visits.size - queue.size >= cap) return { ...outcome(), end: 'capped', states: cap };
    queue.delete(entry);
    const { state, visit } = entry;
    for (const { words, next, problem, isOptional, isFinal } of stepsOf(state)) {
      transitions += 1;
      if (problem !== undefined) return outcome({ problem, trace: [...traceOf(visit), words] });
      if (isFinal === true) canFinish.add(visit);
      const key = keyOf(next);
      const reached = visits.get(key) ?? { from: visit, words, sources: [] };
      if (!visits.has(key)) queue.add({ state: next, visit: reached });
      visits.set(key, reached);
      if (isOptional !== true) reached.sources.push(visit);
    }
  }
  for (const { sources } of canFinish) for (const source of sources) canFinish.add(source);
  const stuck = [...visits.values()].find((visit) => !canFinish.has(visit));
  return stuck === undefined
    ? outcome()
    : outcome({ problem: 'progress: the rollout can never finish', trace: traceOf(stuck) });
}
