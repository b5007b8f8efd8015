#!/usr/bin/env node
// The executable `kubectl-inplace`. It connects `run` to the streams and signals of the process.
import { readFileSync } from 'node:fs';
import { findCommandToken } from './command-line/tokens.js';
import { run } from './run.js';
import type { Input } from './run-options.js';

/** These commands have nothing to finish or undo when they are interrupted. */
const commandsWithoutCleanup = ['validate', 'path', 'impact', 'next', '__complete'];

const version = readPackageVersion();
const argv = process.argv.slice(2);
const command = findCommandToken(argv)?.value ?? '';
const needsCleanup = !commandsWithoutCleanup.includes(command);
const readsStdin = process.argv.includes('-');
const interruption = new AbortController();

if (needsCleanup || readsStdin) limitHeapGrowth();
handleInterrupts();
handleOutputErrors(process.stdout);
handleOutputErrors(process.stderr);

process.exitCode = await run(argv, {
  stdout: process.stdout,
  stderr: process.stderr,
  stdin: createLazyStdin(),
  env: process.env,
  signal: interruption.signal,
  version,
});

// An interrupted prompt would keep waiting for its answer, and the process would not exit.
if (interruption.signal.aborted) process.stdin.destroy();

function readPackageVersion(): string {
  const packageJson = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  return (JSON.parse(packageJson) as { readonly version: string }).version;
}

/**
 * Keeps the heap close to what is in use. On a machine with much memory, V8 otherwise lets it grow
 * to four times that size, which for a large cluster is most of a gigabyte.
 */
function limitHeapGrowth(): void {
  process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=30');
}

/**
 * Installs signal handlers if the command has to clean up. Otherwise the default applies, which
 * ends the process at once, whereas a handler would wait for a computation or for stdin.
 */
function handleInterrupts(): void {
  if (!needsCleanup) return;

  if (!readsStdin) {
    abortOnSignals();
  } else if (command === 'roll') {
    // `roll` has to end the commands of its checks and hooks, even if its policy came from stdin.
    process.stdin.once('end', abortOnSignals);
  }
}

function abortOnSignals(): void {
  const signals = ['SIGINT', 'SIGTERM'];
  // `roll` also has to clean up when its terminal is closed.
  if (command === 'roll') signals.push('SIGHUP');

  // Each handler runs only once, so a second Ctrl-C ends the process immediately.
  for (const signal of signals) process.once(signal, () => interruption.abort());
}

/**
 * Tolerates a reader that closes the pipe early, such as `head`. That must not turn a finding or a
 * half-done job into exit code 0. Commands therefore run to their end, except for `roll` and
 * `status`, which could go on for hours.
 */
function handleOutputErrors(stream: NodeJS.WriteStream): void {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') process.exit(1);
    if (command === 'roll') interruption.abort();
    if (command === 'status' && stream === process.stdout) process.exit(0);
  });
}

/** Wraps `process.stdin`, whose first use opens a stream that most commands never need. */
function createLazyStdin(): Input {
  return {
    get isTTY() {
      return process.stdin.isTTY;
    },
    [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator](),
  };
}
