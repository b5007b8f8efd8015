// The pull request always upgrades the Shoot in `shoots/`. The other files are in both branches,
// unless a case says otherwise.
import { describe, expect, it } from '@jest/globals';
import { stringify } from 'yaml';
import { shoot } from '../shoots.js';
import { compare, type Files, jsonOf, named } from './branches.js';

const upgraded = shoot({ kubernetes: { version: '1.34.2' } });

const check = (others: Files, inHead: Files = {}) =>
  compare({ 'shoots/shop': shoot(), ...others }, { 'shoots/shop': upgraded, ...others, ...inHead });

const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } };
const patchFor = (target: object) => ({ patches: [{ target, patch: '[]' }] });
const ofShoots = (fields: object): Files => ({
  'shoots/kustomization': { resources: ['shop.yaml'], ...fields },
});
const ofApp = (fields: object): Files => ({
  'app/settings': settings,
  'app/kustomization': { resources: ['settings.yaml'], ...fields },
});
const gitOps = (apiVersion: string, kind: string, spec: object): Files => ({
  'app/settings': settings,
  'clusters/live': { apiVersion, kind, metadata: { name: 'live' }, spec },
});
const flux = (path: string, spec: object) =>
  gitOps('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', { path, ...spec });
const argo = (source: object, spec: object = {}) =>
  gitOps('argoproj.io/v1alpha1', 'Application', { source, ...spec });
const chart = (template: string): Files => ({
  'chart/Chart': { name: 'chart' },
  'chart/templates/object': template,
});
const binary = (content: string): string => `\0GITCRYPT\0${content}`;
const wrapping = (inner: object): Files => ({ values: { objects: [inner] } });

describe('a repository', () => {
  it.each<[string, Files, Files?]>([
    ['JSON with a comment', { '.devcontainer/devcontainer.json': '// Settings\n{"a": 1,}\n' }],
    ['a list at the top of a file', { playbook: '- hosts: all\n' }],
    ['attributes of macOS', {}, { 'shoots/._shop.yaml': '\0\u0005\u0016\u0007' }],
    ['broken YAML with a Shoot in a comment', {}, { notes: '# kind: Shoot\na: [' }],
    ['an encrypted file that stays', { secrets: binary('a') }],
    ['values without a kind', { values: { metadata: { name: 'a' }, spec: { replicas: 1 } } }],
    ['a wrapped Shoot that stays', wrapping(shoot())],
    ['a kustomization of an application', ofApp({ namespace: 'app', namePrefix: 'a-' })],
    ['one above the Shoots that leaves them out', { kustomization: { namespace: 'app' } }],
    ['one with a remote resource', ofApp({ resources: ['https://example.com/app'] })],
    ['one that only lists the Shoot', ofShoots({})],
    [
      'one that includes that',
      { ...ofShoots({}), 'prod/kustomization': { resources: ['../shoots'] } },
    ],
    ["one with the Shoot's own namespace", ofShoots({ namespace: 'garden-dev' })],
    ['one that generates a Secret', ofShoots({ secretGenerator: [{ name: 'keys' }] })],
    ['one that patches another kind', ofShoots(patchFor({ kind: 'Secret' }))],
    [
      'an inline patch',
      ofShoots({ patchesStrategicMerge: [`kind: Secret\n#${'x'.repeat(5000)}`] }),
    ],
    ['a chart of something else', chart('kind: Role\nrules: [{{ .Values.shoots }}')],
    ["Flux's patch for another kind", flux('./shoots', patchFor({ kind: 'Secret' }))],
    ["Flux's namespace for another folder", flux('./app', { targetNamespace: 'app' })],
    ["Flux's variables that no Shoot uses", flux('./', { postBuild: { substitute: { a: 'b' } } })],
    ["Flux's health check of a Shoot", flux('./shoots', { healthChecks: [{ kind: 'Shoot' }] })],
    [
      "Flux's namespace for an image",
      flux('./', { sourceRef: { kind: 'OCIRepository' }, targetNamespace: 'app' }),
    ],
    ['a patch for another name', ofShoots(patchFor({ name: 'keys' }))],
    [
      'a component without an effect',
      { ...ofShoots({ components: ['../app'] }), ...ofApp({ kind: 'Component' }) },
    ],
    ['a plain Application', argo({ path: 'shoots' }, { ignoreDifferences: [{ kind: 'Shoot' }] })],
    ["Argo CD's exclusion that stays", argo({ path: 'shoots', directory: { exclude: 'old.*' } })],
    [
      "Argo CD's new exclusion for another folder",
      argo({ path: 'app' }),
      argo({ path: 'app', directory: { exclude: 'old.*' } }),
    ],
    ["Argo CD's new Application above the Shoot", {}, argo({ path: '.' })],
    [
      "Argo CD's new recursion below the Shoot",
      argo({ path: 'shoots' }),
      argo({ path: 'shoots', directory: { recurse: true } }),
    ],
    ["Argo CD's prefix for another folder", argo({ path: 'app', kustomize: { namePrefix: 'a' } })],
    ['two files for another Shoot', { a: named('dev'), b: named('dev', upgraded) }],
    ['another Shoot that is refused anyway', { dev: named('dev', shoot({}, { name: 'A' })) }],
  ])('passes with %s', async (_, others, ...inHead) => {
    expect(await check(others, ...inHead)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/Nodes are drained in 1 of \d Shoots: garden-dev\/shop\n$/),
    });
  });

  it.each<[string, string, Files, Files?]>([
    ['a broken Shoot', 'NOT_YAML', { dev: 'kind: Shoot\nspec:\n\tregion: west' }],
    ['a Shoot that is cut off', 'NOT_YAML', { dev: 'apiVersion: core.gardener.cloud/v1beta1\n[' }],
    ['a list of Shoots', 'NOT_AN_OBJECT', { 'all.json': JSON.stringify([named('dev')]) }],
    ['an encrypted file that changes', 'NOT_TEXT', { dev: binary('a') }, { dev: binary('b') }],
    ['a wrapped Shoot that changes', 'NOT_RENDERED', wrapping(shoot()), wrapping(upgraded)],
    ['a kustomization with another namespace', 'with namespace', ofShoots({ namespace: 'b' })],
    ['one with a patch for Shoots', 'with patches', ofShoots(patchFor({ kind: 'Shoot' }))],
    ['one with a patch for any kind', 'with patches', ofShoots(patchFor({ name: 'shop' }))],
    ['one with a pattern', 'with patches', ofShoots(patchFor({ kind: 'Sh.*' }))],
    [
      'one with a patch in a file',
      'with patches',
      { ...ofShoots({ patches: [{ path: 'patch.txt' }] }), 'shoots/patch.txt': 'kind: Shoot' },
    ],
    ['one with a newer field', 'with newer', ofShoots({ newer: true })],
    [
      'an overlay of the Shoots',
      'with namePrefix',
      { ...ofShoots({}), 'prod/kustomization': { resources: ['../shoots'], namePrefix: 'p-' } },
    ],
    [
      'one that includes a Shoot which is not read',
      'includes dev.txt',
      { ...ofShoots({ resources: ['dev.txt'] }), 'shoots/dev.txt': 'kind: Shoot' },
    ],
    ['one that drops a Shoot', 'no longer applies', ofShoots({}), ofShoots({ resources: [] })],
    ['a chart of Shoots', 'helm template', chart('{{ range .Values.all }}\nkind: Shoot\n')],
    ["Flux's patch for Shoots", 'flux build', flux('./elsewhere', patchFor({ kind: 'Shoot' }))],
    ["Flux's patch by label", 'flux build', flux('./shoots', patchFor({ labelSelector: 'a' }))],
    ["Flux's namespace for the root", 'flux build', flux('./', { targetNamespace: 'b' })],
    [
      "Flux's variables in a Shoot",
      'with postBuild',
      { ...flux('./', { postBuild: { substitute: { a: 'b' } } }), dev: named('${a}') },
    ],
    [
      "a HelmRelease's patch",
      'with postRenderers',
      gitOps('helm.toolkit.fluxcd.io/v2', 'HelmRelease', {
        postRenderers: [{ kustomize: patchFor({ kind: 'CloudProfile' }) }],
      }),
    ],
    [
      "Argo CD's patch",
      'argocd app',
      argo({ path: 'shoots', kustomize: patchFor({ kind: 'Shoot' }) }),
    ],
    [
      "an ApplicationSet's prefix",
      'with namePrefix',
      gitOps('argoproj.io/v1alpha1', 'ApplicationSet', {
        template: { spec: { sources: [{ path: '{{path}}', kustomize: { namePrefix: 'a' } }] } },
      }),
    ],
    [
      "Flux's namespace for an artifact of this repository",
      'with targetNamespace',
      flux('./shoots', { sourceRef: { kind: 'ExternalArtifact' }, targetNamespace: 'b' }),
    ],
    ["Flux's patch by name", 'with patches', flux('./elsewhere', patchFor({ name: 'shop' }))],
    [
      "Flux's path that leaves the Shoot",
      'no longer applies',
      flux('./shoots', {}),
      flux('./app', {}),
    ],
    [
      "Argo CD's new exclusion",
      'may start or stop applying shoots/shop.yaml',
      argo({ path: 'shoots' }),
      argo({ path: 'shoots', directory: { exclude: 'shop.*' } }),
    ],
    [
      "Argo CD's end of recursion",
      'no longer applies shoots/shop.yaml',
      argo({ path: '.', directory: { recurse: true } }),
      argo({ path: '.' }),
    ],
    [
      "Argo CD's file of overrides",
      'with namePrefix',
      { 'shoots/.argocd-source.yaml': { kustomize: { namePrefix: 'a' } } },
    ],
    [
      'a component with an effect',
      'with components',
      { ...ofShoots({ components: ['../app'] }), ...ofApp({ kind: 'Component', namePrefix: 'a' }) },
    ],
    ['a broken kustomization of Shoots', 'NOT_YAML', { 'shoots/kustomization': 'resources: [' }],
    [
      'a Shoot in a ConfigMap that changes',
      'NOT_RENDERED',
      { map: { ...settings, data: { shoot: stringify(shoot()) } } },
      { map: { ...settings, data: { shoot: stringify(upgraded) } } },
    ],
    ['two files for the Shoot', 'SEVERAL_OBJECTS', { copy: shoot() }],
    ['two files that the change makes equal', 'SEVERAL_OBJECTS', { copy: upgraded }],
  ])('fails with %s', async (_, said, others, ...inHead) => {
    const { code, stdout, stderr } = await check(others, ...inHead);
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(said)]);
  });

  it.each([
    ['remoteSources', ofApp({ resources: ['https://example.com/app'] })],
    ['notText', { secrets: binary('a') }],
    ['wrappedObjects', wrapping(shoot())],
  ])('names %s as not checked', async (code, others) => {
    const files = { shop: shoot(), ...others };
    expect((await jsonOf(files, files)).unchecked).toContainEqual(
      expect.objectContaining({ code }),
    );
  });

  it('has a comment and JSON even if it must be rendered', async () => {
    const files = { 'shoots/shop': shoot(), ...ofShoots({ namespace: 'b' }) };
    expect((await compare(files, files, '-o', 'markdown')).stdout).toMatch(
      /^### This change fails/,
    );
    expect(await jsonOf(files, files)).toMatchObject({
      allowed: false,
      shoots: [{ error: { code: 'NOT_RENDERED' } }],
    });
  });

  it('may lose one of two files for a Shoot, but does not say "No effect"', async () => {
    const { code, shoots } = await jsonOf({ a: shoot(), b: upgraded }, { a: shoot() });
    expect([code, shoots[0].assumed]).toEqual([0, expect.any(String)]);
  });

  it.each([[[]], [['-R']]])('is read with all its subfolders, given %j', async (flags) => {
    const skipping = shoot({ kubernetes: { version: '1.35.0' } });
    const base = { dev: named('dev'), 'a/b/shop': shoot() };
    expect((await compare(base, { ...base, 'a/b/shop': skipping }, ...flags)).code).toBe(1);
  });
});
