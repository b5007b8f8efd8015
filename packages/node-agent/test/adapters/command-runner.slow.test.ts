import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import {
  type CommandRequest,
  type CommandResult,
  type CommandRunner,
  createCommandRunner,
  createSystemctl,
} from '../../src/index.js';
import { paths } from '@gardener-inplace/node-update/internal';
import { describeOnLinux } from '../linux.js';

let root: string;
let commands: CommandRunner;
const signal = new AbortController().signal;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'inplace-commands-'));
  commands = createCommandRunner({ root });
});
afterEach(() => {
  jest.useRealTimers();
  rmSync(root, { recursive: true, force: true });
});

const script = (name: string, lines: string): string => {
  mkdirSync(join(root, 'opt'), { recursive: true });
  writeFileSync(join(root, 'opt', name), `#!/bin/sh\n${lines}\n`);
  chmodSync(join(root, 'opt', name), 0o755);
  return `/opt/${name}`;
};

const request = (command: string, change: Partial<CommandRequest> = {}): CommandRequest => ({
  command,
  args: [],
  deadlineMilliseconds: 600_000,
  attempt: `test-${root}`,
  ...change,
});

/** A killed process needs a moment to be gone; the test's own timeout is the limit. */
const untilGone = async (): Promise<void> => {
  while (await commands.isRunning(`test-${root}`)) {
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
};

/**
 * Lets the deadline pass only once the script has touched `begun`, however long the start takes.
 */
const timeOut = async (lines: string): Promise<CommandResult> => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const running = commands.run(
    request(script('slow', lines), { deadlineMilliseconds: 3000 }),
    signal,
  );
  while (!existsSync(join(root, 'begun'))) await sleep(20);
  jest.advanceTimersByTime(3000);
  jest.useRealTimers();
  return running;
};

describeOnLinux('the OS update command', () => {
  it('is found below the root, gets its arguments as they are, and knows root and attempt', async () => {
    const command = script(
      'update',
      'echo "$2"; echo "$INPLACE_ROOT $INPLACE_ATTEMPT" >&2; exit 3',
    );
    expect(await commands.run(request(command, { args: ['--to', '$(id) *'] }), signal)).toEqual({
      exitCode: 3,
      output: `$(id) *\n${root} test-${root}\n`,
    });
  });

  it('is told to be missing, not thrown', async () => {
    expect(await commands.run(request('/no/such/program'), signal)).toMatchObject({
      exitCode: undefined,
      problem: 'spawn /no/such/program ENOENT',
    });
  });

  it('is timed out together with its children', async () => {
    const result = await timeOut('echo begun; sleep 300 & touch "$INPLACE_ROOT/begun"; wait');
    expect(result).toEqual({
      exitCode: undefined,
      problem: 'stopped after 3 s',
      output: 'begun\n',
    });
    await untilGone();
  });

  it('is timed out together with what left its process group', async () => {
    await timeOut(`setsid sh -c 'touch "$INPLACE_ROOT/begun"; sleep 300' & sleep 300`);
    await untilGone();
  });

  it('may tidy up at its deadline, and counts as stopped whatever it exits with', async () => {
    const result = await timeOut(
      `trap 'sleep 0.3 && echo tidied; exit 0' TERM; touch "$INPLACE_ROOT/begun"; sleep 300 & wait`,
    );
    expect(result).toEqual({
      exitCode: undefined,
      problem: 'stopped after 3 s',
      output: 'tidied\n',
    });
  });

  it('is killed if it ignores the request to end', async () => {
    await timeOut(`trap '' TERM; touch "$INPLACE_ROOT/begun"; sleep 300`);
    expect(await commands.isRunning(`test-${root}`)).toBe(false);
  });

  it.each([
    ['a child in its session', '', true],
    ['a daemon', 'setsid', false],
  ])('that was killed and has left %s counts as running: %j %s', async (_, launcher, isRunning) => {
    const wait = (file: string): string => `while [ ! -e ${root}/${file} ]; do sleep 0.02; done`;
    const lines = `${launcher} sh -c 'touch ${root}/begun; ${wait('go')}; echo late && touch ${root}/alive' & ${wait('begun')}; kill -9 $$`;
    expect(await commands.run(request(script('update', lines)), signal)).toMatchObject({
      problem: 'ended by SIGKILL',
    });
    expect(await createCommandRunner({ root }).isRunning(`test-${root}`)).toBe(isRunning);
    // It survives a write to the output that it has inherited.
    writeFileSync(join(root, 'go'), '');
    while (!existsSync(join(root, 'alive'))) await sleep(20);
  });

  it.each([
    [0, { exitCode: 0 }],
    [1, { exitCode: undefined, problem: 'what it wrote could not be synced to the disk' }],
  ])('has its end recorded after a sync, which exits with %d', async (status, end) => {
    script(
      'sync',
      `cat ${root}/written ${root}${paths.commandTrace} > ${root}/synced; exit ${status}`,
    );
    const environment = { PATH: `${root}/opt:/usr/bin:/bin` };
    expect(
      await commands.run(
        request(script('update', `echo new > ${root}/written`), { environment }),
        signal,
      ),
    ).toMatchObject(end);
    expect(readFileSync(join(root, 'synced'), 'utf8')).toBe(`new\n{"attempt":"test-${root}"}`);
  });

  it('keeps at most 1 MiB of output on the disk, and may write to /dev/stderr', async () => {
    const lines = `head -c 30000000 /dev/zero; wc -c < ${root}${paths.commandOutput} > ${root}/size; echo end > /dev/stderr`;
    const { exitCode, output } = await commands.run(request(script('loud', lines)), signal);
    expect([exitCode, output.slice(-4)]).toEqual([0, 'end\n']);
    expect(Number(readFileSync(join(root, 'size'), 'utf8'))).toBeLessThanOrEqual(2 ** 20);
  });

  it('may take longer than a timer can tell', async () => {
    const command = script('update', 'sleep 0.1; exit 0');
    expect(await commands.run(request(command, { deadlineMilliseconds: 2 ** 40 }), signal)).toEqual(
      { exitCode: 0, output: '' },
    );
  });

  it('answers with the end of a long output', async () => {
    const command = script('loud', 'head -c 200000 /dev/zero | tr "\\0" x; echo end');
    const { output } = await commands.run(request(command), signal);
    expect(output).toHaveLength(64 * 1024);
    expect(output.endsWith('xend\n')).toBe(true);
  });

  it('leaves out a line whose start is cut off, because the rest of it could not be redacted', async () => {
    const line = `+ flash ${'s'.repeat(1500)} hunter2`;
    const command = script('loud', `for count in $(seq 60); do echo '${line}'; done`);
    const { output } = await commands.run(request(command), signal);
    expect(new Set(output.trim().split('\n'))).toEqual(new Set([line]));
  });

  it('lives on when its agent goes, is found by its attempt, and can be stopped', async () => {
    const gone = new AbortController();
    const running = commands.run(request(script('orphan', 'sleep 30')), gone.signal);
    while (!(await commands.isRunning(`test-${root}`))) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    gone.abort(new Error('the agent ends'));
    await expect(running).rejects.toThrow('the agent ends');
    expect(await commands.isRunning(`test-${root}`)).toBe(true);
    expect(await commands.isRunning('another attempt')).toBe(false);
    await commands.stop(`test-${root}`);
    await untilGone();
  });

  it('can be put behind another program', async () => {
    const runner = createCommandRunner({ root, prefix: ['/usr/bin/env', 'EXTRA=set'] });
    expect(await runner.run(request(script('update', 'echo "$EXTRA"')), signal)).toEqual({
      exitCode: 0,
      output: 'set\n',
    });
  });
});

describe('a prefix that leads to where this Node.js is not', () => {
  /** As nsenter and chroot answer for a program that the host lacks. */
  const elsewhere = (status: number): readonly string[] => [
    join(
      root,
      script(
        'enter',
        `case "$1" in ${process.execPath}) echo "$1: No such file or directory" >&2; exit ${status};; esac\nexec "$@"`,
      ),
    ),
  ];

  it.each([126, 127])(
    'and answers %d: the command runs once, without supervision',
    async (status) => {
      const runner = createCommandRunner({ root, prefix: elsewhere(status) });
      const command = script('update', 'echo run >> "$INPLACE_ROOT/runs"; echo done; exit 3');
      expect(await runner.run(request(command), signal)).toEqual({ exitCode: 3, output: 'done\n' });
      expect(readFileSync(join(root, 'runs'), 'utf8')).toBe('run\n');
      expect(await runner.traceOf?.(`test-${root}`)).toEqual({});
    },
  );

  it.each([126, 127])('is not suspected where the command itself ends with %d', async (status) => {
    const command = script('update', `echo run >> "$INPLACE_ROOT/runs"; exit ${status}`);
    expect(await commands.run(request(command), signal)).toEqual({ exitCode: status, output: '' });
    expect(readFileSync(join(root, 'runs'), 'utf8')).toBe('run\n');
  });
});

describeOnLinux('the trace of a command', () => {
  const attempt = (): string => `test-${root}`;

  /** Starts it, and leaves it alone as soon as it runs. */
  const leave = async (lines: string): Promise<void> => {
    const gone = new AbortController();
    const running = commands.run(
      request(script('update', `touch "$INPLACE_ROOT/begun"; ${lines}`)),
      gone.signal,
    );
    while (!existsSync(join(root, 'begun'))) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    gone.abort(new Error('the agent ends'));
    await expect(running).rejects.toThrow('the agent ends');
  };
  const go = (): void => writeFileSync(join(root, 'go'), '');
  const untilTold = 'while [ ! -f "$INPLACE_ROOT/go" ]; do sleep 0.02; done';

  it.each([
    ['ended well', 'echo done', { exitCode: 0, output: 'done\n' }],
    [
      'ended badly',
      'echo "network problems" >&2; exit 3',
      { exitCode: 3, output: 'network problems\n' },
    ],
    [
      'exited in a trap',
      'trap "sleep 0.2; exit 0" TERM; kill -TERM 0',
      { exitCode: 0, output: '', wasSignalled: true },
    ],
    [
      'was ended with all that ran beside it',
      'kill -TERM 0',
      { exitCode: undefined, output: '', problem: 'ended by SIGTERM' },
    ],
  ])('tells the next agent that it %s', async (_, lines, result) => {
    await leave(`${untilTold}; ${lines}`);
    go();
    await untilGone();
    expect(await createCommandRunner({ root }).traceOf?.(attempt())).toEqual({ result });
  });

  it('tells that it was killed before its end', async () => {
    await leave(`${untilTold}; kill -KILL 0`);
    go();
    await untilGone();
    expect(await commands.traceOf?.(attempt())).toEqual({});
  });

  it('has the output of a command that had to be killed to stop it', async () => {
    await leave(`echo cause; ${untilTold}; kill -KILL 0`);
    while (readFileSync(join(root, paths.commandOutput), 'utf8') === '') await sleep(20);
    go();
    await untilGone();
    await commands.stop(attempt());
    expect(await commands.traceOf?.(attempt())).toEqual({
      result: { exitCode: undefined, problem: 'killed', output: 'cause\n' },
    });
  });

  it('has no result without a supervisor', async () => {
    const runner = createCommandRunner({ root, supervise: false });
    expect(await runner.run(request(script('quick', 'echo done; exit 3')), signal)).toEqual({
      exitCode: 3,
      output: 'done\n',
    });
    expect(existsSync(join(root, paths.commandSupervisor))).toBe(false);
    commands = runner;
    await leave(untilTold);
    expect(await runner.traceOf?.(attempt())).toEqual({});
    go();
    await untilGone();
    expect(await runner.traceOf?.(attempt())).toEqual({});
  });

  it('is none where it never began, or another attempt did', async () => {
    expect(await commands.traceOf?.(attempt())).toBeUndefined();
    await commands.run(request(script('update', 'exit 0')), signal);
    expect(await commands.traceOf?.('another attempt')).toBeUndefined();
    writeFileSync(join(root, paths.commandTrace), 'torn');
    expect(await commands.traceOf?.(attempt())).toBeUndefined();
  });
});

describe('systemctl', () => {
  it('is called once per job', async () => {
    const program = join(root, script('systemctl', 'echo "$@" >> "$INPLACE_ROOT/jobs"'));
    const services = createSystemctl({ program: [program], root });
    await services.daemonReload();
    await services.enable('a.service');
    await services.restart('a.service');
    await services.stop('a.service');
    await services.disable('a.service');
    expect(readFileSync(join(root, 'jobs'), 'utf8').split('\n')).toEqual([
      'daemon-reload',
      'enable --force -- a.service',
      'restart -- a.service',
      'stop -- a.service',
      'disable -- a.service',
      '',
    ]);
  });

  it('rejects with what it said when a job fails', async () => {
    const program = join(root, script('systemctl', 'echo "Job for $2 failed." >&2; exit 1'));
    await expect(
      createSystemctl({ program: [program, '--quiet'] }).restart('a.service'),
    ).rejects.toThrow(`${program} --quiet restart -- a.service: exit 1: Job for restart failed.`);
  });

  it('does not wait for ever', async () => {
    const program = join(root, script('systemctl', 'exec sleep 30'));
    await expect(
      createSystemctl({ program: [program], deadlineMilliseconds: 200 }).stop('a.service'),
    ).rejects.toThrow('timed out');
  });
});
