import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { Milestone } from '../../../../src/core/steps/driver.js';
import { mirrorOnMachine } from '../../../../src/drivers/machines/steps/machine-phase.js';
import type { PoolPolicy } from '../../../../src/index.js';
import { type MachineTraits, poolWith } from './builders.js';

const claim = 'new@2026-12-01T12:00:00Z';
const gep: PoolPolicy = { vocabulary: 'gep' };
const inProgress = { type: 'InPlaceUpdate', state: 'Processing' } as const;

const phasePatch = (phase: string, state: string): object => ({
  body: { status: { currentStatus: { phase }, lastOperation: { state } } },
});

interface Row extends MachineTraits {
  readonly rule: string;
  readonly milestone: Milestone;
  readonly policy?: PoolPolicy;
  readonly writes: object[];
}

describe('a Machine', () => {
  it.each<Row>([
    {
      rule: 'notes the drain in its last operation',
      milestone: 'drained',
      writes: [phasePatch('Running', 'Processing')],
    },
    {
      rule: 'notes the drain only once per claim',
      milestone: 'drained',
      lastOperation: { description: `In-place update: drained for ${claim}` },
      writes: [],
    },
    {
      rule: "notes the drain in an annotation in GEP-0031's vocabulary",
      milestone: 'drained',
      policy: gep,
      writes: [{ body: { metadata: { annotations: { [marks.readyFor]: claim } } } }],
    },
    {
      rule: 'loses an earlier failure after the drain in either vocabulary',
      milestone: 'drained',
      policy: gep,
      phase: 'InPlaceUpdateFailed',
      writes: [phasePatch('Running', 'Processing')],
    },
    {
      rule: 'fails when its update times out',
      milestone: 'overdue',
      writes: [phasePatch('InPlaceUpdateFailed', 'Failed')],
    },
    {
      rule: "gets no in-place phase in GEP-0031's vocabulary",
      milestone: 'overdue',
      policy: gep,
      writes: [],
    },
    { rule: 'ignores a failure if it is not being updated', milestone: 'failed', writes: [] },
    {
      rule: 'accepts a late success',
      milestone: 'succeeded',
      phase: 'InPlaceUpdateFailed',
      writes: [phasePatch('InPlaceUpdateSuccessful', 'Successful')],
    },
    {
      rule: 'accepts a success that comes before the phase InPlaceUpdating',
      milestone: 'succeeded',
      lastOperation: inProgress,
      writes: [phasePatch('InPlaceUpdateSuccessful', 'Successful')],
    },
    {
      rule: 'ignores such a success once it has moved',
      milestone: 'succeeded',
      lastOperation: inProgress,
      isUpdated: true,
      writes: [],
    },
    {
      rule: 'runs again when its node is released',
      milestone: 'released',
      phase: 'InPlaceUpdateSuccessful',
      writes: [phasePatch('Running', 'Successful')],
    },
    {
      rule: "keeps the provider's phase when its node is released",
      milestone: 'released',
      phase: 'Unknown',
      writes: [],
    },
  ])('$rule', ({ milestone, policy = {}, writes, ...machine }) => {
    const context = poolWith({ machines: { a: { ...machine, node: 'draining' } }, policy });
    expect(mirrorOnMachine(context.nodes[0]!, milestone, context)).toMatchObject(writes);
  });
});
