// Walks every sequence of events that `transitionNode` allows, until no new combination of marks
// appears.
import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import {
  decodeNode,
  lint,
  type NodeEvent,
  phases,
  possibleTransitions,
  transitionNode,
  transitions,
} from '../src/index.js';
import { holdsSlot } from '../src/node/phase.js';
import { encodeEffects } from '../src/marks.js';
import { patched } from './api-server.js';

type Vocabulary = 'gep' | 'shipped';

interface Visit {
  readonly node: Node;
  readonly path: readonly string[];
}

const at = (seconds: number): string =>
  new Date(Date.parse('2026-11-30T12:00:00Z') + seconds * 1000).toISOString();
const bare: Node = {
  metadata: { name: 'n1', resourceVersion: '1' },
  spec: {},
  status: { conditions: [] },
};
const softTaint = { key: marks.preferNoSchedule, value: 'True', effect: 'PreferNoSchedule' };
const changed = (node: Node, patch: object): Node => mergePatch(node, patch) as Node;
const withCondition = (reason: string) => ({
  status: {
    conditions: [
      { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: at(0) },
    ],
  },
});

const drainedByGardener = changed(bare, {
  metadata: { labels: { [marks.candidate]: 'true', [marks.selected]: 'true' } },
  spec: { unschedulable: true, taints: [softTaint] },
  ...withCondition('ReadyForUpdate'),
});

/**
 * Only the order of times matters, and of the marks that are merely remembered, only whether they
 * are there.
 */
function keyOf(node: Node): string {
  const { marks: nodeMarks } = decodeNode(node);
  const { lastUpdate, rejectedResults, failureMessage, ...deciding } = nodeMarks;
  const text = JSON.stringify([
    deciding,
    Object.keys(node.metadata?.labels ?? {}).sort(),
    node.spec?.taints,
  ]);
  const moment = /\d{4}-[\d-]+T[\d:.]+Z/g;
  const times = [...new Set(text.match(moment))].sort();
  const isRemembered = [
    lastUpdate !== undefined,
    rejectedResults > 0,
    failureMessage !== undefined,
  ];
  return `${text.replace(moment, (time) => String(times.indexOf(time)))} ${isRemembered.join()}`;
}

/** What must never be true of a node, not even between two patches of one event. */
function faultOf(node: Node): string | undefined {
  const { phase, marks: nodeMarks } = decodeNode(node);
  if (nodeMarks.ready && !nodeMarks.cordoned) return 'it is in service and marked ready';
  if (nodeMarks.ready && (!holdsSlot(phase) || phase === 'Draining')) {
    return `it is ${phase} and marked ready`;
  }
  if (phase === 'Idle' && nodeMarks.cordonOwner !== undefined) {
    return 'it is Idle and has our cordon';
  }
  return phase === 'Idle' && node.spec?.taints !== undefined
    ? 'it is Idle and has the taint of a rollout'
    : undefined;
}

/**
 * The node after each patch of each event that is allowed. A caller may crash after any of them,
 * and go on from there.
 */
function* nextVisits(
  { node, path }: Visit,
  vocabularies: readonly Vocabulary[],
  secondsPerEvent: number,
): Generator<Visit> {
  const now = at((path.length + 1) * secondsPerEvent);
  for (const event of new Set(possibleTransitions(decodeNode(node).phase).map(({ on }) => on))) {
    for (const vocabulary of vocabularies) {
      const next = transitionNode(node, event, { now, vocabulary, target: 'v2' });
      let stored = node;
      for (const [index, patch] of (next.ok ? next.patches : []).entries()) {
        if (index > 0 && 'taints' in ((patch.body as Node).spec ?? {})) {
          throw new Error(`${event} replaces taints without a precondition`);
        }
        stored = patched(stored, patch);
        yield { node: stored, path: [...path, `${event} (${vocabulary}, patch ${index + 1})`] };
      }
    }
  }
}

function walk(
  start: Node,
  vocabularies: readonly Vocabulary[],
  secondsPerEvent: number,
): readonly Visit[] {
  const visits = new Map([[keyOf(start), { node: start, path: [] } as Visit]]);
  for (const visit of visits.values()) {
    for (const next of nextVisits(visit, vocabularies, secondsPerEvent)) {
      const key = keyOf(next.node);
      if (!visits.has(key)) visits.set(key, next);
    }
  }
  return [...visits.values()];
}

const firstFault = (visits: readonly Visit[]): string | undefined =>
  visits.flatMap(({ node, path }) =>
    faultOf(node) === undefined ? [] : `${faultOf(node)} after ${path.join(', ')}`,
  )[0];

function after(start: Node, events: readonly NodeEvent[]): Node {
  return events.reduce((node, event, index) => {
    const next = transitionNode(node, event, { now: at(index + 1), target: 'v2' });
    if (!next.ok) throw new Error(next.error.detail);
    return next.patches.reduce(patched, node);
  }, start);
}

describe('whatever allowed events a caller sends', () => {
  it.each([
    ['shipped', bare, ['shipped'], 1],
    ['gep', bare, ['gep'], 1],
    ['both vocabularies', bare, ['shipped', 'gep'], 1],
    ['both vocabularies, all within one second', bare, ['shipped', 'gep'], 0],
    ['shipped, on a node that Gardener has drained', drainedByGardener, ['shipped'], 1],
  ] as const)(
    'a node in service tells no agent to update, and an Idle node has no cordon of ours: %s',
    (_, start, vocabularies, pace) => {
      const visits = walk(start, vocabularies, pace);
      expect(firstFault(visits)).toBeUndefined();
      expect(new Set(visits.map(({ node }) => decodeNode(node).phase))).toEqual(new Set(phases));
      const idle = visits.filter(({ node }) => decodeNode(node).phase === 'Idle');
      expect(idle.flatMap(({ node }) => lint(node))).toEqual([]);
    },
  );

  it("a user's cordon stays", () => {
    const visits = walk(changed(bare, { spec: { unschedulable: true } }), ['shipped'], 1);
    expect(firstFault(visits)).toBeUndefined();
    expect(visits.find(({ node }) => node.spec?.unschedulable !== true)?.path).toBeUndefined();
  });
});

describe('the end of an update', () => {
  const toSucceeded = [
    'template-changed',
    'slot-granted',
    'drained',
    'attempt-started',
    'update-succeeded',
  ] as const;
  const succeeded = after(bare, toSucceeded);

  it('is the same with and without acknowledged, and takes as many patches', () => {
    expect(after(succeeded, ['move-seen'])).toEqual(
      after(succeeded, ['acknowledged', 'move-seen']),
    );
    expect(after(succeeded, ['move-seen']).spec).toEqual({ unschedulable: false });
  });

  it('is safe for a caller that takes the effects from the table, one patch at a time', () => {
    const { then } = transitions.find(({ on, by }) => on === 'move-seen' && by === 'orchestrator')!;
    const send = (node: Node) =>
      patched(
        node,
        encodeEffects(node, then, {
          vocabulary: 'shipped',
          owner: 'gardener-inplace',
          now: at(9),
        })!,
      );
    expect(decodeNode(send(succeeded))).toMatchObject({
      phase: 'Succeeded',
      marks: { ready: false, cordoned: true },
    });
    expect(decodeNode(send(send(succeeded)))).toMatchObject({
      phase: 'Idle',
      marks: { ready: false, cordoned: false },
    });
  });
});

it('drained is refused for a node that someone has uncordoned, until it is cordoned again', () => {
  const open = changed(after(bare, ['template-changed', 'slot-granted']), {
    spec: { unschedulable: null },
  });
  expect(transitionNode(open, 'drained', { now: at(9) })).toMatchObject({
    error: { code: 'MARKS_IN_THE_WAY', help: expect.stringContaining('send taken-over') },
  });
  expect(decodeNode(after(open, ['taken-over', 'drained']))).toMatchObject({
    phase: 'Ready',
    marks: { cordoned: true },
  });
});

it('attempt-started is refused for a node that someone has uncordoned, which can still fail', () => {
  const open = changed(after(bare, ['template-changed', 'slot-granted', 'drained']), {
    spec: { unschedulable: null },
  });
  expect(transitionNode(open, 'attempt-started', { now: at(9) })).toMatchObject({
    error: { code: 'MARKS_IN_THE_WAY', help: expect.stringContaining('send update-failed') },
  });
  expect(
    decodeNode(after(open, ['update-failed', 'retry-requested', 'taken-over'])).marks,
  ).toMatchObject({ cordoned: true, ready: false });
});

it.each([
  ['drain-given-up', []],
  ['deadline-passed', ['drained']],
] as const)('%s shortens a message that would not fit on the node', (event, earlier) => {
  const node = after(bare, ['template-changed', 'slot-granted', ...earlier]);
  const next = transitionNode(node, event, { now: at(9), message: 'x'.repeat(300_000) });
  expect(next.ok && JSON.stringify(next.patches).length).toBeLessThan(10_000);
});

describe('lint', () => {
  const updated = { metadata: { annotations: { [marks.lastUpdate]: `v2@${at(0)}` } } };
  const cordon = (owner?: string) => ({
    metadata: { annotations: { [marks.cordonOwner]: owner ?? null } },
    spec: { unschedulable: true },
  });
  const codesOf = (node: Node) => lint(node).map(({ code }) => code);

  it.each([
    ['the ready condition', [withCondition('ReadyForUpdate')], 'READY_LEFT_BEHIND'],
    [
      'the ready label',
      [{ metadata: { labels: { [marks.readyForUpdate]: 'true' } } }],
      'READY_LEFT_BEHIND',
    ],
    [
      "the ready condition and a user's cordon",
      [updated, withCondition('ReadyForUpdate'), cordon()],
      'READY_LEFT_BEHIND',
    ],
    ['our cordon', [cordon('gardener-inplace')], 'CORDON_LEFT_BEHIND'],
  ])('finds an Idle node with %s, and its advice helps', (_, patches, code) => {
    const node = patches.reduce<Node>(changed, bare);
    expect(lint(node)).toEqual([
      expect.objectContaining({
        code,
        help: expect.stringContaining('template-changed, then template-reverted'),
      }),
    ]);
    expect(codesOf(after(node, ['template-changed', 'template-reverted']))).toEqual([]);
  });

  it.each([
    [
      'a node that gardenlet has drained, which has no labels',
      [withCondition('ReadyForUpdate'), cordon()],
    ],
    ["a user's cordon on an updated node", [updated, withCondition('UpdateSuccessful'), cordon()]],
  ])('finds nothing on %s', (_, patches) => {
    expect(codesOf(patches.reduce<Node>(changed, bare))).toEqual([]);
  });
});
