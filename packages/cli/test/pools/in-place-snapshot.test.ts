import { expect, it } from '@jest/globals';
import {
  findControllerAbsence,
  findGenerationDoubt,
} from '../../src/pools/kinds/in-place-snapshot.js';
import { plainPool } from '../plain-pools/plain-cluster.js';

it.each([
  { metadata: {}, status: {}, detail: undefined },
  { metadata: { generation: 2 }, status: { observedGeneration: 2 }, detail: undefined },
  { metadata: { generation: 1 }, status: {}, detail: 'no controller has seen this pool' },
  {
    metadata: { generation: 2 },
    status: { observedGeneration: 1 },
    detail: 'no controller has seen the last change of this pool',
  },
])('compares the generation in $metadata with $status', ({ metadata, status, detail }) => {
  expect(findGenerationDoubt({ ...plainPool('edge'), metadata, status })?.detail).toBe(detail);
});

it.each([
  { lastTransitionTime: '2026-11-30T11:00:15Z', summary: 'no controller is active' },
  { lastTransitionTime: '2026-11-30T11:00:16Z', summary: undefined },
])(
  'weighs a status written at $lastTransitionTime against a Lease last renewed at 11:00',
  ({ lastTransitionTime, summary }) => {
    const conditions = [
      { type: 'Ready', status: 'True', reason: 'UpToDate', message: '', lastTransitionTime },
    ] as const;
    const pool = { ...plainPool('edge'), status: { conditions } };
    const lapsedController = { namespace: 'ops', name: 'leader', since: '2026-11-30T11:00:00Z' };
    const objects = { deployments: [], machineSets: [], machines: [], nodes: [], lapsedController };

    expect(findControllerAbsence(pool, objects)?.summary).toBe(summary);
  },
);
