import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import * as rules from '../src/node/event-rules.js';
import { type NodeMarks, readMarks } from '../src/node/marks.js';
import { type NodeEvent, transitions } from '../src/node/transitions.js';
import { has, nodeWith, type Part, today } from './nodes.js';

/** Every node here is claimed for v2 at 12:00:00. */
const claimedWith = (...parts: readonly Part[]): NodeMarks =>
  readMarks(nodeWith(has.claim, ...parts));

const lastUpdateToV1 = has.annotation(marks.lastUpdate, `v1@${today('10:00:00')}`);

describe('the guard of', () => {
  const notCordoned = 'is not cordoned, so pods may return to it';
  const otherTarget = 'has a success for v1, not for its target v2';

  it.each<{ event: NodeEvent; node: string; parts: readonly Part[]; refusal?: string }>([
    { event: 'drained', node: 'a cordon', parts: [has.cordon] },
    { event: 'drained', node: 'no cordon', parts: [], refusal: notCordoned },
    { event: 'attempt-started', node: 'a cordon', parts: [has.cordon] },
    { event: 'attempt-started', node: 'no cordon', parts: [], refusal: notCordoned },
    { event: 'move-seen', node: 'no attempt', parts: [] },
    { event: 'move-seen', node: 'an attempt at its target', parts: [has.attempt('v2')] },
    { event: 'move-seen', node: 'an attempt without a target', parts: [has.attempt(undefined)] },
    {
      event: 'move-seen',
      node: 'the attempt of the last update',
      parts: [lastUpdateToV1, has.attempt('v1', '11:00:00')],
    },
    {
      event: 'move-seen',
      node: 'an attempt at another target',
      parts: [has.attempt('v1', '11:00:00')],
      refusal: otherTarget,
    },
    {
      event: 'move-seen',
      node: 'an attempt at the last target that ended after the claim',
      parts: [lastUpdateToV1, has.attempt('v1', '12:05:00')],
      refusal: otherTarget,
    },
  ])('$event, on a node with $node', ({ event, parts, refusal }) => {
    expect(rules.guards[event]!(claimedWith(...parts))?.detail).toBe(refusal);
  });
});

it.each<{ event: NodeEvent; target: string; end?: string; forgets: boolean }>([
  { event: 'move-seen', target: 'v2', forgets: true },
  { event: 'move-seen', target: 'v2', end: '12:05:00', forgets: false },
  { event: 'result-rejected', target: 'v1', forgets: true },
  { event: 'result-rejected', target: 'v1', end: '12:05:00', forgets: false },
  { event: 'already-updated', target: 'v1', forgets: true },
  { event: 'already-updated', target: 'v2', forgets: false },
  { event: 'drained', target: 'v1', end: '12:05:00', forgets: true },
  { event: 'drained', target: 'v1', forgets: false },
  { event: 'drained', target: 'v2', end: '12:05:00', forgets: false },
])('$event forgets an attempt at $target with the end $end: $forgets', (row) => {
  const nodeMarks = claimedWith(has.attempt(row.target, row.end));
  expect(rules.forgetsAttempt[row.event]!(nodeMarks)).toBe(row.forgets);
});

it.each([
  { attempt: 'is running', end: undefined, since: undefined },
  { attempt: 'ended before the claim', end: '11:00:00', since: undefined },
  { attempt: 'has ended', end: '12:05:00', since: today('12:10:00') },
  { attempt: 'has ended by a clock that is ahead', end: '12:20:00', since: today('12:20:00') },
])('drained at 12:10 renews the claim to $since if the attempt $attempt', ({ end, since }) => {
  const nodeMarks = claimedWith(has.attempt('v2', end));
  expect(rules.claimRenewals.drained!(nodeMarks, today('12:10:00'))?.since).toBe(since);
});

it.each([
  { node: 'a claim', parts: [has.claim], target: 'v2', since: '12:00:00' },
  {
    node: "Gardener's ready mark",
    parts: [has.condition('ReadyForUpdate', '12:03:00')],
    target: 'v3',
    since: '12:03:00',
  },
  {
    node: "Gardener's drain",
    parts: [has.condition('SelectedForUpdate', '12:03:00')],
    target: 'v3',
    since: '12:10:00',
  },
])('taken-over claims a node with $node for $target since $since', ({ parts, target, since }) => {
  const nodeMarks = readMarks(nodeWith(...parts));
  const newClaim = { target: 'v3', since: today('12:10:00') };
  expect(rules.claimOverrides['taken-over']!(nodeMarks, newClaim)).toEqual({
    target,
    since: today(since),
  });
});

describe('the rules agree with the table:', () => {
  const eventsOf = (rows: typeof transitions): Set<string> => new Set(rows.map(({ on }) => on));

  it('exactly the events of the agent have a report', () => {
    const rows = transitions.filter(({ by }) => by === 'agent');
    expect(new Set(Object.keys(rules.agentReports))).toEqual(eventsOf(rows));
  });

  it('only move-seen remembers the update', () => {
    const rows = transitions
      .filter(({ then }) => then.includes('remember update'))
      .filter(({ on }) => !rules.droppedEffects[on]?.includes('remember update'));
    expect(eventsOf(rows)).toEqual(new Set(['move-seen']));
  });

  it('every event that leads to Ready may leave the node Updating', () => {
    const rows = transitions.filter(({ to }) => to === 'Ready');
    expect(new Set(Object.keys(rules.alternativePhases))).toEqual(eventsOf(rows));
  });

  it('a Selected node keeps its label when it starts over', () => {
    const rows = transitions
      .filter(({ from, then }) => from === 'Selected' && then.includes('start over'))
      .filter(({ on }) => !rules.keepsSelection[on]);
    expect(rows).toEqual([]);
  });
});
