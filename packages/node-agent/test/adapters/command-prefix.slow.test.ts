import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { CommandRunner } from '@gardener-inplace/node-update';
import { paths } from '@gardener-inplace/node-update/internal';
import { createCommandRunner, createQuestionRunner } from '../../src/adapters/command-runner.js';
import { describeOnLinux } from '../linux.js';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'inplace-prefix-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/**
 * Writes a stand-in for systemd-run. From release 258, it empties `${…}` by default.
 * Before 254, it refuses to be told.
 */
function installSystemdRun(release: number, beforeCommand = ''): string {
  const path = join(root, 'systemd-run');
  const script = String.raw`#!/bin/sh
expands=$((${release} >= 258))
while :; do
  case $1 in
    --version) echo 'systemd ${release} (${release}.1-1)'; exit ;;
    --expand-environment=no) [ ${release} -ge 254 ] || exit 1; expands=0 ;;
    -*) ;;
    *) break ;;
  esac
  shift
done
${beforeCommand}
if [ $expands = 1 ]; then
  for word; do shift; set -- "$@" "$(printf %s "$word" | sed 's/[$]{[^}]*}//g')"; done
fi
command -v "$1" >/dev/null || exit 1
exec "$@"
`;
  writeFileSync(path, script, { mode: 0o755 });
  return path;
}

const run = (runner: CommandRunner, [command = '', ...args]: readonly string[]) =>
  runner.run(
    { command, args, deadlineMilliseconds: 600_000, attempt: `test-${root}` },
    new AbortController().signal,
  );

const printPath = ['sh', '-c', 'dir=/a; printf %s "${dir}/b"'];

describeOnLinux('a script behind systemd-run', () => {
  it.each([
    [252, [], true],
    [254, [], true],
    [259, [], true],
    [259, [], false],
    [259, ['env', 'A=1'], true],
  ])('is unchanged on systemd %i, after %j, supervised: %s', async (release, before, supervise) => {
    const prefix = [...before, installSystemdRun(release), '--scope', '--quiet'];
    const result = await run(createCommandRunner({ root, prefix, supervise }), printPath);
    expect(result).toMatchObject({ exitCode: 0, output: '/a/b' });
  });

  it('is unchanged after an update of systemd', async () => {
    const runner = createCommandRunner({ root, prefix: [installSystemdRun(252), '--scope'] });
    await run(runner, ['true']);
    installSystemdRun(259);
    expect(await run(runner, printPath)).toMatchObject({ exitCode: 0, output: '/a/b' });
  });

  it.each([
    ['exit 1', /--version: exit 1$/],
    ['echo hello', /^systemd-run --version names no release$/],
  ])('does not run if the question for the release ends with "%s"', async (line, problem) => {
    const program = join(root, 'systemd-run');
    writeFileSync(program, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
    expect(await run(createCommandRunner({ root, prefix: [program] }), printPath)).toEqual({
      exitCode: undefined,
      problem: expect.stringMatching(problem),
      output: '',
    });
  });
});

describeOnLinux('upToDate', () => {
  const ask = async (prefix: readonly string[], command: readonly string[]) => {
    const { exitCode } = await run(createQuestionRunner(paths, { root, prefix }), command);
    return exitCode === 0 || exitCode === 1 ? exitCode : 'no answer';
  };

  const prefixes: [string, () => readonly string[]][] = [
    ['no prefix', () => []],
    ['a scope', () => [installSystemdRun(252), '--scope', '--quiet']],
    ['a scope with limits', () => [installSystemdRun(259), '--scope', '--slice=updates']],
    ['another launcher', () => ['env', installSystemdRun(252), '--scope']],
  ];
  const commands: [readonly string[], number | string][] = [
    [['true'], 0],
    [['false'], 1],
    [['sh', '-c', 'dir=/a; test "${dir}/b" = /a/b'], 0],
    [['/no/such/program'], 'no answer'],
    [['/dev/null'], 'no answer'],
    [['sh', '-c', 'no-such-program'], 'no answer'],
    [['sh', '-c', '/dev/null'], 'no answer'],
    [['sh', '-c', 'kill -KILL $$'], 'no answer'],
    [['sh', '-c', 'exit 113'], 'no answer'],
  ];
  it.each(prefixes)('answers only if it has run, with %s', async (_, buildPrefix) => {
    const answers = [];
    for (const [command] of commands) answers.push([command, await ask(buildPrefix(), command)]);
    expect(answers).toEqual(commands);
  });

  it('needs no scope, so it answers while systemd does not', async () => {
    expect(await ask([installSystemdRun(252, 'exit 1'), '--scope', '--quiet'], ['true'])).toBe(0);
  });

  it('keeps a prefix that may be the way to the host', async () => {
    expect(await ask(['env', 'PLACE=host'], ['sh', '-c', 'test "$PLACE" = host'])).toBe(0);
  });

  it('has no answer if that prefix fails', async () => {
    expect(await run(createQuestionRunner(paths, { root, prefix: ['false'] }), ['true'])).toEqual({
      exitCode: undefined,
      problem: 'commandPrefix ended with exit status 1',
      output: '',
    });
  });
});
