import { describe, expect, it } from '@jest/globals';
import { createNormaliser } from '../../src/server-conformance/session/normalise.js';

describe('what two servers say can be compared', () => {
  it('once uids, versions and times are replaced; equal ones stay equal', () => {
    const normalise = createNormaliser();
    const object = (resourceVersion: string) => ({
      kind: 'Node',
      metadata: {
        name: 'a',
        uid: '0c9560d4-05e9-4db2-b22f-99d9746c01a9',
        resourceVersion,
        creationTimestamp: '2026-01-01T00:00:00Z',
        managedFields: [],
      },
    });
    const normalised = [normalise(object('41')), normalise(object('41')), normalise(object('57'))];
    expect(normalised).toEqual(
      ['version 1', 'version 1', 'version 2'].map((resourceVersion) => ({
        kind: 'Node',
        metadata: { name: 'a', uid: 'uid 1', resourceVersion, creationTimestamp: 'time' },
      })),
    );
  });

  it('without what a real server fills in and nobody of us reads', () => {
    const pod = {
      kind: 'Pod',
      spec: { priority: 0, containers: [{ name: 'main', imagePullPolicy: 'Always' }] },
    };
    const list = {
      kind: 'PodList',
      metadata: { resourceVersion: '9' },
      items: [{ spec: { priority: 0, nodeName: 'n' } }],
    };
    expect([createNormaliser()(pod), createNormaliser()(list)]).toEqual([
      { kind: 'Pod', spec: { containers: [{ name: 'main' }] } },
      {
        kind: 'PodList',
        metadata: { resourceVersion: 'version' },
        items: [{ spec: { nodeName: 'n' } }],
      },
    ]);
  });

  it('without the wording of what is invalid, with that of a conflict', () => {
    const refusal = (reason: string) => ({
      kind: 'Status',
      reason,
      message: 'at version 12',
      code: 422,
      details: { causes: [{ reason: 'R', field: 'f', message: 'm' }] },
    });
    expect([
      createNormaliser()(refusal('Invalid')),
      createNormaliser()(refusal('Conflict')),
    ]).toEqual([
      {
        kind: 'Status',
        reason: 'Invalid',
        code: 422,
        details: { causes: [{ reason: 'R', field: 'f' }] },
      },
      {
        kind: 'Status',
        reason: 'Conflict',
        code: 422,
        message: 'at version N',
        details: { causes: [{ reason: 'R', field: 'f', message: 'm' }] },
      },
    ]);
  });
});
