import { exec, execFile, execFileSync } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from '@jest/globals';
import { describeErrorForLog, describeErrorForNode } from '../src/node-pools/error-text.js';

const secret = 'swordfish';
const run = promisify(execFile);
const failingCommand = () => run('sh', ['-c', `true\necho ${secret} >&2; exit 3`]);

async function catchFrom(update: () => unknown): Promise<unknown> {
  try {
    return await update();
  } catch (error) {
    return error;
  }
}

const wrap = (describe: (cause: Error & { cmd: string }) => string) => () =>
  failingCommand().catch((cause: Error & { cmd: string }) => new Error(describe(cause), { cause }));

/** Builds an error as execa 9 does: the output follows `shortMessage`. */
function execaError(ending: string): Error {
  const command = `flash ${secret}`;
  const shortMessage = `${ending}: ${command}`;
  return Object.assign(new Error(`${shortMessage}\n\n${secret}`), { command, shortMessage });
}

const execaEndings = [
  "Command's stdout was larger than 10 characters",
  'Command was gracefully canceled with exit code 2',
  'Command was canceled and was forcefully terminated after 5000 milliseconds',
  'Command timed out after 200 milliseconds and was forcefully terminated after 5000 milliseconds',
];

it.each(execaEndings)("execa's output is left out after: %s", (ending) => {
  const cause = execaError(ending);
  expect({
    forNode: describeErrorForNode(cause),
    asCause: describeErrorForLog(new Error('cannot flash', { cause })),
    repeated: describeErrorForNode(new Error(`step 2: ${cause.message}`, { cause })),
  }).toEqual({
    forNode: `${ending}: flash`,
    asCause: `cannot flash: ${ending}: flash`,
    repeated: `step 2: ${ending}: flash`,
  });
});

it("keeps what a caller has put before execa's message, or in its place", () => {
  const prefixed = execaError('Command failed with exit code 1');
  prefixed.message = `step 2: ${prefixed.message}`;
  const reworded = execaError('Command failed with exit code 1');
  reworded.message = 'the disk is locked';

  expect([prefixed, reworded].map(describeErrorForNode)).toEqual([
    'step 2: flash failed with exit code 1',
    'the disk is locked',
  ]);
});

it.each<[string, () => unknown, forNode: string, forLog?: string]>([
  ['execFile', failingCommand, 'sh failed with exit code 3'],
  ['exec', () => promisify(exec)(`A=${secret} false`), 'a command failed with exit code 1'],
  [
    'execFileSync',
    () => execFileSync('sh', ['-c', `true\nexit 3 # ${secret}`], { stdio: 'pipe' }),
    'sh failed with exit code 3',
  ],
  ['a signal', () => run('sh', ['-c', 'kill $$', secret]), 'sh failed with SIGTERM'],
  ['a missing program', () => run('./missing', [secret]), 'spawn ./missing ENOENT'],
  [
    "execa's error",
    () =>
      Object.assign(new Error(`Command failed with exit code 3: flash ${secret}\n\n${secret}`), {
        command: `flash ${secret}`,
      }),
    'flash failed with exit code 3',
  ],
  [
    'a command as the cause',
    wrap(() => 'cannot flash'),
    'cannot flash',
    'cannot flash: sh failed with exit code 3',
  ],
  [
    "a message that repeats its cause's message",
    wrap(({ message }) => `step 2: ${message}`),
    'step 2: sh failed',
    'step 2: sh failed: sh failed with exit code 3',
  ],
  [
    "a message that repeats its cause's command",
    wrap(({ cmd }) => `cannot run ${cmd}`),
    'cannot run sh',
    'cannot run sh: sh failed with exit code 3',
  ],
  [
    'several failed commands',
    () => Promise.any([failingCommand(), run('false', [secret])]),
    'All promises were rejected',
    'All promises were rejected: sh failed with exit code 3: false failed with exit code 1',
  ],
  [
    'an address with a login',
    () => new Request(`http://admin:${secret}@bmc.invalid/${secret}`),
    'Request cannot be constructed from a URL that includes credentials: http://bmc.invalid',
  ],
  [
    'a header with a line break',
    () => new Headers({ 'x-id': `a\n${secret}` }),
    'Headers.append: [redacted] is an invalid header value.',
  ],
  ['a string', () => `https://bmc.invalid/${secret} is busy`, 'https://bmc.invalid is busy'],
  [
    'an object without a message',
    () => ({ status: 3, args: [secret], stderr: secret, url: `https://bmc.invalid/${secret}` }),
    '{"status":3,"url":"https://bmc.invalid"}',
  ],
  [
    "a message beside a command's result",
    () => Object.assign(new Error('the BMC is busy'), { exitCode: 0, stdout: secret }),
    'the BMC is busy',
  ],
  ['a plain message', () => new Error('the BMC is busy'), 'the BMC is busy'],
])('%s is described without its secret', async (...[, update, forNode, forLog = forNode]) => {
  const thrown = await catchFrom(update);
  expect([describeErrorForNode(thrown), describeErrorForLog(thrown)]).toEqual([forNode, forLog]);
});
