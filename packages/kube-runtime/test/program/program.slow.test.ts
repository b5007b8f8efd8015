import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';

const root = join(import.meta.dirname, '../..');
const sample = join(root, '.tsbuild/sample.mjs');

beforeAll(() => {
  execFileSync(process.execPath, [
    join(root, '../../scripts/bundle-program.mjs'),
    join(import.meta.dirname, 'sample.ts'),
    sample,
  ]);
});

describe('a program', () => {
  it.each([
    ['prints its version', ['--version'], 0, 'sample 1.2.3\n', ''],
    [
      'needs a configuration',
      [],
      1,
      '',
      'ARGUMENTS_INVALID: command line: --config FILE is required\n  help: see --help\n',
    ],
    [
      'checks a configuration without running',
      ['--check', '--config', 'end: error'],
      0,
      'end: error is valid.\n',
      '',
    ],
    [
      'prints warnings with the check',
      ['--check', '--config', 'end: code'],
      0,
      'end: code is valid.\n',
      'warning: end: code: end is odd\n',
    ],
    [
      'logs warnings at the start',
      ['--config', 'end: code'],
      3,
      'second\nfirst\n',
      '"warning":"end is odd"',
    ],
    [
      'reports every problem',
      ['--config', 'probePort: x'],
      1,
      '',
      '  help: Port.\nCONFIG_INVALID: sample.yaml end: is required\n',
    ],
    [
      'exits on an error although a port is open',
      ['--config', '{end: error, probePort: 0}'],
      1,
      '',
      'BROKEN: here: it broke\n  help: repair it\n',
    ],
    [
      'opens no port by default, and exits with its own code',
      ['--config', 'end: code'],
      3,
      'second\nfirst\n',
      '"component":"sample"',
    ],
    [
      'fails readiness, finishes and then cleans up on SIGTERM',
      ['--config', '{end: signal, probePort: 0}'],
      0,
      '200\n503\nsecond\nfirst\n',
      'Shutdown finished',
    ],
  ])('%s', (_, args, code, output, log) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [sample, ...args], {
      encoding: 'utf8',
    });
    expect({ status, stdout, stderr }).toEqual({
      status: code,
      stdout: output,
      stderr: expect.stringContaining(log),
    });
  });
});
