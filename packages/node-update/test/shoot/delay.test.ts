import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { reconcile } from '../../src/agent/reconcile.js';
import { scheduleChange } from '../../src/decide/delay.js';
import { defaultSettings } from '../../src/settings.js';
import { config, makeReady, secretOf, settledNode } from '../fixture.js';
import { annotate } from './shoot-node.js';

describe('the reconciliation delay', () => {
  const old = { checksum: 'old', dueAt: 0 };

  it.each([
    ['starts with a change', old, '1m30s', 91_000],
    ['does not apply at the start of the agent', undefined, '1m', 1000],
    ['does not start again for the same config', { checksum: 'new', dueAt: 500 }, '1m', 500],
    ['is not extended by a further change', { ...old, dueAt: 5000 }, '1m', 5000],
    ['is ignored if it is not a duration', old, 'soon', 1000],
    ['is ignored if it is negative', old, '-1m', 1000],
  ])('%s', (_, before, delay, dueAt) => {
    const node = { metadata: { annotations: { [marks.reconciliationDelay]: delay } } };
    expect(scheduleChange(before, 'new', node, 1000)).toEqual({ checksum: 'new', dueAt });
  });

  it.each(['it has passed', 'the node is drained'])('holds a change back until %s', async (end) => {
    const memory = await settledNode();
    annotate(memory, { [marks.reconciliationDelay]: '2m' });
    const { signal } = new AbortController();
    const agent = {
      ports: memory.ports,
      settings: { ...defaultSettings, nodeName: 'node-1' },
      signal,
      memory: {},
    };
    await reconcile(agent);
    memory.setSecret(secretOf(config({ kubelet: '1.31.2' })));
    expect(await reconcile(agent)).toMatchObject({ then: 'wait', requeueAfter: 120_000 });
    await memory.ports.clock.sleep(119_000, signal);
    expect(await reconcile(agent)).toMatchObject({ then: 'wait', requeueAfter: 1000 });
    if (end === 'it has passed') await memory.ports.clock.sleep(1000, signal);
    else makeReady(memory);
    await reconcile(agent);
    await reconcile(agent);
    expect(memory.files.get('/opt/bin/kubelet')?.content).toContain('1.31.2');
  });
});
