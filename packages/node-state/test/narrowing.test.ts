import { expect, it } from '@jest/globals';
import { decodeNode, transitionNode } from '../src/index.js';

it('the phase Updating narrows the attempt', () => {
  let node = { metadata: { name: 'a' } } as Parameters<typeof decodeNode>[0];
  for (const event of ['template-changed', 'slot-granted', 'drained', 'attempt-started'] as const) {
    const next = transitionNode(node, event, { now: '2026-12-01T00:00:00Z', target: 'v2' });
    if (next.ok) node = next.node;
  }
  const { phase, marks } = decodeNode(node);
  // This line compiles only if it does.
  expect(phase === 'Updating' && marks.attempt.target).toBe('v2');
});
