import { marks, type Node, resources } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { startLandscape } from '../landscape/landscape.js';
import { runCommand } from '../run-command.js';

const needsDrain = { [marks.gardenletNeedsDrain]: 'true' };
const draining = { ...needsDrain, [marks.gardenletDrainStart]: '2026-11-30T11:58:00Z' };

const node = (
  annotations: Record<string, string>,
  reason?: string,
  unschedulable = false,
): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: {
    name: 'cp',
    labels: { [marks.pool]: 'system', [marks.controlPlane]: '' },
    annotations,
  },
  spec: { unschedulable },
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      ...(reason
        ? [
            {
              type: 'InPlaceUpdate',
              status: 'True',
              reason,
              lastTransitionTime: '2026-11-30T11:55:00Z',
            } as const,
          ]
        : []),
    ],
  },
});

describe('a node that gardenlet updates', () => {
  it.each([
    ['asks for its first drain', node(needsDrain), 'Waiting', 'Candidate', 'waiting'],
    [
      'asks for a later drain',
      node(needsDrain, 'UpdateSuccessful'),
      'Waiting',
      'Candidate',
      'waiting',
    ],
    [
      'is drained for the first time',
      node(draining, undefined, true),
      'Updating',
      'Draining',
      'rolling',
    ],
    [
      'is drained for a later update',
      node(draining, 'UpdateSuccessful', true),
      'Updating',
      'Draining',
      'rolling',
    ],
    [
      'is drained again after a failure',
      node(draining, 'UpdateFailed', true),
      'Updating',
      'Draining',
      'rolling',
    ],
    ['is marked ready', node(draining, 'ReadyForUpdate', true), 'Updating', 'Ready', 'rolling'],
    ['is back', node({}, 'UpdateSuccessful'), 'Complete', 'Idle', 'done'],
  ])('shows in status when it %s', async (_, given, word, phase, state) => {
    const run = async (...words: string[]) =>
      (await runCommand([...words, '-f', '-'], { stdin: JSON.stringify(given) })).stdout;
    const isComplete = state === 'done';
    expect(await run('status')).toMatch(new RegExp(`^system .* ${word}$`, 'm'));
    expect(JSON.parse(await run('status', '-o', 'json'))).toMatchObject({
      pools: [
        {
          report: {
            isComplete,
            updated: Number(isComplete),
            poolStatus: { state },
            nodes: [{ phase }],
          },
        },
      ],
    });
    expect((await run('explain', 'cp')).includes('gardenlet updates this node')).toBe(!isComplete);
  });

  it.each([
    ['asks for a drain', node(needsDrain, 'UpdateSuccessful'), 1],
    ['is drained', node(draining, 'UpdateSuccessful', true), 1],
    ['is back', node({}, 'UpdateSuccessful'), 0],
  ])('ends a wait only once it is back, and cannot be selected: it %s', async (_, given, code) => {
    const shoot = await startLandscape([]);
    try {
      shoot.cluster.store.put(resources.nodes, given);
      expect(
        (await shoot.inplace('status', '--wait', '--timeout', code === 0 ? '10m' : '100ms')).code,
      ).toBe(code);
      expect((await shoot.inplace('select', 'cp', '--yes')).stderr).toContain('NO_CANDIDATE');
      expect(
        (await shoot.inplace('select', '--all', '--pool', 'system', '--yes')).stderr,
      ).not.toContain('node/cp');
      expect(shoot.node('cp').metadata?.labels?.[marks.selected]).toBeUndefined();
    } finally {
      await shoot.stop();
    }
  });
});
