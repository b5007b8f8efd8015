#!/usr/bin/env node
import { readFileSync } from 'node:fs';
import { commandToken } from './command-line/arguments.js';
import { run } from './run.js';

const { version } = JSON.parse(
  readFileSync(new URL('../package.json', import.meta.url), 'utf8'),
) as { readonly version: string };

const command = commandToken(process.argv.slice(2))?.value ?? '';
const abortOnInterrupt = new AbortController();
// A handler would wait for a computation or for stdin, so commands with nothing to finish keep the
// default and end at once.
const endsAtOnce =
  ['validate', 'path', 'impact', 'next', '__complete'].includes(command) ||
  process.argv.includes('-');
// On a machine with much memory, V8 lets the heap grow to four times what is in use, which for a
// large cluster is most of a gigabyte.
if (!endsAtOnce || process.argv.includes('-')) {
  process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=30');
}
// A second Ctrl-C ends the process at once, as without us.
// `roll` has to end the commands of its checks and hooks, also if its terminal is closed or its
// policy came from stdin.
const signals = ['SIGINT', 'SIGTERM', ...(command === 'roll' ? ['SIGHUP'] : [])];
const handleSignals = (): void =>
  signals.forEach((name) => process.once(name, () => abortOnInterrupt.abort()));
if (!endsAtOnce) handleSignals();
else if (command === 'roll') process.stdin.once('end', handleSignals);
// A reader that has seen enough, such as `head`, is no failure, but must not turn a finding or a
// half-done job into exit code 0. Commands therefore run to their end, except for the two that
// could go on for hours.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') process.exit(1);
    if (command === 'roll') abortOnInterrupt.abort();
    if (command === 'status' && stream === process.stdout) process.exit(0);
  });
}

// `process.stdin` opens a stream when it is first used, which most commands never need.
const stdin = {
  get isTTY() {
    return process.stdin.isTTY;
  },
  [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator](),
};
const { stdout, stderr, env } = process;
process.exitCode = await run(process.argv.slice(2), {
  stdout,
  stderr,
  stdin,
  env,
  signal: abortOnInterrupt.signal,
  version,
});
// A question that was interrupted would go on waiting for its answer.
if (abortOnInterrupt.signal.aborted) process.stdin.destroy();
