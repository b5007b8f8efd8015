import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

type Gates = Readonly<Record<string, boolean>>;

interface Settings {
  readonly version?: string;
  readonly image?: string;
  readonly gates?: Gates;
  readonly ofPool?: Gates;
}

const shoot = (name: string, { version = '1.36.2', image = '1.0.0', gates, ofPool }: Settings) => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'Shoot',
  metadata: { name, namespace: 'garden-dev' },
  spec: {
    cloudProfile: { name: 'metal' },
    region: 'dc-west',
    kubernetes: { version, ...(gates && { kubelet: { featureGates: gates } }) },
    provider: {
      type: 'metal',
      workers: [
        {
          name: 'gpu',
          minimum: 1,
          maximum: 1,
          updateStrategy: 'AutoInPlaceUpdate',
          machine: { type: 'large', image: { name: 'gardenlinux', version: image } },
          ...(ofPool && { kubernetes: { kubelet: { featureGates: ofPool } } }),
        },
      ],
    },
  },
});

async function impact(
  before: Settings,
  after: Settings,
  words: readonly string[],
  names = ['demo'],
): Promise<string> {
  const text = (settings: Settings): string =>
    names.map((name) => JSON.stringify(shoot(name, settings))).join('\n---\n');
  const folder = await mkdtemp(join(tmpdir(), 'lost-features-'));
  try {
    await writeFile(join(folder, 'old.yaml'), text(before));
    return (
      await runCommand(['impact', '--old', join(folder, 'old.yaml'), '--new', '-', ...words], {
        stdin: text(after),
      })
    ).stdout;
  } finally {
    await rm(folder, { recursive: true });
  }
}

const restart = 'RestartAllContainersOnContainerExits';
const hostNetwork = 'UserNamespacesHostNetworkSupport';
const resize = 'InPlacePodVerticalScalingInitContainers';
const off = { [restart]: false };
const alpha = { version: '1.35.4', gates: { NodeDeclaredFeatures: true, [restart]: true } };

describe('impact names the declared features that a pool loses, and whether running pods end', () => {
  it.each<[string, Settings, Settings, Readonly<Record<string, boolean>>]>([
    ['a gate that is on by default is turned off', {}, { gates: off }, { [restart]: true }],
    ['the pool turns it off', { ofPool: {} }, { ofPool: off }, { [restart]: true }],
    [
      'a gate that is off by default is removed',
      alpha,
      { ...alpha, gates: { NodeDeclaredFeatures: true } },
      { [restart]: true },
    ],
    // These two also change the pool's hash, but not the reserved resources on the nodes. So the
    // agent does not wait for the drain.
    [
      "new settings of the pool replace the Shoot's",
      { gates: { [hostNetwork]: true } },
      { ofPool: {} },
      { [hostNetwork]: true },
    ],
    [
      'the pool loses its own settings',
      { gates: off, ofPool: {} },
      { gates: off },
      { [restart]: true },
    ],
    [
      'with a patch, which drains nothing',
      {},
      { version: '1.36.3', gates: off },
      { [restart]: true },
    ],
    ['with an update in place', {}, { image: '1.1.0', gates: off }, { [restart]: false }],
    ['with a new minor', alpha, { gates: off }, { [restart]: false }],
    [
      'only changes to pods need the feature',
      {},
      { gates: { [resize]: false } },
      { [resize]: false },
    ],
    [
      'nothing is declared any more',
      alpha,
      { ...alpha, gates: { [restart]: true } },
      { GuaranteedQoSPodCPUResize: false, [restart]: false },
    ],
    ['none: a gate that is on by default is removed', { gates: { [restart]: true } }, {}, {}],
    ['none: a gate is turned on', { gates: off }, {}, {}],
    ['none: the pool has its own settings', { ofPool: {} }, { gates: off, ofPool: {} }, {}],
    ['none: the new minor turns it on, and drops another feature', alpha, {}, {}],
    [
      'none: nothing was declared',
      { ...alpha, gates: { [restart]: true } },
      { ...alpha, gates: off },
      {},
    ],
  ])('%s', async (_, before, after, lost) => {
    const { lostFeatures = [] } = JSON.parse(await impact(before, after, ['-o', 'json'])).pools[0];
    expect(lostFeatures).toMatchObject(
      Object.entries(lost).map(([name, endsRunningPods]) => ({ name, endsRunningPods })),
    );
  });

  it('below the table, and in the summary of several Shoots', async () => {
    const text = await impact({}, { gates: off }, [], ['a', 'b']);
    expect(text).toContain(
      'a kubelet setting changes at once\n  pool gpu: declared features are lost',
    );
    expect(text).toContain(
      `pool gpu: ${restart}: the kubelets restart without a drain, and end the running pods that need it`,
    );
    expect(text).toContain('Declared features are lost in: garden-dev/a, garden-dev/b');
  });
});
