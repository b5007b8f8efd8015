import { describe, expect, it } from '@jest/globals';
import {
  computeLimitUse,
  hasSlotForUnavailableNode,
  limitUsedUp,
  resolvePolicyLimit,
} from '../../../src/core/gates/limit.js';

/** Unless a row says otherwise, all ten nodes are available, and two may be unavailable. */
const limitWith = (counts: Partial<Parameters<typeof computeLimitUse>[0]>) =>
  computeLimitUse({ replicas: 10, available: 10, selected: 0, maxUnavailable: 2, ...counts });

describe("the policy's limit for 1,000 nodes", () => {
  it.each([
    { rule: 'is 1 by default', policy: {}, limit: 1 },
    { rule: 'may be 0', policy: { maxUnavailable: '0%' }, limit: 0 },
    { rule: 'may be a percentage', policy: { maxUnavailable: '5%' }, limit: 50 },
    { rule: 'is at most 200', policy: { maxUnavailable: '50%' }, limit: 200 },
  ])('$rule', ({ policy, limit }) => {
    expect(resolvePolicyLimit(policy, 1000)).toBe(limit);
  });
});

it('a percentage is not rounded down to zero', () => {
  expect(resolvePolicyLimit({ maxUnavailable: '5%' }, 3)).toBe(1);
});

describe('the free slots', () => {
  it.each([
    { rule: 'are the limit in a healthy pool', free: 2 },
    { rule: 'shrink with a selected node', available: 9, selected: 1, free: 1 },
    { rule: 'shrink with a node that is down', available: 9, free: 1 },
    { rule: 'are never negative', available: 5, free: 0 },
    { rule: 'grow with a surge node', available: 11, wantedSurge: 2, free: 3 },
    { rule: 'do not grow with an unwanted node', available: 11, free: 2 },
    { rule: 'do not grow with a leaving node', available: 11, wantedSurge: 1, leaving: 1, free: 2 },
  ])('$rule', ({ free, ...counts }) => {
    expect(limitWith(counts).free).toBe(free);
  });
});

describe('an unavailable node', () => {
  it.each([
    { rule: 'may start while a slot is free', available: 9, mayStart: true },
    { rule: 'may start if the limit is just used up', available: 8, selected: 1, mayStart: true },
    { rule: 'waits if the limit is exceeded', available: 7, selected: 1, mayStart: false },
    { rule: 'may start if a surge node stands in for it', maxUnavailable: 0, mayStart: true },
    { rule: 'waits if selected nodes use the limit', available: 8, selected: 2, mayStart: false },
  ])('$rule', ({ mayStart, ...counts }) => {
    expect(hasSlotForUnavailableNode(limitWith(counts))).toBe(mayStart);
  });
});

describe('a limit that is used up', () => {
  const updating = { name: 'a', needsRetry: false };

  it.each([
    {
      rule: 'is ordinary if only updates use it',
      holders: [updating],
      blocker: { cause: 'maxUnavailable (1) is used up by a (being updated)', shownAs: 'QUEUED' },
    },
    {
      rule: 'advises to retry a failed node',
      holders: [{ name: 'a', needsRetry: true }],
      blocker: { action: { type: 'retry', node: 'a' } },
    },
    {
      rule: 'advises to repair a node that is down',
      holders: [updating],
      down: ['b (not ready)'],
      blocker: { help: expect.stringMatching(/^repair or uncordon/) },
    },
    {
      rule: 'advises the same if that node has a slot',
      holders: [{ ...updating, isDown: true }],
      blocker: { help: expect.stringMatching(/^repair or uncordon/) },
    },
  ])('$rule', ({ holders, down = [], blocker }) => {
    expect(limitUsedUp({ maxUnavailable: 1, surge: 0 }, holders, down)).toMatchObject(blocker);
  });
});
