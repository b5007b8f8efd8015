import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { createSystemctl } from '../../src/index.js';
import { timeSpanMilliseconds, unitProcessFrom } from '../../src/adapters/unit-properties.js';

describe('a time span of systemd', () => {
  it.each([
    ['0', 0],
    ['100ms', 100],
    ['5s', 5000],
    ['1min 30s', 90_000],
    ['2h 3min 4.5s', 7_384_500],
    ['250us', 0.25],
    ['infinity', Number.POSITIVE_INFINITY],
    ['', undefined],
    ['5', undefined],
    ['5 s', undefined],
    ['soon', undefined],
    ['5constructor', undefined],
  ])('%j is %s ms', (text, milliseconds) => {
    expect(timeSpanMilliseconds(text)).toBe(milliseconds);
  });
});

describe('the process of a unit', () => {
  it.each([
    [
      'runs',
      'Type=simple\nRestart=always\nRestartUSec=5s\nMainPID=4711\n',
      { mainPID: 4711, restartMilliseconds: 5000 },
    ],
    ['is awaited', 'RestartUSec=100ms\nMainPID=0\n', { mainPID: 0, restartMilliseconds: 100 }],
    [
      'is started later each time',
      'RestartUSec=1s\nRestartUSecNext=20s\nMainPID=1\n',
      { mainPID: 1, restartMilliseconds: 20_000 },
    ],
    ['is not told', '', undefined],
    ['is told in half', 'MainPID=4711\n', undefined],
    ['is no number', 'MainPID=x\nRestartUSec=5s\n', undefined],
  ])('%s', (_, output, process) => {
    expect(unitProcessFrom(output)).toEqual(process);
  });
});

describe('systemctl', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'inplace-systemctl-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it.each([
    ['blocks while the unit starts', 'exec sleep 60', 'ActiveState=activating', 'UNIT_STARTING'],
    [
      'blocks while the job is queued',
      'exec sleep 60',
      'ActiveState=inactive\\nJob=7',
      'UNIT_STARTING',
    ],
    ['is killed while the unit starts', 'kill $$', 'ActiveState=activating', 'UNIT_STARTING'],
    [
      'blocks while the unit keeps crashing',
      'exec sleep 60',
      'ActiveState=activating\\nSubState=auto-restart',
      'UNIT_FAILED',
    ],
    ['blocks without a job', 'exec sleep 60', 'ActiveState=active', 'UNIT_FAILED'],
    ['blocks and says nothing', 'exec sleep 60', '', 'UNIT_FAILED'],
    [
      'refuses the job while an earlier start runs',
      'exit 1',
      'ActiveState=activating',
      'UNIT_FAILED',
    ],
  ])('%s', async (_, restart, shown, code) => {
    const program = ['sh', '-c', `if [ "$0" = show ]; then printf '${shown}'; else ${restart}; fi`];
    // Only a call that blocks needs its deadline to pass.
    const deadlineMilliseconds = restart.includes('sleep') ? 2000 : 600_000;
    await expect(
      createSystemctl({ program, deadlineMilliseconds }).restart('a.service'),
    ).rejects.toMatchObject({
      problem: { code },
    });
  });

  it('is asked for the process of a unit', async () => {
    const program = join(folder, 'systemctl');
    writeFileSync(
      program,
      `#!/bin/sh\necho "$@" >> ${folder}/asked\nprintf 'RestartUSec=5s\\nMainPID=12\\n'\n`,
    );
    chmodSync(program, 0o755);
    const services = createSystemctl({ program: [program] });
    expect(await services.process?.('kubelet.service')).toEqual({
      mainPID: 12,
      restartMilliseconds: 5000,
    });
    expect(readFileSync(join(folder, 'asked'), 'utf8')).toBe('show -- kubelet.service\n');
  });
});
