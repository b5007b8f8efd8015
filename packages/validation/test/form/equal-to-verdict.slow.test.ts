import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { mapPools, withValueAt } from '../../src/defaulting/edits.js';
import { dependentRules } from '../../src/rules/dependent-rules.js';
import {
  judgeShoot,
  versionChoices,
  type ShootUpdate,
  type VersionChoice,
  type VersionChoices,
} from '../../src/index.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from '../../src/rules/shoot-rules.js';
import { providerRules } from '../../src/rules/shoot/providers.js';
import { storedCases } from './stored-shoots.js';

type Case = typeof storedCases extends fc.Arbitrary<infer Value> ? Value : never;

const inPool = (shoot: unknown, path: readonly string[], value: unknown): unknown =>
  mapPools(shoot, (pool) => (pool['name'] === 'a' ? withValueAt(pool, path, value) : pool));

/**
 * A choice, the choices for the same field and image, and the edit that a form makes for one of
 * their versions.
 */
type Field = readonly [
  VersionChoice,
  readonly VersionChoice[],
  (shoot: unknown, version: string) => unknown,
];

const fieldsOf = ({ images, kubernetes, controlPlane }: VersionChoices): readonly Field[] => [
  ...images.map((choice): Field => [
    choice,
    images.filter(({ name }) => name === choice.name),
    (shoot, version) => inPool(shoot, ['machine', 'image'], { name: choice.name, version }),
  ]),
  ...kubernetes.map((choice): Field => [
    choice,
    kubernetes,
    (shoot, version) => inPool(shoot, ['kubernetes', 'version'], version),
  ]),
  ...controlPlane.map((choice): Field => [
    choice,
    controlPlane,
    (shoot, version) => withValueAt(shoot, ['spec', 'kubernetes', 'version'], version),
  ]),
];

const fieldsIn = ({ shoot, cloudProfile, options }: Case): readonly Field[] =>
  fieldsOf(versionChoices({ shoot, pool: 'a', cloudProfile }, options));

const verdict = ({ cloudProfile, options }: Case, old: unknown, shoot: unknown) =>
  judgeShoot({ old, shoot, cloudProfile }, { ...options, unknownFields: 'ignore' });

const canBeStop = ({ classification, current }: VersionChoice): boolean =>
  !current && !['preview', 'unavailable'].includes(classification);

/** From two Shoots: the stored one or the draft, where that is not the first. */
const drafts: readonly ((
  one: Case['shoot'],
  other: Case['shoot'],
) => { old?: unknown; shoot?: unknown })[] = [
  () => ({}),
  (one) => ({ old: inPool(one, ['name'], 'former') }),
  (one) => ({
    old: inPool(one, ['name'], 'former'),
    shoot: inPool(one, ['machine', 'image'], undefined),
  }),
  (one) => ({ shoot: inPool(one, ['machine', 'image', 'version'], '2.0') }),
  (one) => ({ shoot: inPool(one, ['machine', 'architecture'], 'arm64') }),
  (one) => ({ shoot: inPool(one, ['minimum'], 9) }),
  (one) => ({ shoot: inPool(one, ['kubernetes', 'version'], '1.33.9') }),
  (one) => ({ shoot: withValueAt(one, ['spec', 'kubernetes', 'version'], '1.34.1') }),
  (one, other) => ({ shoot: { ...one, spec: other.spec } }),
  (one) => ({ shoot: withValueAt(one, ['spec', 'kubernetes', 'version'], '1.34') }),
  (one) => ({ shoot: inPool(one, ['machine', 'image'], { name: 'unknown' }) }),
  (one) => {
    const named = withValueAt(one, ['spec', 'cloudProfileName'], 'metal');
    return { old: named, shoot: named };
  },
  (one) => {
    const path = ['metadata', 'annotations', 'gardener.cloud/operation'];
    return { shoot: withValueAt(one, path, 'reconcile;rotate-ca-start;rotate-credentials-start') };
  },
];

describe('the choices of a form', () => {
  it('have the errors of judgeShoot as their reasons', () => {
    const codes = new Set<string>();
    const property = fc.property(storedCases, (given) => {
      const fields = fieldsIn(given);
      expect(fields.length).toBeGreaterThan(15);
      const ours = fields.map(([{ version, allowed, reasons }]) => [
        version,
        allowed,
        reasons.map(({ code: _code, ...error }) => error),
      ]);
      const theirs = fields.map(([{ version, current }, , edit]) => {
        const { allowed, errors } = verdict(
          given,
          given.shoot,
          current ? given.shoot : edit(given.shoot, version),
        );
        return [version, allowed, errors];
      });
      if (JSON.stringify(ours) !== JSON.stringify(theirs)) expect(ours).toEqual(theirs);
      for (const [{ reasons }] of fields) for (const { code } of reasons) codes.add(code);
    });
    fc.assert(property, { numRuns: 500 });
    // The cases are varied enough to show every kind of reason.
    expect(codes.size).toBe(15);
  });

  it('have the errors of judgeShoot for a draft too, whatever else it changes', () => {
    let allowedChoices = 0;
    const property = fc.property(
      storedCases,
      storedCases,
      fc.constantFrom(...drafts),
      fc.boolean(),
      (one, other, drafted, InPlaceNodeUpdates) => {
        const given = { ...one, options: { ...one.options, featureGates: { InPlaceNodeUpdates } } };
        const { old = one.shoot, shoot = one.shoot } = drafted(one.shoot, other.shoot);
        const withoutStatus = withValueAt(shoot, ['status'], undefined);
        const fields = fieldsOf(
          versionChoices(
            { old, shoot: withoutStatus, pool: 'a', cloudProfile: given.cloudProfile },
            given.options,
          ),
        );
        expect(fields.length).toBeGreaterThan(15);
        for (const [{ version, current, reasons, path }, , edit] of fields) {
          const ours = reasons.map(({ code: _code, ...error }) => error);
          const { errors } = verdict(given, old, current ? shoot : edit(shoot, version));
          if (JSON.stringify(ours) !== JSON.stringify(errors)) {
            expect([version, ours]).toEqual([version, errors]);
          }
          const shoots = [old, ...path.map((step) => edit(shoot, step))];
          expect(
            path.flatMap((_, step) => verdict(given, shoots[step], shoots[step + 1]).errors),
          ).toEqual([]);
          allowedChoices += Number(errors.length === 0);
        }
      },
    );
    fc.assert(property, { numRuns: 400, seed: 1 });
    expect(allowedChoices).toBeGreaterThan(500);
  });

  it('refuse another name for the stored Shoot', () => {
    const request = { oldShoot: {}, shoot: {}, pool: 'a', cloudProfile: {} };
    expect(() => versionChoices(request, { now: new Date(0) })).toThrow('unknown key "oldShoot"');
  });

  it('show your own rules the same update as judgeShoot does', () => {
    const property = fc.property(storedCases, (given) => {
      const checkedUpdates: ShootUpdate[] = [];
      const check = (update: ShootUpdate) => {
        checkedUpdates.push(update);
        return [];
      };
      const rules = [
        {
          id: 'OURS-02',
          sentence: 'Anything goes.',
          condition: 'Never.',
          source: 'this test',
          check,
        },
      ];
      const withRule = { ...given, options: { ...given.options, rules } };
      const fields = fieldsIn(withRule);
      const updatesOfForm = checkedUpdates.splice(0);

      for (const [{ version, current }, , edit] of fields) {
        verdict(withRule, given.shoot, current ? given.shoot : edit(given.shoot, version));
      }
      const unseen = checkedUpdates.filter(
        (update) => !updatesOfForm.some((each) => isDeepStrictEqual(each, update)),
      );
      expect([checkedUpdates.length, unseen]).toEqual([fields.length, []]);
    });
    fc.assert(property, { numRuns: 50 });
  });

  it('have paths whose steps judgeShoot allows in turn', () => {
    const property = fc.property(storedCases, (given) => {
      for (const [{ version, allowed, path }, others, edit] of fieldsIn(given).filter(
        ([choice]) => choice.path.length > 0,
      )) {
        expect([allowed, path.length > 1, path.at(-1)]).toEqual([false, true, version]);
        expect(
          others.filter((other) => path.slice(0, -1).includes(other.version) && !canBeStop(other)),
        ).toEqual([]);
        const shoots = [given.shoot, ...path.map((step) => edit(given.shoot, step))];
        expect(
          path.flatMap((_, step) => verdict(given, shoots[step], shoots[step + 1]).errors),
        ).toEqual([]);
      }
    });
    fc.assert(property, { numRuns: 500 });
  });

  it('have a path wherever one update leads on from a version that can be reached', () => {
    const property = fc.property(storedCases, (given) => {
      for (const [{ version, allowed, current, path, reasons }, others, edit] of fieldsIn(given)) {
        // A rolled pool could reach an expired image by going further back first. Paths take no
        // such detour.
        if (
          allowed ||
          current ||
          path.length > 0 ||
          reasons.some(({ code }) => code === 'EXPIRED')
        ) {
          continue;
        }
        const stops = others.filter(
          (other) => canBeStop(other) && (other.allowed || other.path.length > 0),
        );
        const missed = stops.filter(
          (stop) =>
            verdict(given, edit(given.shoot, stop.version), edit(given.shoot, version)).allowed,
        );
        expect([version, missed]).toEqual([version, []]);
      }
    });
    fc.assert(property, { numRuns: 200 });
  });
});

/**
 * A new rule belongs in `dependentRules`, unless no version of the new Shoot changes what it finds.
 */
const independent = `
  SHAPE-01 V-ADM-09 V-ADM-11 V-ADM-13 V-ADM-14 V-ADM-15 V-ADM-17 V-PROV-01 V-PROV-02 V-PROV-03 V-PROV-04 V-SHOOT-01 V-SHOOT-02
  V-SHOOT-03 V-SHOOT-04 V-SHOOT-05 V-SHOOT-06 V-SHOOT-08 V-SHOOT-09 V-SHOOT-17 V-SHOOT-21 V-SHOOT-22 V-SHOOT-23 V-SHOOT-24 V-SHOOT-25
  V-SHOOT-26 V-SHOOT-27 V-SHOOT-28 V-SHOOT-29 V-SHOOT-30 V-SHOOT-31 V-SHOOT-33 V-SHOOT-36 V-SHOOT-37 V-SHOOT-38 V-SHOOT-39
  V-SHOOT-40 V-SHOOT-41 V-SHOOT-42 V-SHOOT-43 V-SHOOT-44 V-SHOOT-45 V-SHOOT-46 V-SHOOT-47 V-SHOOT-48 V-SHOOT-52 V-SHOOT-55
  V-SHOOT-56 V-SHOOT-57 V-SHOOT-58 V-SHOOT-59 V-SHOOT-60 V-SHOOT-61 V-SHOOT-62`;

describe('the rules of the choices', () => {
  it('run for each choice, unless they are known not to depend on it', () => {
    const ids = new Set(
      [...shootCreateRules, ...shootUpdateRules, providerRules, ...admissionRules]
        .flat()
        .map(({ id }) => id),
    );
    expect(
      new Set([...Object.values(dependentRules).flat(), ...independent.trim().split(/\s+/)]),
    ).toEqual(ids);
  });
});
