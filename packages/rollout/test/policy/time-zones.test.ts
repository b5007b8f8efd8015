import { expect, it } from '@jest/globals';
import { checkPolicy, type PoolPolicy } from '../../src/index.js';
import { windowIntervals } from '../../src/policy.js';
import { timeText } from '../../src/policy/time-zones.js';
import { resolveRules } from '../../src/policy/rules.js';
import { windowBlocker } from '../../src/policy/windows.js';

const window = { start: '22:00', end: '04:00' };

function refusalOf(timeZone: string): string | undefined {
  const result = checkPolicy({ timeZone });
  return result.ok ? undefined : result.errors.map(({ detail }) => detail).join();
}

it.each(
  'UTC utc GMT CET EST PRC GB JST EST5EDT Etc/GMT+2 europe/berlin US/Eastern Asia/Kolkata'.split(
    ' ',
  ),
)('%s is accepted', (name) => {
  expect(refusalOf(name)).toBeUndefined();
});

it('every zone that Intl lists is accepted', () => {
  expect(Intl.supportedValuesOf('timeZone').filter(refusalOf)).toEqual([]);
});

it.each(
  'ACT AET AGT ART AST BET BST CNT CST CTT ECT IET IST MIT NET NST PLT PNT PRT PST SST VST'.split(
    ' ',
  ),
)("%s, one of ICU's own names, is refused", (name) => {
  expect(refusalOf(name)).toContain('name a region and a city');
});

it.each([
  ['bst', 'name a region and a city of the tz database, such as Europe/London'],
  ['CEST', 'name a region and a city'],
  ['UTC+2', 'write Etc/GMT-2 (the sign is inverted)'],
  ['GMT-05:00', 'write Etc/GMT+5 '],
  ['+02:00', 'write Etc/GMT-2 '],
  ['+0530', 'name a region and a city'],
  ['UTC+99', 'name a region and a city'],
  ['London', 'Europe/London'],
  ['New York', 'America/New_York'],
  ['Europe/Tokyo', 'Asia/Tokyo'],
  ['America/Los Angeles', 'America/Los_Angeles'],
  ['Europe/Lndon', 'Europe/London'],
  ['constructor', 'name a region and a city'],
  ['', 'name a region and a city'],
])('%j is refused with %j', (name, advice) => {
  expect(refusalOf(name)?.split('; ')[1]).toContain(advice);
});

it('windowIntervals refuses an ambiguous zone', () => {
  expect(() =>
    windowIntervals({ window, timeZone: 'BST' }, { from: '2026-07-01', to: '2026-07-02' }),
  ).toThrow(/Europe\/London/);
});

it.each([
  ['2026-07-01T21:00:00Z', undefined, '2026-07-01T21:00:00Z'],
  ['2026-07-01T21:00:00Z', 'Europe/London', '2026-07-01T22:00:00+01:00 (Europe/London)'],
  ['2026-12-01T21:00:00Z', 'Europe/London', '2026-12-01T21:00:00Z (Europe/London)'],
  ['2026-12-01T01:00:00Z', 'America/St_Johns', '2026-11-30T21:30:00-03:30 (America/St_Johns)'],
  ['2026-12-01T12:00:00Z', 'Etc/GMT+2', '2026-12-01T10:00:00-02:00 (Etc/GMT+2)'],
  ['2026-07-01T21:00:00.789Z', undefined, '2026-07-01T21:00:00Z'],
  ['2026-07-01T21:00:00.789Z', 'Europe/London', '2026-07-01T22:00:00+01:00 (Europe/London)'],
  ['2026-07-01T21:00:00Z', 'BST', '2026-07-01T21:00:00Z'],
])('%s in %s is printed as %s', (time, zone, text) => {
  expect(timeText(time, zone)).toBe(text);
});

const shootInfo = { maintenanceBegin: '220000+0200', maintenanceEnd: '230000+0200' };
const blockerAt = (now: string, policy: PoolPolicy) =>
  windowBlocker({ rules: resolveRules(policy), shootInfo, now }, 600_000);

it.each<[PoolPolicy, string]>([
  [{ window, timeZone: 'Europe/Berlin' }, '2026-07-01T22:00:00+02:00 (Europe/Berlin)'],
  [{ window: 'shoot' }, '2026-07-01T22:00:00+02:00'],
])('%j opens at %s in the sentence, and in UTC in the field', (policy, text) => {
  expect(blockerAt('2026-07-01T12:00:00Z', policy)).toMatchObject({
    help: `the next node can start at ${text}`,
    until: '2026-07-01T20:00:00Z',
  });
});

it.each(['2026-07-01T16:30:00Z', '2026-07-01T21:30:00Z'])(
  'a window in BST opens neither for Dhaka nor for London: %s',
  (now) => {
    expect(blockerAt(now, { window, timeZone: 'BST' })).toMatchObject({
      code: 'WINDOW_UNKNOWN',
      help: expect.stringContaining('Europe/London'),
    });
  },
);
