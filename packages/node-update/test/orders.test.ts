import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { readiness } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from './fixture.js';
import { orderedNode, reboots, runUntilNoted } from './reboots/machine.js';

const patched = (patch: object) => (node: Node | undefined) => mergePatch(node, patch) as Node;
const condition = (reason: string) => ({
  status: { conditions: [{ type: 'InPlaceUpdate', status: 'True', reason }] },
});
const noClaim = {
  metadata: {
    annotations: { [marks.target]: null, [marks.selectedSince]: null, [marks.readyFor]: null },
  },
};

describe('an order for a config', () => {
  it.each([
    ['before the agent has read it', undefined],
    ['before the attempt is recorded', '"order"'],
  ])('waits while the node is uncordoned %s', async (_, noted) => {
    const memory = await orderedNode({ exitCode: 0, output: '' });
    if (noted !== undefined) await runUntilNoted(memory, noted);
    memory.setNode(patched({ spec: { unschedulable: false } }));
    await runUntilIdle(memory);
    expect([memory.commands.length, annotationsOf(memory)[marks.attempt]]).toEqual([0, undefined]);
    memory.setNode(patched({ spec: { unschedulable: true } }));
    await runUntilIdle(memory);
    expect(memory.commands).toHaveLength(1);
  });

  it('is used up by its attempt even if the clock is behind', async () => {
    const memory = await settledNode();
    makeReady(memory, '2026-06-01T00:00:00Z');
    await runUntilIdle(memory);
    expect(readiness(memory.node()!)).toMatchObject({
      result: 'successful',
      attempt: { started: '2026-06-01T00:00:00.000Z' },
    });
    memory.setNode(patched({ metadata: { labels: { [marks.updateResult]: null } } }));
    expect(readiness(memory.node()!).ready).toBe(false);
  });

  const timedOut = {
    metadata: { labels: { [marks.updateResult]: 'failed' } },
    ...condition('UpdateFailed'),
  };
  const claimedAnew = {
    metadata: { annotations: { [marks.selectedSince]: '2026-01-01T00:00:01Z' } },
  };

  it.each<[string, object, object, readonly string[]]>([
    ['still stands', {}, {}, ['successful']],
    ['has missed its deadline', {}, timedOut, ['successful']],
    ['was withdrawn', {}, { ...noClaim, ...condition('CandidateForUpdate') }, []],
    ['was replaced by a new claim', {}, claimedAnew, []],
    ['has no claim and still stands', noClaim, {}, ['successful']],
    [
      'has no claim and has missed its deadline',
      noClaim,
      condition('UpdateFailed'),
      ['successful'],
    ],
    [
      'has no claim and was taken over',
      noClaim,
      { metadata: { annotations: { [marks.target]: 'a', ...claimedAnew.metadata.annotations } } },
      ['successful'],
    ],
    ['has no claim and was withdrawn', noClaim, condition('CandidateForUpdate'), []],
  ])(
    'that %s ends its attempt, with a result only if one is awaited',
    async (_, before, meanwhile, results) => {
      const memory = await settledNode(config(), {
        command: (__, node) => {
          node.setNode(patched(meanwhile));
          return reboots(node);
        },
      });
      memory.setSecret(secretOf(config({ os: '1.1.0' })));
      makeReady(memory);
      memory.setNode(patched(before));
      await runUntilIdle(memory);
      expect(readMarks(memory.node()!)).toMatchObject({
        results,
        attempt: { ended: expect.any(String) },
      });
    },
  );

  it('gets its result after an earlier attempt that began at the same time', async () => {
    const memory = await settledNode();
    const earlier = { bootID: 'boot-1', started: '2026-06-01T00:00:00.000Z' };
    makeReady(memory, earlier.started);
    memory.setNode(
      patched({ metadata: { annotations: { [marks.attempt]: JSON.stringify(earlier) } } }),
    );
    await runUntilIdle(memory);
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(readiness(memory.node()!).attempt?.started).not.toBe(earlier.started);
  });
});

describe("a retry by Gardener's manual, under machine-controller-manager", () => {
  const append = (node: Node | undefined): Node => ({
    ...node,
    status: {
      conditions: [
        ...(node?.status?.conditions ?? []),
        ...condition('ReadyForUpdate').status.conditions,
      ] as never,
    },
  });

  it('runs the update once for each appended condition, and reports its success', async () => {
    let isRepaired = false;
    const memory = await settledNode(config(), {
      command: (_, node) => (isRepaired ? reboots(node) : { exitCode: 1, output: 'no' }),
    });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    memory.setNode(patched(noClaim));
    const run = async () => {
      await runUntilIdle(memory);
      await runUntilIdle(memory);
      return [memory.commands.length, labelsOf(memory)[marks.updateResult]];
    };
    expect(await run()).toEqual([1, 'failed']);
    memory.setNode(patched(condition('UpdateFailed')));
    memory.setNode(append);
    expect(await run()).toEqual([2, 'failed']);
    isRepaired = true;
    memory.setNode(append);
    expect(await run()).toEqual([3, 'successful']);
  });
});
