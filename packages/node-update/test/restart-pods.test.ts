import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { MemoryNode, PodReference } from '../src/index.js';
import { config, labelsOf, makeReady, runUntilIdle, secretOf, settledNode } from './fixture.js';

const pods = ['proxy', 'dns'].map((name) => ({
  metadata: { name, namespace: 'kube-system', uid: name },
  spec: { nodeName: 'node-1' },
}));

interface Call extends PodReference {
  /** From 1, over all pods. */
  readonly call: number;
}

/**
 * Runs an update that restarts both pods, with an API server that may refuse to delete them;
 * answers with the calls that it got.
 */
async function restarted(
  refusal: (call: Call) => string | undefined,
): Promise<{ readonly memory: MemoryNode; readonly calls: string[] }> {
  const memory = await settledNode(config(), { pods });
  const calls: string[] = [];
  const { api } = memory.ports;
  const deletePod: typeof api.deletePod = async (pod) => {
    calls.push(pod.name);
    const refused = refusal({ ...pod, call: calls.length });
    if (refused !== 'refused') await api.deletePod(pod);
    if (refused !== undefined) throw new Error(refused);
  };
  memory.setSecret(secretOf(config({ reserved: '2Gi' })));
  makeReady(memory);
  await runUntilIdle({ ...memory, ports: { ...memory.ports, api: { ...api, deletePod } } });
  expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
  expect(memory.pods.size).toBe(0);
  return { memory, calls };
}

describe('pods that are restarted', () => {
  it.each([
    ['all at once', () => undefined, ['proxy', 'dns']],
    [
      'although the answer for one that is gone is lost',
      ({ name }: Call) => (name === 'dns' ? 'connection reset' : undefined),
      ['proxy', 'dns'],
    ],
    [
      'each once, although one is refused for a while',
      ({ name, call }: Call) => (name === 'dns' && call < 4 ? 'refused' : undefined),
      ['proxy', 'dns', 'dns', 'dns'],
    ],
  ])('are gone through %s', async (_, refusal, expected) => {
    expect((await restarted(refusal)).calls).toEqual(expected);
  });

  it('are left alone once they are gone, whoever deleted them', async () => {
    const memory = await settledNode(config(), { pods });
    const { api } = memory.ports;
    let calls = 0;
    const deletePod: typeof api.deletePod = async (pod) => {
      calls += 1;
      for (const { metadata } of pods) {
        await api.deletePod({ namespace: 'kube-system', name: metadata.name, uid: metadata.uid });
      }
      throw new Error(`403 Forbidden: pods "${pod.name}"`);
    };
    memory.setSecret(secretOf(config({ reserved: '2Gi' })));
    makeReady(memory);
    await runUntilIdle({ ...memory, ports: { ...memory.ports, api: { ...api, deletePod } } });
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(calls).toBe(2);
  });
});
