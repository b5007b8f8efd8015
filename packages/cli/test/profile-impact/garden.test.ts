import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import {
  appliedFrom,
  extended,
  own,
  removing,
  shootOn,
  stored,
  stranding,
  usesOwn,
  version,
} from './objects.js';

let garden: Landscape;

beforeEach(async () => {
  garden = await startLandscape([]);
  const { store } = garden.cluster;
  store.put(resources.cloudProfiles, appliedFrom(stored, stored));
  store.put(resources.namespacedCloudProfiles, own());
  store.put(resources.shoots, shootOn('10.1.0', 'garden-dev/shop', usesOwn));
  store.put(resources.shoots, shootOn('10.1.0', 'garden-live/blog'));
});

afterEach(() => garden.stop());

const impact = (manifest: object, ...words: string[]) =>
  garden.inplaceWith({ stdin: JSON.stringify(manifest) }, 'impact', '-f', '-', ...words);

function forbid(verb: 'get' | 'list' | 'update', resource: string): void {
  const message = `User "ci" cannot ${verb} resource "${resource}" in API group "core.gardener.cloud"`;
  garden.cluster.faults.add({
    match: { verb, resource },
    effect: { type: 'error', code: 403, reason: 'Forbidden', message },
  });
}

describe('impact with a profile and a garden', () => {
  it('answers for all namespaces, and stores nothing', async () => {
    const before = garden.cluster.save();
    expect(await impact(stranding)).toEqual({
      code: 1,
      stdout: expect.stringMatching(/strands 2 pools[^]*in garden-dev:[^]*in garden-live:/),
      stderr: '',
    });
    expect(await impact(extended)).toMatchObject({ code: 0 });
    expect(garden.cluster.save()).toBe(before);
  });

  it('reads every page', async () => {
    for (let index = 0; index < 600; index += 1) {
      garden.cluster.store.put(resources.shoots, shootOn('11.0.0', `garden-a/s${index}`));
    }
    expect((await impact(stranding)).stdout).toMatch(/strands 2 pools\.\nRead 602 Shoots/);
  });

  it('reads only the namespace of a NamespacedCloudProfile', async () => {
    const { stdout } = await impact(own(version('12.0.0', { from: '11.5.0' })), '-n', 'garden-dev');
    expect(stdout).toMatch(/garden-dev\/own: .* strands 1 pool\.\nRead 1 Shoot /);
  });

  it('lets the garden accept what the plugin would refuse', async () => {
    expect(JSON.parse((await impact(removing, '-o', 'json')).stdout)).toMatchObject({
      judgedBy: 'garden',
      allowed: true,
      errors: [],
    });
  });

  it('lets the garden refuse what the plugin would accept', async () => {
    const message = 'is forbidden: 2 errors occurred:\n\t* first cause\n\t* second cause\n\n';
    garden.cluster.faults.add({
      match: { verb: 'update' },
      effect: { type: 'error', code: 403, reason: 'Forbidden', message },
    });
    expect(await impact(extended)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/refused[^]*first cause \(SERVER\)\n.*second cause \(SERVER\)/),
    });
  });

  it.each([
    ['an allowed change', extended, 0],
    ['a removed version', removing, 1],
  ])('judges %s itself for a user who may only read, and says so', async (_, manifest, code) => {
    forbid('update', 'cloudprofiles');
    expect(await impact(manifest)).toEqual({
      code,
      stdout: expect.stringContaining('The garden gave no verdict'),
      stderr: expect.stringContaining('verbs: ["update"]'),
    });
  });

  it.each([
    ['get', 'cloudprofiles'],
    ['list', 'shoots'],
    ['list', 'namespacedcloudprofiles'],
  ] as const)('gives no answer to a user who may not %s %s', async (verb, resource) => {
    forbid(verb, resource);
    expect(await impact(extended)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(`resources: ["${resource}"], verbs: ["${verb}"]`),
    });
  });

  it('gives no answer if the dry run fails for another reason', async () => {
    garden.cluster.faults.add({ match: { verb: 'update' }, effect: { type: 'error', code: 500 } });
    expect(await impact(extended)).toMatchObject({ code: 1, stdout: '' });
  });

  it('gives no answer if the stored profile cannot be read', async () => {
    const unreadable = { ...stored, spec: { ...stored.spec, machineImages: 'os' } };
    garden.cluster.store.put(resources.cloudProfiles, unreadable);
    expect(await impact(extended)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('cloudprofile/metal spec.machineImages'),
    });
  });

  it('reads again after a conflict', async () => {
    garden.cluster.faults.add({
      match: { verb: 'update' },
      times: 1,
      effect: { type: 'conflict' },
    });
    expect(await impact(extended)).toMatchObject({ code: 0 });
  });

  it('only validates a profile that the garden lacks', async () => {
    expect(await impact({ ...stored, metadata: { name: 'fresh' } })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('so it was only validated'),
    });
  });

  it('says when it cannot merge the manifest', async () => {
    garden.cluster.store.put(resources.cloudProfiles, stored);
    expect(await impact(extended)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('kubectl apply would keep it'),
    });
  });

  it('refuses --shoots', async () => {
    expect((await impact(extended, '--shoots', 'dump.json')).stderr).toContain('needs --old');
  });
});

describe('impact with a profile in a folder and a garden', () => {
  async function impactOfFolder(manifest: object) {
    const folder = await mkdtemp(join(tmpdir(), 'cli-profile-folder-'));
    try {
      await writeFile(join(folder, 'metal.json'), JSON.stringify(manifest));
      const { code, stdout } = await garden.inplaceWith({}, 'impact', '-f', folder, '-o', 'json');
      return { code, ...JSON.parse(stdout || '{}') };
    } finally {
      await rm(folder, { recursive: true });
    }
  }

  it('answers for a changed profile, and skips a copy', async () => {
    expect(await impactOfFolder(stranding)).toMatchObject({
      code: 1,
      shoots: [],
      profiles: [{ change: 'changed', source: 'garden' }],
    });
    expect(await impactOfFolder(stored)).toMatchObject({ code: 0, profiles: [] });
  });

  it('fails without the list of Shoots, unless the user could not apply the profile', async () => {
    forbid('list', 'shoots');
    expect(await impactOfFolder(stranding)).toEqual({ code: 1 });
    forbid('update', 'cloudprofiles');
    expect(await impactOfFolder(stranding)).toMatchObject({
      code: 0,
      warnings: expect.arrayContaining([expect.stringContaining('the profile is not checked')]),
    });
  });
});
