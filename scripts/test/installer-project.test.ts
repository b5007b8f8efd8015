import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { Backup } from '../installer/backup.mjs';
import { manualSteps } from '../installer/manual-steps.mjs';
import { filesForOverrides, versionToFetch } from '../installer/pnpm.mjs';
import { findProject } from '../installer/project.mjs';

type Files = Record<string, string | object>;

let top: string;
beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'project-'));
});
afterEach(() => rmSync(top, { recursive: true }));

function write(files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), typeof content === 'string' ? content : JSON.stringify(content));
  }
  return top;
}

const engine = (packageManager: object): Files => ({
  'package.json': { devEngines: { packageManager } },
});
const pinned = (packageManager: string): Files => ({ 'package.json': { packageManager } });
const workspace = (...packages: string[]): Files => ({ 'pnpm-workspace.yaml': { packages } });

describe('the package manager of a project', () => {
  it.each<[string, Files]>([
    ['npm', {}],
    ['npm', { 'package-lock.json': '' }],
    ['pnpm', pinned('pnpm@10.1.0+sha512.abc')],
    ['pnpm', engine({ name: 'pnpm' })],
    ['pnpm', { 'pnpm-lock.yaml': '' }],
    ['pnpm', { 'pnpm-workspace.yaml': '' }],
    ['pnpm', { 'node_modules/.modules.yaml': '' }],
    ['yarn', { ...engine([{ name: 'pnpm' }, { name: 'yarn' }]), 'yarn.lock': '' }],
    ['yarn', { '.yarnrc.yml': '' }],
    ['yarn', { 'node_modules/.yarn-integrity': '' }],
    ['bun', { 'bun.lock': '' }],
  ])('is %s with %j', (manager, files) => {
    expect(findProject(write(files))).toEqual({ folder: top, root: top, manager });
  });

  it.each<[Files, RegExp]>([
    [
      { 'pnpm-lock.yaml': '', 'package-lock.json': '' },
      /npm: .*package-lock.json\n {2}pnpm: .*pnpm-lock.yaml\nRemove/,
    ],
    [{ ...pinned('pnpm@10.1.0'), 'node_modules/.package-lock.json': '' }, /more than one/],
    [pinned('other@1.0.0'), /knows only/],
    [{ 'package.json': '[]' }, /Repair it/],
  ])('cannot be determined with %j', (files, message) => {
    expect(() => findProject(write(files))).toThrow(message);
  });
});

describe('the folder apps/a', () => {
  const find = (files: Files) => findProject(join(write(files), 'apps/a'));

  it.each<[string, Files]>([
    ...['apps/*', './apps/a/', '**', 'apps/**', '{apps,libs}/*'].map((pattern): [string, Files] => [
      'pnpm',
      workspace(pattern),
    ]),
    ['yarn', { 'package.json': { workspaces: { packages: ['apps/*'] } }, 'yarn.lock': '' }],
    ['npm', { 'package.json': { workspaces: ['apps/*'] } }],
  ])('is a member of the %s workspace %j', (manager, files) => {
    expect(find(files)).toMatchObject({ root: top, manager });
  });

  it.each<Files>([
    { ...pinned('pnpm@10.1.0'), 'pnpm-lock.yaml': '' },
    { 'package.json': '{' },
    { 'pnpm-workspace.yaml': 'overrides: {}' },
    workspace('*'),
    workspace('libs/*'),
    workspace('apps/*', '!**/a/**'),
  ])('has nothing to do with %j above it', (files) => {
    expect(find(files)).toMatchObject({ root: join(top, 'apps/a'), manager: 'npm' });
  });

  it('may not contradict its workspace', () => {
    expect(() => find({ ...workspace('apps/*'), 'apps/a/package-lock.json': '' })).toThrow(
      'more than one',
    );
  });
});

describe('pnpm', () => {
  it.each<[Files, string | undefined, string | undefined]>([
    [{}, '9.1.0', undefined],
    [pinned('pnpm@9.1.0+sha512.abc'), '9.1.0', undefined],
    [pinned('pnpm@12.1.0'), '9.1.0', '12.1.0'],
    [engine({ name: 'pnpm', version: '^12.1.0' }), undefined, '^12.1.0'],
    [{ 'node_modules/.modules.yaml': 'packageManager: pnpm@9.1.0\n' }, undefined, '9.1.0'],
    [{ 'node_modules/.modules.yaml': '{ "packageManager": "pnpm@12.1.0" }' }, undefined, '12.1.0'],
    [{ 'pnpm-lock.yaml': "lockfileVersion: '9.0'" }, undefined, '10'],
  ])('with %j and %s on the PATH is fetched as %s', (files, onPath, version) => {
    expect(versionToFetch(write(files), onPath)).toBe(version);
  });

  it('is not guessed for a lock file that it would replace', () => {
    expect(() =>
      versionToFetch(write({ 'pnpm-lock.yaml': "lockfileVersion: '6.0'" }), undefined),
    ).toThrow('older than 9');
  });

  const inManifest = { 'package.json': { pnpm: { overrides: { ms: '2' } } } };
  it.each<[string, Files, string[]]>([
    ['9.15.9', {}, ['package.json']],
    ['10.5.0', {}, ['package.json']],
    ['10.34.0', {}, ['pnpm-workspace.yaml']],
    ['10.34.0', inManifest, ['package.json']],
    ['10.34.0', { 'package.json': { resolutions: { ms: '2' } } }, ['package.json']],
    [
      '10.34.0',
      { ...inManifest, 'pnpm-workspace.yaml': 'overrides: { a: b }' },
      ['package.json', 'pnpm-workspace.yaml'],
    ],
    ['11.0.0', inManifest, ['pnpm-workspace.yaml']],
  ])('%s with %j gets overrides in %j', (version, files, wanted) => {
    expect(filesForOverrides(write(files), version)).toEqual(wanted);
  });
});

it('the steps for a member of a workspace give each package.json its own path to a tarball', () => {
  const packed = [{ name: 'x', tarball: join(write({ 'x y.tgz': '' }), 'x y.tgz') }];
  const steps = manualSteps({ folder: join(top, 'a'), root: top, manager: 'yarn' }, packed, true);
  expect(steps).toContain(`cp '${top}/x y.tgz' '${top}/vendor/x y-e3b0c442.tgz'`);
  expect(steps).toContain('"devDependencies": {\n    "x": "file:../vendor/x y-e3b0c442.tgz"');
  expect(steps).toContain('"resolutions": {\n    "x": "file:vendor/x y-e3b0c442.tgz"');
});

it('a backup restores the first content of files, and removes only what is new', () => {
  write({ changed: 'first', deleted: 'first', 'old/file': '' });
  const backup = new Backup();
  backup.remember(...['deleted', 'old', 'new'].map((name) => join(top, name)));
  for (const text of ['second', 'third']) backup.write(join(top, 'changed'), text);
  rmSync(join(write({ 'new/file': '' }), 'deleted'));
  backup.restore();
  expect(readdirSync(top).toSorted()).toEqual(['changed', 'deleted', 'old']);
  expect(readFileSync(join(top, 'changed'), 'utf8')).toBe('first');
});
