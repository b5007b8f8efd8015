import { describe, expect, it } from '@jest/globals';
import {
  isRunningNote,
  judgePreviousCall,
  mustWriteBeforeRead,
  type NoteObservation,
  type PreviousCall,
} from '../../src/replicas/update-notes.js';

/** Reads the same note every second, with an update timeout of one minute unless it is changed. */
function watch(seconds: number, changes: Partial<NoteObservation>): PreviousCall {
  const observation = {
    storedNote: undefined,
    ownNote: undefined,
    lastAttempt: 'noon',
    isUpdating: true,
    timeoutMilliseconds: 60_000,
    ...changes,
  };
  let judgment = judgePreviousCall(undefined, observation, 0);
  for (let second = 1; second <= seconds; second += 1) {
    judgment = judgePreviousCall(judgment.silence, observation, second * 1000);
  }
  return judgment.previousCall;
}

describe('the previous call', () => {
  const running = '{"runningAt":1,"deaths":1}';

  it.each([
    {
      rule: 'is over if neither Node nor note shows one',
      seconds: 0,
      seen: { isUpdating: false },
      call: { isFree: true, deaths: 0 },
    },
    { rule: 'runs if only the Node shows it', seconds: 0, seen: {}, call: { isFree: false } },
    {
      rule: 'runs if only the note shows it',
      seconds: 0,
      seen: { isUpdating: false, storedNote: running },
      call: { isFree: false },
    },
    {
      rule: 'runs if its note cannot be read',
      seconds: 0,
      seen: { isUpdating: false, storedNote: '{' },
      call: { isFree: false },
    },
    {
      rule: 'is over once its note says that it stopped',
      seconds: 0,
      seen: { storedNote: '{"stopped":"noon"}' },
      call: { isFree: true, isSameAttempt: true, deaths: 0 },
    },
    {
      rule: 'is not ended by a note about another attempt',
      seconds: 0,
      seen: { storedNote: '{"stopped":"dawn"}' },
      call: { isFree: false },
    },
    {
      rule: 'is judged by an own note before the stored one',
      seconds: 0,
      seen: { storedNote: running, ownNote: { stopped: 'noon' } },
      call: { isFree: true },
    },
    {
      rule: 'is not silent for the first 20 seconds',
      seconds: 19,
      seen: { storedNote: running },
      call: { isFree: false, silenceLimit: undefined },
    },
    {
      rule: 'is silent but not dead before the timeout',
      seconds: 59,
      seen: { storedNote: running },
      call: { isFree: false, silenceLimit: 60_000 },
    },
    {
      rule: 'counts as one more death after the timeout',
      seconds: 60,
      seen: { storedNote: running },
      call: { isFree: true, deaths: 2 },
    },
    {
      rule: 'gets its own timeout if that is longer',
      seconds: 60,
      seen: { storedNote: '{"runningAt":1,"timeout":90000}' },
      call: { isFree: false, silenceLimit: 90_000 },
    },
    {
      rule: 'gets 20 seconds however short the timeout is',
      seconds: 19,
      seen: { timeoutMilliseconds: 1000 },
      call: { isFree: false },
    },
    {
      rule: 'keeps its deaths through the next drain',
      seconds: 0,
      seen: { isUpdating: false, storedNote: '{"stopped":"noon","deaths":2}' },
      call: { isFree: true, deaths: 2 },
    },
    {
      rule: 'inherits no deaths from another attempt',
      seconds: 0,
      seen: { isUpdating: false, storedNote: '{"stopped":"dawn","deaths":2}' },
      call: { isFree: true, deaths: 0 },
    },
  ])('$rule', ({ seconds, seen, call }) => {
    expect(watch(seconds, seen)).toMatchObject(call);
  });
});

describe('a process that watches a note', () => {
  it.each([
    { rule: 'only reads until a renewal is overdue', silent: 7, sinceWrite: 60, writes: false },
    { rule: 'then checks that the server takes writes', silent: 8, sinceWrite: 4, writes: true },
    { rule: 'relies on a write that it has just made', silent: 60, sinceWrite: 3, writes: false },
  ])('$rule', ({ silent, sinceWrite, writes }) => {
    const silence = { sign: 'a', readAt: 0, milliseconds: silent * 1000 };
    expect(mustWriteBeforeRead({ silence, lastWriteAt: 0 }, sinceWrite * 1000)).toBe(writes);
  });
});

it.each([
  { note: { runningAt: 0 }, isRunning: true },
  { note: { stopped: 'noon' }, isRunning: false },
  { note: null, isRunning: false },
])('isRunningNote($note) is $isRunning', ({ note, isRunning }) => {
  expect(isRunningNote(note)).toBe(isRunning);
});
