import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { nodePools, rolloutHistory } from '../../src/index.js';

const at = (time: string): string => `2027-03-01T${time}:00.000Z`;
const selected = { [marks.candidate]: 'true', [marks.selected]: 'true' };
const update = { node: 'gpu-1', startedAt: at('10:00') };
const record = { version: 1, startedAt: at('10:00'), maxUnavailable: 1, slots: [], finished: [], finishedCount: 0 };

describe('the history at 11:00 of a node whose condition changed at 10:20', () => {
  it.each([
    ['is a moment if nothing recorded the start', {}, 'UpdateSuccessful', {}, ['Succeeded 10:20-10:20']],
    ['starts when the conductor says', {}, 'UpdateSuccessful', { finished: [update] }, ['Away 10:00-10:20', 'Succeeded 10:20-10:20']],
    [
      'ignores the Lease of an older rollout',
      {},
      'UpdateSuccessful',
      { finished: [update], endedAt: at('10:05') },
      ['Succeeded 10:20-10:20'],
    ],
    ['leaves out the previous update of a candidate', { [marks.candidate]: 'true' }, 'UpdateSuccessful', {}, []],
    [
      'lasts until now while it is updated',
      selected,
      'ReadyForUpdate',
      { slots: [update] },
      ['Draining 10:00-10:20', 'Updating 10:20-11:00'],
    ],
    ['shows a failure until now', selected, 'UpdateFailed', { slots: [update] }, ['Away 10:00-10:20', 'Failed 10:20-11:00']],
  ])('%s', (_, labels, reason, recorded, expected) => {
    const conditions = [
      { type: 'Ready', status: 'True' },
      { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: at('10:20') },
    ];
    const nodes = [{ metadata: { name: 'gpu-1', labels: { [marks.pool]: 'gpu', ...labels } }, status: { conditions } }];
    const lease = { metadata: { annotations: { 'inplace.gardener.cloud/conductor-record': JSON.stringify({ ...record, ...recorded }) } } };
    const [row] = nodePools({ nodes }).flatMap((pool) => rolloutHistory(pool, { lease, now: at('11:00') }).nodes);
    expect(row?.phases.map(({ phase, from, to }) => `${phase} ${from.slice(11, 16)}-${to.slice(11, 16)}`)).toEqual(expected);
  });
});
