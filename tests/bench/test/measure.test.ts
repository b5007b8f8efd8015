import { afterEach, expect, it, jest } from '@jest/globals';
import { medianRound, timeAgainst } from '../src/measure.js';

afterEach(() => {
  jest.restoreAllMocks();
});

it('gives the processor time of one call of each side', () => {
  let microseconds = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => microseconds / 1000);
  jest
    .spyOn(process, 'cpuUsage')
    .mockImplementation((before) => ({ user: microseconds - (before?.user ?? 0), system: 0 }));
  const taking = (time: number) => () => {
    microseconds += time;
  };
  const effort = { rounds: 3, roundMs: 1, warmUpMs: 1 };
  expect(timeAgainst(taking(6), { name: 'parsing', work: taking(2) }, effort)).toEqual({
    unit: 'µs',
    ours: 6,
    baseline: { name: 'parsing', value: 2 },
  });
});

it('does not take a fast moment of the machine for a fast side', () => {
  const rounds = [
    { ours: 20, baseline: 5 },
    { ours: 20, baseline: 10 },
    { ours: 11, baseline: 10 },
  ];
  expect(medianRound(rounds)).toEqual({ ours: 20, baseline: 10 });
});
