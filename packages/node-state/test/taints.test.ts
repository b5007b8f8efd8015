// An update removes only the taints that it has set itself.
import { marks, type Taint } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { Effect } from '../src/index.js';
import {
  encodeEffects,
  hasSoftTaint,
  hasTaintOfRollout,
  isHardTaint,
  readMarks,
  taintedBy,
  type ExtraEffect,
} from '../src/internal.js';
import { has, nodeWith, type Part, softTaint, today } from './nodes.js';

const ownerKey = 'inplace.gardener.cloud/tainted-by';
const poolKey = 'inplace.gardener.cloud/candidate-of';
const gpu: Taint = { key: 'gpu', effect: 'NoSchedule' };
const critical: Taint = {
  key: 'node.gardener.cloud/critical-components-not-ready',
  effect: 'NoSchedule',
};
const tainted = has.taints(gpu, softTaint);
const by = (owner: string): Part => has.annotation(ownerKey, owner);

describe('the taint of waiting nodes', () => {
  it.each<[string, readonly Part[], boolean, boolean, string | undefined]>([
    ['is absent on a node without taints', [by('us')], false, false, undefined],
    [
      'is not a taint with another key',
      [has.taints({ ...softTaint, key: 'other' }), by('us')],
      false,
      false,
      undefined,
    ],
    [
      'is not a taint with another effect',
      [has.taints({ ...softTaint, effect: 'NoSchedule' }), by('us')],
      false,
      false,
      undefined,
    ],
    [
      'belongs to others if it has another value',
      [has.taints({ ...softTaint, value: 'mine' }), by('us')],
      true,
      false,
      undefined,
    ],
    ['goes with the rollout if it has an owner', [tainted, by('us')], true, true, 'us'],
    [
      'belongs to others if its owner is empty',
      [tainted, by(''), has.candidate],
      true,
      false,
      undefined,
    ],
    [
      'goes with the rollout of a candidate if no owner is recorded',
      [tainted, has.candidate],
      true,
      true,
      undefined,
    ],
    [
      'goes with the rollout of a claimed node if no owner is recorded',
      [tainted, has.claim],
      true,
      true,
      undefined,
    ],
    [
      'belongs to others on an Idle node if no owner is recorded',
      [tainted],
      true,
      false,
      undefined,
    ],
  ])('%s', (_, parts, isThere, isOfRollout, owner) => {
    const node = nodeWith(...parts);
    expect([hasSoftTaint(node), hasTaintOfRollout(node, readMarks(node)), taintedBy(node)]).toEqual(
      [isThere, isOfRollout, owner],
    );
  });
});

it.each([
  ['gpu', 'NoSchedule', true],
  ['gpu', 'NoExecute', true],
  ['gpu', 'PreferNoSchedule', false],
  ['node.kubernetes.io/unschedulable', 'NoSchedule', false],
  ['inplace.gardener.cloud/closed', 'NoSchedule', false],
])('the taint %s:%s is one with which others keep pods off: %s', (key, effect, expected) => {
  expect(isHardTaint({ key, effect })).toBe(expected);
});

describe('the patch for a taint', () => {
  type Effects = readonly (Effect | ExtraEffect)[];

  const bodyOf = (parts: readonly Part[], effects: Effects, pool?: string) => {
    const node = nodeWith(...parts);
    const now = today('13:00:00');
    const context = {
      vocabulary: 'shipped',
      now,
      owner: 'us',
      claim: { target: 'v2', since: now },
      pool,
    } as const;
    return encodeEffects(node, readMarks(node), effects, context)?.body;
  };

  it.each<
    [string, readonly Part[], Effects, object | undefined, readonly Taint[] | null | undefined]
  >([
    [
      'adds ours to the others, with its owner',
      [has.taints(gpu)],
      ['add soft taint'],
      { [ownerKey]: 'us' },
      [gpu, softTaint],
    ],
    [
      'notes that an existing one is not ours',
      [tainted],
      ['add soft taint'],
      { [ownerKey]: '' },
      undefined,
    ],
    [
      'suspends ours, and notes that it is gone',
      [tainted, by('us')],
      ['suspend soft taint'],
      { [ownerKey]: '' },
      [gpu],
    ],
    [
      'does not suspend that of others',
      [tainted],
      ['suspend soft taint'],
      { [ownerKey]: '' },
      undefined,
    ],
    [
      'removes ours with both annotations',
      [tainted, by('us'), has.annotation(poolKey, 'pool:os')],
      ['remove soft taint'],
      { [ownerKey]: null, [poolKey]: null },
      [gpu],
    ],
    [
      'removes the list with its last taint',
      [has.taints(softTaint), by('us')],
      ['remove soft taint'],
      { [ownerKey]: null },
      null,
    ],
    [
      'does not remove that of others',
      [tainted, by('')],
      ['remove soft taint'],
      { [ownerKey]: null },
      undefined,
    ],
    ['keeps pods off until critical components are ready', [], ['taint'], undefined, [critical]],
    [
      'keeps other taints when it does so',
      [has.taints(gpu)],
      ['taint'],
      undefined,
      [gpu, critical],
    ],
    [
      'does not bring back a taint that it removes',
      [tainted, by('us')],
      ['clear marks', 'taint'],
      { [ownerKey]: null },
      [gpu, critical],
    ],
  ])('%s', (_, parts, effects, annotations, taints) => {
    expect(bodyOf(parts, effects)).toEqual({
      metadata: { annotations },
      ...(taints !== undefined && { spec: { taints } }),
    });
  });

  it.each<[string, readonly Part[], Effects]>([
    ['keeps the owner of an existing taint', [tainted, by('them')], ['add soft taint']],
    [
      'does not add the taint for critical components twice',
      [has.taints(gpu, critical)],
      ['taint'],
    ],
  ])('%s', (_, parts, effects) => {
    expect(bodyOf(parts, effects)).toBeUndefined();
  });

  it.each(['add soft taint', 'suspend soft taint'] as const)('names the pool on "%s"', (effect) => {
    expect(bodyOf([], [effect], 'pool:os')).toMatchObject({
      metadata: { annotations: { [poolKey]: 'pool:os' } },
    });
  });

  // The status subresource drops the spec.
  it.each<[string, readonly Part[], ExtraEffect, object | undefined]>([
    ['records no owner for a taint that it cannot write', [], 'add soft taint', { [ownerKey]: '' }],
    ['keeps the owner of an existing taint', [tainted, by('us')], 'add soft taint', undefined],
    [
      'adds no owner to a taint that is to go',
      [tainted, has.candidate],
      'remove soft taint',
      undefined,
    ],
  ])('beside a new condition %s', (_, parts, effect, annotations) => {
    expect(bodyOf([...parts, has.condition('UpdateFailed')], [effect, 'start over'])).toEqual({
      metadata: { annotations },
      status: { conditions: [expect.objectContaining({ reason: 'CandidateForUpdate' })] },
    });
  });

  it('notes with the first claim which taints kept pods off', () => {
    const taints = has.taints(gpu, softTaint, { key: 'db', effect: 'NoExecute' });
    expect(bodyOf([taints], ['claim'])).toMatchObject({
      metadata: { annotations: { [marks.taintsBefore]: 'gpu,db' } },
    });
  });
});
