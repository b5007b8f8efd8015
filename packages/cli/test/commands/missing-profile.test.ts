import { describe, expect, it } from '@jest/globals';
import { onImage, profile, shoot, withFiles } from '../shoots.js';

const upgraded = shoot({}, onImage('11.0.0'));
const imageVersion = 'spec.provider.workers[0].machine.image';
const allow = '--allow-missing-profile';

const namespaced = (namespace: string) => ({
  ...profile(),
  kind: 'NamespacedCloudProfile',
  metadata: { name: 'metal', namespace },
  spec: { parent: { kind: 'CloudProfile', name: 'parent' } },
  status: { cloudProfileSpec: profile().spec },
});
const onNamespaced = (manifest: ReturnType<typeof shoot>) => ({
  ...manifest,
  spec: { ...manifest.spec, cloudProfile: { kind: 'NamespacedCloudProfile', name: 'metal' } },
});

describe.each(['validate', 'impact'])('%s', (command) => {
  const change = (old: object, changed: object, ...more: readonly (string | object[])[]) =>
    withFiles(command, '--old', [old], '-f', [changed], ...more);

  it('refuses an upgrade without the profile, and names both flags', async () => {
    expect(await change(shoot(), upgraded)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(`add --cloudprofile, or ${allow} to run only the other`),
    });
  });

  it.each([
    ['another name', upgraded, profile('aws')],
    ['another kind', upgraded, namespaced('garden-dev')],
    ['another kind', onNamespaced(upgraded), profile()],
    ['another namespace', onNamespaced(upgraded), namespaced('garden-live')],
  ])('refuses a profile of %s, even with the flag', async (_title, changed, given) => {
    const old = { ...changed, spec: { ...changed.spec, provider: shoot().spec.provider } };
    expect(await change(old, changed, '--cloudprofile', [given], allow)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('pass the right one with --cloudprofile (PROFILE-01)'),
    });
  });

  it('uses the status of the NamespacedCloudProfile that the Shoot names', async () => {
    const given = ['--cloudprofile', [namespaced('garden-dev')]];
    const result = await change(onNamespaced(shoot()), onNamespaced(upgraded), ...given);
    expect(result).toMatchObject({ code: 0 });
  });

  it.each([
    ['no profile', []],
    ['another profile', ['--cloudprofile', [profile('aws')]]],
  ])('allows scaling with %s', async (_title, words) => {
    expect(await change(shoot(), shoot({}, { maximum: 5 }), ...words)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/(valid|true)$/m),
    });
  });

  it('says in every format what the flag has left out', async () => {
    const sentence = `not checked against a CloudProfile: ${imageVersion}`;
    const text = await change(shoot(), upgraded, allow);
    expect(text).toMatchObject({ code: 0, stdout: expect.stringContaining(sentence) });
    expect(text.stdout).not.toMatch(/(valid|true)$/m);

    const data = JSON.parse((await change(shoot(), upgraded, allow, '-o', 'json')).stdout) as {
      objects?: object[];
    };
    expect(data.objects?.[0] ?? data).toMatchObject({
      unresolved: [expect.stringContaining(imageVersion)],
      warnings: [expect.stringContaining(sentence)],
    });
  });

  it('still applies the other rules with the flag', async () => {
    const skipping = shoot({ kubernetes: { version: '1.35.0' } });
    expect(await change(shoot(), skipping, allow)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('V-SHOOT-12'),
    });
  });

  it.each([
    ['leaves as it is', { newer: 1, purpose: 'testing' }, 0],
    ['edits', { newer: 2 }, 1],
    ['adds', { newer: 1, newest: 1 }, 1],
  ])('judges an unknown field that the change %s', async (_title, spec, code) => {
    expect(await change(shoot({ newer: 1 }), shoot(spec))).toMatchObject({ code });
  });
});

it('validate -o name says what the flag has left out', async () => {
  expect(await withFiles('validate', [shoot()], allow, '-o', 'name')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('warning: shoot/shop: not checked against a CloudProfile'),
  });
});

it('impact lists the Shoots that the flag has left out', async () => {
  const blog = { ...shoot(), metadata: { name: 'blog' } };
  const files = ['--old', [shoot(), blog], '--new', [upgraded, blog]];
  expect((await withFiles('impact', ...files, allow)).stdout).toContain(
    'Not checked against a CloudProfile: garden-dev/shop\n',
  );
});

it.each([
  [[], 1, 'CloudProfile parent was not found'],
  [['--cloudprofile', [profile('aws')], allow], 1, 'the parent is CloudProfile parent, not'],
  [[allow], 0, 'has no errors, but was not checked against its parent'],
  [['--cloudprofile', [profile('parent')]], 0, 'namespacedcloudprofile/metal valid'],
])('validate needs the parent of a NamespacedCloudProfile (%#)', async (words, code, text) => {
  expect(await withFiles('validate', [namespaced('garden-dev')], ...words)).toMatchObject({
    code,
    stdout: expect.stringContaining(text),
  });
});

describe.each(['next', 'path --to 1.34'])('%s', (line) => {
  const run = (...words: readonly (string | object[])[]) =>
    withFiles(...line.split(' '), '-f', [shoot()], ...words);

  it.each([
    ['no profile', []],
    ['another profile', ['--cloudprofile', [profile('aws')]]],
    ['several others', ['--cloudprofile', [profile('aws'), profile('gcp')]]],
  ])('gives no answer with %s', async (_title, words) => {
    expect(await run(...words)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('(PROFILE_UNKNOWN)'),
    });
  });

  it('answers with the right one among others', async () => {
    expect(await run('--cloudprofile', [profile('aws'), profile()])).toMatchObject({ code: 0 });
  });
});
