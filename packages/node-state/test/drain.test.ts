// What a drain leaves on its node: the cordon, the exclusion from load balancers, and its note. An
// update undoes only its own.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  drainNoteOf,
  exclusionRemoval,
  hasExclusionMarks,
  hasLostExclusion,
  hasOwnExclusion,
  isAdmissionDenial,
} from '../src/internal.js';
import { encodeEffects } from '../src/marks.js';
import { has, nodeWith, type Part, today } from './nodes.js';

const since = today('12:00:00');
const context = { vocabulary: 'shipped', now: today('13:00:00'), owner: 'us' } as const;
const note = (value: unknown): Part => has.annotation(marks.drain, value);

describe('a cordon', () => {
  const cordon = (parts: readonly Part[]) =>
    encodeEffects(nodeWith(...parts), ['cordon'], context)?.body;
  const uncordon = (parts: readonly Part[]) =>
    encodeEffects(nodeWith(...parts), ['uncordon'], context)?.body;
  const owned = { metadata: { annotations: { [marks.cordonOwner]: 'us' } } };

  it('is set and removed together with its owner', () => {
    expect(cordon([])).toEqual({ ...owned, spec: { unschedulable: true } });
    expect(uncordon([has.cordonOf('us')])).toEqual({
      metadata: { annotations: { [marks.cordonOwner]: null } },
      spec: { unschedulable: false },
    });
  });

  it.each<[string, readonly Part[]]>([
    ['while it drains a candidate', [has.condition('SelectedForUpdate')]],
    ['while the agent may start', [has.condition('ReadyForUpdate')]],
    ['while the success label is there', [has.condition('UpdateSuccessful'), has.success]],
    ['while a failed node is selected', [has.condition('UpdateFailed'), has.selected]],
  ])('of a machine controller is taken over and removed %s', (_, more) => {
    const parts = [has.candidate, has.cordon, ...more];
    expect(cordon(parts)).toEqual(owned);
    expect(uncordon(parts)).toEqual({ metadata: {}, spec: { unschedulable: false } });
  });

  it.each<[string, readonly Part[]]>([
    [
      'it has another owner',
      [has.candidate, has.condition('SelectedForUpdate'), has.cordonOf('them')],
    ],
    ['it was there before our claim', [has.candidate, has.condition('ReadyForUpdate'), has.claim]],
    ['the node is not a candidate', [has.condition('SelectedForUpdate')]],
    ['the node has no condition', [has.candidate]],
    [
      'the node is only waiting',
      [has.candidate, has.selected, has.condition('CandidateForUpdate')],
    ],
    [
      'the success is that of an earlier update',
      [has.candidate, has.selected, has.condition('UpdateSuccessful')],
    ],
    [
      'the failed node is no longer selected',
      [has.candidate, has.failure, has.condition('UpdateFailed')],
    ],
  ])('is left alone if %s', (_, more) => {
    const parts = [has.cordon, ...more];
    expect([cordon(parts), uncordon(parts)]).toEqual([undefined, undefined]);
  });

  it("takes our name with it once it has gone, but not another owner's", () => {
    expect(uncordon([has.annotation(marks.cordonOwner, 'us')])).toEqual({
      metadata: { annotations: { [marks.cordonOwner]: null } },
    });
    expect(uncordon([has.annotation(marks.cordonOwner, 'them')])).toBeUndefined();
  });

  const handedOver = note({ handedOver: { reasonSince: today('11:00:00') } });

  it.each<[string, readonly Part[], boolean]>([
    ['is taken over during its drain', [note({ since })], true],
    [
      'is taken over if the condition has not changed since it selected the node',
      [handedOver, has.condition('UpdateSuccessful', '11:00:00')],
      true,
    ],
    [
      'is taken over while a machine controller drains the node',
      [has.candidate, has.condition('SelectedForUpdate')],
      true,
    ],
    [
      'is left alone if an update has ended since',
      [handedOver, has.condition('UpdateSuccessful', '12:30:00')],
      false,
    ],
    ['is left alone without a note', [], false],
  ])("under a conductor's name %s", (_, parts, isTakenOver) => {
    expect(cordon([has.cordonOf('inplace-conductor-a'), ...parts])).toEqual(
      isTakenOver ? owned : undefined,
    );
  });
});

describe('the exclusion from load balancers', () => {
  const excluded = (value: string): Part => has.label(marks.excludeFromLoadBalancers, value);
  const byUs = has.annotation(marks.excludedByUs, 'true');
  const noLabel = { [marks.excludeFromLoadBalancers]: null };
  const noAnnotation = { [marks.excludedByUs]: null };

  it.each<[string, readonly Part[], boolean, boolean, object | undefined]>([
    ['is absent on a plain node', [], false, false, undefined],
    [
      'is ours with our annotation',
      [excluded('true'), byUs],
      true,
      false,
      { labels: noLabel, annotations: noAnnotation },
    ],
    [
      'is ours with the value gardener-inplace',
      [excluded('gardener-inplace')],
      true,
      false,
      { labels: noLabel },
    ],
    ['belongs to others without our annotation', [excluded('true')], false, false, undefined],
    [
      'is lost if the label was changed',
      [excluded(''), byUs],
      false,
      true,
      { annotations: noAnnotation },
    ],
    ['is lost if the label was removed', [byUs], false, true, { annotations: noAnnotation }],
    [
      'of others stays when our wait for it ends',
      [excluded('true'), has.annotation(marks.drainNotBefore, since)],
      false,
      false,
      { annotations: { [marks.drainNotBefore]: null } },
    ],
  ])('%s', (_, parts, isOurs, isLost, removed) => {
    const node = nodeWith(...parts);
    expect([hasOwnExclusion(node), hasLostExclusion(node), hasExclusionMarks(node)]).toEqual([
      isOurs,
      isLost,
      removed !== undefined,
    ]);
    expect(encodeEffects(node, ['uncordon'], context)?.body).toEqual(
      removed && { metadata: removed },
    );
  });

  it('needs no removal on a plain node', () => {
    expect(exclusionRemoval(nodeWith())).toEqual({});
  });
});

describe('the note of a drain', () => {
  const full = {
    since,
    steps: 4,
    gaps: [{ from: since, to: since }],
    refusal: { pod: 'shop/db-0', outcome: 'refused', detail: 'no disruption allowed' },
    obstacle: { pod: 'shop/db-0', room: { nodes: 3, pods: 20, hash: 1 } },
  };

  it.each<[string, readonly Part[], string | undefined, object]>([
    ['is read for any drain', [note(full)], undefined, full],
    ['is read for its own drain', [note(full)], since, full],
    ['is empty for another drain', [note(full)], today('12:30:00'), {}],
    ['is empty if it is missing', [], undefined, {}],
    ['is empty if it is not JSON', [note('{')], undefined, {}],
    ['is empty if a count is negative', [note({ since, steps: -1 })], undefined, {}],
    ['is empty if a gap has no end', [note({ since, gaps: [{ from: since }] })], undefined, {}],
    ['is empty if an obstacle names no pod', [note({ since, obstacle: {} })], undefined, {}],
  ])('%s', (_, parts, start, expected) => {
    expect(drainNoteOf(nodeWith(...parts), start)).toEqual(expected);
  });
});

it.each([
  ['admission webhook "guard" denied the request: not now', true],
  ["ValidatingAdmissionPolicy 'guard' with binding 'all' denied request: not now", true],
  ['too many requests', false],
])('the answer "%s" to an eviction is a denial: %s', (message, expected) => {
  expect(isAdmissionDenial(message)).toBe(expected);
});
