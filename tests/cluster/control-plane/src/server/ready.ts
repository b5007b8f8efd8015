import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { falseIfLate, until } from '../until.js';
import { ControlPlaneProblem } from '../problem.js';
import type { Supervised } from '../processes/supervised.js';

const lastLines = async (file: string): Promise<string> => {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text.trimEnd().split('\n').slice(-8).join('\n');
};

/**
 * Polls until the program is ready. A check that throws counts as not ready.
 * @param names the program, then those that it cannot become ready without
 * @throws ControlPlaneProblem with a program's last lines if one of them ends meanwhile, or the
 *   time is over
 */
export async function untilReady(
  programs: Supervised,
  names: readonly [string, ...string[]],
  seconds: number,
  isReady: () => Promise<boolean>,
): Promise<void> {
  const endedOne = (): string | undefined =>
    names.findLast((name) => programs.exitOf(name) !== undefined);
  const isOver = async (): Promise<boolean> =>
    (await isReady().catch(() => false)) || endedOne() !== undefined;
  const isInTime = await until(names[0], isOver, { seconds }).then(() => true, falseIfLate);
  // If the program has ended, the answer came from the process that took its port.
  const ended = endedOne();
  if (isInTime && ended === undefined) return;
  const where = ended ?? names[0];
  const what =
    ended === undefined ? `was not ready within ${seconds} s` : `ended (${programs.exitOf(ended)})`;
  throw new ControlPlaneProblem(ended === undefined ? 'NOT_READY' : 'NOT_STARTED', {
    where,
    detail: `${what}: ${await lastLines(join(programs.folder, `${where}.log`))}`,
    help: 'its log says why; a busy machine may need more readyWithinSeconds',
  });
}
