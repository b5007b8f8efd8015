import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { conductorRecordAnnotation } from '../../../src/drivers/conductor/record.js';
import {
  judgeMarkDenial,
  trackPossibleMarks,
} from '../../../src/drivers/conductor/unused-marks.js';
import type { ConductorPlan, ConductorWrite } from '../../../src/index.js';

const write = (purpose: string) => ({ purpose, object: { name: 'a' } }) as ConductorWrite;

describe('trackPossibleMarks', () => {
  const none = { mayBeCordoned: false, mayBeMarked: false };
  const cordons = { ...none, mayBeCordoned: true };
  const otherMarks = { ...none, mayBeMarked: true };
  const draining = {
    slots: [{ node: 'a', isDraining: true }],
  } as unknown as ConductorPlan['record'];

  it.each([
    { rule: 'expects nothing in an idle pool', possible: none },
    { rule: 'expects a cordon during a drain', plan: { record: draining }, possible: cordons },
    {
      rule: 'expects a cordon that is just being lifted',
      plan: { writes: [write('give-back')] },
      possible: cordons,
    },
    {
      rule: 'expects a cordon if the record cannot be read',
      snapshot: { lease: { metadata: { annotations: { [conductorRecordAnnotation]: '{' } } } },
      possible: cordons,
    },
    {
      rule: 'expects a mark that the plan sets',
      plan: { writes: [write('stage')] },
      possible: otherMarks,
    },
    {
      rule: 'expects a mark that a node shows',
      snapshot: {
        nodes: [{ spec: { taints: [{ key: marks.closed, effect: 'NoSchedule' as const }] } }],
      },
      possible: otherMarks,
    },
    {
      rule: 'remembers earlier marks, but not earlier cordons',
      previous: { mayBeCordoned: true, mayBeMarked: true },
      possible: otherMarks,
    },
  ])('$rule', ({ previous = none, snapshot, plan, possible }) => {
    expect(
      trackPossibleMarks(
        previous,
        { nodes: [], lease: undefined, ...snapshot },
        { writes: [], record: undefined, ...plan },
      ),
    ).toEqual(possible);
  });
});

describe('judgeMarkDenial', () => {
  const byPolicy = 'the conductor may change only the labels';

  it.each([
    { purpose: 'close', code: 403, message: 'denied', kind: 'optional' },
    { purpose: 'stage', code: 422, message: 'denied', kind: 'optional' },
    { purpose: 'stage', code: 503, message: 'unavailable', kind: undefined },
    { purpose: 'cordon', code: 403, message: byPolicy, kind: 'optional' },
    { purpose: 'cordon', code: 403, message: 'denied', kind: undefined },
    { purpose: 'note', code: 403, message: byPolicy, kind: 'required' },
    { purpose: 'note', code: 403, message: 'denied', kind: undefined },
    { purpose: 'select', code: 403, message: byPolicy, kind: undefined },
  ])('judges $code $message for $purpose as $kind', ({ purpose, code, message, kind }) => {
    expect(judgeMarkDenial(write(purpose), { code, message })?.kind).toBe(kind);
  });
});
