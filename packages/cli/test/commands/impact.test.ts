import { describe, expect, it } from '@jest/globals';
import { withFixtures } from '../fixtures.js';
import { lines } from '../run-command.js';
import { onImage, shoot, withFiles } from '../shoots.js';

const impact = (changed: string, ...words: readonly string[]) =>
  withFixtures([
    'impact',
    '--old',
    'shoot.yaml',
    '--new',
    changed,
    '--cloudprofile',
    'cloudprofile.yaml',
    ...words,
  ]);

const unchecked = [
  '',
  'Not checked:',
  '  What really runs: maintenance may have moved a Shoot on from its manifest. Pass the stored Shoots with --shoots.',
  "  Most of a Shoot's providerConfig, and what only Gardener checks, such as networking, DNS and quotas.",
];

describe('impact', () => {
  it('tells what a change does to each pool', async () => {
    expect(await impact('shoot-next.yaml')).toEqual({
      code: 0,
      stdout: lines(
        'NAME   EFFECT                                                 DRAINS   ALLOWED',
        'auto   The nodes are updated in place.                        true     true',
        'hand   The nodes are updated in place when you select them.   true     true',
        '',
        'What changes:',
        '  pools auto, hand: the Kubernetes minor version changes',
        '  pools auto, hand: the machine image version changes',
        ...unchecked,
      ),
      stderr: '',
    });
  });

  it('tells from what to what in the wide table', async () => {
    expect((await impact('shoot-next.yaml', '-o', 'wide')).stdout).toContain(
      'minor version changes (1.31 to 1.32)\n  pools auto, hand: the machine image version changes (1443.8.0 to 1592.2.0)\n',
    );
  });

  it('is nothing where nothing changes', async () => {
    expect(await impact('shoot.yaml')).toMatchObject({
      code: 0,
      stdout: lines(
        'NAME   EFFECT                     DRAINS   ALLOWED',
        'auto   No update is rolled out.   false    true',
        'hand   No update is rolled out.   false    true',
        ...unchecked,
      ),
    });
  });

  it('lists what forbids the change, and fails', async () => {
    const { code, stdout } = await impact('shoot-skipping.yaml');
    expect(code).toBe(1);
    expect(stdout).toMatch(/auto +The nodes are updated in place\. +true +false/);
    expect(stdout).toMatch(/^The change is not allowed:$/m);
    expect(stdout).toMatch(/^  spec\.provider\.workers\[0\]\.machine\.type: .* \(V-SHOOT-06\)$/m);
  });

  it('needs both sides', async () => {
    expect((await withFixtures(['impact', '--old', 'shoot.yaml'])).stderr).toBe(
      lines(
        'error: --new FILE is missing (USAGE)',
        '  where: kubectl inplace impact',
        '  help: see kubectl inplace impact --help',
      ),
    );
  });
});

describe('impact on several Shoots clears only the unchanged one', () => {
  const other = { ...shoot(), metadata: { ...shoot().metadata, name: 'other' } };
  const kubeReserved = { cpu: '80m', memory: '1Gi', pid: '20k' };

  it.each([
    [{ labels: { team: 'shop' } }, /Other changes:\n.*\.labels: is applied/s],
    [
      { taints: [{ key: 'a', effect: 'NoExecute' }] },
      /Warning:\n.*\.taints: .*A taint evicts pods in: garden-dev\/shop/s,
    ],
    [
      { kubeletDataVolumeName: 'data' },
      /kubeletDataVolumeName: effect not known.*not known in: garden-dev\/shop/s,
    ],
    [
      { updateStrategy: 'ManualInPlaceUpdate', volume: { size: '70Gi' } },
      /volume.size: is applied to new machines only/,
    ],
    [
      { ...onImage('11.5.0'), maxSurge: 1 },
      /maxSurge: the update replaces up to 1 .*deleted in: garden-dev\/shop/s,
    ],
    [
      { kubernetes: { kubelet: { maxPods: 99 } } },
      /Warning:\n.*kubeReserved: .*never finishes in: garden-dev\/shop/s,
    ],
    [
      { kubernetes: { kubelet: { kubeReserved, maxPods: 99, registryBurst: 9 } } },
      /changes:\n {2}pool a: a kubelet setting changes at once\n\n.*maxPods.*registryBurst/s,
    ],
  ])('%j', async (pool, text) => {
    const { stdout } = await withFiles('impact', '--old', [shoot(), other], '--new', [
      shoot({}, pool),
      other,
    ]);
    expect(stdout).toMatch(text);
    expect(stdout).toContain('No effect on the nodes of: garden-dev/other\n');
  });
});
