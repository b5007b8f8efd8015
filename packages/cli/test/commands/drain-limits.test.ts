import { describe, expect, it } from '@jest/globals';
import { profile, shoot, withFiles } from '../shoots.js';

async function warningsFor(
  object: object,
  ...more: readonly (string | readonly object[])[]
): Promise<readonly string[]> {
  const { stderr } = await withFiles(
    'validate',
    '-f',
    [object],
    '--cloudprofile',
    [profile()],
    ...more,
  );
  return stderr.split('\n').filter((line) => line.includes('protected pods'));
}

const withSettings = (machineControllerManager: object, pool: object = {}) =>
  shoot({}, { machineControllerManager, ...pool });

describe('the warning of validate about protected pods', () => {
  it.each<[object, string]>([
    [{ machineDrainTimeout: '10m' }, 'after 10m, as set by machineDrainTimeout;'],
    [{ machineDrainTimeout: '2h' }, 'after 2h, as set by machineDrainTimeout;'],
    [
      { machineDrainTimeout: '72h' },
      'after 2h, because the default of maxEvictRetries runs out first; raise it to 12960 to wait 3d;',
    ],
    [
      { machineDrainTimeout: '72h', maxEvictRetries: null },
      'after 2h, because the default of maxEvictRetries runs out first;',
    ],
    [{ maxEvictRetries: 30 }, 'after 10m, as set by maxEvictRetries;'],
    [
      { maxEvictRetries: 900 },
      'after 2h, because the default of machineDrainTimeout runs out first; raise it to 5h0m0s to wait 5h;',
    ],
    [
      { machineDrainTimeout: '5h', maxEvictRetries: 900 },
      'after 5h, as set by machineDrainTimeout and maxEvictRetries;',
    ],
    [
      { machineDrainTimeout: '5h', maxEvictRetries: 9 },
      'after 3m, because maxEvictRetries runs out first; raise it to 900 to wait 5h;',
    ],
    [
      { machineDrainTimeout: '1h', maxEvictRetries: 900 },
      'after 1h, because machineDrainTimeout runs out first; raise it to 5h0m0s',
    ],
    [{ machineDrainTimeout: '50s' }, 'after 40s, as set by machineDrainTimeout;'],
    [{ machineDrainTimeout: '19s' }, 'at once, as set by machineDrainTimeout;'],
    [{ machineDrainTimeout: '0s' }, 'at once, as set by machineDrainTimeout;'],
    [{ maxEvictRetries: 0 }, 'at once, as set by maxEvictRetries;'],
    [
      { machineDrainTimeout: '5h', maxEvictRetries: 0 },
      'at once, because maxEvictRetries runs out first;',
    ],
  ])('names the limit that applies to %j, once', async (settings, text) => {
    expect(await warningsFor(withSettings(settings))).toEqual([
      expect.stringContaining(`pool a: a drain deletes protected pods ${text}`),
    ]);
  });

  it.each<[string, object]>([
    ['no limit', withSettings({ inPlaceUpdateTimeout: '1h' })],
    ['limits that are null', withSettings({ machineDrainTimeout: null, maxEvictRetries: null })],
    [
      'a rolling pool',
      withSettings({ machineDrainTimeout: '1h' }, { updateStrategy: 'AutoRollingUpdate' }),
    ],
  ])('is not given for %s', async (_, object) => {
    expect(await warningsFor(object)).toEqual([]);
  });

  it.each([
    { machineDrainTimeout: '10d' },
    { machineDrainTimeout: '-1h' },
    { maxEvictRetries: 'many' },
    { maxEvictRetries: -1 },
  ])('gives way to an error for %j', async (settings) => {
    const { code, stderr } = await withFiles('validate', '-f', [withSettings(settings)]);
    expect(code).toBe(1);
    expect(stderr).not.toContain('protected pods');
  });

  it.each([
    ['AutoInPlaceUpdate', 'to keep them, use a manual pool and kubectl inplace roll'],
    ['ManualInPlaceUpdate', 'to keep them, use kubectl inplace roll'],
  ])('has advice for %s', async (updateStrategy, advice) => {
    expect(await warningsFor(withSettings({ maxEvictRetries: 3 }, { updateStrategy }))).toEqual([
      expect.stringContaining(advice),
    ]);
  });

  it('counts a stored limit that kubectl apply keeps', async () => {
    const stored = withSettings({ maxEvictRetries: 900 });
    const annotations = {
      'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(shoot()),
    };
    const old = { ...stored, metadata: { ...stored.metadata, annotations } };
    expect(await warningsFor(withSettings({ machineDrainTimeout: '5h' }), '--old', [old])).toEqual([
      expect.stringContaining('after 5h'),
    ]);
  });

  it('uses the names of a MachineDeployment', async () => {
    const template = {
      spec: {
        class: { kind: 'MachineClass', name: 'a' },
        drainTimeout: '1h',
        maxEvictRetries: 900,
      },
    };
    const spec = { strategy: { type: 'InPlaceUpdate' }, template };
    const deployment = {
      apiVersion: 'machine.sapcloud.io/v1alpha1',
      kind: 'MachineDeployment',
      metadata: { name: 'a' },
      spec,
    };
    expect(await warningsFor(deployment)).toEqual([
      expect.stringContaining('after 1h, because drainTimeout runs out first'),
    ]);
  });
});
