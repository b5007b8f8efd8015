import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { paths, type PoolJournal, type PoolRun } from '@gardener-inplace/node-update/internal';
import type { Disk } from '../../src/install/disk.js';
import { layout, poolService, unitContent } from '../../src/install/layout.js';
import { installForPools, TryLater, uninstallForPools } from '../../src/install/pool-installer.js';
import type { InstallTarget } from '../../src/install/switch-over.js';
import { usualWork } from '../../../node-update/test/pools/fixture.js';
import { createMachine, interrupt, shootNode } from './machine.js';

const scratch = mkdtempSync(join(tmpdir(), 'inplace-pool-install-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** The installer hashes executables, so it needs them as real files. */
function realFile(text: string): string {
  const path = join(mkdtempSync(join(scratch, 'file-')), 'agent');
  writeFileSync(path, text);
  return path;
}

/** A disk in memory with a stand-in for systemd. An executable is a file that contains its name. */
function createPoolMachine(initial: Record<string, string> = {}) {
  const { target: memory, read, files } = createMachine(initial);
  const disk: Disk = {
    ...memory.disk,
    locate: async (path) => realFile(read(path)),
    copyExecutable: (source, path) => memory.disk.write(path, readFileSync(source, 'utf8'), 0o755),
  };
  const state = {
    running: undefined as string | undefined,
    crashing: 'nothing',
    jobs: [] as string[],
  };
  const target: InstallTarget = {
    disk,
    service: poolService,
    images: undefined,
    sleep: async () => undefined,
    check: async (executable) =>
      (await disk.text(executable)) === 'broken' ? 'cannot run' : undefined,
    services: {
      daemonReload: async () => undefined,
      enable: () => disk.symlink(poolService.unit, poolService.enabled),
      disable: () => disk.remove(poolService.enabled),
      stop: async (unit) => {
        state.jobs.push(`stop ${unit}`);
        state.running = undefined;
      },
      restart: async (unit) => {
        state.jobs.push(`restart ${unit}`);
        const executable = await disk.text(layout.executable);
        state.running =
          executable === state.crashing
            ? undefined
            : `${executable} with ${await disk.text(layout.config)}`;
      },
      process: async () => ({
        mainPID: state.running === undefined ? 0 : 1,
        restartMilliseconds: 5000,
      }),
    },
  };
  const install = (executable: string, config?: string, on = target) =>
    installForPools(on, { executable: realFile(executable), config });
  const record = (journal: PoolJournal) =>
    disk.write(paths.journal, JSON.stringify({ format: 1, pool: journal }), 0o600);
  return { target, state, files, install, record };
}

type Machine = ReturnType<typeof createPoolMachine>;

async function installed(journal?: PoolJournal): Promise<Machine> {
  const machine = createPoolMachine();
  await machine.install('v1', 'settings');
  if (journal !== undefined) await machine.record(journal);
  machine.state.jobs = [];
  return machine;
}

async function expectRefusal(
  { files, state }: Machine,
  code: string,
  command: () => Promise<unknown>,
): Promise<void> {
  const before = [files(), state.running];
  const error = await command().catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code });
  expect(error instanceof TryLater).toBe(code === 'UPDATE_IN_PROGRESS');
  expect([files(), state.running]).toEqual(before);
}

const installation = (executable: string, config: string): Record<string, string> => ({
  '/opt/bin/gardener-inplace-node-agent': executable,
  '/var/lib/gardener-inplace-node-agent/agent.yaml': config,
  '/etc/systemd/system/gardener-inplace-node-agent.service': unitContent,
  '/etc/systemd/system/multi-user.target.wants/gardener-inplace-node-agent.service': `-> ${poolService.unit}`,
});

const started = { work: usualWork, bootID: 'boot-1', since: 0 };
const order = {
  claim: 'claim',
  vocabulary: 'gep',
  attempt: { bootID: 'boot-1', started: '2026-01-01T00:00:00Z' },
} as const;
const runAt = (step: PoolRun['step']): PoolJournal => ({
  run: { ...started, order, step, starts: { prepare: 0, apply: 0 } },
});
const busy: [string, PoolJournal][] = [
  ['prepare runs before the drain', { command: { ...started, id: 'id', name: 'prepare' } }],
  ...(['record', 'ask', 'prepare', 'apply', 'resume', 'reboot', 'verify'] as const).map(
    (step): [string, PoolJournal] => [`a run is at the step ${step}`, runAt(step)],
  ),
];

describe('the first install', () => {
  it('starts a unit of its own', async () => {
    const { install, files, state } = createPoolMachine();
    expect(await install('v1', 'settings')).toMatch(
      /^Installed .* gardener-inplace-node-agent.service is running/,
    );
    expect(files()).toEqual(installation('v1', 'settings'));
    expect(state).toMatchObject({
      running: 'v1 with settings',
      jobs: ['restart gardener-inplace-node-agent.service'],
    });
  });
});

describe('a repeated install', () => {
  it.each<[string, string | undefined, PoolJournal]>([
    ['with the same config', 'settings', {}],
    ['without a config', undefined, {}],
    ['during an update', 'settings', runAt('apply')],
  ])('changes and restarts nothing %s', async (_, config, journal) => {
    const { install, files, state } = await installed(journal);
    const before = files();
    expect(await install('v1', config)).toContain('is up to date');
    expect([files(), state.jobs]).toEqual([before, []]);
  });

  it.each<[string, (machine: Machine) => unknown]>([
    [
      'stopped',
      ({ state }) => {
        state.running = undefined;
      },
    ],
    ['disabled', ({ target }) => target.disk.remove(poolService.enabled)],
    ['edited', ({ target }) => target.disk.write(poolService.unit, '[Service]', 0o644)],
  ])('repairs a unit that was %s', async (_, damage) => {
    const machine = await installed();
    await damage(machine);
    await machine.install('v1', 'settings');
    expect([machine.files(), machine.state.running]).toEqual([
      installation('v1', 'settings'),
      'v1 with settings',
    ]);
  });

  it('starts a stopped agent during an update, so that it can finish', async () => {
    const { install, state } = await installed(runAt('verify'));
    state.running = undefined;
    await install('v1', 'settings');
    expect(state.running).toBe('v1 with settings');
  });
});

describe('an upgrade', () => {
  it.each([
    ['the executable', 'v2', undefined, 'v2 with settings'],
    ['the config', 'v1', 'other', 'v1 with other'],
    ['both', 'v2', 'other', 'v2 with other'],
  ])('replaces %s, and keeps the journal', async (_, executable, config, running) => {
    const { install, files, state } = await installed({
      success: { revision: 'revision', relapses: 1 },
    });
    const before = files();
    await install(executable, config);
    expect([files(), state.running]).toEqual([
      { ...before, ...installation(executable, config ?? 'settings') },
      running,
    ]);
  });

  it.each(busy)('waits while %s', async (_, journal) => {
    const machine = await installed(journal);
    await expectRefusal(machine, 'UPDATE_IN_PROGRESS', () => machine.install('v2', 'settings'));
    await expectRefusal(machine, 'UPDATE_IN_PROGRESS', () => machine.install('v1', 'other'));
    expect(machine.state.jobs).toEqual([]);
  });

  it.each<[string, (machine: Machine) => Promise<void>]>([
    ['a result only waits for the API server', ({ record }) => record(runAt('report'))],
    ['the journal is damaged', ({ target }) => target.disk.write(paths.journal, '{', 0o600)],
  ])('goes ahead if %s', async (_, change) => {
    const machine = await installed();
    await change(machine);
    await machine.install('v2', 'other');
    expect(machine.state.running).toBe('v2 with other');
  });

  it('refuses an executable that fails its check', async () => {
    const machine = await installed();
    await expectRefusal(machine, 'CHECK_FAILED', () => machine.install('broken'));
  });

  it('restores executable and config if the new agent does not stay up', async () => {
    const { install, files, state } = await installed();
    state.crashing = 'v2';
    await expect(install('v2', 'other')).rejects.toMatchObject({ code: 'SWITCH_FAILED' });
    expect(files()).toEqual(installation('v1', 'settings'));
    expect(state.running).toBe('v1 with settings');
  });

  it('is completed by a second run if it was interrupted before any one of its changes', async () => {
    let at = 1;
    for (; ; at += 1) {
      const { install, target, files, state } = await installed();
      if (!(await interrupt(target, at, (on) => install('v2', 'other', on)))) break;
      await install('v2', 'other');
      expect([at, files(), state.running]).toEqual([
        at,
        installation('v2', 'other'),
        'v2 with other',
      ]);
    }
    expect(at).toBeGreaterThan(10);
  });
});

describe('uninstall', () => {
  it('stops the agent and removes all its files, and can be repeated', async () => {
    const { target, files, state } = await installed({
      success: { revision: 'revision', relapses: 0 },
    });
    expect(await uninstallForPools(target, { force: false })).toBe('Removed the agent.');
    await uninstallForPools(target, { force: false });
    expect([files(), state.jobs]).toEqual([{}, ['stop gardener-inplace-node-agent.service']]);
  });

  it.each([...busy, ['a result is not reported yet', runAt('report')]])(
    'waits while %s, unless forced',
    async (_, journal) => {
      const machine = await installed(journal);
      await expectRefusal(machine, 'UPDATE_IN_PROGRESS', () =>
        uninstallForPools(machine.target, { force: false }),
      );
      await uninstallForPools(machine.target, { force: true });
      expect([machine.files(), machine.state.running]).toEqual([{}, undefined]);
    },
  );

  it('cleans the Node once the agent has stopped, and passes on a warning', async () => {
    const { target, state } = await installed();
    const leaveNode = async (): Promise<string> => `a warning after ${state.jobs.join()}`;
    expect(await uninstallForPools({ ...target, leaveNode }, { force: false })).toBe(
      `Removed the agent.\na warning after stop ${poolService.name}`,
    );
  });

  it('leaves gardener-node-agent as it was before install', async () => {
    const { target, install, files } = createPoolMachine(shootNode('v1'));
    await install('v1', 'settings');
    expect(files()).toEqual({ ...shootNode('v1'), ...installation('v1', 'settings') });
    await uninstallForPools(target, { force: false });
    expect(files()).toEqual(shootNode('v1'));
  });
});
