import { describe, expect, it } from '@jest/globals';
import { offering, shootOn, version } from '../profile-impact/objects.js';
import { onImage, profile, shoot, withFiles } from '../shoots.js';
import { compare, type Files, jsonOf, named } from './branches.js';

const open = shoot({}, { machine: { type: 'large', image: { name: 'os' } } });
const onEleven = shoot({}, onImage('11.0.0'));
const storedAs = (manifest: { readonly metadata: object }) => ({
  ...manifest,
  metadata: { ...manifest.metadata, uid: '1', resourceVersion: '7' },
});

describe('a version that the old manifest leaves open', () => {
  it.each(['table', 'wide', 'markdown', 'html'])('is no "No effect" in -o %s', async (format) => {
    const ofFolders = await compare({ shop: open }, { shop: onEleven }, '-o', format);
    const files = ['--old', [open], '--new', [onEleven, profile()]];
    const ofFiles = await withFiles('impact', ...files, '-o', format);
    for (const { code, stdout } of [ofFolders, ofFiles]) {
      expect([code, stdout]).toEqual([0, expect.stringContaining('what runs is not known')]);
      expect(stdout).not.toMatch(/No effect|No update is rolled out|is allowed\n/);
    }
  });

  it('is named in the JSON, and in the summary for a Shoot that stays', async () => {
    const { shoots } = await jsonOf({ shop: open }, { shop: open });
    expect(shoots[0].assumed).toContain('11.0.0');
    expect((await compare({ shop: open }, { shop: open })).stdout).toContain(
      'The running version is not known in: garden-dev/shop',
    );
  });

  it('is not known without a profile either', async () => {
    const files = ['--old', [open], '--new', [open], '--allow-missing-profile'];
    expect((await withFiles('impact', ...files)).stdout).toContain('what runs is not known');
  });

  it('comes from the old profile', async () => {
    const base = { metal: offering(version('10.1.0')), shop: open };
    const head = { metal: offering(version('10.1.0'), version('11.0.0')), shop: onEleven };
    expect((await jsonOf(base, head)).shoots).toMatchObject([{ pools: [{ drains: true }] }]);
  });

  it('shows in the answer for a profile', async () => {
    const files = ['--old', [profile()], '--new', [profile()], '--shoots', [open]];
    expect((await withFiles('impact', ...files)).stdout).toMatch(
      /running version is not known in 1 Shoot[^]*worse off, if the assumed versions run/,
    );
  });
});

describe('--shoots', () => {
  const larger = shoot({}, { maximum: 5 });

  it('gives the verdict for what runs', async () => {
    const stored = [storedAs(onEleven)];
    expect((await compare({ shop: shoot() }, { shop: larger })).code).toBe(0);
    expect((await compare({ shop: shoot() }, { shop: larger }, '--shoots', stored)).code).toBe(1);
    const files = ['--old', [shoot()], '--new', [larger, profile()], '--shoots', stored];
    expect((await withFiles('impact', ...files)).code).toBe(1);
  });

  it('ends the guess', async () => {
    const json = await jsonOf({ shop: open }, { shop: onEleven }, '--shoots', [storedAs(shoot())]);
    expect(json.shoots[0]).not.toHaveProperty('assumed');
    expect(json.shoots).toMatchObject([{ pools: [{ drains: true }] }]);
    expect(json.unchecked).toMatchObject([{ code: 'gardenerRules' }]);
  });

  const reserving = shoot({}, { kubernetes: { kubelet: { kubeReserved: { cpu: '1' } } } });
  it.each([
    ['keeps a field that neither manifest names', shoot(), false],
    ['removes one that only the old manifest names', reserving, true],
  ])('%s', async (_, old, drains) => {
    const json = await jsonOf({ shop: old }, { shop: larger }, '--shoots', [storedAs(reserving)]);
    expect(json.shoots).toMatchObject([{ allowed: true, pools: [{ drains }] }]);
  });

  it('only warns of a manifest that is behind, if the change leaves it alone', async () => {
    const base = { shop: shoot(), dev: named('dev') };
    const head = { ...base, dev: named('dev', larger) };
    const stored = [storedAs(onEleven), storedAs(named('dev'))];
    expect(await compare(base, head, '--shoots', stored)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/Gardener would refuse them:\n {2}head\/shop\.yaml:\d+/),
    });
  });

  describe('with a manifest that would take a rolled pool back', () => {
    const rolledOn = (image: string) =>
      shoot({}, { ...onImage(image), updateStrategy: 'AutoRollingUpdate' });
    const eleven = version('11.0.0');
    const base = { metal: offering(version('10.1.0'), eleven), shop: rolledOn('10.1.0') };
    const stored = [storedAs(rolledOn('11.0.0'))];

    it('says that the drain comes from a file that stays', async () => {
      expect(await compare(base, base, '--shoots', stored)).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/leaves this manifest alone[^]*machines are replaced/),
      });
    });

    it('warns if the change takes its version out of the profile', async () => {
      const head = { ...base, metal: offering(eleven) };
      expect(await compare(base, head, '--shoots', stored)).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/Gardener would refuse them:\n.*V-ADM-01/),
      });
    });
  });

  it('forecasts nothing for a Shoot that cannot be created', async () => {
    const base = { metal: offering(version('10.1.0')) };
    const metal = offering(version('10.1.0'), version('11.0.0'));
    const head = { metal, shop: shoot({}, onImage('9.0.0')), dev: named('dev') };
    expect(await jsonOf(base, head)).toMatchObject({
      code: 1,
      profiles: [{ pools: [{ shoot: 'dev' }] }],
    });
  });

  it('counts Shoots outside the repository against a profile, and not as deleted', async () => {
    const ten = version('10.1.0');
    const eleven = version('11.0.0');
    const base = { metal: offering(ten, eleven), shop: onEleven };
    const stored = [storedAs(onEleven), storedAs(shootOn('10.1.0', 'garden-b/other'))];
    expect(
      await jsonOf(base, { ...base, metal: offering(eleven) }, '--shoots', stored),
    ).toMatchObject({
      code: 1,
      removed: [],
      profiles: [{ errors: [{ rule: 'V-CP-12', params: { shoot: 'other' } }] }],
    });
  });

  it("does not take another project's Shoot for a new one without a namespace", async () => {
    const head = { shop: named('shop', shoot(), null) };
    const json = await jsonOf({}, head, '--shoots', [storedAs(onEleven)]);
    expect(json.shoots).toMatchObject([{ pools: [{ fate: 'added' }] }]);
  });

  it('warns of a Shoot that it lacks', async () => {
    const json = await jsonOf({ shop: shoot() }, { shop: larger }, '--shoots', [named('dev')]);
    expect(json.warnings).toEqual([expect.stringContaining('no single Shoot garden-dev/shop')]);
  });
});

it('does not call the other Shoots of an export deleted', async () => {
  const all = { kind: 'List', items: [storedAs(shoot()), storedAs(named('other'))] };
  const { stdout } = await compare({ all }, { shop: shoot() }, '-o', 'markdown');
  expect(stdout).toMatch(/^### This change is allowed\n[^]*export[^]*garden-dev\/other/);
  expect(stdout).not.toMatch(/delet/i);
});

describe('a pull request that repairs the base', () => {
  it.each<[string, Files[string]]>([
    ['broken YAML', 'kind: Shoot\nspec:\n\tregion: west'],
    ['a wrong type', shoot({ region: 7 })],
    ['a misspelt kind', { ...shoot(), kind: 'Shot' }],
  ])('passes after %s, and says that the effect is not known', async (_, broken) => {
    expect(await jsonOf({ shop: broken }, { shop: shoot() })).toMatchObject({
      code: 0,
      removed: [],
      shoots: [{ assumed: expect.stringContaining('do not show'), pools: [{ fate: 'undecided' }] }],
    });
  });

  it('is compared with the stored Shoot, if that is given', async () => {
    const stored = [storedAs(onEleven)];
    expect((await compare({ shop: 'a: [' }, { shop: shoot() }, '--shoots', stored)).code).toBe(1);
  });
});
