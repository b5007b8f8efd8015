import { describe, expect, it } from '@jest/globals';
import {
  fieldPath,
  forbidden,
  judgeShoot,
  notSupported,
  type Rule,
  type ShootRule,
  validateMachineDeployment,
  type ShootUpdate,
} from '../src/index.js';
import { cloudProfile, pool, shoot } from './builders.js';

const now = '2026-03-01T00:00:00Z';
const sized = { minimum: 1, maximum: 2 };
const provider = { type: 'metal', workers: [pool(sized)] };
const at = (version: string) => shoot({ version, spec: { region: 'west', provider } });
const profile = cloudProfile([{ version: '1.0.0' }], {
  kubernetes: { versions: [{ version: '1.33.2' }, { version: '1.35.0' }] },
});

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
      judgeShoot(
        { old, shoot: at('1.33.2'), cloudProfile: profile },
        { now, ...options, rules: [noPools] },
      ),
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
      { old: at('1.33.2'), shoot: at('1.35.0'), cloudProfile: profile },
      { now, rules: [{ ...noPools, decisive: true }, noPools] },
    );
    expect(errors.map(({ rule }) => rule.split('-')[0])).toEqual(['V', 'OURS']);
  });

  it.each([false, true])('run when marked strict only if strict is on: %s', (strict) => {
    expect(
      judgeShoot(
        { shoot: at('1.33.2'), cloudProfile: profile },
        { now, strict, rules: [{ ...noPools, strict: true }] },
      ).allowed,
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

  it("hide no error of the profile's, even if only the first causes are wanted", () => {
    const { errors } = judgeShoot(
      { old: at('1.33.2'), shoot: at('1.33.99'), cloudProfile: profile },
      { now, ...webhook, rules: [noPools] },
    );
    expect(errors.map(({ rule }) => rule)).toEqual(['V-ADM-06', 'OURS-01']);
  });

  const maintenance = 'system:serviceaccount:kube-system:gardener-controller-manager';
  const byWriter: ShootRule = {
    id: 'OURS-02',
    sentence: '{user_name} may not write {braces}',
    check: ({ userInfo }) => [
      forbidden(fieldPath('spec'), undefined, { user_name: userInfo?.username }),
    ],
  };

  it.each([
    ['owner', {}, ['owner may not write {braces}']],
    [maintenance, {}, []],
    [maintenance, { appliesToMaintenance: true }, [`${maintenance} may not write {braces}`]],
  ])('judge a write of %s, with %j', (username, scope, details) => {
    const { errors } = judgeShoot(
      { old: at('1.33.2'), shoot: at('1.33.2'), userInfo: { username } },
      { now, rules: [{ ...byWriter, ...scope }] },
    );
    expect(errors.map(({ detail }) => detail)).toEqual(details);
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
    [{ customRules: [] }, 'unknown option "customRules"'],
    [{ old: {} }, 'unknown option "old"'],
    [{ strict: 'true' }, '"strict" must be true or false'],
    [{ vocabulary: 'gpe' }, '"vocabulary" must be "shipped" or "gep"'],
    [{ unknownFields: 'warn' }, '"unknownFields" must be "error" or "ignore"'],
    [{ featureGates: { InPlaceNodeUpdate: true } }, 'did you mean "InPlaceNodeUpdates"?'],
    [{ featureGates: { InPlaceNodeUpdates: 'true' } }, 'must be true or false'],
    [{ featureGates: Promise.resolve({}) }, '"featureGates" must look like'],
    [{ rules: [{ ...noPools, appliesToMaintainance: true }] }, '"appliesToMaintenance"?'],
    [{ featureGates: ['InPlaceNodeUpdates'] }, '"featureGates" must look like'],
  ])('refuse %j, as the other validators do', (mistake, message) => {
    const options = { now, ...mistake } as never;
    expect(() => judgeShoot({ shoot: at('1.33.2') }, options)).toThrow(message);
    expect(() => validateMachineDeployment({} as never, options)).toThrow(message);
  });

  it("accept Gardener's other gates", () => {
    const featureGates = { InPlaceNodeUpdates: true, ShootCredentialsBinding: true };
    const request = { shoot: at('1.33.2'), cloudProfile: profile };
    expect(judgeShoot(request, { now, featureGates }).errors).toEqual([]);
  });
});
