import type { Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { mayStart, orderOf, orderView } from '../src/agent.js';
import { decodeNode, type NodeEvent, transitionNode } from '../src/index.js';

const at = (minute: number): Date => new Date(Date.UTC(2026, 11, 1, 8, minute));
const patched = (node: Node, patch: object | undefined): Node => mergePatch(node, patch ?? {}) as Node;
const uncordoned = (node: Node): Node => ({ ...node, spec: {} });

describe.each(['gep', 'shipped'] as const)('in the vocabulary %s', (vocabulary) => {
  const after = (first: Node, minute: number, ...events: readonly NodeEvent[]): Node =>
    events.reduce((node, event) => {
      const next = transitionNode(node, event, { now: at(minute), target: 'v2', vocabulary });
      if (!next.ok) throw new Error(next.error.detail);
      return next.node;
    }, first);
  const draining = after({ metadata: { name: 'a' } }, 0, 'template-changed', 'slot-granted');
  const ready = after(draining, 1, 'drained');
  const order = orderOf(ready, { now: at(2), bootID: 'boot-1' });
  const updating = patched(ready, orderView(ready, order).recordPatch());

  it.each([
    ['is being drained', false, draining],
    ['is drained', true, ready],
    ['was uncordoned since', false, uncordoned(ready)],
    ['has a result', false, after(ready, 3, 'update-succeeded')],
  ])('an agent may start on a node that %s: %s', (_, expected, node) => {
    expect(mayStart(node)).toBe(expected);
  });

  it.each([
    ['is unchanged', updating, false, 'Succeeded'],
    ['has missed its deadline', after(updating, 30, 'deadline-passed', 'acknowledged'), false, 'Succeeded'],
    ['was uncordoned', uncordoned(updating), true, 'Succeeded'],
    ['was claimed anew', after(updating, 30, 'deadline-passed', 'retry-requested'), true, 'Draining'],
  ])('a success on a node that %s', (_, node, isWithdrawn, phase) => {
    const view = orderView(node, order);
    const ended = patched(node, view.endPatch(at(40)));
    expect([view.isWithdrawn, decodeNode(ended).phase, orderView(ended, order).due]).toEqual([isWithdrawn, phase, 'nothing']);
  });

  it.each([
    ['follows its own clock', undefined, '2026-12-01T08:01:00.000Z'],
    ['comes later if several processes may make it', '7', '2026-12-01T08:02:00.0017Z'],
  ])('after an attempt by a clock that was ahead, the next %s', (_, digits, started) => {
    expect(orderOf(updating, { now: at(1), bootID: 'boot-1', digits }).attempt.started).toBe(started);
  });

  it.each([5, 60])('drained orders a new attempt once a failure of minute %i was removed', (minute) => {
    const failed = after(updating, minute, 'update-failed', 'acknowledged');
    expect(mayStart(after(failed, 10, 'result-removed', 'drained'))).toBe(true);
  });
});
