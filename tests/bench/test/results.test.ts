import { describe, expect, it } from '@jest/globals';
import { formatResult, type Result, takeMeasurement } from '../src/results.js';
import type { Measurement, Row } from '../src/row.js';

const row: Row = { name: 'plan', input: '10 nodes', unit: 'ms', ours: 6, limit: 10 };
const against = (value: number) => ({ baseline: { name: 'parsing', value } });

async function resultsOf(measurement: Omit<Measurement<Row>, 'names'>): Promise<Result[]> {
  const results = [];
  for await (const result of takeMeasurement('ceiling', { names: ['plan'], ...measurement })) {
    results.push(result);
  }
  return results;
}

describe('a row', () => {
  it.each<[string, Partial<Row>, Result['result']]>([
    ['a ratio at its limit', { ...against(3), limit: 2 }, 'passed'],
    ['a ratio just above its limit', { ...against(2.999), limit: 2 }, 'failed'],
    ['a figure at its limit', { limit: 6 }, 'passed'],
    ['a figure above its limit', { limit: 5 }, 'failed'],
    ['a figure above a limit of 0', { limit: 0 }, 'failed'],
    ['a comparison that we lose, within its limit', against(1), 'passed'],
    ['a figure that is no number', { ours: NaN, limit: 6 }, 'failed'],
    ['a rollout that never ends', { ours: Infinity, ...against(1) }, 'failed'],
    ['a peer that never ends', { ...against(Infinity), limit: 2 }, 'failed'],
    ['a peer that took no time', against(0), 'failed'],
  ])('with %s', async (_, part, result) => {
    expect(await resultsOf({ run: () => ({ ...row, ...part }) })).toMatchObject([{ result }]);
  });

  it('is printed with its kind, its baseline and its limit', async () => {
    const results = await resultsOf({ run: () => ({ ...row, ...against(4), limit: 2 }) });
    expect(results.map(formatResult)).toEqual([
      'passed  ceiling     plan (10 nodes): 6 ms against 4 ms for parsing, ratio 1.5; fails above 2',
    ]);
  });
});

describe('a measurement', () => {
  it('that throws keeps its earlier rows, and fails', async () => {
    function* run() {
      yield row;
      throw new Error('the server ended');
    }
    expect(await resultsOf({ run })).toMatchObject([
      { result: 'passed' },
      { result: 'failed', reason: 'Error: the server ended' },
    ]);
  });

  it('that has no row fails', async () => {
    expect(await resultsOf({ run: () => [] })).toMatchObject([{ result: 'failed' }]);
  });

  it('that the machine cannot take is skipped with the reason', async () => {
    expect(await resultsOf({ run: () => row, lacks: () => 'Go is not installed' })).toEqual([
      { kind: 'ceiling', name: 'plan', reason: 'Go is not installed', result: 'skipped' },
    ]);
  });
});
