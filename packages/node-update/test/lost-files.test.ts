import { describe, expect, it } from '@jest/globals';
import { type File, marks, type Secret } from '@gardener-inplace/api';
import type { MemoryNode } from '../src/index.js';
import { paths } from '../src/paths.js';
import {
  annotationsOf,
  checksumOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  runUntilIdle,
  secretOf,
  settledNode,
  textFile,
} from './fixture.js';

const fromImage = (path: string): File => ({
  path,
  content: { imageRef: { image: 'tools:1', filePathInImage: 'tool' } },
});
const fromSecret = (path: string): File => ({
  path,
  content: { secretRef: { name: 'extra', dataKey: 'key' } },
});
const secret = (data: NonNullable<Secret['data']>): Secret => ({
  metadata: { name: 'extra' },
  data,
});
const files = [
  fromSecret('/etc/from-secret'),
  fromSecret('/opt/from-secret'),
  fromImage('/etc/tool'),
  fromImage('/opt/tool'),
];
const osc = config({ files });

async function bootAnew(memory: MemoryNode, version: string): Promise<void> {
  // A copy, because the loop removes files.
  const pathsBeforeBoot = [...memory.files.keys()];
  for (const path of pathsBeforeBoot) {
    if (path.startsWith('/etc/')) await memory.ports.files.remove(path);
  }
  memory.setOsRelease(osRelease(version));
  memory.reboot('boot-2');
}

/** The node with a registry that fails as often as told, and what was asked of it. */
function withRegistry(memory: MemoryNode, failures = 0) {
  const pulled: string[] = [];
  const { images } = memory.ports;
  const extract: NonNullable<typeof images>['extract'] = async (request, signal) => {
    pulled.push(request.destination);
    if (pulled.length <= failures) throw new Error('the registry is away');
    await images?.extract(request, signal);
  };
  return { pulled, node: { ...memory, ports: { ...memory.ports, images: { extract } } } };
}

const start = (command?: Parameters<typeof settledNode>[1]): Promise<MemoryNode> =>
  settledNode(osc, {
    secrets: [secretOf(osc), secret({ key: Buffer.from('old').toString('base64') })],
    ...command,
  });

describe('files that had to be fetched', () => {
  it('are fetched again after an update of the operating system only where they are gone', async () => {
    const memory = await start({
      command: async (_, node) => {
        await bootAnew(node, '2.0.0');
        return { exitCode: 0, output: '' };
      },
    });
    const { node, pulled } = withRegistry(memory);
    memory.setSecret(secretOf(config({ files, os: '2.0.0' })));
    makeReady(memory);
    await runUntilIdle(node);
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(pulled).toEqual(['/etc/tool']);
  });

  it('are pulled again for an attempt that takes a failed update back', async () => {
    const memory = await start({
      command: async (_, node) => {
        await bootAnew(node, '1.0.0');
        return { exitCode: 0, output: '' };
      },
    });
    memory.setSecret(secretOf(config({ files, os: '2.0.0', kubelet: '1.32.0' })));
    makeReady(memory);
    await runUntilIdle(memory);
    expect(labelsOf(memory)[marks.updateResult]).toBe('failed');
    expect(memory.files.get('/opt/bin/kubelet')?.content).toBe('kubelet:1.32.0:kubelet');
    memory.setSecret(secretOf(osc));
    makeReady(memory, '2026-01-02T00:00:00Z');
    await runUntilIdle(memory);
    expect(memory.files.get('/opt/bin/kubelet')?.content).toBe('kubelet:1.31.1:kubelet');
  });

  it('from a Secret that is gone do not keep a node from its units, nor from the next config', async () => {
    const memory = await start();
    memory.setSecret(secret({}));
    await bootAnew(memory, '1.0.0');
    expect(await runUntilIdle(memory)).toBe('idle');
    expect(memory.files.has(`${paths.units}/kubelet.service`)).toBe(true);
    expect(memory.files.get('/opt/from-secret')?.content).toBe('old');
    expect(memory.files.has('/etc/from-secret')).toBe(false);
    expect(
      memory.log.filter((line) => line.startsWith('cannot restore a missing file')),
    ).toHaveLength(1);
    const next = config({ files: [textFile('/etc/new', 'new')] });
    memory.setSecret(secretOf(next));
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(next));
  });

  it('from a registry that is unavailable come after the units, which start again with them', async () => {
    const memory = await start();
    const jobs = memory.jobs.length;
    const { node, pulled } = withRegistry(memory, 3);
    await bootAnew(memory, '1.0.0');
    expect(await runUntilIdle(node)).toBe('idle');
    expect(pulled).toEqual(['/etc/tool', '/etc/tool', '/etc/tool', '/etc/tool']);
    expect(memory.files.get('/etc/tool')?.content).toBe('tools:1:tool');
    expect(memory.jobs.slice(jobs).filter((job) => job === 'restart kubelet.service')).toHaveLength(
      2,
    );
  });
});
