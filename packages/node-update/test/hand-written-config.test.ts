import { expect, it } from '@jest/globals';
import { parse } from 'smol-toml';
import { patchConfigToml } from '../src/containerd/config-toml.js';
import { hostsToml } from '../src/containerd/settings.js';
import { readConfig } from '../src/plan/read-config.js';

const read = (text: string) => readConfig(new TextEncoder().encode(text));

it.each(['0644', '0o644', '420'])(
  'permissions: %s means what it means in Kubernetes',
  async (mode) => {
    const config = await read(
      `spec: { files: [{ path: /a, permissions: ${mode}, content: { inline: { data: a } } }] }`,
    );
    expect(config).toMatchObject({ spec: { files: [{ permissions: 0o644 }] } });
  },
);

it('an empty key of a unit counts as absent', async () => {
  expect(await read('spec:\n  units:\n  - name: a.service\n    dropIns:\n    content:')).toEqual({
    spec: { units: [{ name: 'a.service' }] },
  });
});

it('a mirror that is listed twice is written once', () => {
  const host = { url: 'https://mirror.example' };
  expect(
    Object.keys(
      parse(hostsToml({ upstream: 'images.example', hosts: [host, host] }))['host'] ?? {},
    ),
  ).toEqual([host.url]);
});

it('removing an absent plugin setting creates no table', () => {
  expect(
    patchConfigToml('version = 2', {
      sandboxImage: '',
      plugins: [{ op: 'remove', path: ['gvisor', 'options'] }],
    }),
  ).not.toContain('gvisor');
});
