import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import {
  annotationsOf,
  checksumOf,
  makeReady,
  secretOf,
  settledNode,
  textFile,
} from '../fixture.js';
import {
  apply,
  bootWithFreshEtc,
  killSwitch,
  newNode,
  resultOf,
  settle,
  textOf,
  updateCommand,
  withContainerd,
  withPorts,
} from '../shoot/shoot-node.js';

const toml = '/etc/containerd/config.toml';
const dropIn = '/etc/systemd/system/containerd.service.d/30-env_config.conf';
const hosts = '/etc/containerd/certs.d/images.example/hosts.toml';
const mirror = {
  upstream: 'images.example',
  server: 'https://images.example',
  hosts: [{ url: 'https://mirror.example' }],
};

describe('containerd', () => {
  it('starts from its own defaults on a new node, with mirrors in place before the first pull', async () => {
    const effects: string[] = [];
    const memory = newNode(withContainerd({ registries: [mirror] }), {
      beforeEffect: (effect) => effects.push(effect),
    });
    const containerd = { defaultConfig: async () => 'version = 3', version: async () => 'v2.2.0' };
    const host = { ...memory.ports.host, searchPath: () => '/bin' };
    expect(await settle(withPorts(memory, { containerd, host }))).toEqual([
      'kubelet.service',
      'containerd.service',
    ]);
    expect(memory.files.get(toml)).toEqual({
      mode: 0o644,
      content: expect.stringContaining('sandbox = "pause:1"'),
    });
    expect(textOf(memory, dropIn)).toBe(
      '[Service]\nEnvironment="PATH=/var/bin/containerruntimes:/bin"\n',
    );
    expect(textOf(memory, hosts)).toContain(
      'server = "https://images.example"\n\n[host."https://mirror.example"]\n  capabilities = ["pull","resolve"]\n',
    );
    expect(effects.indexOf(`write ${hosts}`)).toBeLessThan(
      effects.indexOf('write /opt/bin/kubelet'),
    );
  });

  it.each([
    ['the sandbox image', withContainerd({ sandboxImage: 'pause:2' }), ['containerd.service']],
    ['a plugin', withContainerd({ plugins: [{ path: ['x'] }] }), ['containerd.service']],
    ['a mirror', withContainerd({ registries: [mirror] }), []],
    ['another file', withContainerd({}, { files: [textFile('/etc/x', 'x')] }), []],
  ])('is restarted only if a change of %s needs it', async (_, osc, restarts) => {
    const memory = await settledNode(withContainerd());
    expect(await apply(memory, osc)).toEqual(restarts);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(osc));
  });

  it('is restarted for a corrected config.toml, even if the agent dies and a newer config arrives', async () => {
    const { arm, beforeEffect } = killSwitch();
    const memory = await settledNode(withContainerd(), { beforeEffect });
    await memory.ports.files.write(toml, 'version = 2', 0o644);
    arm('write /etc/x');
    expect(await apply(memory, withContainerd({}, { files: [textFile('/etc/x', 'x')] }))).toEqual(
      [],
    );
    expect(await apply(memory, withContainerd())).toEqual(['containerd.service']);
  });

  it('is not restarted by the change that follows an order for the applied config', async () => {
    const memory = await settledNode(withContainerd());
    makeReady(memory);
    await settle(memory);
    expect(await apply(memory, withContainerd({ registries: [mirror] }))).toEqual([]);
  });

  it('treats an empty config.toml as missing', async () => {
    expect(textOf(await settledNode(withContainerd(), { files: { [toml]: '' } }), toml)).toContain(
      'version = 2',
    );
  });

  it('and the kubelet are restarted once by the agent that starts after an OS update', async () => {
    const command: typeof updateCommand = async (request, node) => {
      await updateCommand(request, node);
      throw new Error('killed by the reboot');
    };
    const memory = await settledNode(withContainerd(), { command });
    makeReady(memory);
    await apply(memory, withContainerd({}, { os: '2.0.0' }));
    expect(await settle(memory)).toEqual(['kubelet.service', 'containerd.service']);
    expect(resultOf(memory)).toBe('successful');
  });

  it('keeps a config.toml that cannot be read, and the config is not reported as applied', async () => {
    const memory = newNode(withContainerd(), { files: { [toml]: '[torn' } });
    await settle(memory);
    expect(textOf(memory, toml)).toBe('[torn');
    expect(memory.log.join()).toContain('invalid TOML');
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBeUndefined();
  });

  it.each(['an update', 'a boot by hand'])(
    'is configured again after %s reset /etc',
    async (cause) => {
      const memory = await settledNode(withContainerd({ registries: [mirror] }), {
        command: updateCommand,
      });
      const files = () => [toml, dropIn, hosts].map((path) => textOf(memory, path));
      const before = files();
      if (cause === 'an update') {
        memory.setSecret(secretOf(withContainerd({ registries: [mirror] }, { os: '2.0.0' })));
        makeReady(memory);
      } else {
        await bootWithFreshEtc(memory, '1.0.0');
      }
      expect(await settle(memory)).toContain('containerd.service');
      expect(files()).toEqual(before);
    },
  );
});

it.each([
  ['its registry is added', [], [mirror]],
  ['its registry is added with a probe', [], [{ ...mirror, readinessProbe: true }]],
  ['its registry is removed', [mirror], []],
])('an unmanaged hosts.toml stays as it is when %s', async (_, before, after) => {
  const memory = await settledNode(withContainerd({ registries: before }));
  await memory.ports.files.write(hosts, 'by hand', 0o600);
  const osc = withContainerd({ registries: after });
  await apply(memory, osc, { unmanagedFiles: [hosts] });
  expect([textOf(memory, hosts), annotationsOf(memory)[marks.appliedChecksum]]).toEqual([
    'by hand',
    checksumOf(osc),
  ]);
});

describe('a mirror with a readiness probe', () => {
  const registries = [
    {
      ...mirror,
      readinessProbe: true,
      hosts: [{ url: 'https://mirror.example', caCerts: ['ca.crt'] }],
    },
  ];
  const files = [textFile('/etc/containerd/certs.d/images.example/ca.crt', 'CA')];
  const down = { registries: { probe: async () => 'connection refused' } };

  it('is added once it answers, after the kubelet has started, and removed with its entry', async () => {
    const memory = newNode(withContainerd({ registries }, { files }));
    expect(await settle(withPorts(memory, down))).toContain('kubelet.service');
    expect(textOf(memory, hosts)).toBeUndefined();

    const probes: string[] = [];
    const probe = async (url: string, authorities: readonly Uint8Array[]) => {
      probes.push(`${url} ${Buffer.concat(authorities).toString()}`);
      return undefined;
    };
    const up = withPorts(memory, { registries: { probe } });
    await settle(up);
    await apply(up, withContainerd({ registries, sandboxImage: 'pause:2' }, { files }));
    expect(probes).toEqual(['https://mirror.example CA']);
    expect(textOf(memory, hosts)).toContain('ca = ["ca.crt"]');

    await apply(up, withContainerd());
    expect(textOf(memory, hosts)).toBeUndefined();
  });

  it('does not let a new node update its kubelet without an order', async () => {
    const memory = withPorts(newNode(withContainerd({ registries }, { files })), down);
    await settle(memory);
    expect(
      await apply(memory, withContainerd({ registries }, { files, kubelet: '1.40.0' })),
    ).toEqual([]);
  });

  it('keeps a later config from counting as applied', async () => {
    const memory = await settledNode(withContainerd());
    await apply(withPorts(memory, down), withContainerd({ registries }, { files }));
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(withContainerd()));
  });

  it('does not keep an order for the same config from being answered', async () => {
    const memory = await settledNode(withContainerd());
    await apply(withPorts(memory, down), withContainerd({ registries }, { files }));
    makeReady(memory);
    await settle(withPorts(memory, down), {}, 3);
    expect([resultOf(memory), textOf(memory, hosts)]).toEqual(['successful', undefined]);
    await settle(memory);
    expect(textOf(memory, hosts)).toContain('mirror.example');
  });

  it('does not hold up an update whose drain evicted it', async () => {
    const memory = await settledNode(withContainerd({ registries }, { files }), {
      command: updateCommand,
    });
    makeReady(memory);
    await apply(withPorts(memory, down), withContainerd({ registries }, { files, os: '2.0.0' }));
    expect([resultOf(memory), textOf(memory, hosts)]).toEqual(['successful', undefined]);
    expect(await settle(memory)).toEqual([]);
    expect(textOf(memory, hosts)).toContain('mirror.example');
  });
});
