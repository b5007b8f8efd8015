import { describe, expect, it } from '@jest/globals';
import type { CloudProfile } from '@gardener-inplace/api';
import { type AdmissionRequest, shootHandler } from '../src/index.js';

const profile: CloudProfile = {
  spec: {
    machineImages: [
      {
        name: 'os',
        versions: [
          { version: '1.0.0', expirationDate: '2020-01-01T00:00:00Z' },
          { version: '2.0.0' },
        ],
      },
    ],
  },
};

const creation = (version: string, more: object = {}): AdmissionRequest => ({
  uid: '1',
  operation: 'CREATE',
  resource: { group: 'core.gardener.cloud', version: 'v1beta1', resource: 'shoots' },
  object: {
    spec: {
      kubernetes: { version: '1.33.4' },
      provider: {
        workers: [
          {
            name: 'a',
            minimum: 1,
            maximum: 2,
            maxSurge: 1,
            machine: { type: 'large', image: { name: 'os', version } },
            ...more,
          },
        ],
      },
    },
  },
});

describe('shootHandler', () => {
  const handler = shootHandler({ cloudProfileOf: () => profile });

  it.each([
    ['an image that has expired by the clock', creation('1.0.0'), false],
    ['a field of a newer Gardener', creation('2.0.0', { newFeature: true }), true],
    ['a version that only defaults would complete', creation('2'), false],
  ])('judges %s, with a synchronous and an asynchronous lookup', async (_, request, allowed) => {
    expect(handler(request)).toMatchObject({ allowed });
    expect(await shootHandler({ cloudProfileOf: async () => profile })(request)).toEqual(
      handler(request),
    );
  });

  it('admits nothing when the lookup fails', async () => {
    await expect(
      shootHandler({ cloudProfileOf: () => Promise.reject(new Error('down')) })(creation('2.0.0')),
    ).rejects.toThrow('down');
  });

  it('reports a malformed Shoot on which the lookup throws', () => {
    const trusting = shootHandler({
      cloudProfileOf: ({ spec }) => (spec.cloudProfileName ? profile : undefined),
    });
    expect(trusting({ ...creation('2.0.0'), object: {} })).toMatchObject({
      allowed: false,
      status: { code: 422 },
    });
  });

  it('lists at most 100 errors, and counts the rest', () => {
    const taints = Array.from({ length: 150 }, (_, index) => ({
      key: `no good ${index}`,
      effect: 'NoSchedule',
    }));
    const verdict = handler(creation('2.0.0', { taints }));
    expect(verdict).toHaveProperty('status.details.causes.length', 100);
    expect(verdict).toHaveProperty(
      'status.message',
      expect.stringMatching(/, and 50 more errors$/),
    );
  });

  it('needs the lookup', () => {
    expect(() => shootHandler({ cloudProfile: profile } as never)).toThrow(
      /"cloudProfileOf" is required/,
    );
  });
});

describe('shootHandler with a lookup that returns a NamespacedCloudProfile', () => {
  const unmerged = {
    kind: 'NamespacedCloudProfile',
    spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
  } as const;

  it('judges by its status', () => {
    const handler = shootHandler({
      cloudProfileOf: () => ({ ...unmerged, status: { cloudProfileSpec: profile.spec } }),
    });
    expect(handler(creation('2.0.0'))).toEqual({ allowed: true });
    expect(handler(creation('1.0.0'))).toMatchObject({ allowed: false });
  });

  it('refuses a new Shoot until Gardener has merged it, but lets the finalizer of a stored one go', () => {
    const handler = shootHandler({ cloudProfileOf: () => unmerged });
    const request = creation('2.0.0');
    const warnings = [expect.stringContaining('NamespacedCloudProfile')];
    expect(handler(request)).toMatchObject({ allowed: false, warnings });
    expect(handler({ ...request, operation: 'UPDATE', oldObject: request.object })).toEqual({
      allowed: true,
      warnings,
    });
  });
});
