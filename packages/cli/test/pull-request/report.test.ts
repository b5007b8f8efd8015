import { describe, expect, it } from '@jest/globals';
import { offering, own, shootOn, usesOwn, version } from '../profile-impact/objects.js';
import { onImage, profile, shoot, withFiles } from '../shoots.js';
import { compare, type Files, jsonOf, named } from './branches.js';

const minor = { kubernetes: { version: '1.34.2' } };
const prod = named('prod');
const dev = named('dev');
const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'keys' } };

function profileWith(...versions: readonly object[]) {
  const { spec, ...rest } = profile();
  return { ...rest, spec: { ...spec, machineImages: [{ name: 'os', versions }] } };
}
const image = (version: string, minVersionForUpdate = '1.0.0') => ({
  version,
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});
const metal = profileWith(image('10.1.0'));

describe('the JSON for two folders', () => {
  it.each<[string, Files, Files, number, readonly string[], readonly string[]]>([
    ['one Shoot', { dev }, { dev }, 0, ['dev true'], []],
    ['one that remains', { dev, prod }, { dev }, 0, ['dev true'], ['garden-dev/prod']],
    ['none that remains', { prod }, {}, 0, [], ['garden-dev/prod']],
    ['an empty base', {}, { dev }, 0, ['dev true'], []],
    ['a base without Shoots', { secret }, { dev }, 0, ['dev true'], []],
    ['only a profile', { metal }, { metal }, 0, [], []],
    ['a moved file', { dev }, { other: dev }, 0, ['dev true'], []],
    ['a namespace left out', { dev }, { dev: named('dev', shoot(), null) }, 0, ['dev true'], []],
    [
      'another namespace',
      { dev },
      { dev: named('dev', shoot(), 'garden-b') },
      0,
      ['dev true'],
      ['garden-dev/dev'],
    ],
    [
      'two old Shoots that fit',
      { dev, other: named('dev', shoot(), 'garden-b') },
      { dev: named('dev', shoot(), null) },
      1,
      ['dev false'],
      [],
    ],
    ['two copies', { dev }, { dev, copy: named('dev', shoot(minor)) }, 1, ['dev false'], []],
    [
      'a wrong type',
      { dev, prod },
      { dev, prod: { ...prod, spec: 7 } },
      1,
      ['dev true', 'prod false'],
      [],
    ],
    [
      'a misspelt kind',
      { dev, prod },
      { dev, prod: { ...prod, kind: 'Shot' } },
      1,
      ['dev true', 'prod false'],
      [],
    ],
    [
      'bad YAML in the head',
      { dev, prod },
      { dev, prod: 'a: [' },
      1,
      ['dev true', 'prod false'],
      [],
    ],
    [
      'bad YAML in the base',
      { dev, prod: 'a: [' },
      { dev, prod },
      0,
      ['dev true', 'prod true'],
      [],
    ],
    [
      'a new file with bad YAML',
      { dev, prod },
      { dev, x: 'kind: Shoot\na: [' },
      1,
      ['dev true', ' false'],
      ['garden-dev/prod'],
    ],
  ])('has one shape with %s', async (_, base, head, exitCode, verdicts, removed) => {
    const { code, ...json } = await jsonOf(base, head);
    expect(Object.keys(json).join(' ')).toBe(
      'allowed shoots removed profiles warnings notes order split unchecked',
    );
    expect([code, json.allowed, json.removed]).toEqual([exitCode, exitCode === 0, removed]);

    const entries: readonly { shoot: string; allowed: boolean }[] = json.shoots;
    expect(entries.map((each) => `${each.shoot} ${each.allowed}`)).toEqual(verdicts);
    const list = expect.any(Array);
    const placed = {
      file: expect.stringMatching(/^(base|head)\/\w+\.yaml$/),
      line: expect.any(Number),
    };
    for (const entry of entries) {
      const errors = entry.allowed ? [] : [placed];
      expect(entry).toMatchObject({ pools: list, warnings: list, notes: list, errors });
    }
  });

  it.each([
    ['a refusal', shoot({ kubernetes: { version: '1.34.9' } }), [11]],
    ['every wrong type', shoot({ region: 7 }, { minimum: 'x' }), [9, 16]],
  ])('has the lines of %s', async (_, changed, expected) => {
    const { shoots } = await jsonOf({ shop: shoot() }, { shop: changed });
    expect(shoots[0].errors).toMatchObject(
      expected.map((line) => ({ file: 'head/shop.yaml', line, where: `head/shop.yaml:${line}` })),
    );
  });

  it.each([
    ['deletes managed machines', { credentialsBindingName: 'metal' }, true],
    ['leaves unmanaged machines alone', {}, false],
  ])('says that a removed pool %s', async (_, binding, deletes) => {
    const [worker] = shoot().spec.provider.workers;
    const controlPlane = { ...worker, name: 'main', minimum: 1, maximum: 1, controlPlane: {} };
    const withPools = (...workers: readonly unknown[]) => ({
      shop: shoot({ ...binding, provider: { type: 'metal', workers } }),
    });
    const { stdout } = await compare(withPools(controlPlane, worker), withPools(controlPlane));
    const statements = ['its machines are deleted', 'Machines may be deleted in'];
    expect(stdout).toMatch(/^a +The pool .*deleted/m);
    expect(statements.map((each) => stdout.includes(each))).toEqual([deletes, deletes]);
  });

  it('has the warnings and notes', async () => {
    const limited = shoot({}, { machineControllerManager: { machineDrainTimeout: '10m' } });
    expect(await jsonOf({ empty: '' }, { shop: limited })).toMatchObject({
      warnings: [expect.stringMatching(/^base\/empty.yaml: the file is empty/)],
      shoots: [
        {
          warnings: [expect.stringMatching(/^pool a: a drain deletes protected pods after 10m/)],
          notes: [expect.stringMatching(/^no old Shoot has this name/)],
        },
      ],
    });
  });

  it.each<[string, Files, Files, readonly string[], string]>([
    ['two empty folders', {}, {}, [], 'WRONG_KIND'],
    ['only other kinds', { secret }, { secret }, [], 'WRONG_KIND'],
    ['another namespace', { dev }, { dev }, ['-n', 'garden-b'], 'WRONG_KIND'],
    ['a mistyped base', {}, { dev }, ['--old', 'no-such-folder'], 'FILE_UNREADABLE'],
    ['a mistyped head', { dev }, {}, ['--new', 'no-such-folder'], 'FILE_UNREADABLE'],
  ])('is not printed for %s', async (_, base, head, words, problem) => {
    expect(await compare(base, head, '-o', 'json', ...words)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(problem),
    });
  });
});

describe('a profile in the folders', () => {
  const reachable = profileWith(image('10.1.0'), image('11.0.0'));
  const stranding = profileWith(image('10.1.0'), image('11.0.0', '10.5.0'));
  const without = profileWith(image('11.0.0'));
  const moved = named('dev', shoot({}, onImage('11.0.0')));
  const placed = [{ file: 'head/metal.yaml', line: expect.any(Number) }];

  it.each<[string, Files, Files, number, object]>([
    [
      'offers an image',
      { metal, dev },
      { metal: reachable, dev },
      0,
      { change: 'changed', pools: [{ reach: 'direct' }] },
    ],
    [
      'strands a pool',
      { metal, dev },
      { metal: stranding, dev },
      1,
      { allowed: true, pools: [{ worse: ['stranded'] }] },
    ],
    [
      'drops a version in use',
      { metal: reachable, dev },
      { metal: without, dev },
      1,
      { allowed: false, errors: placed },
    ],
    [
      'drops one that the Shoot leaves',
      { metal: reachable, dev },
      { metal: without, dev: moved },
      0,
      { allowed: true },
    ],
    ['is new', {}, { metal }, 0, { change: 'added', allowed: true }],
    [
      'is new and invalid',
      {},
      { metal: profileWith(image('10.1.0'), image('10.1.0')) },
      1,
      { change: 'added', errors: placed },
    ],
    [
      'is malformed',
      { metal },
      { metal: { ...metal, spec: 7 } },
      1,
      { errors: placed, error: { code: 'STRUCTURE' } },
    ],
    ['has bad YAML', { metal }, { metal: 'a: [' }, 1, { change: 'changed', errors: placed }],
    ['is deleted', { metal }, {}, 0, { change: 'removed' }],
  ])('%s', async (_, base, head, code, answer) => {
    expect(await jsonOf(base, head)).toMatchObject({
      code,
      allowed: code === 0,
      profiles: [{ kind: 'CloudProfile', name: 'metal', ...answer }],
    });
  });

  it('is compared with its copy from --cloudprofile if the base lacks it', async () => {
    const folders = ['--old', { folder: [] }, '--new', { folder: [stranding, dev] }];
    expect(await withFiles('impact', ...folders, '--cloudprofile', [metal])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('strands 1 pool'),
    });
  });

  it('strands a pool together with its parent as it does alone', async () => {
    const far = (name: string) => version(name, { from: '10.5.0' });
    const user = shootOn('10.1.0', 'garden-dev/shop', usesOwn);
    const base = { metal: offering(version('10.1.0')), own: own(), user };
    const head = {
      metal: offering(version('10.1.0'), far('12.0.0')),
      own: own(far('12.0.1')),
      user,
    };
    expect(await jsonOf(base, head)).toMatchObject({
      code: 1,
      profiles: [{ name: 'metal' }, { name: 'own', pools: [{ worse: ['stranded'] }] }],
    });
  });

  it('counts for the Shoots too, in place of its copy from --cloudprofile', async () => {
    const folders = ['--old', { folder: [metal, dev] }, '--new', { folder: [reachable, moved] }];
    expect(await withFiles('impact', ...folders, '--cloudprofile', [metal])).toMatchObject({
      code: 0,
    });
  });

  it.each(['table', 'markdown'])('is in -o %s', async (format) => {
    const { stdout } = await compare({ metal, dev }, { metal: stranding, dev }, '-o', format);
    expect(stdout).toContain('the change is allowed, but strands 1 pool');
    expect(stdout).toMatch(/strand a pool.*: CloudProfile metal/);
  });
});

describe('the text and the comment', () => {
  it('name a deletion where it is seen first', async () => {
    const text = await compare({ dev, prod }, { dev });
    const comment = await compare({ dev, prod }, { dev }, '-o', 'markdown');
    expect(text.stdout).toMatch(
      /^Warning: the change deletes.*\n {2}garden-dev\/prod \(base\/prod/m,
    );
    expect(comment.stdout).toMatch(
      /^### Warning: this change deletes 1 Shoot\n\n.*\n\n\* garden-dev\/prod/,
    );
  });

  const asleep = { hibernation: { enabled: true } };
  const confined = { maintenance: { confineSpecUpdateRollout: true } };
  const maxPods = { kubernetes: { version: '1.33.4', kubelet: { maxPods: 150 } } };

  it.each([
    [
      asleep,
      { ...asleep, ...minor },
      /is hibernated[^]*no node is updated: garden-dev\/shop\n.* 0 of 1/,
    ],
    [{}, { ...asleep, ...minor }, /Going into hibernation: garden-dev\/shop\n.* 0 of 1/],
    [asleep, {}, /Waking up from hibernation: garden-dev\/shop/],
    [asleep, asleep, /^No effect on the nodes of: garden-dev\/shop/m],
    [
      confined,
      { ...confined, ...maxPods },
      /changes in the maintenance window[^]*window in: garden-dev\/shop/,
    ],
    [{}, maxPods, /a kubelet setting changes at once/],
  ])('say when the change from %j to %j arrives', async (before, after, said) => {
    expect((await compare({ shop: shoot(before) }, { shop: shoot(after) })).stdout).toMatch(said);
  });

  it('put a refusal before the drains of a comment that is too long', async () => {
    const all = (spec: object) => ({
      kind: 'List',
      items: Array.from({ length: 300 }, (_, n) => named(`s${n}`, shoot(spec))),
    });
    const refused = named('prod', shoot({ kubernetes: { version: '1.34.9' } }));
    const head = { all: all(minor), prod: refused };
    const { stdout } = await compare({ all: all({}), prod }, head, '-o', 'markdown');
    expect(stdout.length).toBeLessThan(65_536);
    expect(stdout).toMatch(/^### This change fails[^#]*#### shoot garden-dev\/prod[^]*Left out/);
  });
});

describe('two files', () => {
  it('give a comment for one Shoot too', async () => {
    const files = ['--old', [shoot()], '--new', [shoot(minor), profile()]];
    expect((await withFiles('impact', ...files, '-o', 'markdown')).stdout).toContain(
      '### This change is allowed\n\n| NAME | EFFECT | DRAINS | ALLOWED |\n',
    );
  });

  it('answer for a profile that changes together with the only Shoot', async () => {
    const stranding = profileWith(image('10.1.0'), image('11.0.0', '10.5.0'));
    const files = ['--old', [shoot(), metal], '--new', [shoot(minor), stranding]];
    const { code, stdout } = await withFiles('impact', ...files, '-o', 'json');
    expect([code, JSON.parse(stdout)]).toMatchObject([
      1,
      { shoots: [{ allowed: true }], profiles: [{ change: 'changed' }] },
    ]);
  });

  it('name the Shoots that only the old one has', async () => {
    expect((await withFiles('impact', '--old', [dev, prod], '--new', [dev])).stderr).toBe(
      'warning: no longer in the files: garden-dev/prod\n',
    );
  });
});
