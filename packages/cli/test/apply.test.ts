import type { Shoot } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { applyManifest, shootAfterApply } from '../src/shoots/apply.js';

const key = 'kubectl.kubernetes.io/last-applied-configuration';

interface Part {
  readonly metadata?: { readonly annotations?: object; readonly [name: string]: unknown };
  readonly spec?: object;
}

function apply(last: Part, stored: Part, manifest: Part): Shoot | undefined {
  const annotations = { ...stored.metadata?.annotations, [key]: JSON.stringify(last) };
  return applyManifest(
    { ...stored, metadata: { ...stored.metadata, annotations } } as Shoot,
    manifest as Shoot,
  );
}

const pools = (...workers: readonly object[]) => ({ provider: { workers } });
const a = { name: 'a' };
const b = { name: 'b' };
const c = { name: 'c' };
const onNetwork = (infrastructureConfig: object, ...workers: readonly object[]) => ({
  provider: { infrastructureConfig, workers },
});
const small = { networks: { cidr: '10.0.0.0/24' } };
const large = { networks: { cidr: '10.0.0.0/16' } };

it.each<[title: string, last: object, stored: object, manifest: object, result: object]>([
  ['what Gardener assigned stays', {}, { seedName: 'north' }, {}, { seedName: 'north' }],
  [
    "what Gardener wrote beside the manifest's fields stays",
    { hibernation: { schedules: [] } },
    { hibernation: { schedules: [], enabled: true } },
    { hibernation: { schedules: [] } },
    { hibernation: { schedules: [], enabled: true } },
  ],
  [
    'a section that was taken out goes as a whole',
    { hibernation: { schedules: [] } },
    { hibernation: { enabled: true } },
    {},
    {},
  ],
  ['null removes what others wrote', {}, { purpose: 'testing' }, { purpose: null }, {}],
  [
    'an unchanged manifest undoes a version that maintenance raised',
    { kubernetes: { version: '1.33.4' } },
    { kubernetes: { version: '1.33.5' } },
    { kubernetes: { version: '1.33.4' } },
    { kubernetes: { version: '1.33.4' } },
  ],
  [
    'pools merge by name',
    pools(a, b),
    pools({ ...a, maxSurge: 1 }, b),
    pools(b, a),
    pools(b, { ...a, maxSurge: 1 }),
  ],
  ['a pool that was taken out goes', pools(a, b), pools(a, b), pools(a), pools(a)],
  [
    'a pool that others added keeps its place',
    pools(a, c),
    pools(a, b, c),
    pools(a, c),
    pools(a, b, c),
  ],
  [
    "a pool's setting that was taken out goes",
    pools({ ...a, maxSurge: 1 }),
    pools({ ...a, maxSurge: 1 }),
    pools(a),
    pools(a),
  ],
  [
    'a repeated pool is left for the server to refuse',
    pools(a),
    pools(a),
    pools(a, a),
    pools(a, a),
  ],
  [
    'tolerations merge by key',
    {},
    { tolerations: [{ key: 'x' }] },
    { tolerations: [] },
    { tolerations: [{ key: 'x' }] },
  ],
  [
    'other lists are replaced',
    {},
    { extensions: [{ type: 'dns' }] },
    { extensions: [] },
    { extensions: [] },
  ],
  [
    'a nested change of a provider config replaces the pools',
    onNetwork(small, a),
    onNetwork(small, a, b),
    onNetwork(large, a),
    onNetwork(large, a),
  ],
  [
    'a flat change of a provider config does not',
    onNetwork(small, a),
    onNetwork(small, a, b),
    onNetwork({ ...small, zoned: true }, a),
    onNetwork({ ...small, zoned: true }, a, b),
  ],
])('%s', (_title, last, stored, manifest, result) => {
  expect(apply({ spec: last }, { spec: stored }, { spec: manifest })?.spec).toEqual(result);
});

it("merges the metadata, and keeps the server's own", () => {
  const forced = { 'gardener.cloud/operation': 'force-in-place-update' };
  const last = { labels: { team: 'a', stage: 'dev' }, annotations: forced, finalizers: ['mine'] };
  const stored = {
    resourceVersion: '7',
    labels: { ...last.labels, seed: 'north' },
    annotations: { ...forced, 'gardener.cloud/created-by': 'ci' },
    finalizers: ['mine', 'gardener'],
  };
  const manifest = { resourceVersion: '1', labels: { team: 'b' }, finalizers: [] };
  expect(apply({ metadata: last }, { metadata: stored }, { metadata: manifest })?.metadata).toEqual(
    {
      resourceVersion: '7',
      labels: { team: 'b', seed: 'north' },
      annotations: {
        'gardener.cloud/created-by': 'ci',
        [key]: expect.stringContaining('"team":"b"'),
      },
      finalizers: ['gardener'],
    },
  );
});

it.each(['', '{', '[]'])('merges nothing if the last applied configuration is %j', (text) => {
  const spec = { kubernetes: { version: '1.35.4' }, provider: { type: 'metal' } };
  expect(
    applyManifest({ metadata: { annotations: { [key]: text } }, spec }, { spec }),
  ).toBeUndefined();
});

it("leaves a file's pools at their indexes, where errors point to", () => {
  const shootWith = (...workers: readonly object[]) => ({
    spec: {
      kubernetes: { version: '1.35.4' },
      provider: {
        type: 'metal',
        workers: workers.map((pool) => ({ ...pool, machine: { type: 'large' } })),
      },
    },
  });
  const manifest = shootWith(b, c);
  const stored = {
    ...shootWith(a, b, c),
    metadata: { annotations: { [key]: JSON.stringify(manifest) } },
  };
  expect(shootAfterApply(stored, manifest)).toMatchObject(shootWith(b, c, a));
});
