import { describe, expect, it } from '@jest/globals';
import { findNextWindow } from '../src/planning/maintenance-window.js';

const onMarch = (dayAndTime: string): number => Date.parse(`2026-03-${dayAndTime}Z`);

describe('findNextWindow for a window that ends at 00:30 UTC', () => {
  it.each([
    { opens: '233000+0000', now: '01T12:00', begin: '01T23:30', end: '02T00:30' },
    { opens: '003000+0100', now: '01T12:00', begin: '01T23:30', end: '02T00:30' },
    { opens: '233000+0000', now: '02T00:14', begin: '02T00:14', end: '02T00:30' },
    { opens: '233000+0000', now: '02T00:15', begin: '02T23:30', end: '03T00:30' },
    { opens: '990000+0000', now: '01T12:00', begin: '01T12:00', end: '02T12:00' },
  ])('opening at $opens, at $now gives $begin to $end', ({ opens, now, begin, end }) => {
    expect(findNextWindow({ begin: opens, end: '003000+0000' }, onMarch(now))).toEqual({
      begin: onMarch(begin),
      end: onMarch(end),
    });
  });
});
