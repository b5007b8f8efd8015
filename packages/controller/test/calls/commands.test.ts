import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, it, jest } from '@jest/globals';
import { createManualClock, systemClock } from '@gardener-inplace/kube-runtime';
import { runCommand } from '../../src/calls/command.js';
import { makeCall } from '../../src/calls/make-call.js';
import type { PoolCall } from '../../src/calls/variables.js';
import { checkOf, never, withSecret } from './call.js';

const caller = { ...withSecret(), allowCommands: true };
const script = (code: string, ...args: readonly string[]) => ({
  command: [process.execPath, '-e', code, ...args],
});

it.each<[string, Parameters<typeof checkOf>[0], object]>([
  ['succeeds', script('console.log("fine")'), { isOk: true, detail: 'exited with 0' }],
  ['reads its input', script('process.stdin.resume()'), { isOk: true, detail: 'exited with 0' }],
  [
    'fails',
    script('console.error("no"); process.exit(3)'),
    { isOk: false, detail: 'exited with 3', output: 'no\n' },
  ],
  [
    'is killed',
    script('process.kill(process.pid)'),
    { isOk: false, detail: 'was ended by SIGTERM' },
  ],
  [
    'does not exist',
    { command: ['./no-such-program'] },
    { isOk: false, detail: 'could not be started (ENOENT)' },
  ],
  [
    'cannot be passed on',
    script('\0'),
    { isOk: false, detail: 'could not be started (ERR_INVALID_ARG_VALUE)' },
  ],
  [
    'traces a secret at the end of a long line',
    script('console.log("+ flash", "x".repeat(5e3), "hunter2\\nbusy"); process.exitCode = 1'),
    { isOk: false, detail: 'exited with 1', output: '[trace: flash]\nbusy\n' },
  ],
  [
    'traces more than is kept',
    script('console.log("+ flash", "x".repeat(1e5), "hunter2\\nbusy"); process.exitCode = 1'),
    { isOk: false, detail: 'exited with 1', output: 'busy\n' },
  ],
  [
    'prints much',
    script('process.stdout.write("x".repeat(5e6)); process.exitCode = 1'),
    { isOk: false, detail: 'exited with 1', output: 'x'.repeat(2000) },
  ],
])('a command that %s', async (_, action, expected) => {
  expect(await makeCall(checkOf(action), caller, never)).toEqual(expected);
});

it('keeps the output of a command although this process stalls after its exit', async () => {
  const stall = (milliseconds: number): void => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
  };
  const echo = (onOutput: (text: string) => void) =>
    runCommand({ words: ['echo', 'said'], env: {}, onOutput }, never);
  let output = '';
  let second: Promise<void> | undefined;
  // Node notices both exits at once, before it has read what the second has written.
  const first = echo(() => {
    second = echo((text) => {
      output += text;
    });
    stall(50);
    setImmediate(stall, 250);
  });
  stall(50);
  await first;
  await second;
  expect(output).toBe('said\n');
});

it('runs no command unless that is allowed', async () => {
  const expected = { isOk: false, detail: 'is a command, which this program does not run' };
  expect(await makeCall(checkOf(script('')), withSecret(), never)).toEqual(expected);
});

it.each<[Partial<PoolCall>, string]>([
  [{}, 'NODE=node-1.lab POOL=gpu TARGET=OS 2 WHEN=before OUTCOME= OTHERS_AWAY=0'],
  [
    { kind: 'hook', target: 'v2' },
    'NODE=node-1.lab POOL=gpu TARGET=v2 WHEN=before OUTCOME= OTHERS_AWAY=0',
  ],
  [
    { kind: 'hook', when: 'after', outcome: 'failed', othersAway: 2 },
    'NODE=node-1.lab POOL=gpu TARGET=OS 2 WHEN=after OUTCOME=failed OTHERS_AWAY=2',
  ],
])('passes %j as arguments and environment, which no shell reads', async (facts, variables) => {
  const print = `const ours = Object.entries(process.env).filter(([key]) => /^INPLACE_(?!NODE_|KUBE|TEXT)/.test(key));
    console.log(JSON.stringify([process.argv.slice(1), ours.map((pair) => pair.join('=').slice(8)).join(' '), 'PATH' in process.env]));
    process.exitCode = 1`;
  const call = checkOf(script(print, 'node=$(NODE)', '$(POOL); echo $HOME *'), facts);
  const { output = '' } = await makeCall(
    call,
    { ...caller, describeTarget: async () => 'OS 2' },
    never,
  );
  expect(JSON.parse(output)).toEqual([['node=node-1.lab', 'gpu; echo $HOME *'], variables, true]);
});

it.each([
  ['at the timeout', 'timed out after 8s'],
  ['at a shutdown', 'was cancelled'],
  ['when it ends', 'exited with 0'],
])('kills what a command has started %s', async (moment, detail) => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  // The connection lasts as long as the grandchild, which ignores SIGTERM.
  const grandchild = `process.on('SIGTERM', () => {}); net.connect(${(server.address() as AddressInfo).port}, '127.0.0.1', () => process.send(1))`;
  const child = `child_process.spawn(process.execPath, ['-e', process.argv[1]], { stdio: [0, 1, 2, 'ipc'] })
      .on('message', () => ${moment === 'when it ends'} && process.exit(0))`;
  const shutdown = new AbortController();
  const clock = createManualClock();
  jest
    .spyOn(systemClock, 'startTimer')
    .mockImplementationOnce((...timer) => clock.startTimer(...timer));
  const answer = makeCall(
    checkOf(script(child, grandchild), { timeoutMilliseconds: 8000 }),
    caller,
    shutdown.signal,
  );
  const [socket] = (await once(server, 'connection')) as [Socket];
  const closed = new Promise((resolve) =>
    socket.on('error', resolve).on('close', resolve).resume(),
  );
  if (moment === 'at the timeout') await clock.advance(8000);
  if (moment === 'at a shutdown') shutdown.abort();
  expect(await answer).toMatchObject({ detail });
  await closed;
  server.close();
});
