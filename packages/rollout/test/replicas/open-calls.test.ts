import { describe, expect, it } from '@jest/globals';
import { explainSilence, readOpenCall, reportSilence } from '../../src/replicas/open-calls.js';
import { attempt, now, readyNode } from './builders.js';

const minute = 60_000;
const node = readyNode({ attempt });

const running = (secondsAgo: number, more = {}): string =>
  JSON.stringify({ runningAt: now - secondsAgo * 1000, timeout: 45 * minute, ...more });
const reportOn = (note: string | undefined, secondsAgo = 0): string =>
  JSON.stringify({
    sign: `${attempt.started} ${note}`,
    reportedAt: now - secondsAgo * 1000,
    deadAt: now + 30 * minute,
  });

const repeated =
  'the process that updates a is silent, so the update is repeated at 2026-12-01T12:40:00Z';
const unattended = 'the process that updates a is silent, and no replica waits to take over';

describe('a reader says of a call', () => {
  it.each([
    ['with a fresh note', running(3), undefined, undefined],
    ['whose clock is a minute behind', running(64), undefined, undefined],
    [
      'that has stopped',
      JSON.stringify({ stopped: attempt.started }),
      undefined,
      'the update of a has stopped, and is repeated when the program runs',
    ],
    [
      'after an earlier one has stopped',
      '{"stopped":"2026-12-01T12:01:00Z"}',
      undefined,
      undefined,
    ],
    [
      'that has ended with an outcome',
      JSON.stringify({ stopped: attempt.started, carried: { target: 'v2', until: now } }),
      undefined,
      undefined,
    ],
    ['that has no note yet', undefined, undefined, undefined],
    ['that has shown life since a report', running(3), reportOn(running(40)), undefined],
    ['with a damaged report', running(3), '{', undefined],
    ['that a replica reports', running(25), reportOn(running(25)), repeated],
    [
      'that a replica reports, whose clock is ahead',
      running(-900),
      reportOn(running(-900)),
      repeated,
    ],
    ['that a replica reports, without a note', undefined, reportOn(undefined), repeated],
    [
      'that is the third to die',
      running(25, { deaths: 2 }),
      reportOn(running(25, { deaths: 2 })),
      'the process that updates a is silent, so the update counts as failed at 2026-12-01T12:40:00Z',
    ],
    ['with a stale note', running(76), undefined, unattended],
    ['with a damaged note', '{', undefined, unattended],
    ['whose waiting replica has died too', running(200), reportOn(running(200), 76), unattended],
  ])('%s', (_, storedNote, storedReport, cause) => {
    const call = readOpenCall(node, { storedNote, storedReport });
    expect(call && explainSilence('a', call, now)?.cause).toBe(cause);
  });
});

it.each([
  ['that shows life', false, undefined, undefined],
  ['that is silent', false, 45 * minute, { sign: 's', reportedAt: now, deadAt: now + 44 * minute }],
  ['that counts as dead', true, 45 * minute, undefined],
])('a replica reports on a process %s', (_, isFree, silenceLimit, report) => {
  const silence = { sign: 's', readAt: 0, milliseconds: minute };
  const previousCall = {
    isFree,
    silenceLimit,
    carried: undefined,
    isSameAttempt: false,
    deaths: 0,
  };
  expect(reportSilence({ silence, previousCall }, now)).toEqual(report);
});
