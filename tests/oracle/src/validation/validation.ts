import { buildGardenerProgram, releaseOf } from '../gardener/programs.js';
import { runProgram } from '../harness/go-program.js';
import { createRandom } from '../harness/random.js';
import { report } from '../harness/report.js';
import { runTrial } from '../harness/trial.js';
import type { Effort, Outcome } from '../outcome.js';
import { readFeatureHistory } from './feature-history.js';
import { judgeCreation, judgeShoot, judgeVersions } from './judge.js';
import { askCreation, askShoot, askVersions } from './questions.js';

/**
 * Compares `validation` with Gardener's own: updates and creations of Shoots, and how versions
 * compare.
 */
export const validation = ({ count, seed }: Effort): readonly Outcome[] => {
  const built = buildGardenerProgram('validation', (line) => console.error(line));
  if (!built.ok) return [{ ok: false, lines: [built.reason] }];
  const program = { run: (input: string) => runProgram(built.file, input) };
  const release = releaseOf('github.com/gardener/gardener');
  const random = createRandom(seed);
  const history = readFeatureHistory();
  const tallies = [
    [
      'updates of a Shoot',
      runTrial({ count, random, ask: () => askShoot(random, history), judge: judgeShoot }, program),
    ],
    [
      'creations of a Shoot',
      runTrial(
        { count, random, ask: () => askCreation(random, history), judge: judgeCreation },
        program,
      ),
    ],
    [
      'pairs of versions',
      runTrial({ count, random, ask: askVersions, judge: judgeVersions }, program),
    ],
  ] as const;
  return tallies.map(([what, tally]) => ({
    ok: tally.differences === 0,
    lines: report(`validation against gardener ${release}: ${count} ${what}`, tally),
  }));
};
