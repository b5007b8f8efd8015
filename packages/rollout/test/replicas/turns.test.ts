import { describe, expect, it } from '@jest/globals';
import { newReplica, type Replica, type Standby } from '../../src/replicas/replica.js';
import { decideTurn, noteLeaseWrite } from '../../src/replicas/turns.js';
import { lease } from './builders.js';

const standby: Standby = {
  activeTarget: 'v2',
  askAt: 15_000,
  pauseMilliseconds: 30_000,
  askedWith: 'v1',
  hasWarned: true,
  hasWarnedOfNoActive: false,
};

/** A process that has started with a replaced target, and whose question is unanswered. */
const restarted = (silentSeconds: number): Replica => ({
  ...newReplica,
  isActive: false,
  standby: { ...standby, silence: { sign: '1', readAt: 0, milliseconds: silentSeconds * 1000 } },
});
/** The same for a process that has had its turn. */
const replaced = (silentSeconds: number): Replica => ({
  ...restarted(silentSeconds),
  announcedTarget: 'v1',
});
const active: Replica = { ...newReplica, announcedTarget: 'v1' };

const newer = { target: 'v2', 'replaced-targets': 'v1' };
const asked = { ...newer, 'rival-target': 'v1' };

const decide = (replica: Replica, annotations: Record<string, string> | undefined) =>
  decideTurn(
    replica,
    { lease: annotations && lease(annotations), ownTarget: 'v1', timeoutMilliseconds: 600_000 },
    0,
  );

describe('a replica with the target v1', () => {
  it.each([
    {
      rule: 'plans if there is no Lease yet',
      replica: newReplica,
      stored: undefined,
      turn: 'plan',
    },
    {
      rule: 'plans if the Lease has its target',
      replica: replaced(0),
      stored: { target: 'v1' },
      turn: 'plan',
    },
    {
      rule: 'replaces another target if its own is new',
      replica: newReplica,
      stored: { target: 'v0' },
      turn: 'plan',
    },
    {
      rule: 'goes back from its own later target at once',
      replica: { ...active, announcedTarget: 'v2' },
      stored: newer,
      turn: 'plan',
    },
    {
      rule: 'creates a deleted Lease again if it is active',
      replica: active,
      stored: undefined,
      turn: 'plan',
    },
    {
      rule: 'leaves a deleted Lease alone if it stands by',
      replica: replaced(0),
      stored: undefined,
      turn: 'wait',
    },
    { rule: 'asks once its target is replaced', replica: active, stored: newer, turn: 'ask' },
    {
      rule: 'asks if it starts with a replaced target',
      replica: newReplica,
      stored: newer,
      turn: 'ask',
    },
    { rule: 'pauses after an answer', replica: restarted(0), stored: newer, turn: 'wait' },
    { rule: 'waits a minute for an answer', replica: restarted(59), stored: asked, turn: 'wait' },
    {
      rule: 'takes over after that minute if it was started anew',
      replica: restarted(60),
      stored: asked,
      turn: 'take-over',
    },
    {
      rule: 'takes over sooner from one that has stopped',
      replica: restarted(9),
      stored: { ...asked, 'stopped-target': 'v2' },
      turn: 'take-over',
    },
    {
      rule: 'waits for the update timeout if the other has answered before',
      replica: restarted(599),
      stored: { ...asked, 'answered-target': 'v1' },
      turn: 'wait',
    },
    {
      rule: 'never takes over once it has had its turn',
      replica: replaced(9999),
      stored: asked,
      turn: 'wait',
    },
    {
      rule: 'reports a rollout that the other has left unfinished',
      replica: replaced(60),
      stored: { ...asked, updating: 'a' },
      turn: 'report-abandoned',
    },
  ])('$rule', ({ replica, stored, turn }) => {
    expect(decide(replica, stored).turn.kind).toBe(turn);
  });

  it.each([
    { rule: 'has had its turn once its question is answered', stored: newer, announced: 'v1' },
    { rule: 'has had no turn while its question stays', stored: asked, announced: undefined },
    {
      rule: 'does not take a deleted Lease for an answer',
      stored: undefined,
      announced: undefined,
    },
  ])('$rule', ({ stored, announced }) => {
    expect(decide(restarted(0), stored).replica.announcedTarget).toBe(announced);
  });

  it.each([
    {
      when: 'its target is replaced',
      replica: active,
      stored: newer,
      warning:
        'another replica has changed the target from v1 to v2; this one stands by. To return to v1, stop the other replica and restart this one',
    },
    {
      when: 'it takes over',
      replica: restarted(60),
      stored: asked,
      warning: 'the replica with the target v2 no longer answers; this one goes on with v1',
    },
    {
      when: 'no replica is active',
      replica: replaced(60),
      stored: asked,
      warning:
        'the replica with the target v2 is gone, so none is active; start it again, or restart this one for v1',
    },
  ])('warns once when $when', ({ replica, stored, warning }) => {
    const first = decide(replica, stored);
    expect(first.warnings).toEqual([warning]);
    expect(decide(first.replica, stored).warnings).toEqual([]);
  });
});

describe('noteLeaseWrite', () => {
  it('counts a stored record as the turn of its target', () => {
    expect(noteLeaseWrite(newReplica, { kind: 'record', ownTarget: 'v1' }, 0)).toEqual(active);
  });

  it.each([
    { pause: 15_000, askAt: 16_000, nextPause: 30_000 },
    { pause: 240_000, askAt: 241_000, nextPause: 240_000 },
  ])(
    'makes a pause of $pause ms after a question, and then $nextPause ms',
    ({ pause, askAt, nextPause }) => {
      const replica = { ...newReplica, standby: { ...standby, pauseMilliseconds: pause } };
      expect(
        noteLeaseWrite(replica, { kind: 'question', ownTarget: 'v1' }, 1000).standby,
      ).toMatchObject({ askAt, pauseMilliseconds: nextPause });
    },
  );
});
