import { describe, expect, it } from '@jest/globals';
import { UnitBusy } from '@gardener-inplace/node-update/internal';
import { parse } from 'yaml';
import { unitStatesFrom } from '../../src/adapters/unit-properties.js';
import { readAgentConfig } from '../../src/index.js';
import { install, uninstall, update } from '../../src/install/installer.js';
import type { InstallTarget } from '../../src/install/switch-over.js';
import {
  agentConfig,
  applied,
  createMachine,
  entry,
  gardenletUnit,
  interrupt,
  type Machine,
  shootNode,
  unit,
} from './machine.js';

async function installed(config?: string, files = shootNode('v1')): Promise<Machine> {
  const machine = createMachine(files);
  await install(machine.target, machine.release('ours 2', config));
  return machine;
}

async function afterGardenerUpgrade(): Promise<Machine> {
  const machine = await installed();
  await machine.target.disk.remove('/var/lib/gardener-node-agent/config-v1.yaml');
  machine.write(applied('v2'));
  return machine;
}

async function expectRefusal(
  machine: Machine,
  code: string,
  command: () => Promise<unknown>,
): Promise<void> {
  const before = [machine.files(), machine.state.running];
  await expect(command()).rejects.toMatchObject({ code });
  expect([machine.files(), machine.state.running]).toEqual(before);
}

describe('install', () => {
  it.each([
    ['active', 'installed'],
    ['failed', 'SWITCH_FAILED'],
  ])('follows a slow restart until the unit is %s', async (end, outcome) => {
    const { target, release } = createMachine(shootNode('v1'));
    const stateOf = (activeState: string) =>
      unitStatesFrom(['agent.service'], `ActiveState=${activeState}`)!;
    const course = ['deactivating', 'activating'];
    const services = {
      ...target.services!,
      restart: () => Promise.reject(new UnitBusy(stateOf('deactivating')[0]!)),
      states: async () => stateOf(course.shift() ?? end),
    };
    const result = install({ ...target, services }, release('ours 2'));
    expect(
      await result.then(
        () => 'installed',
        ({ code }: { code: string }) => code,
      ),
    ).toBe(outcome);
  });

  it('takes over from gardener-node-agent with its credentials', async () => {
    const { state, read } = await installed();
    expect(state.running).toBe('ours 2');
    const config = { kubeconfig: '/var/lib/gardener-node-agent/credentials/kubeconfig' };
    expect(readAgentConfig(parse(read(agentConfig)))).toMatchObject({ ok: true, config });
  });

  it("outlasts a reset of /etc that restores gardenlet's unit, and can still be updated and removed", async () => {
    const { target, write, started, release, files } = await installed();
    await target.disk.remove('/etc');
    write({ [unit]: gardenletUnit('v1') });
    expect(started()).toBe('ours 2');
    await update(target, release('ours 3'));
    expect(started()).toBe('ours 3');
    await uninstall(target, { force: false });
    expect(files()).toEqual(shootNode('v1'));
  });

  it('does not cut off a command of gardener-node-agent', async () => {
    const machine = createMachine(shootNode('v1'));
    const busy = { ...machine.target, findChildName: async () => 'inplace-update' };
    await expectRefusal(machine, 'UPDATE_IN_PROGRESS', () =>
      install(busy, machine.release('ours 2')),
    );
  });

  it('needs a config on a machine without gardener-node-agent', async () => {
    const machine = createMachine();
    await expectRefusal(machine, 'CONFIG_MISSING', () =>
      install(machine.target, machine.release('ours 2')),
    );
  });

  it.each([
    ['a node of a Shoot', shootNode('v1')],
    ['a bare machine', {}],
  ])('leaves %s as it was if the agent does not stay up', async (_, files) => {
    const machine = createMachine(files);
    machine.state.crashing = 'ours 2';
    await expectRefusal(machine, 'SWITCH_FAILED', () =>
      install(machine.target, machine.release('ours 2', 'settings')),
    );
  });
});

describe('update', () => {
  it('keeps the installed config', async () => {
    const { target, release, state, read } = await installed('my settings');
    await update(target, release('ours 3'));
    expect([state.running, read(agentConfig)]).toEqual(['ours 3', 'my settings']);
  });

  it('never takes a node over', async () => {
    const machine = createMachine(shootNode('v1'));
    await expectRefusal(machine, 'NOT_INSTALLED', () =>
      update(machine.target, machine.release('ours 3')),
    );
  });

  it('refuses an executable that cannot read the config', async () => {
    const machine = await installed('needs ours 2');
    await expectRefusal(machine, 'CHECK_FAILED', () =>
      update(machine.target, machine.release('ours 1')),
    );
  });

  it('restores executable and config if the new agent does not stay up', async () => {
    const machine = await installed();
    machine.state.crashing = 'ours 3';
    await expectRefusal(machine, 'SWITCH_FAILED', () =>
      update(machine.target, machine.release('ours 3', 'other settings')),
    );
  });
});

describe('uninstall', () => {
  it.each([
    ['a node of a Shoot', shootNode('v1'), 'original:v1'],
    ['a bare machine', {}, undefined],
    [
      "a machine with Gardener's executable but not its unit",
      { [entry]: 'original:v1' },
      undefined,
    ],
  ])('leaves %s as it was before install, without a registry', async (_, before, running) => {
    const { target, state, files } = await installed('settings', before);
    state.isRegistryUp = false;
    await uninstall(target, { force: false });
    expect([files(), state.running]).toEqual([before, running]);
  });

  it('hands back to the version that the last applied config names', async () => {
    const { target, state, files } = await afterGardenerUpgrade();
    await uninstall(target, { force: false });
    expect([files(), state.running]).toEqual([shootNode('v2'), 'original:v2']);
  });

  it('stays if that version cannot be pulled; forced, it restores the saved version with its config', async () => {
    const machine = await afterGardenerUpgrade();
    machine.state.isRegistryUp = false;
    await expectRefusal(machine, 'IMAGE_PULL_FAILED', () =>
      uninstall(machine.target, { force: false }),
    );
    await uninstall(machine.target, { force: true });
    expect(machine.state.running).toBe('original:v1');
    expect(machine.read('/var/lib/gardener-node-agent/config-v1.yaml')).toBe(
      'kind: NodeAgentConfiguration',
    );
  });

  it('stays if gardener-node-agent does not stay up', async () => {
    const machine = await installed();
    machine.state.crashing = 'original:v1';
    await expectRefusal(machine, 'SWITCH_FAILED', () =>
      uninstall(machine.target, { force: false }),
    );
  });

  it.each([
    ['UPDATE_IN_PROGRESS', 'journal.json', '{"format":1,"run":{"finished":false}}'],
    ['RECORD_UNREADABLE', 'installation.json', '{"format":2}'],
  ])('refuses with %s', async (code, name, content) => {
    const machine = await installed();
    machine.write({ [`/var/lib/gardener-inplace-node-agent/${name}`]: content });
    await expectRefusal(machine, code, () => uninstall(machine.target, { force: false }));
  });

  it('keeps the saved executable if its unit is no longer known', async () => {
    const machine = await installed();
    await machine.target.disk.remove('/var/lib/gardener-inplace-node-agent/installation.json');
    await machine.target.disk.remove('/var/lib/gardener-node-agent/last-applied-osc.yaml');
    await expectRefusal(machine, 'RECORD_UNREADABLE', () =>
      uninstall(machine.target, { force: false }),
    );
  });

  it('leaves alone an agent that was installed from npm', async () => {
    const before = {
      [unit]: 'ExecStart=/opt/node_modules/.bin/gardener-inplace-node-agent',
      [agentConfig]: 'settings',
    };
    const { target, files } = createMachine(before);
    expect(await uninstall(target, { force: true })).toBe('The agent is not installed.');
    expect(files()).toEqual(before);
  });
});

describe('interrupted before any one of its changes', () => {
  it.each<
    [string, () => Promise<Machine>, (target: InstallTarget, machine: Machine) => Promise<unknown>]
  >([
    [
      'install',
      async () => createMachine(shootNode('v1')),
      (target, { release }) => install(target, release('ours 2')),
    ],
    [
      'an upgrade',
      () => installed('needs ours 2'),
      (target, { release }) => update(target, release('ours 3', 'needs ours 3')),
    ],
    [
      'a downgrade',
      () => installed('needs ours 2'),
      (target, { release }) => update(target, release('ours 1', 'needs ours 1')),
    ],
    ['uninstall', afterGardenerUpgrade, (target) => uninstall(target, { force: false })],
  ])(
    '%s leaves an agent that can start, and a second run completes it',
    async (_, prepare, command) => {
      const reference = await prepare();
      await command(reference.target, reference);
      let at = 1;
      for (; ; at += 1) {
        const machine = await prepare();
        if (!(await interrupt(machine.target, at, (target) => command(target, machine)))) break;
        const [, version] = machine.started().split(':');
        if (version === undefined) {
          expect(
            await machine.target.check('/opt/bin/gardener-inplace-node-agent', agentConfig),
          ).toBeUndefined();
        } else {
          expect(machine.read(`/var/lib/gardener-node-agent/config-${version}.yaml`)).toBe(
            'kind: NodeAgentConfiguration',
          );
        }
        await command(machine.target, machine);
        expect([at, machine.files(), machine.state.running]).toEqual([
          at,
          reference.files(),
          reference.state.running,
        ]);
      }
      expect(at).toBeGreaterThan(10);
    },
  );
});
