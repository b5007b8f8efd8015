import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from '@jest/globals';

const program = fileURLToPath(new URL('../dist/main.js', import.meta.url));
const explore = (...args: readonly string[]) =>
  promisify(execFile)(process.execPath, [program, ...args]);

it('ends when its time is over, and says what was left out', async () => {
  const { stdout } = await explore(
    '--only',
    '1 node, at most 3 faults, gep, Auto',
    '--minutes',
    '0.01',
  );
  expect(stdout).toBe(
    'left out after 0.01 min: 2 of 2 pools\n0 distinct states, 0 transitions, 0 broken\n',
  );
});

it.each(['0', '-1', 'six'])('refuses --minutes %s', async (minutes) => {
  await expect(explore(`--minutes=${minutes}`)).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining(`--minutes ${minutes}`),
  });
});

it.each([
  ['1 node, at most 3 faults, gep, Auto', 2],
  ['2 conductors', 7],
])('visits 50 states of every pool with "%s" in its name', async (name, pools) => {
  const { stdout } = await explore('--only', name, '--states', '50');
  expect(stdout.match(/^capped .*: 50 distinct states/gm)).toHaveLength(pools);
});

it.each(['0', '1.5', 'many', ''])('refuses --states=%s', async (states) => {
  await expect(explore(`--states=${states}`)).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining(`--states ${states}:`),
  });
});
