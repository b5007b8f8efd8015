import { describe, expect, it } from '@jest/globals';
import { parse } from 'smol-toml';
import { patchConfigToml } from '../../src/containerd/config-toml.js';
import { checkConfig } from '../../src/plan/check-config.js';

const settings = { sandboxImage: 'pause:1', cgroupDriver: 'systemd' };
const cri = 'io.containerd.grpc.v1.cri';
const runtime = 'io.containerd.cri.v1.runtime';
const imports = ['/etc/containerd/conf.d/*.toml'];
const registry = { config_path: '/etc/containerd/certs.d' };
const runc = { runtime_type: 'io.containerd.runc.v2', options: { SystemdCgroup: true } };
const containerd = { runtimes: { runc } };
const single = { registry, containerd, sandbox_image: 'pause:1', cni: { bin_dir: '/opt/cni/bin' } };
const split = (cni: object) => ({
  'io.containerd.cri.v1.images': { registry, pinned_images: { sandbox: 'pause:1' } },
  [runtime]: { containerd, cni },
});

describe('config.toml', () => {
  it.each([
    ['', '1.6.20', { [cri]: single }],
    ['[plugins.cri]', '1.6.20', { [cri]: single }],
    ['version = 2', '2.2.0', { [cri]: single }],
    [
      'version = 3',
      'containerd github.com/containerd/containerd/v2 v2.1.4 abc',
      split({ bin_dir: '/opt/cni/bin' }),
    ],
    [
      `version = 3\n[plugins."${runtime}".cni]\nbin_dir = "/x"`,
      'v2.2.0',
      split({ bin_dirs: ['/opt/cni/bin'] }),
    ],
    [
      `version = 3\n[plugins."${runtime}".cni]\nbin_dirs = []`,
      undefined,
      split({ bin_dirs: ['/opt/cni/bin'] }),
    ],
    [
      `version = 3\n[plugins."${runtime}".cni]\nbin_dirs = ["/x"]`,
      'v2.1.0',
      split({ bin_dir: '/opt/cni/bin' }),
    ],
    ['version = 4', '3.0.0', split({ bin_dirs: ['/opt/cni/bin'] })],
  ])(
    '%j of containerd %s gets the settings where that version reads them',
    (text, release, plugins) => {
      const patched = patchConfigToml(text, settings, release);
      expect(parse(patched)).toEqual({ version: 2, ...parse(text), imports, plugins });
      expect(patchConfigToml(`# comment\n${patched}`, settings, release)).toBe(
        `# comment\n${patched}`,
      );
    },
  );

  it.each([
    [2, cri, 'mirrors."images.example"'],
    [2, cri, 'configs."images.example".tls'],
    [3, 'io.containerd.cri.v1.images', 'mirrors."images.example"'],
  ])(
    'of version %i gets no config_path beside %s registry.%s, which containerd would refuse',
    (version, plugin, table) => {
      const text = `version = ${version}\n[plugins."${plugin}".registry.${table}]`;
      const withRegistry = { ...settings, registries: [{ upstream: 'images.example' }] };
      expect(patchConfigToml(text, settings)).not.toContain('config_path');
      expect(() => patchConfigToml(text, withRegistry)).toThrow('cannot be combined');
      const plugins = [
        { op: 'remove', path: [plugin, 'registry', table.slice(0, table.indexOf('.'))] },
      ] as const;
      expect(patchConfigToml(text, { ...withRegistry, plugins })).toContain('config_path');
    },
  );

  it('keeps other values and their types', () => {
    const lines = ['ratio = 1.0', 'count = 1', 'large = 9223372036854775807'];
    const patched = patchConfigToml([...lines, 'imports = ["/x.toml"]'].join('\n'), {
      ...settings,
      cgroupDriver: 'cgroupfs',
    });
    expect(patched.split('\n')).toEqual(
      expect.arrayContaining([...lines, 'SystemdCgroup = false']),
    );
    expect(parse(patched, { integersAsBigInt: true })['imports']).toEqual(['/x.toml', ...imports]);
  });

  it.each([
    [2, cri],
    [3, runtime],
  ])('of version %i has plugins added, merged and removed', (version, place) => {
    const plugins = [
      { path: [cri, 'containerd', 'runtimes', 'runsc'], values: { runtime_type: 'a"\n[b]' } },
      { path: ['merged'], values: { added: 3, dropped: null } },
      { path: ['empty'] },
      { op: 'remove', path: ['old'] },
    ];
    const text = patchConfigToml(
      `version = ${version}\n[plugins.merged]\nkept = 1\ndropped = 2\n[plugins.old.deep]`,
      {
        ...settings,
        plugins,
      },
    );
    expect(parse(text)).toMatchObject({
      plugins: {
        [place]: { containerd: { runtimes: { runsc: { runtime_type: 'a"\n[b]' } } } },
        empty: {},
      },
    });
    expect(text).toContain('[plugins.merged]\nkept = 1\nadded = 3\n');
    expect(text).not.toContain('old');
  });

  it.each([
    ['version = 5', /^version must be 1, 2, 3 or 4$/],
    ['version = "2"', /^version must be/],
    ['plugins = 1', /plugins is not a table$/],
    ['password = hunter2', /^invalid TOML in line 1, column \d+$/],
  ])('%j is refused', (text, message) => {
    expect(() => patchConfigToml(text, settings)).toThrow(message);
  });
});

describe('a file of version 1', () => {
  it.each(['1.6.20', '2.2.0', undefined])(
    'becomes version 2 under containerd %s, and keeps what was in effect',
    (release) => {
      const text = `version = 1
      required_plugins = ["overlayfs"]
      plugins.cri.enable_selinux = true
      plugins.opt.path = "/x"
      plugins."${cri}" = { enable_selinux = false, netns_mounts_under_state_dir = true }`;
      expect(
        parse(
          patchConfigToml(
            text,
            { ...settings, plugins: [{ path: ['cri'], values: { added: 1 } }] },
            release,
          ),
        ),
      ).toEqual({
        version: 2,
        imports,
        required_plugins: ['io.containerd.snapshotter.v1.overlayfs'],
        plugins: {
          [cri]: { ...single, enable_selinux: true, netns_mounts_under_state_dir: true, added: 1 },
          'io.containerd.internal.v1.opt': { path: '/x' },
        },
      });
    },
  );
});

it.each([
  ['', 'cri'],
  ['version = 2', 'cri'],
  ['version = 2', cri],
  ['version = 3', 'cri'],
  ['version = 3', runtime],
  ['version = 3', 'io.containerd.cri.v1.images'],
])('a file with %j that disables %s gets the CRI plugin back', (version, name) => {
  const other = 'io.containerd.snapshotter.v1.zfs';
  expect(
    parse(patchConfigToml(`${version}\ndisabled_plugins = ["${name}", "${other}"]`, settings))[
      'disabled_plugins'
    ],
  ).toEqual([other]);
});

describe('runtimes', () => {
  const table = (lines: string): string => `version = 2\n[plugins."${cri}".containerd]\n${lines}`;
  const entry = (name: string, values: object) => ({
    plugins: [{ path: [cri, 'containerd', 'runtimes', name], values }],
  });
  const typed = { runtime_type: runc.runtime_type };
  const runsc = { runtime_type: 'io.containerd.runsc.v1' };
  const wrapper = { ...typed, options: { BinaryName: 'w', SystemdCgroup: true } };
  const noDriver = { cgroupDriver: undefined };

  it.each([
    ['runc without a type', 'runtimes.runc.options.SystemdCgroup = true', noDriver, { runc }],
    ['runc with an empty type', 'runtimes.runc.runtime_type = ""', {}, { runc }],
    [
      'runc of another type',
      'runtimes.runc.runtime_type = "x"',
      {},
      { runc: { ...runc, runtime_type: 'x' } },
    ],
    [
      "runc from the pool's plugins",
      '',
      { ...noDriver, ...entry('runc', { a: 1 }) },
      { runc: { ...typed, a: 1 } },
    ],
    [
      'runc whose options the pool replaces',
      '',
      entry('runc', { options: { BinaryName: 'w' } }),
      { runc: wrapper },
    ],
    [
      'another runtime, which hides the built-in runc',
      '',
      { ...noDriver, ...entry('runsc', runsc) },
      { runsc, runc: typed },
    ],
    [
      'a wrapper of runc as the default',
      'default_runtime_name = "w"\nruntimes.w.options.BinaryName = "w"',
      {},
      { runc, w: wrapper },
    ],
    [
      'a default that is not runc',
      'default_runtime_name = "runsc"',
      entry('runsc', runsc),
      { runc, runsc },
    ],
    [
      'a cgroup driver that the pool sets by hand',
      '',
      entry('runc', { options: { SystemdCgroup: false } }),
      { runc: { ...typed, options: { SystemdCgroup: false } } },
    ],
  ])('work under containerd 1.x with %s', (_, lines, more, runtimes) => {
    const patched = patchConfigToml(table(lines), { ...settings, ...more }, '1.7.0');
    expect(parse(patched)).toHaveProperty(['plugins', cri, 'containerd', 'runtimes'], runtimes);
    expect(patchConfigToml(`# comment\n${patched}`, { ...settings, ...more }, '1.7.0')).toContain(
      '# comment',
    );
  });

  it.each([
    ['io.containerd.runc.v2', 'true', false],
    ['io.containerd.runtime.v1.linux', 'false', true],
  ])('of type %s get the systemd_cgroup that containerd 1.x accepts', (type, before, after) => {
    const text = `[plugins.cri]\nsystemd_cgroup = ${before}\ncontainerd.runtimes.runc.runtime_type = "${type}"`;
    expect(parse(patchConfigToml(text, settings, '1.6.20'))).toHaveProperty(
      ['plugins', cri, 'systemd_cgroup'],
      after,
    );
  });

  it.each([
    ['2.0.0', true],
    ['1.7.0', false],
    [undefined, false],
  ])('without a type are no reason for a rewrite under containerd %s: %s', (release, isKept) => {
    const text = patchConfigToml('version = 2', settings).replace(/^runtime_type.*$/m, '');
    expect(patchConfigToml(text, settings, release) === text).toBe(isKept);
  });

  it('that are not the default get the cgroup driver only along with another change', () => {
    const text = `${patchConfigToml('version = 2', settings)}[plugins."${cri}".containerd.runtimes.w]\nruntime_type = "${runc.runtime_type}"`;
    expect(patchConfigToml(text, settings)).toBe(text);
    expect(parse(patchConfigToml(text, { ...settings, sandboxImage: 'pause:2' }))).toHaveProperty(
      ['plugins', cri, 'containerd', 'runtimes', 'w'],
      runc,
    );
  });
});

it.each([
  [
    { registries: [{ upstream: 'example.com/path' }] },
    'registries[0].upstream must be a registry host',
  ],
  [{ registries: [{ upstream: '..' }] }, 'registries[0].upstream must be a registry host'],
  [
    { registries: [{ upstream: '_default', hosts: [{}] }] },
    'registries[0].hosts[0].url is missing',
  ],
  [{ plugins: [{ path: [] }] }, 'plugins[0].path must be'],
  [{ plugins: [{ path: ['a'], op: 'replace' }] }, 'plugins[0].op must be add or remove'],
  [{ plugins: [{ path: ['a'], values: { list: [null] } }] }, 'plugins[0].values must be'],
])('the containerd section %j is invalid', (section, message) => {
  expect(checkConfig({ spec: { criConfig: { containerd: section } } })).toContain(
    `spec.criConfig.containerd.${message}`,
  );
});
