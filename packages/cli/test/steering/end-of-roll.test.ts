import type { ConductorPlan } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { EndOfRoll } from '../../src/steering/end-of-roll.js';

const canBeAccepted = { action: { type: 'accept' } };
const plans = {
  done: { state: 'done', poolStatus: {} },
  held: { state: 'held', poolStatus: {} },
  rolling: { state: 'rolling', poolStatus: {} },
  waiting: { state: 'waiting', poolStatus: {} },
  failed: { state: 'stopped', poolStatus: {} },
  stoppedVersion: { state: 'stopped', blocker: canBeAccepted, poolStatus: {} },
  needsAcceptance: { state: 'stopped', poolStatus: { needsPerson: canBeAccepted } },
};

interface Case {
  readonly flag: 'no flag' | '--wait' | '--follow';
  readonly history: readonly (keyof typeof plans)[];
  readonly exits: boolean;
}

it.each<Case>([
  { flag: 'no flag', history: ['done'], exits: true },
  { flag: 'no flag', history: ['held'], exits: true },
  { flag: 'no flag', history: ['stoppedVersion'], exits: true },
  { flag: 'no flag', history: ['rolling'], exits: false },
  { flag: 'no flag', history: ['waiting'], exits: false },
  { flag: '--wait', history: ['done'], exits: false },
  { flag: '--wait', history: ['held'], exits: false },
  { flag: '--wait', history: ['stoppedVersion'], exits: false },
  { flag: '--wait', history: ['needsAcceptance'], exits: false },
  { flag: '--wait', history: ['failed'], exits: true },
  { flag: '--wait', history: ['rolling', 'done'], exits: true },
  { flag: '--wait', history: ['rolling', 'stoppedVersion'], exits: true },
  { flag: '--follow', history: ['rolling', 'done'], exits: false },
])('roll with $flag exits after the plans $history: $exits', ({ flag, history, exits }) => {
  const end = new EndOfRoll({
    follow: flag === '--follow',
    waitMilliseconds: flag === '--wait' ? Infinity : 0,
  });
  const observed = history.map((name) => plans[name] as ConductorPlan);
  for (const plan of observed) end.observe(plan);

  expect(end.isReached(observed.at(-1)!)).toBe(exits);
});
