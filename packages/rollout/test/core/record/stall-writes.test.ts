import { describe, expect, it } from '@jest/globals';
import { type Activity, followStall, type Stall } from '../../../src/core/record/stall.js';

const minute = 60_000;
const now = '2026-12-01T14:00:00Z';

/** It was stored half a minute ago, after a wait of 20 minutes. */
const running: Stall = { at: '2026-12-01T13:59:30Z', waited: 20 * minute };
const stopped: Stall = { ...running, isPlanned: true };
const unwritable = { a: 'denied' };

interface Row extends Partial<Activity> {
  readonly rule: string;
  readonly stored?: Stall;
}

const follow = ({ rule: _, stored, ...activity }: Row) =>
  followStall(
    stored,
    {
      wait: 'unplanned',
      progressAt: 0,
      isNewRollout: false,
      isEdited: false,
      isBeginning: false,
      ...activity,
    },
    now,
  );

describe('the clock of a wait', () => {
  it.each<Row & { isDue: boolean }>([
    { rule: 'is first written for an unplanned wait', isDue: true },
    { rule: 'is due when it stops', stored: running, wait: 'planned', isDue: true },
    { rule: 'is not due half a minute after it was stopped', stored: stopped, isDue: false },
    { rule: 'is not written for a planned wait', wait: 'planned', isDue: false },
    { rule: 'is not written just before the first record', isBeginning: true, isDue: false },
    { rule: 'is first written for an unwritable node', wait: 'planned', unwritable, isDue: true },
  ])('$rule', ({ isDue, ...row }) => {
    expect(follow(row).isDue).toBe(isDue);
  });

  const after = (minutes: number): number => Date.parse(running.at) + minutes * minute;

  it.each<Row & { dueAt: number }>([
    { rule: 'is not written while it runs', stored: running, dueAt: Infinity },
    {
      rule: 'is written at once when it stops',
      stored: running,
      wait: 'planned',
      dueAt: Date.parse(now),
    },
    {
      rule: 'is written at once for a new unwritable node',
      stored: running,
      unwritable,
      dueAt: Date.parse(now),
    },
    { rule: 'is written after a minute when it runs again', stored: stopped, dueAt: after(1) },
    {
      rule: 'is written after a minute when a node is writable again',
      stored: { ...running, unwritable },
      dueAt: after(1),
    },
    {
      rule: 'is written after five minutes when a drain advances',
      stored: running,
      pods: { a: 1 },
      dueAt: after(5),
    },
    {
      rule: 'is not written for a repeated drain',
      stored: { ...running, pods: { a: 1 } },
      pods: { a: 1 },
      dueAt: Infinity,
    },
    {
      rule: 'is written after five minutes when an edit sets it back',
      stored: { ...running, waited: 70 * minute },
      isEdited: true,
      dueAt: after(5),
    },
    {
      rule: 'is not written for an edit during a short wait',
      stored: running,
      isEdited: true,
      dueAt: Infinity,
    },
  ])('$rule', ({ dueAt, ...row }) => {
    expect(follow(row).dueAt).toBe(dueAt);
  });

  it.each<Row & { waited: number | undefined }>([
    { rule: 'adds the time since it was stored', stored: running, waited: 20.5 * minute },
    {
      rule: 'adds nothing while it is stopped',
      stored: stopped,
      wait: 'planned',
      waited: 20 * minute,
    },
    {
      rule: 'counts from the latest progress',
      stored: running,
      progressAt: Date.parse(now) - 1000,
      waited: 1000,
    },
    { rule: 'starts again with a new rollout', stored: running, isNewRollout: true, waited: 0 },
    {
      rule: 'is kept after a short wait if it names a node',
      stored: { ...stopped, waited: minute },
      wait: 'planned',
      unwritable,
      waited: minute,
    },
    {
      rule: 'is dropped if it stops after a short wait',
      stored: { ...running, waited: minute },
      wait: 'planned',
      waited: undefined,
    },
  ])('$rule', ({ waited, ...row }) => {
    expect(follow(row).stall?.waited).toBe(waited);
  });
});
