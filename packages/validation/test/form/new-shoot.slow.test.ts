import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { mapPools, withValueAt } from '../../src/defaulting/edits.js';
import { judgeShoot, versionChoices, type VersionChoice } from '../../src/index.js';
import {
  cloudProfile,
  imageVersion,
  inPlacePool,
  pool,
  shoot,
  type ShootPart,
} from '../builders.js';
import { storedCases } from './stored-shoots.js';

const options = { now: '2026-06-01T00:00:00Z', featureGates: { InPlaceNodeUpdates: true } };
const expired = { expirationDate: '2026-01-01T00:00:00Z' };
const from = (minimum: string) => ({
  inPlaceUpdates: { supported: true, minVersionForUpdate: minimum },
});

const profile = cloudProfile([], {
  kubernetes: {
    versions: [
      { version: '1.32.0' },
      { version: '1.33.2' },
      { version: '1.34.0', ...expired },
      { version: '1.36.1' },
    ],
  },
  machineImages: [
    {
      name: 'gardenlinux',
      versions: [
        { version: '1.0.0', ...from('1.0.0') },
        { version: '2.0.0', ...from('1.0.0') },
        { version: '3.0.0', ...from('2.0.0'), ...expired },
        { version: '4.0.0' },
        { version: '5.0.0', ...from('4.0.0') },
      ],
    },
    { name: 'suse', versions: [{ version: '15.0.0', ...from('14.0.0') }] },
  ],
});

/** A new Shoot needs a region and a provider's type. */
const withPlace = (draft: unknown): unknown =>
  withValueAt(withValueAt(draft, ['spec', 'region'], 'one'), ['spec', 'provider', 'type'], 'metal');
const draftOf = (part: ShootPart): unknown => withPlace(shoot(part));

const summarize = (choices: readonly VersionChoice[]) =>
  choices.map(({ version, reasons, path }) =>
    [version, ...new Set(reasons.map(({ code }) => code)), ...path].join(' '),
  );

describe('a form for a new Shoot', () => {
  it.each<[string, ShootPart]>([
    ['has all versions', { version: '1.33.2', pools: [inPlacePool(imageVersion('2.0.0'))] }],
    [
      'has no image yet',
      { version: '1.33.2', pools: [inPlacePool({ machine: { type: 'm5.large' } })] },
    ],
    ['has only the minor of Kubernetes', { version: '1.33', pools: [inPlacePool()] }],
    ['has no Kubernetes version yet', { version: '', pools: [inPlacePool()] }],
    [
      'was copied from a Shoot in deletion',
      { version: '1.33.2', pools: [inPlacePool()], deletionTimestamp: options.now },
    ],
  ])('offers lower versions and other images, but nothing expired, if its draft %s', (_, part) => {
    const choices = versionChoices(
      { operation: 'CREATE', shoot: draftOf(part), pool: 'a', cloudProfile: profile },
      options,
    );
    expect(choices.problem).toBeUndefined();
    expect(summarize(choices.controlPlane)).toEqual([
      '1.32.0',
      '1.33.2',
      '1.34.0 EXPIRED',
      '1.36.1',
    ]);
    expect(summarize(choices.images)).toEqual([
      '1.0.0',
      '2.0.0',
      '3.0.0 EXPIRED',
      '4.0.0 NOT_REACHABLE',
      '5.0.0',
      '15.0.0',
    ]);
  });

  it('offers nothing for an in-place pool while the feature gate is off', () => {
    const request = {
      operation: 'CREATE',
      shoot: draftOf({ pools: [inPlacePool()] }),
      cloudProfile: profile,
    } as const;
    const { controlPlane } = versionChoices(request, { now: options.now });
    expect(controlPlane.map(({ reasons }) => reasons[0]?.rule)).toEqual(
      Array(4).fill('V-SHOOT-02'),
    );
  });
});

describe('a request without a pool', () => {
  it.each<['CREATE' | 'UPDATE', string, ShootPart, string[]]>([
    ['CREATE', 'no workers', { pools: [] }, ['1.32.0', '1.33.2', '1.34.0 EXPIRED', '1.36.1']],
    ['CREATE', 'workers', { pools: [pool()] }, ['1.32.0', '1.33.2', '1.34.0 EXPIRED', '1.36.1']],
    [
      'UPDATE',
      'no workers',
      { pools: [] },
      ['1.32.0 DOWNGRADE', '1.33.2', '1.34.0', '1.36.1 SKIPS_MINOR'],
    ],
    [
      'UPDATE',
      'workers',
      { pools: [pool()] },
      ['1.32.0 DOWNGRADE', '1.33.2', '1.34.0', '1.36.1 SKIPS_MINOR'],
    ],
  ])(
    'gets only the choices of the control plane, on %s of a Shoot with %s',
    (operation, _, part, expected) => {
      const request = {
        operation,
        shoot: draftOf({ version: '1.33.2', ...part }),
        cloudProfile: profile,
      };
      const { controlPlane, ...others } = versionChoices(request, options);
      expect(summarize(controlPlane)).toEqual(expected);
      expect(others).toEqual({ images: [], kubernetes: [], problem: undefined });
    },
  );
});

const inPool = (draft: unknown, path: readonly string[], value: unknown): unknown =>
  mapPools(draft, (worker) => (worker['name'] === 'a' ? withValueAt(worker, path, value) : worker));

const withVersion = (draft: unknown, version: unknown): unknown =>
  withValueAt(draft, ['spec', 'kubernetes', 'version'], version);

/** What a form may leave for the server to fill in. */
const omissions: readonly ((draft: unknown) => unknown)[] = [
  (draft) => draft,
  (draft) => inPool(draft, ['machine', 'image'], undefined),
  (draft) => inPool(draft, ['machine', 'image'], { name: 'unknown' }),
  (draft) => inPool(draft, ['machine', 'architecture'], undefined),
  (draft) => withVersion(draft, undefined),
  (draft) => withVersion(draft, '1.33'),
  (draft) => withValueAt(draft, ['spec', 'cloudProfileName'], 'metal'),
];

describe('the choices for a new Shoot', () => {
  it('have the errors of judgeShoot for its creation as their reasons', () => {
    let allowedChoices = 0;
    const property = fc.property(storedCases, fc.constantFrom(...omissions), (given, omit) => {
      const draft = omit(withPlace(given.shoot));
      const caseOptions = { ...given.options, featureGates: options.featureGates };
      const choices = versionChoices(
        { operation: 'CREATE', shoot: draft, pool: 'a', cloudProfile: given.cloudProfile },
        caseOptions,
      );
      const expectVerdict = (
        { version, allowed, reasons, path }: VersionChoice,
        chosen: unknown,
      ) => {
        const verdict = judgeShoot(
          { shoot: chosen, cloudProfile: given.cloudProfile },
          { ...caseOptions, unknownFields: 'ignore' },
        );
        const errors = reasons.map(({ code: _code, ...error }) => error);
        expect({ version, allowed, errors, path }).toEqual({
          version,
          allowed: verdict.allowed,
          errors: verdict.errors,
          path: [],
        });
        allowedChoices += Number(allowed);
      };

      expect(
        Math.min(choices.images.length, choices.kubernetes.length, choices.controlPlane.length),
      ).toBeGreaterThan(5);
      for (const choice of choices.images) {
        expectVerdict(
          choice,
          inPool(draft, ['machine', 'image'], { name: choice.name, version: choice.version }),
        );
      }
      for (const choice of choices.kubernetes) {
        expectVerdict(
          choice,
          choice.current ? draft : inPool(draft, ['kubernetes', 'version'], choice.version),
        );
      }
      for (const choice of choices.controlPlane) {
        expectVerdict(choice, withVersion(draft, choice.version));
      }
    });
    fc.assert(property, { numRuns: 300, seed: 1 });
    expect(allowedChoices).toBeGreaterThan(200);
  });
});
