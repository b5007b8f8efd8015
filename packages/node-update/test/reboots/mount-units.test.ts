import { describe, expect, it } from '@jest/globals';
import { marks, type Unit } from '@gardener-inplace/api';
import type { MemoryNode, ServiceManager } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import {
  annotationsOf,
  config,
  type ConfigParts,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
  textFile,
} from '../fixture.js';
import { answerOf, boot } from './machine.js';

const mount: Unit = { name: 'var-lib-kubelet.mount', content: '[Mount]\nWhat=/dev/sdb' };
const movedMount: Unit = { ...mount, content: '[Mount]\nWhat=/dev/sdc' };
const service: Unit = { name: 'extra.service', content: '[Service]' };
const pathOf = ({ name }: Pick<Unit, 'name'>): string => `${paths.units}/${name}`;

/**
 * A node whose boot starts every unit that has a file. Its mounts are in use as soon as they are
 * active.
 */
async function createNode(units: readonly Unit[], files: ConfigParts['files'] = []) {
  const active = new Set(units.map(({ name }) => name));
  const restarts: string[] = [];
  /** systemd's ID for the last start of a unit. A unit that the boot has found active has none. */
  const invocations = new Map<string, string>();
  /** What happens at the next run of the OS update command, and what else fails. */
  const faults = {
    rollsBack: false,
    losesFiles: [] as string[],
    failingUnits: [] as string[],
    failingPulls: 0,
  };

  async function reboot(version: string): Promise<void> {
    for (const path of faults.losesFiles) await memory.ports.files.remove(path);
    active.clear();
    for (const path of memory.files.keys()) {
      if (path.startsWith(paths.units)) active.add(path.slice(paths.units.length + 1));
    }
    boot(memory, version, `${await memory.ports.host.bootID()}+`);
  }

  const memory: MemoryNode = await settledNode(config({ units, files }), {
    command: async ({ args }) => {
      await reboot(faults.rollsBack ? '1.0.0' : (args.at(-1) ?? ''));
      return { exitCode: 0, output: '' };
    },
  });
  const services: ServiceManager = {
    ...memory.ports.services,
    restart: async (unit) => {
      restarts.push(unit);
      if (unit.endsWith('.mount') && active.has(unit)) throw new Error('target is busy');
      if (faults.failingUnits.includes(unit)) throw new Error('the unit failed');
      active.add(unit);
    },
    states: async (names) =>
      names.map((unit) => {
        const activeState = active.has(unit) ? 'active' : 'inactive';
        const invocation = invocations.get(unit);
        return {
          unit,
          loadState: 'loaded',
          activeState,
          subState: '',
          result: 'success',
          runsOnDemand: false,
          changed: 0,
          invocation,
        };
      }),
  };
  const images: typeof memory.ports.images = {
    extract: async (file, signal) => {
      faults.failingPulls -= 1;
      if (faults.failingPulls >= 0) throw new Error('the registry is down');
      await memory.ports.images?.extract(file, signal);
    },
  };
  const ports = { ...memory.ports, services, images };
  // An agent that never becomes idle must fail the test, not hang it.
  const runAgent = () =>
    runUntilIdle({ ...memory, ports }, { signal: AbortSignal.timeout(20_000) });

  let orders = 0;
  async function update(parts: ConfigParts) {
    orders += 1;
    memory.setSecret(secretOf(config({ units, ...parts })));
    makeReady(memory, `2026-01-0${orders}T00:00:00Z`);
    await runAgent();
    return answerOf(memory);
  }
  return { memory, active, invocations, restarts, faults, reboot, runAgent, update };
}

const successful = ['successful', undefined];

describe('an OS update that keeps /etc', () => {
  it.each<Unit>([
    mount,
    { name: 'data.automount', content: '[Automount]' },
    { name: 'dev-sdc.swap', content: '[Swap]' },
    {
      name: 'agent.socket',
      content: '[Socket]',
      dropIns: [{ name: '10-port.conf', content: '[Socket]' }],
    },
  ])('restarts the services, but not the active unit $name', async (unit) => {
    const node = await createNode([unit, service]);
    expect(await node.update({ os: '2.0.0' })).toEqual(successful);
    expect(node.restarts).toEqual(['kubelet.service', service.name]);
  });

  it('starts a mount that it adds once, before the reboot', async () => {
    const node = await createNode([]);
    expect(await node.update({ os: '2.0.0', units: [mount] })).toEqual(successful);
    expect(node.restarts).toEqual([mount.name, 'kubelet.service']);
  });
});

describe('an OS update that resets /etc', () => {
  it('writes and starts the mount again', async () => {
    const node = await createNode([mount]);
    node.faults.losesFiles = [pathOf(mount), pathOf({ name: 'kubelet.service' })];
    expect(await node.update({ os: '2.0.0' })).toEqual(successful);
    expect(node.memory.files.get(pathOf(mount))?.content).toBe(mount.content);
    expect(node.active).toContain(mount.name);
  });

  it('restarts an active unit that the boot started without its drop-in', async () => {
    const socket = {
      name: 'agent.socket',
      content: '[Socket]',
      dropIns: [{ name: '10-port.conf', content: '[Socket]' }],
    };
    const node = await createNode([socket]);
    node.faults.losesFiles = [`${pathOf(socket)}.d/10-port.conf`];
    expect(await node.update({ os: '2.0.0' })).toEqual(successful);
    expect(node.restarts).toContain(socket.name);
  });

  it('does so too if the drop-in is among the files of the config', async () => {
    const socket = { name: 'ssh.socket', content: '[Socket]' };
    const dropIn = textFile(`${pathOf(socket)}.d/10-port.conf`, '[Socket]');
    const node = await createNode([socket], [dropIn]);
    node.faults.losesFiles = [dropIn.path];
    expect(await node.update({ os: '2.0.0', files: [dropIn] })).toEqual(successful);
    expect(node.restarts).toContain(socket.name);
  });
});

describe('a boot that loses the file of another unit', () => {
  it.each([
    ['outside an update', false],
    ['after a failed update', true],
  ])('%s restores that unit, and leaves the mount alone', async (_, hasFailed) => {
    const node = await createNode([mount, service]);
    node.faults.rollsBack = true;
    if (hasFailed) await node.update({ os: '2.0.0' });
    node.faults.losesFiles = [pathOf(service)];
    await node.reboot('1.0.0');
    expect(await node.runAgent()).toBe('idle');
    expect(node.active).toContain(service.name);
    expect(node.restarts).not.toContain(mount.name);
  });
});

describe('a boot that loses the mount and a file from an image', () => {
  it('starts the mount once, although the services are restarted again when the file has arrived', async () => {
    const node = await createNode([mount]);
    node.faults.losesFiles = [pathOf(mount), '/opt/bin/kubelet'];
    node.faults.failingPulls = 1;
    await node.reboot('1.0.0');
    expect(await node.runAgent()).toBe('idle');
    expect(node.restarts).toEqual(['kubelet.service', mount.name, 'kubelet.service']);
  });

  it('restarts a socket that names the file when it has arrived', async () => {
    const socket = { name: 'agent.socket', content: '[Socket]', filePaths: ['/opt/bin/kubelet'] };
    const node = await createNode([socket]);
    node.faults.losesFiles = [pathOf(socket), '/opt/bin/kubelet'];
    node.faults.failingPulls = 1;
    await node.reboot('1.0.0');
    expect(await node.runAgent()).toBe('idle');
    expect(node.restarts).toEqual(['kubelet.service', socket.name, 'kubelet.service', socket.name]);
  });
});

describe('the retry of a failed update', () => {
  it.each([
    ['had the mount before', [mount]],
    ['got the mount with that update', []],
  ])('succeeds after a rollback, if the node %s', async (_, before) => {
    const node = await createNode(before);
    node.faults.rollsBack = true;
    expect(await node.update({ os: '2.0.0', units: [mount] })).toEqual([
      'failed',
      'OS_ROLLED_BACK',
    ]);
    node.faults.rollsBack = false;
    expect(await node.update({ os: '2.0.0', units: [mount] })).toEqual(successful);
  });

  it('gets a result each time, although the new OS runs already', async () => {
    const node = await createNode([mount, service]);
    node.faults.failingUnits = [service.name];
    expect(await node.update({ os: '2.0.0' })).toEqual(['failed', 'STEP_FAILED']);
    expect(await node.update({ os: '2.0.0' })).toEqual(['failed', 'STEP_FAILED']);
    node.faults.failingUnits = [];
    expect(await node.update({ os: '2.0.0' })).toEqual(successful);
  });

  it('does not count a changed mount as applied while it is still in use', async () => {
    const node = await createNode([mount]);
    const change = { os: '2.0.0', units: [movedMount] };
    expect(await node.update(change)).toEqual(['failed', 'STEP_FAILED']);
    expect(await node.update(change)).toEqual(['failed', 'STEP_FAILED']);
    expect(annotationsOf(node.memory)[marks.updateFailedReason]).toContain('target is busy');
    node.active.delete(mount.name);
    expect(await node.update(change)).toEqual(successful);
  });
});

describe('a mount that a failed update has added', () => {
  it('does not block an update to another version', async () => {
    const node = await createNode([]);
    node.faults.rollsBack = true;
    expect(await node.update({ os: '2.0.0', units: [mount] })).toEqual([
      'failed',
      'OS_ROLLED_BACK',
    ]);
    node.faults.rollsBack = false;
    expect(await node.update({ os: '2.0.1', units: [mount] })).toEqual(successful);
  });

  it('does not block a retry once the service that failed is repaired', async () => {
    const node = await createNode([]);
    const change = { os: '2.0.0', units: [service, mount] };
    node.faults.failingUnits = [service.name];
    expect(await node.update(change)).toEqual(['failed', 'STEP_FAILED']);
    node.faults.failingUnits = [];
    expect(await node.update(change)).toEqual(successful);
  });
});

describe('a mount that could not be changed because it was in use', () => {
  const change = { os: '2.0.0', units: [movedMount] };

  async function createFailedNode() {
    const node = await createNode([mount]);
    node.invocations.set(mount.name, 'first');
    expect(await node.update(change)).toEqual(['failed', 'STEP_FAILED']);
    return node;
  }

  it('is left alone if the change is taken back', async () => {
    const node = await createFailedNode();
    expect(await node.update({ os: '2.0.0', units: [mount] })).toEqual(successful);
  });

  it('is left alone if a change that named another file is taken back', async () => {
    const withCredentials = (path: string) => ({
      units: [{ ...mount, content: `[Mount]\nOptions=credentials=${path}` }],
      files: [textFile(path, 'password')],
    });
    const original = withCredentials('/etc/first');
    const node = await createNode(original.units, original.files);
    expect(await node.update({ os: '2.0.0', ...withCredentials('/etc/second') })).toEqual([
      'failed',
      'STEP_FAILED',
    ]);
    expect(await node.update({ os: '2.0.0', ...original })).toEqual(successful);
  });

  it('counts as changed after a reboot', async () => {
    const node = await createFailedNode();
    await node.reboot('1.0.0');
    expect(await node.update(change)).toEqual(successful);
  });

  it('counts as changed after someone has restarted it', async () => {
    const node = await createFailedNode();
    node.invocations.set(mount.name, 'second');
    expect(await node.update(change)).toEqual(successful);
  });
});

describe('a change that is taken back', () => {
  it('does not count as applied while the other device is still mounted', async () => {
    const node = await createNode([mount]);
    node.active.delete(mount.name);
    node.faults.rollsBack = true;
    expect(await node.update({ os: '2.0.0', units: [movedMount] })).toEqual([
      'failed',
      'OS_ROLLED_BACK',
    ]);
    node.faults.rollsBack = false;
    expect(await node.update({ os: '2.0.1' })).toEqual(['failed', 'STEP_FAILED']);
    expect(await node.update({ os: '2.0.1' })).toEqual(['failed', 'STEP_FAILED']);
  });

  it.each([
    ['was applied', '1.0.0'],
    ['failed with a rollback', '2.0.0'],
  ])('restarts a socket that names the changed file, if the change %s', async (_, os) => {
    const socket = { name: 'agent.socket', content: '[Socket]', filePaths: ['/etc/agent.env'] };
    const original = [textFile('/etc/agent.env', 'A')];
    const node = await createNode([socket], original);
    node.faults.rollsBack = true;
    await node.update({ os, files: [textFile('/etc/agent.env', 'B')] });
    await node.update({ os: '1.0.0', files: original });
    expect(node.restarts.filter((unit) => unit === socket.name)).toHaveLength(2);
  });
});
