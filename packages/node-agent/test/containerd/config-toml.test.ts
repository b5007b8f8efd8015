import { describe, expect, it } from '@jest/globals';
import { parse } from 'smol-toml';
import { patchConfigToml } from '../../src/containerd/config-toml.js';
import { checkConfig } from '../../src/plan/check-config.js';

const settings = { sandboxImage: 'pause:1', cgroupDriver: 'systemd' };
const cri = 'io.containerd.grpc.v1.cri';
const runtime = 'io.containerd.cri.v1.runtime';
const imports = ['/etc/containerd/conf.d/*.toml'];
const registry = { config_path: '/etc/containerd/certs.d' };
const containerd = { runtimes: { runc: { options: { SystemdCgroup: true } } } };
const single = { registry, containerd, sandbox_image: 'pause:1', cni: { bin_dir: '/opt/cni/bin' } };
const split = (cni: object) => ({
  'io.containerd.cri.v1.images': { registry, pinned_images: { sandbox: 'pause:1' } },
  [runtime]: { containerd, cni },
});

describe('config.toml', () => {
  it.each([
    ['', '1.6.20', { [cri]: single }],
    ['[plugins.cri]', '1.6.20', { [cri]: single, cri: single }],
    ['version = 2', '2.2.0', { [cri]: single }],
    ['version = 3', 'containerd github.com/containerd/containerd/v2 v2.1.4 abc', split({ bin_dir: '/opt/cni/bin' })],
    [`version = 3\n[plugins."${runtime}".cni]\nbin_dir = "/x"`, 'v2.2.0', split({ bin_dirs: ['/opt/cni/bin'] })],
    [`version = 3\n[plugins."${runtime}".cni]\nbin_dirs = []`, undefined, split({ bin_dirs: ['/opt/cni/bin'] })],
    ['version = 4', '3.0.0', split({ bin_dirs: ['/opt/cni/bin'] })],
  ])('%j of containerd %s gets the settings where that version reads them', (text, release, plugins) => {
    const patched = patchConfigToml(text, settings, release);
    expect(parse(patched)).toEqual({ ...parse(text), imports, plugins });
    expect(patchConfigToml(`# comment\n${patched}`, settings, release)).toBe(`# comment\n${patched}`);
  });

  it.each([
    [2, cri, 'mirrors."images.example"'],
    [2, cri, 'configs."images.example".tls'],
    [3, 'io.containerd.cri.v1.images', 'mirrors."images.example"'],
  ])('of version %i gets no config_path beside %s registry.%s, which containerd would refuse', (version, plugin, table) => {
    const text = `version = ${version}\n[plugins."${plugin}".registry.${table}]`;
    const withRegistry = { ...settings, registries: [{ upstream: 'images.example' }] };
    expect(patchConfigToml(text, settings)).not.toContain('config_path');
    expect(() => patchConfigToml(text, withRegistry)).toThrow('cannot be combined');
    const plugins = [{ op: 'remove', path: [plugin, 'registry', table.slice(0, table.indexOf('.'))] }] as const;
    expect(patchConfigToml(text, { ...withRegistry, plugins })).toContain('config_path');
  });

  it('keeps other values and their types', () => {
    const lines = ['ratio = 1.0', 'count = 1', 'large = 9223372036854775807'];
    const patched = patchConfigToml([...lines, 'imports = ["/x.toml"]'].join('\n'), { ...settings, cgroupDriver: 'cgroupfs' });
    expect(patched.split('\n')).toEqual(expect.arrayContaining([...lines, 'SystemdCgroup = false']));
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
    const text = patchConfigToml(`version = ${version}\n[plugins.merged]\nkept = 1\ndropped = 2\n[plugins.old.deep]`, {
      ...settings,
      plugins,
    });
    expect(parse(text)).toMatchObject({
      plugins: { [place]: { containerd: { runtimes: { runsc: { runtime_type: 'a"\n[b]' } } } }, empty: {} },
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

it.each([
  [{ registries: [{ upstream: 'example.com/path' }] }, 'registries[0].upstream must be a registry host'],
  [{ registries: [{ upstream: '..' }] }, 'registries[0].upstream must be a registry host'],
  [{ registries: [{ upstream: '_default', hosts: [{}] }] }, 'registries[0].hosts[0].url is missing'],
  [{ plugins: [{ path: [] }] }, 'plugins[0].path must be'],
  [{ plugins: [{ path: ['a'], op: 'replace' }] }, 'plugins[0].op must be add or remove'],
  [{ plugins: [{ path: ['a'], values: { list: [null] } }] }, 'plugins[0].values must be'],
])('the containerd section %j is invalid', (section, message) => {
  expect(checkConfig({ spec: { criConfig: { containerd: section } } })).toContain(`spec.criConfig.containerd.${message}`);
});
