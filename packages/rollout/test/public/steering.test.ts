import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { retryWrite, selectWrite } from '../../src/index.js';
import { holdAnnotation } from '../../src/node/hold.js';
import {
  candidate,
  controlPlane,
  node,
  type NodeTraits,
  selected,
  since,
} from '../support/builders.js';

const now = '2026-12-01T13:00:00Z';
const claim = { [marks.target]: 'v2', [marks.selectedSince]: since };

/** Returns the error code, `unchanged`, or the metadata of the patch. */
function summarize(result: ReturnType<typeof selectWrite>): string | Node['metadata'] {
  if (!result.ok) return result.error.code;
  return result.value === undefined ? 'unchanged' : (result.value.body as Node).metadata;
}

describe('selectWrite', () => {
  interface Case {
    readonly title: string;
    readonly traits: NodeTraits;
    readonly options?: Partial<Parameters<typeof selectWrite>[1]>;
    readonly expected: string | object;
  }

  const selection = { resourceVersion: '1', labels: { [marks.selected]: 'true' } };
  const selectedForOs = { labels: selected, annotations: { [marks.selectedFor]: 'os' } };

  it.each<Case>([
    { title: 'selects a candidate', traits: { labels: candidate }, expected: selection },
    {
      title: 'refuses in an automatic pool',
      traits: { labels: candidate },
      options: { updateStrategy: 'AutoInPlaceUpdate' },
      expected: 'NOT_MANUAL',
    },
    {
      title: 'refuses a node that a report shows as failed',
      traits: { labels: selected },
      options: { phase: 'Failed' },
      expected: 'FAILED',
    },
    { title: 'refuses an idle node', traits: {}, expected: 'NO_CANDIDATE' },
    {
      title: 'refuses a node that gardenlet drains',
      traits: { labels: controlPlane },
      options: { phase: 'Draining' },
      expected: 'NO_CANDIDATE',
    },
    {
      title: 'selects a control plane node that is a candidate',
      traits: { labels: { ...controlPlane, ...candidate } },
      expected: selection,
    },
    {
      title: 'refuses a held node',
      traits: { labels: candidate, annotations: { [holdAnnotation]: 'true' } },
      expected: 'HELD',
    },
    { title: 'leaves a selected node alone', traits: selectedForOs, expected: 'unchanged' },
    {
      title: 'leaves a node alone that is selected for the named pool',
      traits: selectedForOs,
      options: { pool: 'os' },
      expected: 'unchanged',
    },
    {
      title: 'selects a selected node for another pool',
      traits: selectedForOs,
      options: { pool: 'firmware' },
      expected: { ...selection, annotations: { [marks.selectedFor]: 'firmware' } },
    },
    {
      title: 'selects a node that a conductor is draining',
      traits: { labels: candidate },
      options: { phase: 'Draining' },
      expected: selection,
    },
    {
      title: 'names no other pool once a selected node is being drained',
      traits: selectedForOs,
      options: { phase: 'Draining', pool: 'firmware' },
      expected: 'unchanged',
    },
  ])('$title', ({ traits, options, expected }) => {
    expect(summarize(selectWrite(node('a', traits), { now, ...options }))).toEqual(expected);
  });
});

describe('retryWrite', () => {
  interface Case {
    readonly title: string;
    readonly traits: NodeTraits;
    readonly options?: Partial<Parameters<typeof retryWrite>[1]>;
    /** The marks that the patch changes, of those that the test looks at. Null removes one. */
    readonly expected: object;
  }

  it.each<Case>([
    {
      title: 'renews a claim, and keeps the selection of a pool that may be manual',
      traits: { labels: selected, annotations: claim },
      expected: { claimedAt: now },
    },
    {
      title: 'removes the selection of a claimed node in an automatic pool',
      traits: { labels: selected, annotations: claim },
      options: { updateStrategy: 'AutoInPlaceUpdate' },
      expected: { claimedAt: now, selected: null },
    },
    {
      title: 'claims an unclaimed node for a given target, and keeps its selection',
      traits: { labels: selected },
      options: { updateStrategy: 'AutoInPlaceUpdate', target: 'v3' },
      expected: { claimedAt: now },
    },
    {
      title: 'selects a candidate again for machine-controller-manager, without a claim',
      traits: { labels: candidate },
      options: { leader: 'machine-controller-manager', target: 'v3' },
      expected: { selected: 'true' },
    },
    {
      title: 'asks gardenlet to drain its node',
      traits: { labels: controlPlane },
      expected: { needsDrain: 'true' },
    },
    {
      title: 'gives gardenlet a start time if its node is cordoned',
      traits: { labels: controlPlane, cordoned: true },
      expected: { needsDrain: 'true', drainStart: now },
    },
    {
      title: 'does not ask gardenlet for a control plane node with a Machine',
      traits: { labels: { ...controlPlane, [marks.nodeMachineName]: 'machine' } },
      expected: {},
    },
  ])('$title', ({ traits, options, expected }) => {
    const labels = { ...traits.labels, [marks.updateResult]: 'failed' };
    const failed = node('a', { ...traits, labels, reason: 'UpdateFailed' });

    const patch = summarize(retryWrite(failed, { now, ...options }));
    if (typeof patch === 'string') throw new Error(patch);

    expect({
      selected: patch?.labels?.[marks.selected],
      claimedAt: patch?.annotations?.[marks.selectedSince],
      needsDrain: patch?.annotations?.[marks.gardenletNeedsDrain],
      drainStart: patch?.annotations?.[marks.gardenletDrainStart],
    }).toEqual(expected);
  });

  it('refuses a node that has not failed', () => {
    expect(summarize(retryWrite(node('a', { labels: candidate }), { now }))).toBe('NOT_FAILED');
  });

  it('throws for an empty target', () => {
    expect(() => retryWrite(node('a'), { now, target: '' })).toThrow('a non-empty string');
  });
});
