// How a form tells a draft from a stored Shoot, and what it offers for the draft of an update.
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { mapPools, withValueAt } from '../../src/defaulting/edits.js';
import {
  fieldPath,
  forbidden,
  judgeShoot,
  versionChoices,
  type ShootRule,
  type VersionChoice,
} from '../../src/index.js';
import { cloudProfile, inPlacePool, shoot } from '../builders.js';

const options = { now: '2026-06-01T00:00:00Z', featureGates: { InPlaceNodeUpdates: true } };
const expired = { expirationDate: '2026-01-01T00:00:00Z' };
const from = (minimum: string) => ({
  inPlaceUpdates: { supported: true, minVersionForUpdate: minimum },
});

const profile = cloudProfile(
  [
    { version: '0.9.0', architectures: ['amd64', 'arm64'], ...from('0.9.0') },
    { version: '1.0.0', architectures: ['amd64', 'arm64'], ...from('0.9.0') },
    { version: '2.0.0', architectures: ['amd64'], ...from('1.0.0') },
    { version: '3.0.0', architectures: ['amd64', 'arm64'] },
    { version: '4.0.0', architectures: ['amd64', 'arm64'], ...from('2.0.0'), ...expired },
  ],
  {
    kubernetes: {
      versions: ['1.32.0', '1.33.2', '1.33.4', '1.34.1', '1.35.0'].map((version) => ({ version })),
    },
    machineTypes: [
      { name: 'm5.large', cpu: '2', memory: '8Gi', architecture: 'amd64' },
      { name: 'arm', cpu: '2', memory: '8Gi', architecture: 'arm64' },
    ],
  },
);

const allowedVersions = (choices: readonly VersionChoice[]): readonly string[] =>
  choices.filter(({ allowed }) => allowed).map(({ version }) => version);

describe('a Shoot without "old" and "operation"', () => {
  const manifest = shoot({ pools: [inPlacePool()] });
  const ask = (part: object) =>
    versionChoices({ shoot: { ...manifest, ...part }, pool: 'a', cloudProfile: profile }, options);

  it.each([
    ['a uid', { metadata: { uid: '1' } }],
    ['a resourceVersion', { metadata: { resourceVersion: '7' } }],
    ['a creationTimestamp', { metadata: { creationTimestamp: options.now } }],
    ['a status', { status: { observedGeneration: 1 } }],
  ])('is the stored one if it has %s', (_, part) => {
    expect(allowedVersions(ask(part).images)).toEqual(['1.0.0', '2.0.0']);
  });

  it.each([
    ['nothing from a server', { status: undefined }],
    ['the empty fields of a template', { metadata: { creationTimestamp: null }, status: {} }],
  ])('is a TypeError if it has %s', (_, part) => {
    expect(() => ask(part)).toThrow(TypeError);
    expect(() => ask(part)).toThrow('pass operation: "CREATE"');
  });

  it('does not stand in for an `old` that is still loading, even if it has a uid', () => {
    const request = {
      old: undefined,
      shoot: { ...shoot(), metadata: { uid: '1' } },
      cloudProfile: profile,
    };
    expect(versionChoices(request, options).problem?.code).toBe('SHOOT_UNREADABLE');
  });

  it('gives a problem while it loads', () => {
    const { problem } = versionChoices({ shoot: undefined, cloudProfile: profile }, options);
    expect(problem?.code).toBe('SHOOT_UNREADABLE');
  });
});

it.each(['CREATE', 'UPDATE'] as const)(
  'a custom rule sees who fills in the form, on %s',
  (operation) => {
    const onlyAdmins: ShootRule = {
      id: 'OURS-01',
      sentence: 'only the admin may write',
      check: ({ userInfo }) =>
        userInfo?.username === 'admin' ? [] : [forbidden(fieldPath('spec'))],
    };
    const refusingRules = (username: string) =>
      versionChoices(
        { operation, shoot: shoot(), cloudProfile: profile, userInfo: { username } },
        { ...options, rules: [onlyAdmins] },
      ).controlPlane.flatMap(({ reasons }) => reasons.map(({ rule }) => rule));

    expect(refusingRules('admin')).not.toContain('OURS-01');
    expect(refusingRules('guest')).toContain('OURS-01');
  },
);

const strategies = fc.constantFrom(
  undefined,
  'AutoRollingUpdate',
  'AutoInPlaceUpdate',
  'ManualInPlaceUpdate',
);
const limits = fc.constantFrom<object>(
  {},
  {},
  { maxSurge: 0 },
  { maxSurge: 1 },
  { maxSurge: 0, maxUnavailable: 1 },
);
const image = (version?: string) => ({ name: 'gardenlinux', ...(version && { version }) });

const poolWith = (
  name: string,
  machine: object,
  updateStrategy: string | undefined,
  rest: object,
) => ({
  name,
  minimum: 1,
  maximum: 2,
  machine: { type: 'm5.large', ...machine },
  ...(updateStrategy && { updateStrategy }),
  ...rest,
});

const addedPools = fc
  .tuple(
    fc.constantFrom('m5.large', 'arm'),
    fc.constantFrom(undefined, image(), image('1'), image('1.0.0'), image('7'), { name: 'none' }),
    strategies,
    limits,
  )
  .map(([type, chosen, strategy, rest]) =>
    poolWith('added', { type, ...(chosen && { image: chosen }) }, strategy, rest),
  );

const storedPools = fc
  .tuple(strategies, limits)
  .map(([strategy, rest]) => poolWith('main', { image: image('1.0.0') }, strategy, rest));

const statuses = fc.constantFrom(
  undefined,
  { lastOperation: { type: 'Reconcile', state: 'Succeeded' } },
  { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['main'] } } },
);

/** The draft may switch the strategy and limits of the stored pool, and may add a pool. */
const updates = fc.record({
  stored: storedPools,
  switched: fc.option(storedPools, { freq: 2 }),
  added: fc.option(addedPools, { freq: 4 }),
  status: statuses,
  hasServerDefaults: fc.boolean(),
  asksAboutAdded: fc.boolean(),
});

const shootWith = (...pools: readonly unknown[]): unknown =>
  withValueAt(
    shoot({ spec: { region: 'one', provider: { type: 'metal', workers: pools } } }),
    ['status'],
    undefined,
  );

it('a choice for a draft with an added pool or a switched strategy has the verdict of judgeShoot', () => {
  const counts = { allowed: 0, refused: 0, allowedForAddedPool: 0 };

  const property = fc.property(updates, (update) => {
    const { stored, switched, added, status } = update;
    const manifest = shootWith(stored);
    const created = judgeShoot({ shoot: manifest, cloudProfile: profile }, options);
    fc.pre(created.allowed);

    const old = withValueAt(
      update.hasServerDefaults ? created.shoot : manifest,
      ['status'],
      status,
    );
    const draft = shootWith(switched ?? stored, ...(added ? [added] : []));
    const pool = added && update.asksAboutAdded ? 'added' : 'main';
    const choices = versionChoices({ old, shoot: draft, pool, cloudProfile: profile }, options);
    expect(choices.problem).toBeUndefined();

    const inPool = (path: readonly string[], value: unknown): unknown =>
      mapPools(draft, (each) => (each['name'] === pool ? withValueAt(each, path, value) : each));
    const expectVerdict = (
      { version, current, allowed, reasons }: VersionChoice,
      chosen: unknown,
    ) => {
      const request = { old, shoot: current ? draft : chosen, cloudProfile: profile };
      const verdict = judgeShoot(request, options);
      const errors = reasons.map(({ code: _code, ...error }) => error);
      expect([version, allowed, errors]).toEqual([version, verdict.allowed, verdict.errors]);
      counts[allowed ? 'allowed' : 'refused'] += 1;
      if (allowed && pool === 'added') counts.allowedForAddedPool += 1;
    };

    for (const choice of choices.images) {
      expectVerdict(choice, inPool(['machine', 'image'], image(choice.version)));
    }
    for (const choice of choices.kubernetes) {
      expectVerdict(choice, inPool(['kubernetes', 'version'], choice.version));
    }
    for (const choice of choices.controlPlane) {
      expectVerdict(choice, withValueAt(draft, ['spec', 'kubernetes', 'version'], choice.version));
    }
  });

  fc.assert(property, { numRuns: 150, seed: 1 });
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(100);
});
