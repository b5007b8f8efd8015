import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { marks, type Node } from '@gardener-inplace/api';
import {
  decodeNode,
  type NodeEvent,
  phases,
  possibleTransitions,
  transitionNode,
  type TransitionNodeOptions,
  transitions,
} from '../src/index.js';
import { patched } from './api-server.js';

type Vocabulary = 'gep' | 'shipped';

const vocabularies = ['gep', 'shipped'] as const;
const at = (seconds: number): string =>
  new Date(Date.parse('2026-11-30T12:00:00Z') + seconds * 1000).toISOString();
const now = at(0);
const rows = transitions.filter(
  ({ by }) => by !== 'machine-controller-manager' && by !== 'gardener-node-agent',
);

const bare: Node = {
  metadata: { name: 'n1', uid: 'u1', resourceVersion: '1', labels: { rack: 'a1' } },
  spec: {},
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};

const withLabels = (node: Node, labels: Record<string, string>): Node => ({
  ...node,
  metadata: { ...node.metadata, labels: { ...node.metadata?.labels, ...labels } },
});

/**
 * One node behind an API server, which drops the spec of a status patch and refuses a stale one. A
 * second passes between events.
 */
function served(start: Node, vocabulary?: Vocabulary) {
  let stored = start;
  const node = (): Node => stored;
  let seconds = 0;
  const send = (event: NodeEvent, options: Partial<TransitionNodeOptions> = { target: 'v2' }) => {
    seconds += 1;
    const next = transitionNode(node(), event, { now: at(seconds), vocabulary, ...options });
    for (const patch of next.ok ? next.patches : []) stored = patched(stored, patch);
    return next;
  };
  const play = (events: readonly NodeEvent[]): void => {
    for (const event of events) expect([event, send(event).ok]).toEqual([event, true]);
  };
  return { node, send, play };
}

const toReady = ['template-changed', 'slot-granted', 'drained'] as const;

const wayTo = {
  Idle: [],
  Candidate: ['template-changed'],
  Selected: ['template-changed', 'user-selected'],
  Draining: ['template-changed', 'slot-granted'],
  Ready: toReady,
  Updating: [...toReady, 'attempt-started'],
  Succeeded: [...toReady, 'attempt-started', 'update-succeeded'],
  Failed: [...toReady, 'attempt-started', 'update-failed'],
} as const;

describe.each(vocabularies)('transitionNode in the vocabulary %s', (vocabulary) => {
  it.each(rows)('takes $from to $to on $on', ({ from, on, to }) => {
    const { node, send, play } = served(bare, vocabulary);
    play(wayTo[from]);
    expect(send(on)).toMatchObject({ ok: true, phase: to });
    expect(decodeNode(node()).phase).toBe(to);
  });

  it('predicts what the server holds after any sequence of events', () => {
    const steps = fc.array(fc.record({ choice: fc.nat(), target: fc.constantFrom('v2', 'v3') }), {
      minLength: 10,
      maxLength: 40,
    });
    fc.assert(
      fc.property(steps, (chosen) => {
        const { node, send } = served(bare, vocabulary);
        for (const { choice, target } of chosen) {
          const possible = rows.filter(({ from }) => from === decodeNode(node()).phase);
          const { on, to } = possible[choice % possible.length]!;
          const next = send(on, on === 'attempt-started' ? {} : { target });
          // targets.test.ts has the rule for this refusal.
          if (!next.ok && next.error.detail.includes('has a success for')) continue;
          if (!next.ok) throw new Error(next.error.detail);
          expect(to === 'Ready' ? ['Ready', 'Updating'] : [to]).toContain(next.phase);
          expect(decodeNode(node())).toEqual(decodeNode(next.node));
        }
      }),
      { numRuns: 200 },
    );
  });

  it('answers a late success in the vocabulary of the failure', () => {
    const { send, play } = served(bare, vocabulary);
    play([...toReady, 'deadline-passed', 'acknowledged']);
    expect(send('update-succeeded', { vocabulary: undefined })).toMatchObject({
      phase: 'Succeeded',
    });
  });
});

describe('transitionNode', () => {
  it('needs no actor, because phase and event select one row', () => {
    expect(new Set(rows.map(({ from, on }) => `${from} ${on}`)).size).toBe(rows.length);
    for (const phase of phases) {
      expect(
        possibleTransitions(phase).filter(({ on }) => !rows.some((row) => row.on === on)),
      ).toEqual([]);
    }
  });

  it('sends the cordon in a second patch if the status changes too', () => {
    const failed = served(bare);
    failed.play(wayTo.Failed);
    const { node, send } = served({ ...failed.node(), spec: {} });
    const { resourceVersion } = node().metadata!;
    expect(send('retargeted', { target: 'v3', now: at(60) })).toMatchObject({
      patches: [
        { type: 'strategic', subresource: 'status', body: { metadata: { resourceVersion } } },
        { type: 'merge', body: { spec: { unschedulable: true } } },
      ],
    });
    expect(decodeNode(node())).toMatchObject({
      phase: 'Draining',
      marks: { cordoned: true, cordonOwner: 'gardener-inplace' },
    });
  });

  it('keeps the ready mark of machine-controller-manager when it takes a node over', () => {
    const conditions = [
      {
        type: marks.inPlaceCondition,
        status: 'True',
        reason: 'ReadyForUpdate',
        lastTransitionTime: at(-60),
      },
    ] as const;
    const node = withLabels(
      { ...bare, status: { conditions } },
      { [marks.candidate]: 'true', [marks.selected]: 'true' },
    );
    expect(served(node).send('taken-over')).toMatchObject({ phase: 'Ready' });
    expect(() => served(node).send('taken-over', {})).toThrow(
      '"target" is required for taken-over',
    );
  });

  it('reports a result for the target that the attempt began with', () => {
    const { node, send, play } = served(bare);
    play([...wayTo.Updating, 'deadline-passed']);
    send('retargeted', { target: 'v3' });
    send('drained', {});
    send('update-succeeded', {});
    expect(decodeNode(node()).marks).toMatchObject({
      claim: { target: 'v3' },
      attempt: { target: 'v2' },
    });
  });

  it('starts no attempt at another target than that of the node', () => {
    const { send, play } = served(bare);
    play(toReady);
    expect(send('attempt-started', { target: 'v1' })).toMatchObject({
      error: { help: 'its target is v2, so start no other' },
    });
  });

  it('names the allowed events', () => {
    expect(
      transitionNode(withLabels(bare, { [marks.candidate]: 'true' }), 'drained', { now }),
    ).toEqual({
      ok: false,
      error: {
        code: 'EVENT_NOT_ALLOWED',
        detail: 'node n1 is Candidate, where drained cannot happen',
        help: 'use one of template-reverted, slot-granted, user-selected',
        allowed: ['template-reverted', 'slot-granted', 'user-selected'],
      },
    });
  });

  it('does not let an old result pass for a new one', () => {
    const node = withLabels(bare, {
      [marks.candidate]: 'true',
      [marks.updateResult]: 'successful',
    });
    expect(transitionNode(node, 'slot-granted', { now, target: 'v2' })).toMatchObject({
      error: { code: 'MARKS_IN_THE_WAY' },
    });
  });

  it.each([
    [bare, 'slot-granted', { now }, 'the option "target" is required'],
    [bare, 'retargeted', { now, target: '' }, 'target must be a non-empty string'],
    [
      bare,
      'slot-granted',
      { now, target: 'v'.repeat(254) },
      'target must have at most 200 characters',
    ],
    [bare, 'drained', undefined, 'the option "now" is required'],
    [bare, 'drained', { now: 'noon' }, 'transitionNode: now'],
    [bare, 'drained', { now, vocabluary: 'gep' }, 'did you mean "vocabulary"?'],
    [bare, 'drained', { now, vocabulary: 'GEP' }, 'vocabulary must be gep or shipped'],
    [bare, 'slotGranted', { now }, 'did you mean "slot-granted"?'],
    [
      bare,
      'slot-granted',
      { now, target: 'v2', owner: 'o'.repeat(254) },
      'owner must have at most 200 characters',
    ],
    [{ ...bare, kind: 'Pod' }, 'template-changed', { now }, 'expected a Node, not the kind "Pod"'],
    ['n1', 'drained', { now }, 'expected a Node, not text'],
    [{}, 'drained', { now }, 'must be a Node with a name'],
  ])('throws a TypeError for mistake %#', (node, event, options, message) => {
    const call = () => transitionNode(node as never, event as never, options as never);
    expect(call).toThrow(TypeError);
    expect(call).toThrow(message);
  });
});
