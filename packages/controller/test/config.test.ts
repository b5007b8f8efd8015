import { defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { describe, expect, it } from '@jest/globals';
import { controllerConfigSchema, readControllerConfig } from '../src/index.js';
import { parseControllerConfig } from '../src/config.js';

describe('the configuration', () => {
  it('is read from YAML', async () => {
    expect(
      await parseControllerConfig(
        'namespace: shoot\npolicy:\n  maxUnavailable: 25%\n',
        'controller.yaml',
      ),
    ).toEqual({
      namespace: 'shoot',
      policy: { maxUnavailable: '25%' },
    });
  });

  it.each([
    ['no namespace', 'logLevel: info', 'namespace'],
    ['a namespace that is no DNS label', 'namespace: A_b', 'namespace'],
    ['a field of the policy that is none', 'policy: { maxSurge: 1 }', 'policy.maxSurge'],
    ['a policy that is none', 'policy: fast', 'policy'],
    ['a budget that is none', 'policy: { maxUnavailable: -1 }', 'policy.maxUnavailable'],
    ['a percentage that is none', 'policy: { failureBudget: "10" }', 'policy.failureBudget'],
    ['a vocabulary that is none', 'policy: { vocabulary: GEP }', 'policy.vocabulary'],
    [
      'a version that is none',
      'holdStrandedPods: { kubernetesVersion: new }',
      'holdStrandedPods.kubernetesVersion',
    ],
    [
      'holding pods for no version',
      'namespace: a\nholdStrandedPods: {}',
      'holdStrandedPods.kubernetesVersion',
    ],
    ['an unknown level', 'logLevel: loud', 'logLevel'],
  ])('refuses %s', async (_, text, path) => {
    await expect(parseControllerConfig(text, 'controller.yaml')).rejects.toThrow(
      `controller.yaml ${path}: `,
    );
  });

  it('is refused with all of its problems, including those of the policy', async () => {
    await expect(
      parseControllerConfig(
        'probePort: http\npolicy: { soak: 60, timeZone: Mars }',
        'controller.yaml',
      ),
    ).rejects.toMatchObject({
      code: 'CONFIG_INVALID',
      problems: [
        { path: 'probePort' },
        { path: 'namespace' },
        { path: 'policy.timeZone' },
        { path: 'policy.soak' },
      ],
    });
  });

  const spelled = {
    soak: '1 day',
    podHoldTimeout: 0,
    excludedDays: '2026-12-24',
    window: ['Sat 8:00-9:00', { days: 'Fri-Sat', start: '8:00:00', end: '9:00' }],
  };

  it('has its policy in the form of its type', async () => {
    const times = { start: '8:00', end: '9:00' };
    expect(
      (
        await parseControllerConfig(
          JSON.stringify({ namespace: 'shoot', policy: spelled }),
          'controller.yaml',
        )
      ).policy,
    ).toEqual({
      soak: '24h',
      podHoldTimeout: '0s',
      excludedDays: ['2026-12-24'],
      window: [
        { days: ['Sat'], ...times },
        { days: ['Fri', 'Sat'], ...times },
      ],
    });
  });

  it('has a schema with which editors accept the same spellings', () => {
    const problemsOf = (policy: object) =>
      defineConfig(controllerConfigSchema).problems({ namespace: 'shoot', policy });
    expect(
      [spelled, { window: 'Mon-Fri 22:00 - 04:00' }, { window: 'shoot' }].flatMap(problemsOf),
    ).toEqual([]);
    expect(problemsOf({ soak: 60, window: 'nightly' })).toHaveLength(2);
  });

  it('comes from a file', async () => {
    await expect(readControllerConfig('/nowhere/controller.yaml')).rejects.toMatchObject({
      code: 'CONFIG_UNREADABLE',
    });
  });
});
