import { describe, expect, it } from '@jest/globals';
import { judgeShoot } from '../../../src/index.js';
import { inPlacePool, manualPool, pool, shoot, type PoolPart } from '../../builders.js';

const sized = { minimum: 3, maximum: 3 };
const on = (type: string, workers: readonly unknown[], infrastructureConfig?: object) =>
  shoot({ spec: { provider: { type, workers, infrastructureConfig } } });

const errorsOf = (old: unknown, changed: unknown, options: object = {}) =>
  judgeShoot(
    { old, shoot: changed },
    {
      now: '2026-03-01T00:00:00Z',
      allowMissingProfile: true,
      featureGates: { InPlaceNodeUpdates: true },
      ...options,
    },
  ).errors.map(({ rule, field }) => `${rule} ${field.replace('spec.provider.', '')}`);

const disk = (name: string, size = '100Gi') => ({ name, type: 'fast', size });
const config = ['V-PROV-01 workers[0].providerConfig'];
const disks = ['V-PROV-02 workers[0].dataVolumes'];
const zones = ['V-PROV-03 workers[0].zones'];

const changes: readonly (readonly [string, PoolPart, PoolPart, readonly string[]])[] = [
  [
    'another providerConfig',
    { providerConfig: { iops: 1 } },
    { providerConfig: { iops: 2 } },
    config,
  ],
  ['a first providerConfig', {}, { providerConfig: {} }, config],
  ['a removed providerConfig', { providerConfig: { iops: 1 } }, {}, config],
  [
    'an empty list in a providerConfig',
    { providerConfig: {} },
    { providerConfig: { disks: [] } },
    config,
  ],
  [
    'the same providerConfig in another order',
    { providerConfig: { a: 1, b: 2 } },
    { providerConfig: { b: 2, a: 1 } },
    [],
  ],
  [
    'a larger data volume',
    { dataVolumes: [disk('a')] },
    { dataVolumes: [disk('a', '200Gi')] },
    disks,
  ],
  ['a first data volume', {}, { dataVolumes: [disk('a')] }, disks],
  [
    'data volumes in another order',
    { dataVolumes: [disk('a'), disk('b')] },
    { dataVolumes: [disk('b'), disk('a')] },
    disks,
  ],
  ['an empty list of data volumes', {}, { dataVolumes: [] }, []],
  ['a removed zone', { zones: ['a', 'b'] }, { zones: ['a'] }, zones],
  ['zones in another order', { zones: ['a', 'b'] }, { zones: ['b', 'a'] }, zones],
  ['a zone in front', { zones: ['a'] }, { zones: ['b', 'a'] }, zones],
  ['a zone at the end', { zones: ['a'] }, { zones: ['a', 'b'] }, []],
];

const built = (build: typeof pool, part: PoolPart) =>
  build({ ...sized, volume: { size: '50Gi' }, ...part });

describe.each(['aws', 'azure', 'gcp', 'openstack'])('the extension for %s', (type) => {
  it.each(changes)('judges %s', (_, from, to, expected) => {
    const old = on(type, [built(inPlacePool, from)]);
    expect(errorsOf(old, on(type, [built(inPlacePool, to)]))).toEqual(expected);
    expect(errorsOf(old, on(type, [built(manualPool, to)]))).toEqual(expected);
    expect(
      errorsOf(old, on(type, [built(inPlacePool, to)]), {
        causes: 'first',
        unknownFields: 'ignore',
      }),
    ).toEqual(expected);
  });

  it.each(changes)('judges only zones of a rolling pool: %s', (_, from, to, expected) => {
    expect(errorsOf(on(type, [built(pool, from)]), on(type, [built(pool, to)]))).toEqual(
      expected === zones ? zones : [],
    );
  });

  it('compares a pool with the one of its name', () => {
    const a = built(inPlacePool, { zones: ['a'] });
    const b = built(inPlacePool, { name: 'b', zones: ['b'], dataVolumes: [disk('a')] });
    expect(errorsOf(on(type, [a]), on(type, [b, a]))).toEqual([]);
  });
});

it.each(changes)('leaves %s to other providers', (_, from, to) => {
  expect(
    errorsOf(on('metal', [built(inPlacePool, from)]), on('metal', [built(inPlacePool, to)])),
  ).toEqual([]);
});

describe('the infrastructure on Azure', () => {
  const kept = built(inPlacePool, {});
  const rolled = built(pool, { name: 'b' });
  const identity = { identity: { name: 'nodes' } };

  it.each([
    ['an identity', 'azure', [kept], [kept], identity, ['V-PROV-04 infrastructureConfig.identity']],
    [
      'a network zone',
      'azure',
      [kept],
      [kept],
      { networks: { zones: [{ name: 1 }] } },
      ['V-PROV-04 infrastructureConfig.networks.zones'],
    ],
    [
      'an identity while the in-place pool goes',
      'azure',
      [kept, rolled],
      [rolled],
      identity,
      ['V-PROV-04 infrastructureConfig.identity'],
    ],
    ['an identity while the in-place pool comes', 'azure', [rolled], [kept, rolled], identity, []],
    ['an empty list of zones', 'azure', [kept], [kept], { networks: { zones: [] } }, []],
    ['an identity elsewhere', 'aws', [kept], [kept], identity, []],
  ])('judges %s', (_, type, before, after, infrastructure, expected) => {
    expect(errorsOf(on(type, before, {}), on(type, after, infrastructure))).toEqual(expected);
  });
});
