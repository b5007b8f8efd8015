import { expect, it } from '@jest/globals';
import {
  forbidden,
  judgeShoot,
  type JudgeShootOptions,
  type Rule,
  type ShootRule,
  type ShootUpdate,
} from '../src/index.js';

// It compiles only if the Shoot and its pools are typed.
const smallPools: ShootRule = {
  id: 'OURS-01',
  sentence: 'a new Shoot on 1.36 has small pools',
  check: ({ shoot, old }) =>
    shoot.spec.kubernetes.version.startsWith('1.36') && old.spec === undefined
      ? shoot.pools
          .filter(({ maximum = 0, worker }) => maximum > 20 && worker.maximum === maximum)
          .map(({ path }) => forbidden(path.child('maximum')))
      : [],
};

it.each([
  [20, []],
  [21, ['a new Shoot on 1.36 has small pools']],
])('a rule with only an id, a sentence and a check judges a maximum of %i', (maximum, details) => {
  const workers = [{ name: 'a', machine: { type: 'large' }, minimum: 1, maximum }];
  const shoot = {
    spec: { kubernetes: { version: '1.36.2' }, provider: { type: 'local', workers } },
  };
  const { errors } = judgeShoot({ shoot }, { now: new Date(), rules: [smallPools] });
  expect(errors.filter(({ rule }) => rule === 'OURS-01').map(({ detail }) => detail)).toEqual(
    details,
  );
});

it('options without a type argument still hold whole rules, and are accepted', () => {
  const whole: Rule<ShootUpdate> = {
    id: 'OURS-02',
    sentence: 'never',
    condition: 'Always.',
    source: 'us',
    check: () => [],
  };
  const options: JudgeShootOptions = { now: new Date(), rules: [whole] };
  const rules: readonly Rule<ShootUpdate>[] | undefined = options.rules;
  expect([rules?.[0]?.source, judgeShoot({ shoot: null }, options).allowed]).toEqual(['us', false]);
});
