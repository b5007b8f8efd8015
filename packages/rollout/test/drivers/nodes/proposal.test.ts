// The protocol as GEP-0031 states it: agents and users only set and remove labels.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { holdPatch, type NodesOptions, retryWrite, selectWrite } from '../../../src/index.js';
import { Pool } from './pool.js';

const label = (key: string, value: string | null) => ({ metadata: { labels: { [key]: value } } });
const selected = label(marks.selected, 'true');
const manual: NodesOptions = { updateStrategy: 'ManualInPlaceUpdate' };

describe.each([
  [
    'gep',
    label(marks.updateSuccessful, 'true'),
    label(marks.updateFailed, 'true'),
    label(marks.updateFailed, null),
  ],
  [
    'shipped',
    label(marks.updateResult, 'successful'),
    label(marks.updateResult, 'failed'),
    label(marks.updateResult, null),
  ],
] as const)('in the vocabulary %s', (vocabulary, success, failure, retry) => {
  const begun = (options: NodesOptions = {}): Pool =>
    new Pool('ab', { vocabulary }, options).settle();

  it.each([0, 1])(
    'a success label after %i minutes completes the update, for one target after another',
    (minutes) => {
      const pool = begun();
      for (const target of ['v2', 'v3', 'v2']) {
        pool.target = target;
        for (const name of ['a', 'b']) pool.settle().patch(name, success).settle(minutes);
        expect([pool.state(), pool.away(), pool.reached()]).toEqual([
          'complete',
          '',
          [target, target],
        ]);
      }
    },
  );

  it('a success label from before the ready mark does not count', () => {
    const pool = new Pool('ab', { vocabulary });
    while (pool.away() === '') pool.step();
    expect([pool.patch('a', success).settle(1).inPhase('Ready'), pool.reached()[0]]).toEqual([
      ['a'],
      undefined,
    ]);
  });

  it('a success label does not count once the target has changed', () => {
    const pool = begun();
    pool.target = 'v3';
    expect([pool.patch('a', success).settle(1).inPhase('Ready'), pool.reached()[0]]).toEqual([
      ['a'],
      undefined,
    ]);
  });

  it('a success label does not count while an attempt for another target is open', () => {
    const pool = begun().event('a', 'attempt-started').settle(30);
    pool.target = 'v3';
    expect([pool.settle(1).patch('a', success).settle(1).away(), pool.reached()[0]]).toEqual([
      'a',
      undefined,
    ]);
  });

  it('a success label does not count while isUpdated says no', () => {
    const pool = begun({ isUpdated: () => false });
    expect(pool.patch('a', success).settle(1).blockerOf('a')?.code).toBe('UNCONFIRMED');
  });

  it.each([{}, manual])('removing the failure label retries, with %j', (options) => {
    const pool = begun(options).patch('a', selected).settle().patch('a', failure).settle(1);
    expect(pool.settle(600).inPhase('Failed')).toEqual(['a']);
    expect(pool.patch('a', retry).settle(1).inPhase('Ready')).toEqual(['a']);
    expect(pool.patch('a', success).settle(1).reached()[0]).toBe('v2');
  });

  it('a node that has failed is updated although the pool returns to the target that it had reached', () => {
    const pool = new Pool('a', { vocabulary }).settle().patch('a', success).settle(1);
    pool.target = 'v3';
    pool.settle(1).patch('a', failure).settle(1);
    pool.target = 'v2';
    expect(pool.patch('a', retry).settle(1).inPhase('Ready')).toEqual(['a']);
    expect(pool.patch('a', success).settle(1).state()).toBe('complete');
  });

  it.each([
    ['v2', 2],
    ['v3', 1],
    ['v4', 2],
  ])(
    'after an update from v2 to v3 has timed out, %s is reached with success label number %i',
    (target, labels) => {
      const pool = new Pool('a', { vocabulary }).settle().patch('a', success).settle(1);
      pool.target = 'v3';
      expect(pool.settle(1).settle(30).inPhase('Failed')).toEqual(['a']);
      pool.target = target;
      pool.patch('a', retry).settle(1);
      for (let count = 0; count < labels; count += 1) {
        expect([pool.inPhase('Ready'), pool.reached()]).toEqual([['a'], [undefined]]);
        pool.patch('a', success).settle(1);
      }
      expect([pool.state(), pool.reached()]).toEqual(['complete', [target]]);
      expect(JSON.stringify(pool.node('a'))).not.toContain('unanswered');
    },
  );

  it.each(['v2', 'v4'])(
    'the label for v3 does not count for %s after an uncordon during the update',
    (target) => {
      const pool = new Pool('a', { vocabulary }).settle().patch('a', success).settle(1);
      pool.target = 'v3';
      pool.settle(1).patch('a', { spec: { unschedulable: null } });
      pool.target = target;
      expect(pool.settle(1).patch('a', success).settle(1).inPhase('Ready')).toEqual(['a']);
      expect(pool.patch('a', success).settle(1).state()).toBe('complete');
    },
  );

  it('a half updated node is updated again, although isUpdated still sees the target that the pool returns to', () => {
    const pool = begun()
      .event('a', 'attempt-started')
      .settle(1)
      .event('a', 'update-failed')
      .settle(1)
      .patch('a', retry);
    pool.target = 'v1';
    pool.options = { isUpdated: () => true };
    expect([pool.finish(), pool.state()]).toEqual([['a'], 'complete']);
  });

  it('the strategy can change both ways, and updates that have begun go on', () => {
    const pool = new Pool('abcd', { vocabulary }, manual).settle().settle(60);
    expect([pool.away(), pool.state()]).toEqual(['', 'MANUAL']);
    expect(pool.patch('c', selected).settle().away()).toBe('c');
    pool.options = {};
    expect([pool.settle().away(), pool.patch('c', success).settle(1).away()]).toEqual(['c', 'a']);
    pool.options = manual;
    expect([pool.settle().away(), pool.patch('a', success).settle(1).away()]).toEqual(['a', '']);
    expect([pool.patch('b', selected).patch('d', selected).finish(), pool.state()]).toEqual([
      ['b', 'd'],
      'complete',
    ]);
  });

  it('selectWrite and retryWrite take a node through a failure', () => {
    const pool = begun(manual).patch('b', holdPatch({}));
    function answer(decide: typeof retryWrite, name: string): string {
      const result = decide(pool.node(name), { now: pool.now() });
      if (!result.ok) return result.error.code;
      if (result.value === undefined) return 'unchanged';
      pool.send(result.value);
      return pool.settle(1).inPhase('Ready').join();
    }
    expect([answer(selectWrite, 'b'), answer(selectWrite, 'a'), answer(selectWrite, 'a')]).toEqual([
      'HELD',
      'a',
      'unchanged',
    ]);
    pool.patch('a', failure).settle(1);
    expect([answer(selectWrite, 'a'), answer(retryWrite, 'a'), answer(retryWrite, 'a')]).toEqual([
      'FAILED',
      'a',
      'NOT_FAILED',
    ]);
    pool.patch('a', success).settle(1);
    expect(answer(selectWrite, 'a')).toBe('NO_CANDIDATE');
  });
});

it.each([
  ['', 'v2'],
  ['false', undefined],
])('with the success label set to "%s", the node has reached %s', (value, reached) => {
  const pool = new Pool('a', { vocabulary: 'gep' }).settle();
  expect(pool.patch('a', label(marks.updateSuccessful, value)).settle(1).reached()).toEqual([
    reached,
  ]);
});

it.each(['Manual', 'AutoRollingUpdate', null])('the strategy %s is refused', (updateStrategy) => {
  expect(new Pool('a', {}, { updateStrategy } as NodesOptions).plan).toThrow(
    'must be AutoInPlaceUpdate or ManualInPlaceUpdate',
  );
});
