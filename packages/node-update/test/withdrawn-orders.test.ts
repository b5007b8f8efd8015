import { describe, expect, it } from '@jest/globals';
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { config, makeReady, runUntilIdle, secretOf, settledNode } from './fixture.js';
import { pool } from './pools/fixture.js';
import { createHost, type Host } from './pools/host.js';
import { orderedNode, reboots, runUntilNoted } from './reboots/machine.js';

type Change = (node: Node | undefined) => Node | undefined;

const patched = (patch: object) => (node: Node | undefined) => mergePatch(node, patch) as Node;
const withoutMarks = (labels: Readonly<Record<string, string>> = {}) =>
  Object.fromEntries(
    Object.entries(labels).filter(([key]) => !key.startsWith('node.machine.sapcloud.io/')),
  );
const registeredAgain: Change = (node) => ({
  metadata: { name: 'node-1', uid: 'again', labels: withoutMarks(node?.metadata?.labels) },
});

const withdrawals: readonly (readonly [string, Change])[] = [
  ['registers again', registeredAgain],
  ['is uncordoned', patched({ spec: { unschedulable: false } })],
  [
    'is claimed anew',
    patched({ metadata: { annotations: { [marks.selectedSince]: '2026-01-01T00:00:01Z' } } }),
  ],
];

describe('a worker of an InPlacePool', () => {
  const rebooting = pool({ prepare: ['prepare'], reboot: 'Always' });

  async function disturbed(
    during: 'prepare' | 'apply',
    disturb: (host: Host) => unknown,
  ): Promise<Host> {
    const host = createHost(rebooting, {
      [during]: (self: Host) => {
        if (self.done.length <= 2) disturb(self);
      },
    });
    host.drain();
    await host.pass(2);
    return host;
  }

  it.each(withdrawals)(
    'does not reboot if it %s during apply, and finishes after the next drain',
    async (_, change) => {
      const host = await disturbed('apply', ({ memory }) => memory.setNode(change));
      expect([host.done, host.report()?.state]).toEqual([['prepare', 'apply'], 'outdated']);
      host.drain();
      await host.pass(2);
      expect([host.done.slice(2), host.result()]).toEqual([['apply', 'reboot'], 'successful']);
    },
  );

  it.each(withdrawals)('does not begin apply if it %s during prepare', async (_, change) => {
    expect((await disturbed('prepare', ({ memory }) => memory.setNode(change))).done).toEqual([
      'prepare',
    ]);
  });

  it('looks again after a short outage of the API server', async () => {
    const host = createHost(rebooting, {
      apply: (self) => {
        self.state.isAway = true;
        self.memory.setNode(registeredAgain);
      },
    });
    host.drain();
    await host.pass(0.2);
    host.state.isAway = false;
    await host.pass(2);
    expect(host.done).toEqual(['prepare', 'apply']);
  });

  it('does so too if the outage begins late in the step', async () => {
    let killedAt = Infinity;
    function killed({ memory }: Host) {
      killedAt = Math.min(killedAt, memory.now());
      memory.setNode(registeredAgain);
      return { exitCode: 143 };
    }
    const host = createHost(rebooting, { apply: killed });
    host.drain();
    await host.pass(2, () => {
      host.state.isAway = host.memory.now() >= killedAt && host.memory.now() < killedAt + 40_000;
    });
    expect(host.done).toEqual(['prepare', 'apply']);
  });

  it.each<[string, (host: Host) => unknown]>([
    ['its Node is gone', ({ memory }) => memory.setNode(() => undefined)],
    [
      'the API server stays unavailable',
      ({ state }) => {
        state.isAway = true;
      },
    ],
    [
      'its deadline has passed',
      ({ memory }) =>
        memory.setNode(patched({ metadata: { labels: { [marks.updateFailed]: 'true' } } })),
    ],
  ])('reboots although %s', async (_, disturb) => {
    expect((await disturbed('apply', disturb)).done).toEqual(['prepare', 'apply', 'reboot']);
  });
});

describe('a node with a config', () => {
  it.each(withdrawals)(
    'does not run the OS update command if it %s before, and does after the next drain',
    async (_, change) => {
      const memory = await orderedNode({ exitCode: 0, output: '' });
      await runUntilNoted(memory, '"record-attempt"');
      memory.setNode(change);
      await runUntilIdle(memory);
      expect(memory.commands).toHaveLength(0);
      memory.setNode(registeredAgain);
      makeReady(memory, '2026-01-02T00:00:00Z');
      await runUntilIdle(memory);
      expect(memory.commands).toHaveLength(1);
    },
  );

  const podOf = (kind: string): Pod => ({
    metadata: {
      name: kind,
      uid: kind,
      ownerReferences: [{ apiVersion: 'apps/v1', kind, name: kind, uid: kind, controller: true }],
    },
    spec: { nodeName: 'node-1' },
  });

  it.each<[string, Change, readonly string[]]>([
    ['stays drained', (node) => node, []],
    ['is uncordoned', patched({ spec: { unschedulable: false } }), ['ReplicaSet']],
  ])("deletes no application's pod that came after the drain: it %s", async (_, change, left) => {
    const pods = ['DaemonSet', 'ReplicaSet'].map(podOf);
    const memory = await settledNode(config(), {
      pods,
      command: (__, node) => {
        node.setNode(change);
        return reboots(node);
      },
    });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    await runUntilIdle(memory);
    expect([...memory.pods.keys()]).toEqual(left);
  });
});
