import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { logsVariable } from '../suites/logs.mjs';
import { type RunOptions, runStages, type Stage } from '../suites/run-stages.mjs';

let folder: string;
let scripts = 0;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stages-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A stage that runs a shell script. */
function stage(script: string, more: Partial<Stage> = {}): Stage {
  scripts += 1;
  const file = join(folder, `${scripts}.sh`);
  writeFileSync(file, script);
  return { title: 'stage', command: `sh ${file}`, minutes: 10, ...more };
}

async function run(stages: readonly Stage[], options: Partial<RunOptions> = {}) {
  let output = '';
  const code = await runStages(stages, {
    maySkip: true,
    provide: () => Promise.resolve(undefined),
    write: (text) => {
      output += text;
    },
    signal: new AbortController().signal,
    logs: join(folder, 'logs'),
    graceSeconds: 0.2,
    ...options,
  });
  return { code, output, closing: output.trimEnd().split('\n').at(-1) };
}

const passing = 'echo "2 passed, 0 failed, 0 skipped"';
const skipping = 'echo "skipped: it needs root"; echo "1 passed, 0 failed, 1 skipped"';
const noGo = { provide: () => Promise.resolve('Go is not installed') };

describe('a stage', () => {
  it.each([
    ['exits with 0', 'true', 0, 'passed', '1 passed, 0 failed, 0 skipped'],
    [
      'counts its checks',
      `echo "9 passed, 9 failed, 9 skipped"; ${passing}; echo done`,
      0,
      'passed',
      '2 passed, 0 failed, 0 skipped',
    ],
    [
      'differs on purpose',
      'echo "2 passed, 0 failed, 3 differ"',
      0,
      'passed',
      '5 passed, 0 failed, 0 skipped',
    ],
    ['exits with 3', 'exit 3', 1, 'FAILED: exit code 3', '0 passed, 1 failed, 0 skipped'],
    [
      'removes its logs and fails',
      `rm -r "$${logsVariable}"; exit 3`,
      1,
      'FAILED: exit code 3',
      '0 passed, 1 failed, 0 skipped',
    ],
    ['is killed', 'kill -9 $$', 1, 'FAILED: exit code 137', '0 passed, 1 failed, 0 skipped'],
    [
      'fails after its closing line',
      `${passing}; exit 1`,
      1,
      'FAILED: exit code 1',
      '2 passed, 1 failed, 0 skipped',
    ],
    [
      'hides failures',
      'echo "1 passed, 2 failed, 0 skipped"',
      1,
      'FAILED: it reported failures',
      '1 passed, 2 failed, 0 skipped',
    ],
    [
      'checks nothing',
      'echo "0 passed, 0 failed, 0 skipped"',
      1,
      'FAILED: it checked nothing',
      '0 passed, 1 failed, 0 skipped',
    ],
    [
      'skips in colour',
      String.raw`printf '\033[1m1 passed, 0 failed, 1 skipped\033[0m\n'`,
      1,
      'FAILED: it skipped 1 of its checks',
      '1 passed, 1 failed, 1 skipped',
    ],
    [
      'skips',
      skipping,
      1,
      'FAILED: it skipped 1 of its checks: it needs root',
      '1 passed, 1 failed, 1 skipped',
    ],
  ])('that %s', async (_, script, code, result, closing) => {
    expect(await run([stage(script)])).toEqual({
      code,
      closing,
      output: expect.stringContaining(`  ${result}\n`),
    });
  });

  it('whose program does not exist fails', async () => {
    const { code, output } = await run([
      { title: 'stage', command: 'no-such-program', minutes: 10 },
    ]);
    expect([code, output]).toEqual([1, expect.stringContaining('spawn no-such-program ENOENT')]);
  });

  it('gets no KUBECONFIG', async () => {
    process.env['KUBECONFIG'] = 'production';
    const { output } = await run([stage('echo "config: $KUBECONFIG."')]).finally(
      () => delete process.env['KUBECONFIG'],
    );
    expect(output).toContain('config: .');
  });
});

describe('a stage in the background', () => {
  const waitFor = (name: string) => `until [ -e ${join(folder, name)} ]; do sleep 0.05; done`;

  it('runs beside the later stages, and prints after them', async () => {
    const { code, output, closing } = await run([
      stage(
        `echo early; touch ${folder}/begun; ${waitFor('later')}; sleep 0.3; echo late; ${passing}`,
        { title: 'a', inBackground: true },
      ),
      stage(`${waitFor('begun')}; echo between; touch ${folder}/later`, { title: 'b' }),
    ]);
    expect([code, closing]).toEqual([0, '3 passed, 0 failed, 0 skipped']);
    expect(output.match(/^(early|between|late)$/gm)).toEqual(['between', 'early', 'late']);
  });

  it('fails the run', async () => {
    const { code, closing } = await run([
      stage('exit 3', { title: 'a', inBackground: true }),
      stage(passing),
    ]);
    expect([code, closing]).toEqual([1, '2 passed, 1 failed, 0 skipped']);
  });

  it('ends when the run is interrupted', async () => {
    const stopping = new AbortController();
    const write = (text: string) => {
      if (text.includes('ready')) stopping.abort();
    };
    const stages = [
      stage('sleep 900', { title: 'a', inBackground: true }),
      stage('echo ready; sleep 900'),
    ];
    expect((await run(stages, { write, signal: stopping.signal })).code).toBe(1);
  });
});

describe('a stage that hangs', () => {
  it.each([
    ['sleeps', 'sleep 600'],
    ['ignores SIGTERM', 'trap "" TERM; sleep 600'],
    ['answers SIGTERM with success', `trap '${passing}; exit 0' TERM; sleep 600 & wait`],
  ])('and %s fails the run, and the later stages still run', async (_, script) => {
    const { code, output } = await run([
      stage(script, { minutes: 0.005 }),
      stage(passing, { title: 'later' }),
    ]);
    expect(code).toBe(1);
    expect(output).toMatch(
      /stage .* FAILED: it did not end within 0.3 s\nlater .* passed\nstages: 1 passed, 1 failed, 0 skipped/,
    );
  });
});

describe('a skipped check', () => {
  it.each<[string, Stage['needs'], Partial<RunOptions>, number, string]>([
    [
      'is excused by a Go that cannot be installed',
      'Go',
      noGo,
      0,
      'SKIPPED: Go is not installed\nstages: 0 passed, 0 failed, 1 skipped',
    ],
    ['fails if Go is there', 'Go', {}, 1, 'FAILED: it skipped 1'],
    [
      'fails if the installer breaks',
      'Go',
      { provide: () => Promise.reject(new Error('broken')) },
      1,
      'FAILED: it skipped 1',
    ],
    ['fails if the stage needs no Go', undefined, noGo, 1, 'FAILED: it skipped 1'],
    [
      'fails under verify, even without Go',
      'Go',
      { ...noGo, maySkip: false },
      1,
      'FAILED: it skipped 1',
    ],
  ])('%s', async (_, needs, options, code, result) => {
    const expected = {
      code,
      closing: `1 passed, ${code} failed, 1 skipped`,
      output: expect.stringContaining(result),
    };
    expect(await run([stage(skipping, { needs })], options)).toEqual(expected);
  });

  it('does not excuse a failure', async () => {
    expect((await run([stage(`${skipping}; exit 1`, { needs: 'Go' })], noGo)).code).toBe(1);
  });
});

describe('the summary', () => {
  it('lists the 20 slowest test files of all stages', async () => {
    const { output } = await run([
      stage(
        'for n in $(seq 11 40); do echo "PASS cli cli/$n.test.ts ($n.2 s)"; done; echo "PASS cli cli/quick.test.ts"',
      ),
      stage('for n in 1 2; do echo "FAIL api api/long.test.ts (125.1 s)"; done'),
    ]);
    const rows = /#### slowest test files\n([^]*?)\n\n/
      .exec(output)?.[1]
      ?.split(/\n/)
      .map((row) => row.trim());
    expect(rows).toHaveLength(20);
    expect([rows?.[0], rows?.[1], rows?.[19]]).toEqual([
      '2 min 5 s  api/long.test.ts',
      '40 s  cli/40.test.ts',
      '22 s  cli/22.test.ts',
    ]);
  });

  it('ends with the notes on the failed stages, and then the counts', async () => {
    const stages = [
      stage('exit 1', { title: 'a' }),
      stage(passing, { title: 'b' }),
      stage('exit 1', { title: 'c' }),
    ];
    const { output } = await run(stages, { notes: (failed) => [`again: ${failed.join(' ')}`] });
    expect(output).toMatch(/\nagain: a c\n2 passed, 2 failed, 0 skipped\n$/);
  });
});

describe('logs', () => {
  const logging =
    'mkdir "$GARDENER_INPLACE_LOGS/cluster"; seq 100 >"$GARDENER_INPLACE_LOGS/cluster/etcd.log"; echo "last words"';

  it('of a failed stage are kept, and their ends printed', async () => {
    const { output } = await run([stage(`${logging}; exit 1`)]);
    expect(output).toContain(
      'end of cluster/etcd.log:\n    95\n    96\n    97\n    98\n    99\n    100\n',
    );
    expect(output).toContain(
      `the logs are kept in ${join(folder, 'logs/stage')}\nend of output.txt:\n    last words\n`,
    );
    expect(readFileSync(join(folder, 'logs/stage/cluster/etcd.log'), 'utf8')).toMatch(/^1\n2\n/);
    expect(readFileSync(join(folder, 'logs/stage/output.txt'), 'utf8')).toBe('last words\n');
  });

  it('of a stage that passed are removed', async () => {
    expect((await run([stage(logging)])).code).toBe(0);
    expect(existsSync(join(folder, 'logs/stage'))).toBe(false);
  });
});

const describeOnLinux = existsSync('/proc/sys') ? describe : describe.skip;

describeOnLinux("with Linux's /proc", () => {
  it('a process that outlives its stage is killed, and fails it', async () => {
    const script = `node -e "child_process.spawn('sleep', ['600'], { detached: true, stdio: 'inherit' }).unref()"`;
    const { code, output } = await run([stage(script)]);
    expect([code, output]).toEqual([
      1,
      expect.stringMatching(/FAILED: it left processes running: .*sleep 600/),
    ]);
  });
});

it('an interruption ends the running stage, starts no other, and fails the run', async () => {
  const stopping = new AbortController();
  let output = '';
  const write = (text: string): void => {
    output += text;
    if (text.includes('waiting')) stopping.abort();
  };
  const stages = [
    stage('trap "exit 0" TERM; echo waiting; while :; do sleep 0.05; done'),
    stage('echo "too late"', { title: 'later' }),
  ];
  expect((await run(stages, { signal: stopping.signal, write })).code).toBe(1);
  expect(output).toMatch(/later +FAILED: interrupted\nstages: 0 passed, 2 failed/);
  expect(output).not.toContain('too late');
});
