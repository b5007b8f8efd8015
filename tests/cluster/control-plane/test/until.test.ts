import { afterEach, expect, it, jest } from '@jest/globals';
import { falseIfLate, type Patience, TimedOut, until } from '../src/until.js';

afterEach(() => {
  jest.useRealTimers();
});

const down = new Error('down');
const late = 'waited 2 s in vain: the node';

it.each<[string, readonly (boolean | Error)[], Patience, object]>([
  ['asks once if the condition holds', [true], {}, { asked: 1 }],
  ['asks until it holds', [false, false, true], {}, { asked: 3 }],
  ['gives up when the time is over', [false, false, false, true], {}, { asked: 3, message: late }],
  ['passes an error on', [down, true], {}, { asked: 1, message: 'down' }],
  ['asks again after an error with mayThrow', [down, true], { mayThrow: true }, { asked: 2 }],
  [
    'names the last error as the cause',
    [false, false, down],
    { mayThrow: true },
    { asked: 3, message: late, cause: down },
  ],
  [
    'forgets an error that went away',
    [down, false, false],
    { mayThrow: true },
    { asked: 3, message: late },
  ],
  [
    'stops at a signal',
    [false, true],
    { signal: AbortSignal.abort(down) },
    { asked: 1, message: 'The operation was aborted', cause: down },
  ],
])('until %s', async (_, answers, options, expected) => {
  // Each answer takes a second on this clock.
  let asked = 0;
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const holds = async (): Promise<boolean> => {
    const answer = answers[asked];
    asked += 1;
    jest.advanceTimersByTime(1_000);
    if (answer instanceof Error) throw answer;
    return answer === true;
  };
  const failure = await until('the node', holds, {
    seconds: 2,
    pauseMilliseconds: 0,
    ...options,
  }).catch((error: Error) => error);
  expect({ asked, message: failure?.message, cause: failure?.cause }).toEqual(expected);
});

it('until ends a pause when it is woken up', async () => {
  const answers = [false, true];
  const over = new AbortController();
  await until('the node', () => answers.shift()!, {
    pauseMilliseconds: 3_600_000,
    wakeUp: async () => undefined,
    signal: over.signal,
  });
  over.abort();
  expect(answers).toEqual([]);
});

it('falseIfLate swallows only the end of the time', () => {
  expect(falseIfLate(new TimedOut())).toBe(false);
  expect(() => falseIfLate(down)).toThrow('down');
});
