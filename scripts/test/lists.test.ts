import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { chooseStages, closingNotes, parseStages } from '../suites/ci-stages.mjs';
import { suites } from '../suites/suites.mjs';
import { readArguments } from '../suites/verify.mjs';

describe('the table of .ci/run', () => {
  it('has a stage per line', () => {
    expect(
      parseStages(
        '# title\nnpm test | 20 |  | npm test\n\nbrowser | 5 | Chromium | npm run browser | in the background\n',
      ),
    ).toEqual([
      {
        title: 'npm test',
        minutes: 20,
        needs: undefined,
        command: 'npm test',
        inBackground: false,
      },
      {
        title: 'browser',
        minutes: 5,
        needs: 'Chromium',
        command: 'npm run browser',
        inBackground: true,
      },
    ]);
  });

  it.each([
    '',
    '# a comment',
    'a | 1 | true',
    'a | | | true',
    'a | 1e9 | | true',
    'a | 1 | Rust | true',
    'a | 1 | |',
    'a | 1 | | in the background',
    'a | 1 | | ls | wc',
    'a | 1 | | true && false',
    'a | 1 | | sh -c "exit 1"',
  ])('refuses %j', (table) => expect(() => parseStages(table)).toThrow('.ci/run'));

  it('decides the exit code', () => {
    const exitCode = (input: string) =>
      spawnSync(process.execPath, [join(import.meta.dirname, '../suites/ci.mjs')], { input })
        .status;
    expect([exitCode('own test | 1 | | true'), exitCode('')]).toEqual([0, 1]);
  });
});

describe('the arguments of .ci/run', () => {
  const table = 'npm test | 1 | | true\nbeside Gardener | 1 | | false\nsite | 1 | | true';
  const all = parseStages(table);
  const run = (...args: string[]) =>
    spawnSync(process.execPath, [join(import.meta.dirname, '../suites/ci.mjs'), ...args], {
      input: table,
      encoding: 'utf8',
    });

  it.each([
    [[], ['npm test', 'beside Gardener', 'site']],
    [['beside Gardener'], ['beside Gardener']],
    [
      ['site', 'beside-gardener', 'site'],
      ['beside Gardener', 'site'],
    ],
  ])('%j choose %j', (words, titles) => {
    expect(chooseStages(all, words).map(({ title }) => title)).toEqual(titles);
  });

  it.each(['sites', 'beside', '', '--all'])(
    'are refused with %j among them, before anything runs',
    (word) => {
      expect(run('npm-test', word)).toMatchObject({
        status: 1,
        stdout: '',
        stderr: expect.stringMatching(
          new RegExp(`^Unknown stage "${word}"[^]*\n  beside-gardener +false\n`),
        ),
      });
    },
  );

  it('make a run that says what it left out', () => {
    const ending =
      'This run was PARTIAL. It left out: beside-gardener\n2 passed, 0 failed, 0 skipped\n';
    expect(run('npm-test', 'site')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(ending),
    });
  });

  it('are named at the end of a failed run', () => {
    expect(closingNotes(all, all, ['npm test', 'beside Gardener'])).toEqual([
      'Repeat the failed stages with: .ci/run npm-test beside-gardener',
    ]);
  });

  it('are not mentioned by a whole run that passed', () =>
    expect(closingNotes(all, all, [])).toEqual([]));
});

describe('verify', () => {
  const plan = (args: readonly string[], env = {}) => {
    const asked = readArguments(args, env);
    return 'stages' in asked
      ? asked.stages.map(({ title, command, minutes }) => `${title}, ${minutes} min: ${command}`)
      : asked;
  };

  it('builds what the named suites need once, before them', () => {
    expect(plan(['server-conformance', 'interop'])).toEqual([
      'build Kubernetes, 90 min: npm run control-plane',
      'build Gardener, 90 min: npm run interop -- --build',
      'interop, 120 min: npm run interop',
      'server-conformance, 120 min: npm run check -- server-conformance',
    ]);
  });

  it('runs every suite if none is named', () => {
    expect(plan([])).toEqual(
      expect.arrayContaining(suites.map(({ name, command }) => `${name}, 120 min: ${command}`)),
    );
  });

  it.each([
    ['after --', ['agent-crashes', 'explore', '--all'], {}],
    ['that npm has taken for its own', ['agent-crashes', 'explore'], { npm_config_all: 'true' }],
  ])('runs the long forms for an --all %s', (_, args, env) => {
    expect(plan(args, env)).toEqual([
      'agent-crashes, 240 min: npm run check -- agent-crashes --all',
      'explore, 120 min: npm run check -- explore',
    ]);
  });

  it.each([
    ['real-nodes', 'Unknown suite "real-nodes"'],
    ['--long', 'Unknown flag "--long"'],
  ])('refuses %s and lists the suites', (word, complaint) => {
    expect(plan(['bench', word])).toEqual({
      code: 1,
      text: expect.stringMatching(new RegExp(`${complaint}[^]*\n  real-node `)),
    });
  });
});
