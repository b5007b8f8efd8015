import { describe, expect, it } from '@jest/globals';
import {
  chooseConductorWrites,
  findAwaitedDrains,
} from '../../../src/drivers/conductor/running.js';
import type { ConductorPlan, ConductorWrite } from '../../../src/index.js';

const write = (purpose: string, name = 'a') => ({ purpose, object: { name } }) as ConductorWrite;
const purposesOf = (writes: readonly { purpose: string }[]) => writes.map(({ purpose }) => purpose);

describe('chooseConductorWrites', () => {
  it.each([
    {
      rule: "sends a drain's writes, but does not show them",
      conductor: {},
      sent: ['close', 'drain'],
      shown: ['close'],
    },
    {
      rule: 'does without a denied mark',
      conductor: { deniedPurposes: ['close'] },
      sent: ['drain'],
      shown: [],
    },
    {
      rule: 'stores a changed policy first',
      conductor: { policyWrites: [write('record')] },
      sent: ['record', 'close', 'drain'],
      shown: ['record', 'close'],
    },
    {
      rule: 'stores only the policy if the plan waits for a check of the old one',
      conductor: { policyWrites: [write('record')] },
      code: 'CHECK_MISSING',
      sent: ['record'],
      shown: ['record'],
      requeueAt: '1970-01-01T00:00:00.000Z',
    },
  ])('$rule', ({ conductor, code, sent, shown, requeueAt }) => {
    const plan = {
      writes: [write('close'), write('drain')],
      blocker: { code },
    } as unknown as ConductorPlan;
    const chosen = chooseConductorWrites(
      plan,
      { policyWrites: [], deniedPurposes: [], ...conductor },
      new Date(0),
    );
    expect({
      sent: purposesOf(chosen.writes),
      shown: purposesOf(chosen.plan.writes),
      requeueAt: chosen.plan.requeueAt,
    }).toEqual({ sent, shown, requeueAt });
  });
});

describe('a conductor that is to end', () => {
  const slots = [{ node: 'a', isDraining: true }, { node: 'b', isDraining: true }, { node: 'c' }];
  const record = { slots } as unknown as ConductorPlan['record'];

  it.each([
    { rule: 'waits for the running drains', writes: [], before: undefined, awaited: ['a', 'b'] },
    {
      rule: 'does not wait for a drain that the plan ends',
      writes: [write('select', 'a')],
      before: undefined,
      awaited: ['b'],
    },
    {
      rule: 'does not wait for a drain that began later',
      writes: [],
      before: ['a', 'c'],
      awaited: ['a'],
    },
  ])('$rule', ({ writes, before, awaited }) => {
    expect(findAwaitedDrains({ record, writes }, before)).toEqual(awaited);
  });
});
