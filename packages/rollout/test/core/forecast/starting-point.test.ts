// Which nodes a forecast expects to start again in a slot that they have kept.
import { describe, expect, it } from '@jest/globals';
import { deriveStartingPoint } from '../../../src/core/forecast/starting-point.js';
import { nodeInState } from '../../../src/core/node.js';
import { noProgress } from '../../../src/core/record/progress.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { candidate, node, since } from '../../support/builders.js';
import { plainRollout } from '../start-builders.js';

const now = '2026-12-01T12:05:00Z';
const simulatedGates = {
  selectionBlocker: () => undefined,
  userSelectionBlocker: () => undefined,
  nodeBlocker: () => undefined,
};

describe('after a node was lost during its update', () => {
  it.each([
    { rule: 'that node restarts if it has registered again', waiting: ['a'], restarts: ['a'] },
    {
      rule: 'another node that may start does not count as a restart',
      waiting: ['b'],
      restarts: [],
    },
  ])('$rule', ({ waiting, restarts }) => {
    const track = { name: 'a', uid: 'earlier', startedAt: since, state: 'updating' } as const;
    const input = {
      ...plainRollout,
      nodes: waiting.map((name) => nodeInState(node(name, { labels: candidate }), 'waiting')),
      progress: { ...noProgress, tracked: [track] },
      rules: resolveRules({}),
      maxUnavailable: 2,
      gates: [],
      simulatedGates,
    };

    expect([...deriveStartingPoint(input, now).restartTimes.keys()]).toEqual(restarts);
  });
});
