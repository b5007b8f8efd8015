import { expect, it } from '@jest/globals';
import { type RolloutSchedule, windowIntervals } from '../../src/policy.js';

const night = { start: '22:00', end: '04:00' };
const timeZone = 'Europe/Berlin';
const shootInfo = { maintenanceBegin: '003000+0100', maintenanceEnd: '023000+0100' };

// Each range is a Saturday and a Sunday in UTC.
it.each<[string, string, RolloutSchedule, string[]]>([
  ['no restriction', '2026-12-05', {}, []],
  [
    'a window belongs to the day on which it opens',
    '2026-12-05',
    { window: { ...night, days: ['Fri', 'Sun'] } },
    ['05T00:00 05T04:00', '06T22:00 07T00:00'],
  ],
  [
    'adjacent windows are one',
    '2026-12-05',
    { window: { start: '00:00', end: '24:00' } },
    ['05T00:00 07T00:00'],
  ],
  [
    'the night is shorter in spring',
    '2026-03-28',
    { window: { ...night, days: ['Sat'] }, timeZone },
    ['28T21:00 29T02:00'],
  ],
  [
    'and longer in autumn',
    '2026-10-24',
    { window: { ...night, days: ['Sat'] }, timeZone },
    ['24T20:00 25T03:00'],
  ],
  [
    'a skipped start moves forward',
    '2026-03-28',
    { window: { days: ['Sun'], start: '02:30', end: '05:00' }, timeZone },
    ['29T01:30 29T03:00'],
  ],
  [
    'Monday begins on Sunday in the east',
    '2026-12-05',
    { window: { days: ['Mon'], start: '01:00', end: '02:00' }, timeZone: 'Asia/Kathmandu' },
    ['06T19:15 06T20:15'],
  ],
  [
    'Friday ends on Saturday in the west',
    '2026-12-05',
    { window: { ...night, days: ['Fri'] }, timeZone: 'America/St_Johns' },
    ['05T01:30 05T07:30'],
  ],
  [
    'an excluded day cuts a window at local midnight',
    '2026-12-05',
    { window: { ...night, days: ['Sat'] }, timeZone, excludedDays: ['2026-12-06'] },
    ['05T21:00 05T23:00'],
  ],
  [
    'excluded days need no window',
    '2026-12-05',
    { excludedDays: ['2026-11-01/2026-12-05'] },
    ['06T00:00 07T00:00'],
  ],
  [
    "the Shoot's window has its own offset",
    '2026-12-05',
    { window: 'shoot', timeZone: 'Asia/Tokyo' },
    ['05T00:00 05T01:30', '05T23:30 06T01:30', '06T23:30 07T00:00'],
  ],
])('%s', (_, saturday, policy, expected) => {
  const open = windowIntervals(
    policy,
    { from: saturday, to: new Date(Date.parse(saturday) + 2 * 86_400_000) },
    shootInfo,
  );
  expect(open.map(({ from, to }) => `${from.slice(8, 16)} ${to.slice(8, 16)}`)).toEqual(expected);
});
