import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { paths } from '../../src/paths.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  secretName,
  settledNode,
  textFile,
} from '../fixture.js';
import { agentKubeconfig, binary, installed, name, unitFile } from './installed-agent.js';
import { apply, bootWithFreshEtc, newNode, resultOf, settle, textOf } from './shoot-node.js';

const settingsFile = '/var/lib/gardener-node-agent/config-v1.yaml';
const gardener = {
  units: [{ name, content: `ExecStart=${binary}` }],
  files: [textFile(binary, 'theirs')],
};

describe("gardener-node-agent's unit and binary", () => {
  it.each([name, 'other.service'])(
    'are never written, started or removed by an agent that runs as %s',
    async (ownUnit) => {
      const memory = newNode(config(gardener), { files: installed });
      await settle(memory, { ownUnit });
      expect(textOf(memory, unitFile)).toBe('ours');
      await bootWithFreshEtc(memory, '1.0.0');
      expect(await settle(memory, { ownUnit })).toEqual(['kubelet.service']);
      memory.reboot('once more');
      expect(await settle(memory, { ownUnit })).toEqual([]);
      await apply(memory, config(), { ownUnit });
      expect(textOf(memory, binary)).toBe('ours');
      expect(memory.jobs.filter((job) => job.endsWith(name))).toEqual([]);
    },
  );

  it('stay unmanaged when the settings name others', async () => {
    const memory = newNode(config(gardener));
    expect(
      await settle(memory, {
        unmanagedUnits: ['kubelet.service'],
        unmanagedFiles: ['/opt/bin/kubelet'],
      }),
    ).toEqual([]);
    expect([unitFile, binary, '/opt/bin/kubelet'].map((path) => memory.files.has(path))).toEqual([
      false,
      false,
      false,
    ]);
  });

  it.each([name, 'other.service'])(
    'do not keep a config from deploying this agent as %s',
    async (ownUnit) => {
      const content = 'ExecStart=/opt/bin/gardener-inplace-node-agent';
      const memory = newNode(config({ units: [{ name: ownUnit, content }] }));
      expect(await settle(memory, { ownUnit })).toEqual(['kubelet.service']);
      expect(textOf(memory, `${paths.units}/${ownUnit}`)).toBe(content);
    },
  );
});

describe('a node of a Shoot', () => {
  it('gets its role and Kubernetes version in a pool that is rolled', async () => {
    const files = [
      textFile(
        settingsFile,
        'controllers:\n  operatingSystemConfig:\n    kubernetesVersion: 1.35.5\n',
      ),
    ];
    const memory = newNode({
      metadata: { name: secretName },
      spec: { units: gardener.units, files },
    });
    await settle(memory);
    expect(labelsOf(memory)).toMatchObject({
      [marks.kubernetesVersion]: '1.35.5',
      'node-role.kubernetes.io/worker': '',
    });
  });

  it('gets the files for its host name in lower case, with their setuid bits', async () => {
    const memory = await settledNode(
      config({ files: [{ ...textFile('/etc/x', 'x', 0o4755), hostName: 'node-1' }] }),
      {
        hostName: 'NODE-1',
      },
    );
    expect(memory.files.get('/etc/x')).toEqual({ content: 'x', mode: 0o4755 });
  });

  it.each([osRelease('1.0.0'), undefined])(
    'updates its kubelet if the config names no OS version (os-release %j)',
    async (text) => {
      const memory = await settledNode(config({ os: '' }), { osRelease: text });
      expect(annotationsOf(memory)[marks.heldBack]).toBeUndefined();
      expect(await apply(memory, config({ os: '', kubelet: '1.32.0' }))).toEqual([]);
      makeReady(memory);
      expect(await settle(memory)).toEqual(['kubelet.service']);
      expect([resultOf(memory), memory.commands]).toEqual(['successful', []]);
    },
  );

  it.each([
    ['static', false],
    ['none', true],
  ])(
    'with CPU manager policy %s keeps its CPU state when reservations change: %s',
    async (policy, isKept) => {
      const memory = await settledNode(config({ policy }), {
        files: { [paths.cpuManagerState]: '{}' },
      });
      makeReady(memory);
      await apply(memory, config({ policy, reserved: '2Gi' }));
      expect([resultOf(memory), memory.files.has(paths.cpuManagerState)]).toEqual([
        'successful',
        isKept,
      ]);
    },
  );

  it('bootstraps its kubelet with a token that arrives in the first config', async () => {
    const memory = newNode(config({ files: [textFile(paths.bootstrapToken, 'token')] }), {
      files: agentKubeconfig,
    });
    await settle(memory);
    expect(memory.files.has(paths.kubeletClientCertificate)).toBe(true);
  });

  it('fetches a token again when the config stops shipping its file', async () => {
    const memory = await settledNode(config({ files: [textFile('/var/lib/token', 'old')] }));
    const before = memory.tokenSyncs();
    await apply(memory, config({ files: [textFile(settingsFile, 'path: /var/lib/token')] }));
    expect(memory.tokenSyncs()).toBe(before + 1);
  });
});
