// A success counts only for its target, also when nothing but `transitionNode` moves the node.
import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { resultPatch } from '../src/agent.js';
import { decodeNode, type NodeEvent, possibleTransitions, transitionNode } from '../src/index.js';
import { patched } from './api-server.js';

const bare: Node = {
  metadata: { name: 'n1', resourceVersion: '1' },
  spec: {},
  status: { conditions: [] },
};
const at = (seconds: number): string =>
  new Date(Date.parse('2026-11-30T12:00:00Z') + seconds * 1000).toISOString();
const notedTarget = (node: Node): string | undefined =>
  decodeNode(node).marks.lastUpdate?.split('@')[0];

/** The agent of GEP-0031 only sets a label. */
const withSuccessLabel = (node: Node): Node =>
  mergePatch(node, { metadata: { labels: { [marks.updateSuccessful]: 'true' } } }) as Node;

/** Each step is an event with an optional target, or `label`. */
function after(start: Node, steps: string, secondsPerStep = 1): Node {
  return steps.split(', ').reduce((node, step, index) => {
    if (step === 'label') return withSuccessLabel(node);
    const [event, target] = step.split(' ');
    const next = transitionNode(node, event as NodeEvent, {
      now: at(index * secondsPerStep),
      target,
    });
    if (!next.ok) throw new Error(`${next.error.detail}; ${next.error.help}`);
    return next.patches.reduce(patched, node);
  }, start);
}

const begun = 'template-changed, slot-granted v1, drained, attempt-started';
const movedOn = `${begun}, deadline-passed, retargeted v2, drained`;
const updatedAgain = 'template-changed, slot-granted v2, drained';

describe.each([1, 0])('with %d s between events', (pace) => {
  it.each([
    ['names no target', `${movedOn}, update-succeeded`],
    ['names the old target', `${movedOn}, update-succeeded v1`],
    ['is only a label', `${movedOn}, label`],
    ['comes after the new attempt has begun', `${movedOn}, attempt-started, update-succeeded v1`],
    ['comes after a second deadline', `${movedOn}, deadline-passed, update-succeeded`],
    ['was acknowledged', `${movedOn}, update-succeeded, acknowledged`],
    [
      'is repeated after it has failed the node',
      `${movedOn}, update-succeeded, rejected-too-often, update-succeeded`,
    ],
  ])('a late success that %s does not end the new update', (_, steps) => {
    expect(() => after(bare, `${steps}, move-seen`, pace)).toThrow(
      /success for v1, not for its target v2; send result-rejected/,
    );
  });

  it.each([
    ['a late success for the same target', 'v1', `${begun}, deadline-passed, update-succeeded`],
    [
      'a new attempt',
      'v2',
      `${movedOn}, update-succeeded, result-rejected, drained, attempt-started, update-succeeded`,
    ],
    ['a second label', 'v2', `${movedOn}, label, result-rejected, drained, label`],
    [
      'already-updated after a rejected success',
      'v2',
      `${movedOn}, update-succeeded, result-rejected, already-updated`,
    ],
    ['already-updated beside an open attempt', 'v2', `${movedOn}, already-updated`],
    ['a label, on a node without any attempt', 'v2', `${updatedAgain}, label`],
    [
      'a label, on a node with the attempt of an earlier update',
      'v2',
      `${begun}, update-succeeded, move-seen, ${updatedAgain}, label`,
    ],
    [
      'a label, after an earlier update that a label ended',
      'v2',
      `${begun}, label, move-seen, ${updatedAgain}, label`,
    ],
    [
      'a success without an attempt',
      'v2',
      `${begun}, update-failed, retargeted v2, drained, update-succeeded`,
    ],
  ])('%s ends the update to %s', (_, target, steps) => {
    const node = after(bare, `${steps}, move-seen`, pace);
    expect([decodeNode(node).phase, node.spec?.unschedulable, notedTarget(node)]).toEqual([
      'Idle',
      false,
      target,
    ]);
  });
});

it("a late success from resultPatch does not end the new update, although the agent's clock is behind", () => {
  const node = after(bare, movedOn);
  const attempt = { target: 'v1', bootID: 'b', started: at(-600), ended: at(-500) };
  const reported = mergePatch(
    node,
    resultPatch(node, 'shipped', { result: 'successful', attempt }),
  ) as Node;
  expect(() => after(reported, 'move-seen')).toThrow('success for v1');
});

it('the attempt of the last update does not spoil a label, also if drained has not removed it', () => {
  const updated = after(bare, `${begun}, update-succeeded, move-seen`);
  const next = transitionNode(after(updated, 'template-changed'), 'slot-granted', {
    now: at(60),
    target: 'v2',
  });
  expect(next.ok && notedTarget(after(next.node, 'label, move-seen'))).toBe('v2');
});

it('a canceled drain notes no target', () => {
  expect(
    notedTarget(after(bare, 'template-changed, slot-granted v1, drain-given-up')),
  ).toBeUndefined();
});

/** Even odds would seldom lead to a late success. Other events have the weight 1. */
const weights: Readonly<Partial<Record<NodeEvent, number>>> = {
  'slot-granted': 5,
  drained: 20,
  'attempt-started': 5,
  'deadline-passed': 8,
  retargeted: 5,
  'update-succeeded': 3,
  'move-seen': 8,
};

const step = fc.record({
  choice: fc.noBias(fc.nat()),
  target: fc.constantFrom('v1', 'v2', 'v3'),
  agentNamesTarget: fc.boolean(),
  seconds: fc.constantFrom(0, 1, 60),
});

it('after any sequence of events, the noted target is one for which a success came', () => {
  let ended = 0;
  let refused = 0;
  const holds = fc.property(
    fc.array(step, { minLength: 40, maxLength: 40 }),
    fc.constantFrom(0, -600, 600),
    (steps, agentClock) => {
      let node = bare;
      let time = 0;
      /**
       * What the agent is installing, and what the last success was for. Neither is read from the
       * node's attempt.
       */
      let installing: string | undefined;
      let installed: string | undefined;
      for (const { choice, target, agentNamesTarget, seconds } of steps) {
        const { phase, marks: nodeMarks } = decodeNode(node);
        const rows = possibleTransitions(phase).flatMap((row) =>
          Array.from({ length: weights[row.on] ?? 1 }, () => row),
        );
        const { on: event, by } = rows[choice % rows.length]!;
        const isAgent = by.endsWith('agent');
        const subject =
          event === 'attempt-started'
            ? nodeMarks.claim?.target
            : (installing ?? nodeMarks.claim?.target);
        // An agent that has reported once no longer has an attempt that could tell its target.
        const named = agentNamesTarget || installing === undefined ? subject : undefined;
        time += seconds;
        const next = transitionNode(node, event, {
          now: at(isAgent ? time + agentClock : time),
          target: isAgent ? named : target,
        });
        if (event === 'move-seen') {
          expect(next.ok).toBe(installed === nodeMarks.claim?.target);
          if (next.ok) ended += 1;
          else refused += 1;
        }
        if (!next.ok) continue;
        const before = notedTarget(node);
        node = next.patches.reduce(patched, node);
        if (event === 'update-succeeded') installed = subject;
        if (event === 'already-updated') installed = nodeMarks.claim?.target;
        if (isAgent || event === 'already-updated') {
          installing = event === 'attempt-started' ? subject : undefined;
        }
        expect(notedTarget(node)).toBe(event === 'move-seen' ? installed : before);
      }
    },
  );
  fc.assert(holds, { numRuns: 200, seed: 1 });
  expect(Math.min(ended, refused)).toBeGreaterThan(5);
});
