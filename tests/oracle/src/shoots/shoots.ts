import { buildGardenerProgram, releaseOf } from '../gardener/programs.js';
import { runProgram } from '../harness/go-program.js';
import { createRandom } from '../harness/random.js';
import { report } from '../harness/report.js';
import { runTrial } from '../harness/trial.js';
import type { Effort, Outcome } from '../outcome.js';
import { judgeRequest } from './judge.js';
import { askServer } from './requests.js';

/**
 * Compares `judgeShoot` with the steps of Gardener's API server: defaults, mutation, validation and
 * admission.
 */
export function shoots({ count, seed }: Effort): readonly Outcome[] {
  const built = buildGardenerProgram('validation', (line) => console.error(line));
  if (!built.ok) return [{ ok: false, lines: [built.reason] }];
  const program = { run: (input: string) => runProgram(built.file, input) };
  const tally = runTrial(
    { count, random: createRandom(seed), ask: askServer, judge: judgeRequest },
    program,
  );
  const title = `shoots against the API server of gardener ${releaseOf('github.com/gardener/gardener')}: ${count} requests`;
  return [{ ok: tally.differences === 0, lines: report(title, tally) }];
}
