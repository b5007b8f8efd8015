import { describe, expect, it } from '@jest/globals';
import { judgeShoot, notSupported, type Rule, type ShootUpdate } from '../src/index.js';
import { pool, shoot } from './builders.js';

const now = '2026-03-01T00:00:00Z';
const sized = { minimum: 1, maximum: 2 };
const at = (version: string) => shoot({ version, pools: [pool(sized)] });

const noPools: Rule<ShootUpdate> = {
  id: 'OURS-01',
  sentence: 'we have no pools',
  condition: '',
  source: '',
  check: ({ pairs }) =>
    pairs.map(({ pool: { path, name }, before }) =>
      notSupported(path, name, { isNew: before === undefined }),
    ),
};

const webhook = { causes: 'first', unknownFields: 'ignore', defaults: false } as const;

describe('custom rules in judgeShoot', () => {
  it.each([
    ['a new Shoot', undefined, {}, true],
    ['an update', at('1.33.1'), {}, false],
    [
      'an update in a webhook, although the stored Shoot breaks the rule too',
      at('1.33.1'),
      webhook,
      false,
    ],
  ])('refuse %s', (_, old, options, isNew) => {
    expect(
      judgeShoot({ old, shoot: at('1.33.2') }, { now, ...options, rules: [noPools] }),
    ).toMatchObject({
      allowed: false,
      refusedBy: 'rules',
      errors: [
        {
          rule: 'OURS-01',
          field: 'spec.provider.workers[0]',
          detail: 'we have no pools',
          params: { isNew },
        },
      ],
    });
  });

  it('run after the built-in ones, which a decisive rule does not stop', () => {
    const { errors } = judgeShoot(
      { old: at('1.33.2'), shoot: at('1.35.0') },
      { now, rules: [{ ...noPools, decisive: true }, noPools] },
    );
    expect(errors.map(({ rule }) => rule.split('-')[0])).toEqual(['V', 'OURS']);
  });

  it.each([false, true])('run when marked strict only if strict is on: %s', (strict) => {
    expect(
      judgeShoot({ shoot: at('1.33.2') }, { now, strict, rules: [{ ...noPools, strict: true }] })
        .allowed,
    ).toBe(!strict);
  });

  it.each([[noPools], [[noPools.check]], [[[noPools]]], [[undefined]], ['OURS-01']])(
    'must be a list of rules: %j',
    (rules) => {
      expect(() => judgeShoot({ shoot: null }, { now, rules } as never)).toThrow(
        /"rules" must be a list of rules/,
      );
    },
  );

  it('are not dropped when they are passed in the request', () => {
    expect(() => judgeShoot({ shoot: at('1.33.2'), rules: [noPools] } as never, { now })).toThrow(
      '"rules" is an option',
    );
  });

  it.each([async () => [], () => undefined])('must return a list: %#', (check) => {
    const rules = [{ ...noPools, check: check as never }];
    expect(() => judgeShoot({ shoot: at('1.33.2') }, { now, rules })).toThrow(
      'rule OURS-01 must return a list',
    );
  });
});

describe('the options of judgeShoot', () => {
  it.each([
    ['stict', 'strict'],
    ['rule', 'rules'],
    ['featureGate', 'featureGates'],
    ['unknownField', 'unknownFields'],
    ['vocabluary', 'vocabulary'],
    ['default', 'defaults'],
    ['cause', 'causes'],
  ])('refuse %s, a near miss of %s', (given, meant) => {
    expect(() => judgeShoot({ shoot: at('1.33.2') }, { now, [given]: true })).toThrow(
      new TypeError(`unknown option "${given}": did you mean "${meant}"?`),
    );
  });

  it.each([
    ['strict', 'true'],
    ['vocabulary', 'gpe'],
  ])('warn that %s is not %j', (name, value) => {
    const { warnings } = judgeShoot(
      { shoot: at('1.33.2'), cloudProfile: { spec: {} } },
      { now, [name]: value },
    );
    expect(warnings).toEqual([expect.stringContaining(`"${name}" is ignored`)]);
  });

  it.each(['customRules', 'providerData', 'new'])(
    'warn of %s, which is no near miss, and changes no verdict',
    (name) => {
      const request = { shoot: at('1.33.2'), cloudProfile: { spec: {} } };
      const warnings = [`the option "${name}" is unknown, and has no effect`];
      expect(judgeShoot(request, { now, [name]: 1 })).toEqual({
        ...judgeShoot(request, { now }),
        warnings,
      });
    },
  );

  it.each([
    [
      { InPlaceNodeUpdate: true },
      { spec: {} },
      ['unknown feature gate "InPlaceNodeUpdate": did you mean "InPlaceNodeUpdates"?'],
    ],
    [{ InPlaceNodeUpdates: true, ShootCredentialsBinding: true }, { spec: {} }, undefined],
    [
      { InPlaceNodeUpdates: 'true' },
      { spec: {} },
      [expect.stringContaining('"featureGates" is ignored')],
    ],
    [['InPlaceNodeUpdates'], { spec: {} }, [expect.stringContaining('"featureGates" is ignored')]],
    [{}, undefined, [expect.stringContaining('no CloudProfile was given')]],
  ])('warn for the gates %j and the profile %j', (featureGates, cloudProfile, warnings) => {
    expect(
      judgeShoot({ shoot: at('1.33.2'), cloudProfile }, { now, featureGates } as never).warnings,
    ).toEqual(warnings);
  });
});
