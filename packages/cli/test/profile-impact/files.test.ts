import { describe, expect, it } from '@jest/globals';
import { profile, withFiles } from '../shoots.js';
import {
  appliedFrom,
  extended,
  offering,
  own,
  removing,
  shootOn,
  stored,
  stranding,
  usesOwn,
  version,
} from './objects.js';

const shop = shootOn('10.1.0');
const expiring = offering(
  version('10.1.0', { expires: '2027-01-01T00:00:00Z' }),
  version('11.0.0'),
);

const compare = (old: object, changed: object, shoots: object[], ...words: string[]) =>
  withFiles('impact', '--old', [old], '--new', [changed], '--shoots', shoots, ...words);

describe('impact with two profiles', () => {
  it.each([
    ['adds a version', extended, 0, /the change is allowed\.\n[^]*No pool is worse off/],
    ['changes nothing', stored, 0, /No pool is worse off/],
    [
      'strands a pool',
      stranding,
      1,
      /allowed, but strands 1 pool[^]*To do: [^]*Worse in garden-dev:\n {2}stranded: os 10\.1\.0 cannot reach 11\.0\.0\n {4}shop\/a\n/,
    ],
    [
      'removes a version in use',
      removing,
      1,
      /is refused[^]*os 10\.1\.0 cannot be removed.*\n {2}garden-dev: shop\/a\n/,
    ],
    [
      'lets a version expire',
      expiring,
      0,
      /1 pool forced: os 10\.1\.0 -> 11\.0\.0 \(drains\), from 2027-01-01T22:00:00Z/,
    ],
    [
      'lets two versions expire',
      offering(
        version('10.1.0', { expires: '2027-01-01T00:00:00Z' }),
        version('11.0.0', { expires: '2027-03-01T00:00:00Z' }),
        version('12.0.0', { from: '11.0.0' }),
      ),
      0,
      /10\.1\.0 -> 11\.0\.0 \(drains\), from 2027-01-01[^]*11\.0\.0 -> 12\.0\.0 \(drains\), from 2027-03-01/,
    ],
    [
      'lets the only version in reach expire',
      offering(version('10.1.0', { expires: '2027-01-01T00:00:00Z' }), {
        ...version('11.0.0'),
        classification: 'preview',
      }),
      1,
      /maintenance of 1 pool fail[^]*os 10\.1\.0 -> no successor \(fails\).*\n +os 11\.0\.0 is a preview\n +To do: classify/,
    ],
    [
      'adds a step',
      offering(version('10.1.0'), version('11.0.0'), version('12.0.0', { from: '11.0.0' })),
      0,
      /2 steps behind: os 10\.1\.0 -> 11\.0\.0 -> 12\.0\.0/,
    ],
    [
      'repeats a version',
      offering(version('10.1.0'), version('11.0.0'), version('11.0.0')),
      1,
      /Why it is refused:\n.*4\.yaml:\d+: spec\.machineImages\[0\]\.versions\[2\]/,
    ],
  ])('answers for a change that %s', async (_, changed, code, text) => {
    expect(await compare(stored, changed, [shop])).toMatchObject({
      code,
      stdout: expect.stringMatching(text),
    });
  });

  it('only counts a pool that was stranded before, unless the output is wide', async () => {
    const later = { ...stranding, spec: { ...stranding.spec, caBundle: undefined } };
    const { code, stdout } = await compare(stranding, later, [shop]);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/in place, stranded +1 +1\n/)]);
    expect(stdout).not.toContain('shop/a');
    expect((await compare(stranding, later, [shop], '-o', 'wide')).stdout).toContain('shop/a');
  });

  it.each([
    ['both files', [stored, shop], [stranding, shop]],
    ['the old file', [stored, shop], [stranding]],
    ['the new file', [stored], [stranding, shop]],
    [
      'both files, beside another profile',
      [profile('aws'), stored, shop],
      [profile('aws'), stranding, shop],
    ],
  ])('finds the Shoots in %s', async (_, old, changed) => {
    expect(await withFiles('impact', '--old', old, '--new', changed)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/strands 1 pool\.\nRead 1 Shoot /),
    });
  });

  it('does not take a lost Shoot for a change of the profile beside it', async () => {
    expect(await withFiles('impact', '--old', [stored, shop], '--new', [stored])).toMatchObject({
      code: 1,
      stdout: '',
    });
  });

  it('prefers the stored Shoot to its manifest', async () => {
    const words = ['--old', [stored, shop], '--new', [stranding, shop]];
    expect(await withFiles('impact', ...words, '--shoots', [shootOn('11.0.0')])).toMatchObject({
      code: 0,
    });
  });

  it('does not pass without a Shoot to check', async () => {
    expect(await withFiles('impact', '--old', [stored], '--new', [extended])).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/it is not known[^]*--shoots/),
    });
  });

  it('passes if the Shoots use other profiles', async () => {
    const other = shootOn('10.1.0', 'garden-dev/shop', { cloudProfile: { name: 'aws' } });
    expect(await compare(stored, removing, [other])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('found no pool that uses the profile'),
    });
  });

  it.each([
    ['is malformed', { kubernetes: { version: 1.33 } }],
    ['lacks its NamespacedCloudProfile', usesOwn],
  ])('names a Shoot that %s, and answers for the others', async (_, spec) => {
    const shoots = [shootOn('10.1.0', 'garden-dev/odd', spec), shop];
    expect(await compare(stored, expiring, shoots)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/garden-dev\/odd \(.*6\.yaml:\d+\)[^]*shop\/a/),
    });
  });

  it('merges a NamespacedCloudProfile with the new parent', async () => {
    const shoots = [own(), shootOn('10.1.0', 'garden-dev/shop', usesOwn)];
    const { stdout } = await compare(stored, stranding, shoots, '-o', 'json');
    expect(JSON.parse(stdout)).toMatchObject({
      kind: 'CloudProfile',
      name: 'metal',
      allowed: true,
      pools: [{ shoot: 'shop', pool: 'a', reach: 'stranded', worse: ['stranded'] }],
      unanswered: [],
    });
  });

  it('answers for a NamespacedCloudProfile, given its parent', async () => {
    const shoots = [shootOn('11.0.0', 'garden-dev/shop', usesOwn)];
    const changed = own(version('12.0.0', { from: '11.5.0' }));
    const words = ['impact', '--old', [own()], '--new', [changed], '--shoots', shoots];
    expect((await withFiles(...words)).stderr).toContain('pass it with --cloudprofile');
    expect((await withFiles(...words, '--cloudprofile', [stored])).stdout).toContain(
      'NamespacedCloudProfile garden-dev/own: the change is allowed, but strands 1 pool.',
    );
  });

  it.each([
    ['keeps a version that was added by hand', removing, 0],
    ['removes a version that the last manifest had', stored, 1],
  ])('%s, as kubectl apply does', async (_, lastManifest, code) => {
    expect(await compare(appliedFrom(lastManifest, stored), removing, [shop])).toMatchObject({
      code,
    });
  });

  it('gives the line in the manifest, although a merge shifts the versions', async () => {
    const old = appliedFrom(removing, stored);
    const changed = offering(version('11.0.0'), version('twelve'));
    const { stdout } = await compare(old, changed, [shop], '-o', 'json');
    expect(JSON.parse(stdout)).toMatchObject({
      errors: [{ field: 'spec.machineImages[0].versions[2].version', line: 18 }],
    });
  });

  const aws = { ...stored, metadata: { name: 'aws' } };
  const newAws = { ...extended, metadata: { name: 'aws' } };

  it.each([
    ['the old profile is another one', [aws], [extended], [shop], 'PROFILE_UNKNOWN'],
    ['--shoots has no Shoot', [stored], [extended], [aws], 'WRONG_KIND'],
    ['a Shoot has lost its kind', [stored], [extended], [shop, { ...shop, kind: '' }], 'STRUCTURE'],
    [
      'the profile is malformed',
      [stored],
      [{ ...stored, spec: { machineImages: 1 } }],
      [shop],
      'STRUCTURE',
    ],
  ])('gives no answer if %s', async (_, old, changed, shoots, code) => {
    expect(await withFiles('impact', '--old', old, '--new', changed, '--shoots', shoots)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(`(${code})`),
    });
  });

  it('answers for each of several profiles that change', async () => {
    const words = ['--old', [stored, aws], '--new', [stranding, newAws], '--shoots', [shop]];
    expect((await withFiles('impact', ...words)).stdout).toMatch(
      /strands 1 pool[^]*aws: the change/,
    );
  });

  it('takes the name of one of several profiles', async () => {
    const words = ['--old', [stored, aws], '--new', [stranding, newAws], '--shoots', [shop]];
    expect((await withFiles('impact', 'metal', ...words)).stdout).toContain('strands 1 pool');
  });
});
