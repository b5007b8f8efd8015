// The scripts take the folder above theirs for the repository, so each test runs a copy of them in
// a small checkout of its own.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { chartFolder, programs } from '../release/versions.mjs';
import { inRoot } from '../stages/root.mjs';

let checkout: string;

function write(file: string, text: string): void {
  mkdirSync(dirname(join(checkout, file)), { recursive: true });
  writeFileSync(join(checkout, file), text);
}

function git(...args: string[]): void {
  const settings = [
    'user.name=test',
    'user.email=test@example.com',
    'commit.gpgsign=false',
  ].flatMap((setting) => ['-c', setting]);
  execFileSync('git', [...settings, ...args], { cwd: checkout, stdio: 'pipe' });
}

function commit(): void {
  git('add', '--all');
  git('commit', '--no-verify', '--message', 'a change');
}

function run(program: string): { status: number | null; output: string } {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--input-type=module', '--eval', program],
    {
      cwd: checkout,
      encoding: 'utf8',
    },
  );
  return { status, output: stdout + stderr };
}

const failure = (text: string) => ({ status: 1, output: expect.stringContaining(text) });

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'checkout-'));
  cpSync(inRoot('scripts'), join(checkout, 'scripts'), { recursive: true });
  write('.gitignore', 'scripts\nnode_modules\n');
  git('init');
});
afterEach(() => rmSync(checkout, { recursive: true }));

describe('the check for leaks', () => {
  const check = () => run(`import './scripts/check-leaks.mjs';`);

  it('passes a clean checkout', () => {
    expect(check()).toEqual({ status: 0, output: '1 files: 0 leaks\n' });
  });

  it('reads a file that is not yet committed', () => {
    write('notes.md', `See ${checkout}.\n`);
    expect(check()).toEqual(failure('notes.md:1: a path of one machine'));
  });

  it('passes over a deleted file, a link to a folder and a nested repository', () => {
    write('deleted.md', 'text');
    commit();
    rmSync(join(checkout, 'deleted.md'));
    symlinkSync(join(checkout, 'scripts'), join(checkout, 'link'));
    git('init', 'nested');
    expect(check()).toEqual({ status: 0, output: '1 files: 0 leaks\n' });
  });

  it('fails if git cannot read the repository', () => {
    write('.git/index', 'damaged');
    expect(check()).toEqual(failure('git ls-files'));
  });

  it('passes an archive of the sources, which cannot be committed from', () => {
    rmSync(join(checkout, '.git'), { recursive: true });
    expect(check()).toEqual({
      status: 0,
      output: expect.stringContaining('no git repository here'),
    });
  });
});

describe('the versions of a release', () => {
  const check = () =>
    run(`import { requireVersions } from './scripts/release/versions.mjs'; requireVersions();`);
  const manifest = (version: string) => JSON.stringify({ version });

  beforeEach(() => {
    for (const folder of programs) write(`packages/${folder}/package.json`, manifest('1.2.3'));
    write(`${chartFolder}/Chart.yaml`, "version: 1.2.3\nappVersion: '1.2.3'\n");
    write('.changeset/config.json', '{}');
    commit();
  });

  it('pass once they are committed', () => {
    expect(check()).toEqual({ status: 0, output: '' });
  });

  it.each([
    ['.changeset/fix.md', 'A fix.', 'There are unreleased changesets'],
    ['packages/new/package.json', manifest('0.0.0'), 'packages/new still has version 0.0.0'],
    ['packages/cli/package.json', manifest('1.2.4'), 'must have one version'],
    [
      `${chartFolder}/Chart.yaml`,
      "version: 1.2.2\nappVersion: '1.2.3'\n",
      'The chart does not have the version of the programs',
    ],
  ])('are refused with a wrong %s', (file, text, message) => {
    write(file, text);
    commit();
    expect(check()).toEqual(failure(message));
  });
});

describe('a run of jest', () => {
  const runNamed = (name: string) =>
    run(
      `import { jest } from './scripts/stages/jest.mjs'; process.exitCode = (await jest(['-t', '${name}'])).code;`,
    );

  beforeEach(() => {
    symlinkSync(inRoot('node_modules'), join(checkout, 'node_modules'));
    const settings = {
      roots: ['test'],
      transform: {},
      cacheDirectory: '.cache',
      reporters: ['./scripts/jest-summary.mjs'],
    };
    write('jest.config.json', JSON.stringify(settings));
    write('test/sum.test.js', "it('adds', () => expect(1 + 1).toBe(2));");
  });

  it('passes if a test has the name', () => {
    expect(runNamed('adds')).toEqual({ status: 0, output: '' });
  });

  it('fails if none has', () => {
    expect(runNamed('subtracts')).toEqual(failure('Every test was skipped'));
  });
});
