import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { Journal, MemoryNode, MemoryNodeOptions } from '../src/index.js';
import { paths } from '../src/paths.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  runUntilIdle,
  secretOf,
  settledNode,
  textFile,
} from './fixture.js';

const kubeletService = `${paths.units}/kubelet.service`;
const unit = {
  name: 'extra.service',
  content: '[Service]',
  enable: true,
  dropIns: [{ name: '10.conf', content: 'x' }],
};
const kept = {
  files: [textFile('/etc/sysctl.d/99-k8s.conf', 'vm.max_map_count=262144')],
  units: [unit],
};
const kubeconfig = '{"clusters":[{"name":"c","cluster":{"server":"https://api"}}]}';
const credentials = {
  '/var/lib/gardener-node-agent/credentials/kubeconfig': kubeconfig,
  '/var/lib/kubelet/kubeconfig-real': kubeconfig,
  '/var/lib/kubelet/pki/kubelet-client-current.pem': 'certificate',
};

/** Boots that version, with a fresh /etc. */
async function bootAnew(memory: MemoryNode, version: string, bootID: string): Promise<void> {
  // A copy, because the loop removes files.
  const pathsBeforeBoot = [...memory.files.keys()];
  for (const path of pathsBeforeBoot) {
    if (path.startsWith('/etc/')) await memory.ports.files.remove(path);
  }
  memory.setOsRelease(osRelease(version));
  memory.reboot(bootID);
}

/** A node whose kubelet answers as long as its unit is there. */
async function nodeWith(command: NonNullable<MemoryNodeOptions['command']>): Promise<MemoryNode> {
  const memory: MemoryNode = await settledNode(config(kept), {
    files: credentials,
    kubelet: () =>
      memory?.files.has(kubeletService) === false
        ? { healthy: false, detail: 'connection refused' }
        : { healthy: true, detail: 'ok' },
    command,
  });
  return memory;
}

const inEtc = ({ files }: MemoryNode): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...files]
      .filter(([path]) => path.startsWith('/etc/'))
      .map(([path, { content }]) => [path, content]),
  );

const order = async (
  memory: MemoryNode,
  parts: Parameters<typeof config>[0],
  since?: string,
): Promise<void> => {
  memory.setSecret(secretOf(config({ ...kept, ...parts })));
  makeReady(memory, since);
  for (let starts = 0; (await runUntilIdle(memory)) === 'restart'; starts += 1) {
    expect(starts).toBeLessThan(3);
  }
};

describe('an update that begins with a fresh /etc', () => {
  it('has everything written again, and every unit enabled and started', async () => {
    const memory = await nodeWith(async (_, node) => {
      await bootAnew(node, '2.0.0', 'boot-2');
      return { exitCode: 0, output: '' };
    });
    const before = inEtc(memory);
    expect(Object.keys(before)).toHaveLength(4);
    const jobs = memory.jobs.length;
    await order(memory, { os: '2.0.0' });
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(inEtc(memory)).toEqual(before);
    expect(memory.jobs.slice(jobs)).toEqual([
      'enable kubelet.service',
      'enable extra.service',
      'daemon-reload',
      'restart kubelet.service',
      'restart extra.service',
    ]);
  });

  it('has credentials rotated before it', async () => {
    const credentialStates: string[] = [];
    const memory = await nodeWith(async (_, node) => {
      for (const path of [
        paths.kubeletKubeconfig,
        '/var/lib/gardener-node-agent/credentials/kubeconfig',
      ]) {
        credentialStates.push(node.files.get(path)?.content === kubeconfig ? 'old' : 'new');
      }
      await bootAnew(node, '2.0.0', 'boot-2');
      return { exitCode: 0, output: '' };
    });
    await order(memory, { os: '2.0.0', caRotation: '2026-01-01T00:00:00Z' });
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(credentialStates).toEqual(['new', 'new']);
  });
});

describe('a rollback to a fresh /etc', () => {
  const rollsBack: NonNullable<MemoryNodeOptions['command']> = async (_, node) => {
    await bootAnew(node, '1.0.0', 'boot-2');
    return { exitCode: 0, output: '' };
  };

  it('is a failure, and leaves a node that works', async () => {
    const memory = await nodeWith(rollsBack);
    const before = inEtc(memory);
    await order(memory, { os: '2.0.0' });
    expect(annotationsOf(memory)[marks.updateFailedReason]).toContain('OS_ROLLED_BACK');
    expect(inEtc(memory)).toEqual(before);
  });

  it('is told although not everything can be written again; the next attempt does it', async () => {
    const memory = await nodeWith(rollsBack);
    const before = inEtc(memory);
    const { images, files } = memory.ports;
    let isDiskFull = true;
    const write: typeof files.write = (path, ...rest) =>
      isDiskFull && memory.commands.length > 0 && path === kubeletService
        ? Promise.reject(new Error('disk full'))
        : files.write(path, ...rest);
    const withFullDisk = {
      ...memory,
      ports: { ...memory.ports, files: { ...files, write }, images } as MemoryNode['ports'],
    };
    await order(withFullDisk, { os: '2.0.0' });
    expect(annotationsOf(memory)[marks.updateFailedReason]).toContain('OS_ROLLED_BACK');
    expect(memory.files.has(kubeletService)).toBe(false);
    isDiskFull = false;
    await order(withFullDisk, {}, '2026-01-02T00:00:00Z');
    expect(inEtc(memory)).toEqual(before);
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
  });
});

describe('a boot by hand after a reported failure', () => {
  const failing = {
    'no boot': { exitCode: 0, output: '' },
    'a bad command': { exitCode: 1, output: 'no' },
  };

  it.each(Object.entries(failing))(
    'with a fresh /etc leaves a node that works, after %s',
    async (_, end) => {
      const memory = await nodeWith(() => end);
      const before = inEtc(memory);
      await order(memory, { os: '2.0.0' });
      expect(labelsOf(memory)[marks.updateResult]).toBe('failed');
      const told = annotationsOf(memory)[marks.updateFailedReason];
      await bootAnew(memory, '2.0.0', 'boot-2');
      expect(await runUntilIdle(memory)).toBe('idle');
      expect(inEtc(memory)).toEqual(before);
      expect(memory.jobs.slice(-2)).toEqual(['restart kubelet.service', 'restart extra.service']);
      expect(annotationsOf(memory)[marks.updateFailedReason]).toBe(told);

      await order(memory, { os: '2.0.0' }, '2026-01-02T00:00:00Z');
      expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    },
  );

  it('changes nothing where everything is still there', async () => {
    const memory = await nodeWith(() => failing['no boot']);
    await order(memory, { os: '2.0.0' });
    const jobs = memory.jobs.length;
    memory.reboot('boot-2');
    await runUntilIdle(memory);
    expect(memory.jobs).toHaveLength(jobs);
  });
});

describe('a boot that nobody ordered', () => {
  const ends = () => ({ exitCode: 0, output: '' });

  it('with a fresh /etc has everything written again, without an order', async () => {
    const memory = await nodeWith(ends);
    const before = inEtc(memory);
    await bootAnew(memory, '1.0.0', 'boot-2');
    expect(await runUntilIdle(memory)).toBe('idle');
    expect(inEtc(memory)).toEqual(before);
    expect(memory.jobs.slice(-2)).toEqual(['restart kubelet.service', 'restart extra.service']);
    expect(labelsOf(memory)).not.toHaveProperty([marks.updateResult]);
  });

  it('with a fresh /etc has the applied config written again while another one waits for an order', async () => {
    const memory = await nodeWith(ends);
    const before = inEtc(memory);
    memory.setSecret(
      secretOf(config({ ...kept, kubelet: '1.32.0', files: [textFile('/etc/new', 'new')] })),
    );
    await runUntilIdle(memory);
    await bootAnew(memory, '1.0.0', 'boot-2');
    await runUntilIdle(memory);
    expect(inEtc(memory)).toEqual(before);
    expect(annotationsOf(memory)[marks.heldBack]).toBe('kubelet minor version');
    makeReady(memory);
    await runUntilIdle(memory);
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(memory.files.get('/etc/new')?.content).toBe('new');
  });

  it('changes nothing where everything is still there', async () => {
    const memory = await nodeWith(ends);
    const jobs = memory.jobs.length;
    memory.reboot('boot-2');
    await runUntilIdle(memory);
    expect(memory.jobs).toHaveLength(jobs);
  });

  it('is noticed too by an agent that comes after one that never looked', async () => {
    const memory = await nodeWith(ends);
    const before = inEtc(memory);
    const { seenBoot: _, ...journal } = JSON.parse(
      memory.files.get(paths.journal)?.content ?? '',
    ) as Journal;
    await memory.ports.files.write(paths.journal, JSON.stringify(journal), 0o600);
    await bootAnew(memory, '1.0.0', 'boot-1');
    await order(memory, { reserved: '2Gi' });
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(inEtc(memory)).toEqual(before);
  });
});
