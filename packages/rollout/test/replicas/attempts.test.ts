import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  buildDrainAgainPatch,
  buildFailurePatches,
  carryOutcome,
  decideResult,
  isCarriedOutcomeFor,
} from '../../src/replicas/attempts.js';
import { attempt, laterAttempt, now, order, readyNode } from './builders.js';

describe('the outcome of a call', () => {
  const ended = { ...attempt, ended: '2026-12-01T12:06:00Z' };

  it.each([
    {
      rule: 'is written to the Node that shows its attempt',
      node: readyNode({ attempt }),
      step: 'write',
    },
    {
      rule: 'is dropped if another replica has taken over',
      node: readyNode({ attempt: laterAttempt }),
      step: 'drop',
    },
    {
      rule: 'is dropped if its attempt has ended',
      node: readyNode({ attempt: ended }),
      step: 'drop',
    },
    { rule: 'is carried if the Node is gone', node: undefined, step: 'carry' },
    {
      rule: 'is carried if the Node has registered again',
      node: readyNode({ attempt, uid: 'second' }),
      step: 'carry',
    },
    {
      rule: 'is carried if the Node has lost its marks',
      node: { metadata: { name: 'a', uid: 'first' } },
      step: 'carry',
    },
  ])('$rule', ({ node, step }) => {
    expect(decideResult(order, { node, failure: undefined }, now).kind).toBe(step);
  });

  it('is carried for 30 minutes, with the start of its failure', () => {
    expect(carryOutcome(order, 'x'.repeat(300), 0)).toEqual({
      stopped: attempt.started,
      carried: {
        target: 'v2',
        failure: 'x'.repeat(200),
        host: 'host',
        uid: 'first',
        until: 1_800_000,
      },
    });
  });
});

describe('a carried outcome', () => {
  it.each([
    { rule: 'counts for the same machine', traits: {}, until: '12:30', counts: true },
    {
      rule: 'does not count for another machine',
      traits: { host: 'other' },
      until: '12:30',
      counts: false,
    },
    { rule: 'expires', traits: {}, until: '12:00', counts: false },
    {
      rule: 'still counts for a new Node that registered in time',
      traits: { uid: 'second' },
      until: '12:00',
      counts: true,
    },
    {
      rule: 'does not count for a Node that registered too late',
      traits: { uid: 'second' },
      until: '10:00',
      counts: false,
    },
  ])('$rule', ({ traits, until, counts }) => {
    const carried = {
      target: 'v2',
      host: 'host',
      uid: 'first',
      until: Date.parse(`2026-12-01T${until}:00Z`),
    };
    expect(isCarriedOutcomeFor(readyNode(traits), carried, now)).toBe(counts);
  });
});

describe('buildDrainAgainPatch', () => {
  it.each([
    { clock: 'right', time: '2026-12-01T12:10:00Z', ended: '2026-12-01T12:10:00.001Z' },
    { clock: 'behind', time: '2026-12-01T11:00:00Z', ended: '2026-12-01T12:05:00.002Z' },
  ])('ends the attempt after its claim if the clock is $clock', ({ time, ended }) => {
    expect(buildDrainAgainPatch(readyNode({ attempt }), attempt, Date.parse(time))).toEqual({
      metadata: {
        resourceVersion: '1',
        annotations: { [marks.attempt]: JSON.stringify({ ...attempt, ended }) },
      },
    });
  });
});

describe('buildFailurePatches', () => {
  it('fails an updating node without ending its attempt', () => {
    const patches = buildFailurePatches(readyNode({ attempt }), 'too slow', now);
    expect(patches).toMatchObject([
      { metadata: { annotations: { [marks.updateFailureMessage]: 'too slow' } } },
    ]);
    expect(patches[0]).not.toHaveProperty(['metadata', 'annotations', marks.attempt]);
  });

  it('leaves an idle node alone', () => {
    expect(buildFailurePatches({ metadata: { name: 'a' } }, undefined, now)).toEqual([]);
  });
});
