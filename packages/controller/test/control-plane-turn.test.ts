import { expect, it } from '@jest/globals';
import { ControlPlaneTurns } from '../src/machines/control-plane-turn.js';

// Pool a begins first. The steps say what happens until pool b tries to take its turn.
it.each([
  { steps: ['b begins'], isTaken: true },
  { steps: ['b begins', 'a ends'], isTaken: true },
  { steps: ['b begins', 'a takes'], isTaken: false },
  { steps: ['b begins', 'a takes', 'a ends'], isTaken: false },
  { steps: ['a takes', 'b begins', 'a ends'], isTaken: false },
  { steps: ['a takes', 'b begins', 'b ends', 'b begins'], isTaken: false },
  { steps: ['a takes', 'a ends', 'b begins'], isTaken: true },
  // A reconcile that throws does not end its turn.
  { steps: ['a takes', 'a begins', 'b begins'], isTaken: true },
])('a pool may claim a control plane node after $steps: $isTaken', ({ steps, isTaken }) => {
  const turns = new ControlPlaneTurns();
  const turnByPool = new Map([['a', turns.begin('a')]]);
  for (const step of steps) {
    const [pool = '', action] = step.split(' ');
    if (action === 'begins') turnByPool.set(pool, turns.begin(pool));
    if (action === 'takes') turnByPool.get(pool)!.take();
    if (action === 'ends') turnByPool.get(pool)!.end();
  }

  const turn = turnByPool.get('b')!;
  expect({ isTaken: turn.take(), isDenied: turn.isDenied }).toEqual({
    isTaken,
    isDenied: !isTaken,
  });
});
