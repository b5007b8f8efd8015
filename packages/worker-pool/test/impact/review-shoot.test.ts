import { describe, expect, it } from '@jest/globals';
import { reviewShoot, type ReviewShootOptions } from '../../src/index.js';

const file = { now: new Date('2027-01-10T12:00:00Z') };
const webhook = { ...file, causes: 'first', unknownFields: 'ignore', defaults: false } as const;

const cloudProfile = {
  spec: {
    kubernetes: { versions: [{ version: '1.33.4' }, { version: '1.34.2' }] },
    machineImages: [{ name: 'os', versions: [{ version: '10.1.0' }] }],
  },
};

const shootWith = (kubernetes: object = {}, pool: object = {}) => ({
  spec: {
    kubernetes: { version: '1.33.4', ...kubernetes },
    provider: {
      workers: [
        {
          name: 'a',
          minimum: 1,
          maximum: 2,
          maxSurge: 1,
          machine: { type: 'large', image: { name: 'os', version: '10.1.0' } },
          ...pool,
        },
      ],
    },
  },
});

const review = (shoot: unknown, options: ReviewShootOptions = file) =>
  reviewShoot({ old: shootWith(), shoot, cloudProfile }, options);

describe('reviewShoot', () => {
  it.each([
    ['an allowed change', shootWith({ version: '1.34.2' }), undefined, undefined],
    ['an unknown field', shootWith({ newFeature: true }), 'structure', undefined],
    ['a value of the wrong type', shootWith({ version: 1.34 }), 'structure', 'structure'],
    [
      'a version that is not offered',
      shootWith({ version: '1.34.9' }),
      'cloudProfile',
      'cloudProfile',
    ],
    [
      'a patch that is left to the server',
      shootWith({ version: '1.34' }),
      undefined,
      'cloudProfile',
    ],
    [
      'a value of a newer Gardener',
      shootWith({ kubelet: { cpuManagerPolicy: 'dynamic' } }),
      'rules',
      undefined,
    ],
    ['an unknown strategy', shootWith({}, { updateStrategy: 'Later' }), 'structure', 'rules'],
    [
      'an unknown field of the status',
      { ...shootWith(), status: { newFeature: true } },
      undefined,
      undefined,
    ],
    ['a minimum without a maximum', shootWith({}, { maximum: undefined }), 'rules', undefined],
    [
      'a kubelet setting that was removed',
      shootWith({ kubelet: { systemReserved: { cpu: '1' } } }),
      'rules',
      undefined,
    ],
    [
      'a field that was removed',
      shootWith({ kubeAPIServer: { oidcConfig: {} } }),
      'rules',
      undefined,
    ],
    ['no object', null, 'structure', 'structure'],
  ])('judges %s in a file and in a webhook', (_, shoot, ofFile, ofWebhook) => {
    expect([review(shoot).refusedBy, review(shoot, webhook).refusedBy]).toEqual([
      ofFile,
      ofWebhook,
    ]);
  });

  it('reports the causes of every step, or of the first', () => {
    const fields = (options: ReviewShootOptions) =>
      review(shootWith({ version: '1.34.9' }, { maxSurge: -1 }), options).errors.map(
        ({ field }) => field,
      );
    expect(fields(file)).toEqual(['spec.provider.workers[0].maxSurge', 'spec.kubernetes.version']);
    expect(fields(webhook)).toEqual(['spec.provider.workers[0].maxSurge']);
  });

  it('lets a webhook pass a setting that an older Gardener stored, but not a new one', () => {
    const old = shootWith({}, { priority: -5 });
    const shoot = shootWith({ version: '1.34.2' }, { priority: -5 });
    expect([
      reviewShoot({ old, shoot }, { ...webhook, allowMissingProfile: true }).allowed,
      review(shoot, webhook).allowed,
    ]).toEqual([true, false]);
  });

  it.each([
    [{ maximum: 3 }, 'maximum'],
    [{ zones: ['a', 'b', 'c'] }, 'zones'],
    [{ zones: ['b', 'a'] }, 'zones'],
    [{ zones: ['a'] }, 'zones'],
    [{ zones: ['a', 'b', 'c'], maximum: 6 }, undefined],
  ])('says whether %j deletes machines of a pool with 4 in two zones', (change, field) => {
    const pool = { zones: ['a', 'b'], maximum: 4 };
    const { impact } = reviewShoot(
      { old: shootWith({}, pool), shoot: shootWith({}, { ...pool, ...change }) },
      file,
    );
    expect(impact().pools[0]?.shrinks).toEqual(field && [`spec.provider.workers[0].${field}`]);
  });

  it('leaves open what only a CloudProfile could tell', () => {
    const { allowed, unresolved, impact } = reviewShoot(
      { old: shootWith({}), shoot: shootWith({}, { name: 'new', machine: { type: 'large' } }) },
      { ...file, allowMissingProfile: true },
    );
    expect([allowed, impact().pools[0]?.fate]).toEqual([true, 'added']);
    expect(unresolved).toContain('spec.provider.workers[0].machine.image');
  });

  it.each([
    [{ providerConfig: { iops: 3000 } }, ['spec.provider.workers[0].providerConfig']],
    [{ dataVolumes: [{ name: 'data', size: '5Gi' }] }, ['spec.provider.workers[0].dataVolumes']],
    [{ volume: { size: '50Gi', encrypted: true } }, ['spec.provider.workers[0].volume.encrypted']],
    [{ labels: { team: 'shop' }, dataVolumes: [] }, undefined],
  ])('says whether the provider extension decides about %j', (pool, paths) => {
    expect(review(shootWith({}, pool)).impact().pools[0]?.providerDecides).toEqual(paths);
  });

  it.each([
    ['aws', ['V-PROV-01'], undefined],
    ['metal', [], ['spec.provider.workers[0].providerConfig']],
  ])('blocks an in-place pool or leaves it open, never both: %s', (type, rules, open) => {
    const on = (providerConfig: object, zones = ['a']) => {
      const { spec } = shootWith(
        {},
        { updateStrategy: 'AutoInPlaceUpdate', providerConfig, zones },
      );
      return { spec: { ...spec, provider: { ...spec.provider, type } } };
    };
    const [pool] = reviewShoot({ old: on({ iops: 1 }), shoot: on({ iops: 2 }) }, file).impact()
      .pools;
    expect([pool?.blockedBy.map(({ rule }) => rule), pool?.providerDecides]).toEqual([rules, open]);
    const [moved] = reviewShoot({ old: on({}), shoot: on({}, ['b']) }, file).impact().pools;
    expect(moved?.shrinks).toEqual(open && ['spec.provider.workers[0].zones']);
  });

  it.each([
    [{ shoot: shootWith() }, {}, /now is required/],
    [{ shoot: shootWith() }, { now: 'today' }, /now is not a time/],
    [{ new: shootWith() }, file, /"shoot" is required/],
  ])('throws for a mistake of the caller (%#)', (request, options, message) => {
    expect(() => reviewShoot(request as never, options as never)).toThrow(message);
  });
});
