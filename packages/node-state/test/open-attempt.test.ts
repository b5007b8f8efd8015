import { describe, expect, it } from '@jest/globals';
import { decodeNode } from '../src/index.js';
import { hasOpenAttempt } from '../src/internal.js';

const at = (hour: number): string => `2027-01-04T0${hour}:00:00Z`;
const noMarks = decodeNode({ metadata: { name: 'n' } }).marks;

describe('a node whose last update, to v1, began at 2:00', () => {
  const lastUpdate = `v1@${at(2)}`;

  it('has no open attempt if it has no attempt', () => {
    expect(hasOpenAttempt({ ...noMarks, lastUpdate })).toBe(false);
  });

  it.each([
    { title: 'of that update', target: 'v1', started: 3, claimed: 'v2', isOpen: false },
    { title: 'of an earlier update', target: 'v0', started: 1, claimed: 'v2', isOpen: false },
    { title: 'at a replaced target', target: 'v2', started: 3, claimed: 'v3', isOpen: true },
    { title: 'at the claimed target', target: 'v2', started: 6, claimed: 'v2', isOpen: true },
    { title: 'before a new claim for v1', target: 'v1', started: 3, claimed: 'v1', isOpen: false },
    { title: 'after a new claim for v1', target: 'v1', started: 6, claimed: 'v1', isOpen: true },
  ])('counts an attempt $title as open: $isOpen', ({ target, started, claimed, isOpen }) => {
    const attempt = { target, bootID: 'b', started: at(started), ended: at(started + 1) };
    const claim = { target: claimed, since: at(5) };
    expect(hasOpenAttempt({ ...noMarks, lastUpdate, attempt, claim })).toBe(isOpen);
  });
});
