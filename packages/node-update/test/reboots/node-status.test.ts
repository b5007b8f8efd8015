import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { MemoryNode } from '../../src/index.js';
import {
  annotationsOf,
  checksumOf,
  config,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from '../fixture.js';
import { answerOf, reboots } from './machine.js';

describe('a Node that shows what ran before', () => {
  const shows = (memory: MemoryNode, kubeletVersion: string, osImage = 'Test Linux 1.0.0'): void =>
    memory.setNode((node) => ({
      ...node,
      status: { ...node?.status, nodeInfo: { kubeletVersion, osImage } },
    }));

  /** Ordered to go to kubelet 1.32.0; its kubelet writes that after some time, or never. */
  const resultAfter = async (
    seconds: number,
    parts = {},
    osImage?: string,
  ): Promise<readonly (string | undefined)[]> => {
    const memory = await settledNode(config(), { command: (_, node) => reboots(node) });
    memory.setSecret(secretOf(config({ kubelet: '1.32.0', ...parts })));
    makeReady(memory);
    shows(memory, 'v1.31.1');
    const { clock } = memory.ports;
    const writes = memory.now() + seconds * 1000;
    let isWritten = false;
    const sleep: typeof clock.sleep = async (milliseconds, signal) => {
      await clock.sleep(milliseconds, signal);
      if (isWritten || memory.now() < writes) return;
      isWritten = true;
      shows(memory, 'v1.32.0', osImage);
    };
    await runUntilIdle({ ...memory, ports: { ...memory.ports, clock: { ...clock, sleep } } });
    return answerOf(memory);
  };

  it('is waited for, and then believed', async () => {
    expect(await resultAfter(60)).toEqual(['successful', undefined]);
    expect(await resultAfter(60, { os: '1.1.0' }, 'Test Linux 1.1.0')).toEqual([
      'successful',
      undefined,
    ]);
  });

  it('is not a failure while it cannot be checked, because the API server is unavailable', async () => {
    const memory = await settledNode(config(), { command: (_, node) => reboots(node) });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    const { api } = memory.ports;
    const begin = memory.now();
    const isServerDown = (): boolean =>
      memory.commands.length > 0 && memory.now() - begin < 3_600_000;
    const getNode: typeof api.getNode = () =>
      isServerDown() ? Promise.reject(new Error('connection refused')) : api.getNode();
    await runUntilIdle({ ...memory, ports: { ...memory.ports, api: { ...api, getNode } } });
    expect(memory.now() - begin).toBeGreaterThan(3_600_000);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
  });

  it('makes the update a failure when that lasts', async () => {
    expect(await resultAfter(3600)).toEqual(['failed', 'KUBELET_UNHEALTHY']);
    expect(await resultAfter(60, { os: '1.1.0' }, 'Test Linux 1.0.0')).toEqual([
      'failed',
      'KUBELET_UNHEALTHY',
    ]);
  });

  it('is not told that a config is applied whose kubelet does not run yet', async () => {
    const memory = await settledNode();
    shows(memory, 'v1.31.1');
    const patched = config({ kubelet: '1.31.2' });
    memory.setSecret(secretOf(patched));
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(config()));
    shows(memory, 'v1.31.2');
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(patched));
    expect(labelsOf(memory)[marks.kubernetesVersion]).toBe('1.31.2');
  });
});

describe('a kubelet that falls while pods restart', () => {
  it('makes the update a failure', async () => {
    const pod = {
      metadata: { name: 'daemon', namespace: 'kube-system', uid: '1' },
      spec: { nodeName: 'node-1' },
    };
    const memory: MemoryNode = await settledNode(config(), {
      pods: [pod],
      kubelet: () => ({ healthy: memory.pods.size > 0, detail: 'connection refused' }),
    });
    memory.setSecret(secretOf(config({ reserved: '2Gi' })));
    makeReady(memory);
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['failed', 'KUBELET_UNHEALTHY']);
  });
});
