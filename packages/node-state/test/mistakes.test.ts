// Arguments other than the node. Wrong nodes are tried in tests/conformance, for all packages.
import type { Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { mayStart, orderOf, resultPatch } from '../src/agent.js';
import { lint, type NodeEvent, possibleTransitions, transitionNode } from '../src/index.js';

const now = '2026-11-30T12:00:00Z';
const idle: Node = { metadata: { name: 'metal-1' } };
const attempt = { bootID: 'b', started: now };

it.each<[string, (word: never) => unknown, right: string, wrong: string]>([
  ['a phase', (phase) => possibleTransitions(phase), 'Idle', 'idle'],
  ['a leader', (leader) => lint(idle, leader), 'machine-controller-manager', 'mcm'],
  ['a result', (result) => resultPatch(idle, 'gep', { result, attempt }), 'successful', 'failure'],
  [
    'a vocabulary',
    (vocabulary) => resultPatch(idle, vocabulary, { result: 'successful', attempt }),
    'shipped',
    'gardener',
  ],
  ['an option of mayStart', (key) => mayStart(idle, { [key]: true }), 'despiteResult', 'force'],
  [
    'an option of orderOf',
    (key) => orderOf(idle, { now, bootID: 'b', [key]: 'c' }),
    'checksum',
    'checkSum',
  ],
])('%s that does not exist is a TypeError', (_, call, right, wrong) => {
  expect(() => call(right as never)).not.toThrow();
  expect(() => call(wrong as never)).toThrow(TypeError);
});

describe('error.allowed', () => {
  function after(...events: readonly NodeEvent[]): Node {
    let node = idle;
    for (const event of events) {
      const target = event === 'retargeted' ? 'v2' : 'v1';
      const next = transitionNode(node, event, { now, target });
      if (!next.ok) throw new Error(next.error.detail);
      node = next.node;
    }
    return node;
  }
  const uncordoned = (node: Node): Node => ({ ...node, spec: { unschedulable: false } });
  const draining = ['template-changed', 'slot-granted'] as const;
  const lateSuccess = [
    ...draining,
    'drained',
    'attempt-started',
    'deadline-passed',
    'retargeted',
    'drained',
    'update-succeeded',
  ] as const;

  it.each<[refused: NodeEvent, remedy: NodeEvent, Node]>([
    ['drained', 'taken-over', uncordoned(after(...draining))],
    ['attempt-started', 'update-failed', uncordoned(after(...draining, 'drained'))],
    ['move-seen', 'result-rejected', after(...lateSuccess)],
  ])('lacks %s while a guard refuses it, and has %s', (refused, remedy, node) => {
    // The second event cannot happen in these phases at all.
    for (const event of [refused, 'slot-granted'] as const) {
      const next = transitionNode(node, event, { now, target: 'v2' });
      const allowed = next.ok ? [] : next.error.allowed;
      expect(allowed).toContain(remedy);
      expect(allowed).not.toContain(refused);
    }
  });
});
