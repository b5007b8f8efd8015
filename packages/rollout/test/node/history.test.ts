import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { nodePools, rolloutHistory } from '../../src/index.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';

const at = (time: string): string => `2027-03-01T${time}:00.000Z`;
const selected = { [marks.candidate]: 'true', [marks.selected]: 'true' };
const update = { node: 'gpu-1', startedAt: at('10:00') };
const record = {
  version: 1,
  startedAt: at('10:00'),
  maxUnavailable: 1,
  slots: [],
  finished: [],
  finishedCount: 0,
};

describe('the history at 11:00 of a node whose condition changed at 10:20', () => {
  it.each([
    [
      'is a moment if nothing recorded the start',
      {},
      'UpdateSuccessful',
      {},
      ['Succeeded 10:20-10:20'],
    ],
    [
      'starts when the conductor says',
      {},
      'UpdateSuccessful',
      { finished: [update] },
      ['Away 10:00-10:20', 'Succeeded 10:20-10:20'],
    ],
    [
      'ignores the Lease of an older rollout',
      {},
      'UpdateSuccessful',
      { finished: [update], endedAt: at('10:05') },
      ['Succeeded 10:20-10:20'],
    ],
    [
      'leaves out the previous update of a candidate',
      { [marks.candidate]: 'true' },
      'UpdateSuccessful',
      {},
      [],
    ],
    [
      'lasts until now while it is updated',
      selected,
      'ReadyForUpdate',
      { slots: [update] },
      ['Draining 10:00-10:20', 'Updating 10:20-11:00'],
    ],
    [
      'shows a failure until now',
      selected,
      'UpdateFailed',
      { slots: [update] },
      ['Away 10:00-10:20', 'Failed 10:20-11:00'],
    ],
  ])('%s', (_, labels, reason, recorded, expected) => {
    const conditions = [
      { type: 'Ready', status: 'True' },
      { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: at('10:20') },
    ];
    const nodes = [
      {
        metadata: { name: 'gpu-1', labels: { [marks.pool]: 'gpu', ...labels } },
        status: { conditions },
      },
    ];
    const lease = {
      metadata: {
        annotations: {
          'inplace.gardener.cloud/conductor-record': JSON.stringify({ ...record, ...recorded }),
        },
      },
    };
    const [row] = nodePools({ nodes }).flatMap(
      (pool) => rolloutHistory(pool, { lease, now: at('11:00') }).nodes,
    );
    expect(
      row?.phases.map(
        ({ phase, from, to }) => `${phase} ${from.slice(11, 16)}-${to.slice(11, 16)}`,
      ),
    ).toEqual(expected);
  });
});

describe('the history of a pool with machines', () => {
  const span = ({ from, to }: { from: string; to: string }): string =>
    `${from.slice(11, 16)}-${to.slice(11, 16)}`;

  /**
   * The canary takes 10 minutes and soaks for 30. Of the next two nodes one fails after 5 minutes,
   * and the other never answers.
   */
  function historyAfter(minutes: number) {
    const policy = { soak: '30m' };
    const pool = drive(poolBeforeUpdate({ nodes: 4, maxUnavailable: 2 }), policy);
    for (let minute = 0; minute < minutes; minute += 1) {
      if (minute === 10) pool.report('node-01', 'successful');
      if (minute === 45) pool.report('node-02', 'failed');
      pool.settle();
      pool.pass(1);
    }
    return rolloutHistory(
      { namespace: 'demo', name: 'pool', snapshot: pool.world.snapshot() },
      { policy, now: pool.now() },
    );
  }

  it('shows limit, canary, soak and failure', () => {
    const { limit, bands, nodes } = historyAfter(50);
    expect([limit, ...bands.map((band) => `${band.kind} ${span(band)}`)]).toEqual([
      2,
      'canary 12:00-12:10',
      'soak 12:10-12:40',
    ]);
    expect(
      nodes.map(({ phases }) => phases.slice(-1).map((last) => `${last.phase} ${span(last)}`)),
    ).toEqual([['Succeeded 12:10-12:10'], ['Failed 12:45-12:50'], ['Updating 12:40-12:50'], []]);
    expect(nodes).toMatchObject([
      { isCanary: true },
      { failure: 'no space left' },
      { failure: undefined },
      {},
    ]);
  });

  it('shows a timeout that only the Machine records', () => {
    const { failure, phases = [] } = historyAfter(70).nodes[2] ?? {};
    expect(failure).toContain('did not finish in time');
    expect(phases.slice(-2).map((each) => `${each.phase} ${span(each)}`)).toEqual([
      'Updating 12:40-13:01',
      'Failed 13:01-13:10',
    ]);
  });
});
