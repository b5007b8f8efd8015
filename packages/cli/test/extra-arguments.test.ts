import { expect, it } from '@jest/globals';
import { runCommand } from './run-command.js';

it.each([
  [['status', 'gpu', '-f', '-']],
  [['plan', 'gpu', '-f', '-']],
  [['simulate', 'gpu', '-f', '-']],
  [['completion', 'bash']],
  [['help', 'status']],
])('%j warns of further arguments and goes on, because scripts may pass them', async (words) => {
  const plain = await runCommand(words);
  expect(plain.stderr).not.toContain('USAGE');
  expect(await runCommand([...words, 'b', 'c'])).toEqual({
    ...plain,
    stderr: `warning: ignoring extra arguments: "b", "c"\n${plain.stderr}`,
  });
});
