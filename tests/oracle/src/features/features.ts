import { buildGoProgram } from '../harness/go-program.js';
import { createRandom } from '../harness/random.js';
import { report } from '../harness/report.js';
import { type Envelope, runTrial } from '../harness/trial.js';
import type { Effort, Outcome } from '../outcome.js';
import { namedFeatures, unreached } from './coverage.js';
import { judge } from './judge.js';
import { libraries, type Library } from './libraries.js';
import { type Answer, ask, type Question } from './question.js';

/**
 * Compares `declared-features` with the library that upstream's components share, for every
 * release.
 */
export const features = (effort: Effort): readonly Outcome[] =>
  libraries.map((library) => compareWith(library, effort));

/** Fewer questions may miss a feature by chance. */
const enoughToReachAll = 10_000;

const compareWith = (library: Library, { count, seed }: Effort): Outcome => {
  const program = buildGoProgram(library.source);
  if (!program.ok) return { ok: false, lines: [program.reason] };
  const judgeAndCount = (question: Question, envelope: Envelope<Answer>) => [
    ...judge(library)(question, envelope),
    ...namedFeatures(envelope.answer),
  ];
  const tally = runTrial(
    { count, random: createRandom(seed), ask: ask(library), judge: judgeAndCount },
    program,
  );
  const gaps = count < enoughToReachAll ? [] : unreached(library, tally);
  const title = `declared-features against k8s.io/component-helpers of Kubernetes ${library.target}: ${count} pods, changes and nodes`;
  return {
    ok: tally.differences === 0 && gaps.length === 0,
    lines: [...report(title, tally), ...gaps],
  };
};
