import { policySchema } from '@gardener-inplace/rollout/policy';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { flags, policyFlags } from '../../src/command-line/flags.js';
import { runCommand } from '../run-command.js';
import { type ShootCluster, startShootCluster, withoutStrategyNote } from './shoot-cluster.js';

describe('a key that has no effect for the conductor', () => {
  const options = { stdin: 'owner: me\ntaintAfterUpdate: false\n' };
  const warning =
    'owner has no effect: kubectl inplace roll cordons under the name of its Lease; remove it from the policy\n';

  let shoot: ShootCluster;
  beforeEach(async () => {
    shoot = await startShootCluster(['a']);
  });
  afterEach(() => shoot.stop());

  it('is a warning of roll, which goes on', async () => {
    const { code, stderr } = await shoot.run('roll gpu --yes --policy -', options);
    expect([code, withoutStrategyNote(stderr)]).toEqual([0, `warning: ${warning}`]);
  });

  it('is a warning of status', async () => {
    expect((await shoot.run('status --policy -', options)).stdout).toContain(
      `warning: pool gpu: ${warning}`,
    );
  });

  it('is a warning of simulate', async () => {
    expect((await shoot.run('simulate gpu --policy -', options)).stderr).toContain(
      `warning: pool gpu: ${warning}`,
    );
  });

  it('is one warning of manifests conductor', async () => {
    const command = 'manifests conductor --image inplace:1 -n tools --pools gpu,cpu --policy -';
    expect(await runCommand(command.split(' '), options)).toMatchObject({
      code: 0,
      stderr: `warning: ${warning}`,
    });
  });
});

// The help is printed without loading the state machine, so it has its own words.
it.each(policyFlags)('the help of --%s agrees with the schema of the policy', (flag) => {
  const key = flag.replace(/-\w/g, (match) =>
    match.slice(1).toUpperCase(),
  ) as keyof typeof policySchema.properties;
  const {
    description,
    deprecated,
    enum: values = [],
  }: { description: string; deprecated?: boolean; enum?: string[] } = policySchema.properties[key];
  const { about } = flags[flag];
  const [, before, after = before] = /(\S+) \(default\)|\(default: (\w+)/.exec(about) ?? [];
  expect(deprecated).toBeUndefined();
  expect(description.split('Default: ')[1]).toContain(after ?? '');
  expect(values.filter((value) => !about.includes(value))).toEqual([]);
});

it.each([
  [
    'roll gpu --yes',
    'drainDespiteImpossibleBudgets: true',
    0,
    /^warning: drainDespiteImpossibleBudgets lets a drain delete protected pods/,
  ],
  ['roll gpu --yes', 'drainTimeout: 2h', 0, /^$/],
  ['roll gpu --yes', 'drainPodSelector: none', 1, /GEP-0031.*POLICY_INVALID/],
  ['status', 'drainPodSelector: none', 1, /GEP-0031.*POLICY_INVALID/],
])('%s with the policy %s exits with %d', async (line, stdin, code, stderr) => {
  const shoot = await startShootCluster(['a']);
  const outcome = await shoot.run(`${line} --policy -`, { stdin });
  await shoot.stop();
  expect([outcome.code, withoutStrategyNote(outcome.stderr)]).toEqual([
    code,
    expect.stringMatching(stderr),
  ]);
});

it.each(['controller', 'conductor --pools gpu'])(
  'manifests %s warns of a policy that deletes pods',
  async (words) => {
    const { stderr } = await runCommand(
      `manifests ${words} --image inplace:1 -n tools --policy -`.split(' '),
      { stdin: 'drainDespiteImpossibleBudgets: true' },
    );
    expect(stderr).toMatch(
      /^warning: drainDespiteImpossibleBudgets lets a drain delete protected pods/,
    );
  },
);
