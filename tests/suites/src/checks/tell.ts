import { afterAll, expect } from '@jest/globals';
import { createUndo, interruption, type Undo } from '@gardener-inplace-tests/cluster';
import { withOwnLogs } from '@gardener-inplace-tests/cluster/control-plane';
import { type Check, type Story, Unavailable } from './check.js';

const mostProblems = 20;
const running = new Set<Undo>();
const undoAll = () => Promise.allSettled([...running].map((undo) => undo.run()));

const interrupted = interruption().then(async (code) => {
  isInterrupted = true;
  await undoAll();
  process.exit(code);
});
let isInterrupted = false;

// Jest leaves a test that ran out of time running.
afterAll(undoAll, 120_000);

const linesOf = ({ title, figures, problems }: Check): readonly string[] => [
  `${title}${figures ? ` (${figures.trim()})` : ''}`,
  ...problems.slice(0, mostProblems).map((problem) => `    ${problem}`),
  ...(problems.length > mostProblems ? [`    and ${problems.length - mostProblems} more`] : []),
];

/**
 * The body of a story's test. It prints each check as it comes, and fails at the end with all that
 * did not hold.
 */
export async function tell(name: string, story: Story): Promise<void> {
  if (isInterrupted) await interrupted;
  const begun = performance.now();
  const print = (mark: string, line: string): void =>
    console.log(
      `${mark.padEnd(4)} ${name} ${String(Math.round((performance.now() - begun) / 1_000)).padStart(4)} s  ${line}`,
    );
  const checks: Check[] = [];
  const errors: unknown[] = [];
  const undo = createUndo();
  running.add(undo);
  await withOwnLogs(name, async () => {
    try {
      for await (const check of story({ undo, report: (line) => print('', line) })) {
        checks.push(check);
        print(check.problems.length === 0 ? 'ok' : 'FAIL', linesOf(check).join('\n'));
      }
    } catch (error) {
      errors.push(error);
    }
    await undo.run().catch((error: unknown) => {
      if (!errors.includes(error)) errors.push(error);
    });
    return (
      errors.every((error) => error instanceof Unavailable) &&
      checks.every(({ problems }) => problems.length === 0)
    );
  });
  running.delete(undo);

  // One assertion per check that held, which is what the closing line counts.
  for (const { problems } of checks.filter((check) => check.problems.length === 0)) {
    expect(problems).toEqual([]);
  }
  const failed = checks.filter(({ problems }) => problems.length > 0);
  if (failed.length > 0) errors.unshift(new Error(failed.flatMap(linesOf).join('\n')));
  if (errors.length > 0) {
    throw errors.length === 1 ? errors[0] : new AggregateError(errors, `${name} failed`);
  }
  if (checks.length === 0) throw new Error(`${name} checked nothing`);
}
