import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { stringify } from 'yaml';
import { runCommand } from '../run-command.js';
import { shoot } from '../shoots.js';

type Files = Readonly<Record<string, string>>;

const root = mkdtempSync(join(tmpdir(), 'unrendered-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const node = (name: string): string => `apiVersion: v1\nkind: Node\nmetadata: {name: ${name}}\n`;

/** Creates a folder with `a.yaml` and the given files. */
function folderWith(files: Files): string {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, content] of Object.entries({ 'a.yaml': node('a'), ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

const listing = (more = ''): Files => ({ 'kustomization.yaml': `resources: [a.yaml]\n${more}` });
const withSubfolder: Files = {
  'kustomization.yaml': 'resources: [a.yaml, team]',
  'team/kustomization.yaml': 'resources: [b.yaml]',
  'team/b.yaml': node('b'),
};

it.each<[string, Files]>([
  ['changes its resources with patches', listing('patches: [{path: p.yaml}]')],
  ['changes its resources with replacements', listing('replacements: [{path: r.yaml}]')],
  ['changes its resources with components', listing('components: [../gpu]')],
  ['changes its resources with secretGenerator', listing('secretGenerator: [{name: s}]')],
  ['changes its resources with namespace', listing('namespace: garden-prod')],
  ['changes its resources with newerField', listing('newerField: true')],
  ['changes its resources with namePrefix', { Kustomization: 'namePrefix: prod-' }],
  ['changes its resources with nameSuffix', { 'deep/kustomization.yml': 'nameSuffix: -2' }],
  ['includes ../a.yaml,', { 'prod/kustomization.yaml': 'resources: [../a.yaml]' }],
  ['includes https://example.com/b,', listing('bases: [https://example.com/b]')],
  ['includes b.txt,', { 'kustomization.yaml': 'resources: [a.yaml, b.txt]', 'b.txt': node('b') }],
  ['leaves out b.yaml', { ...listing(), 'b.yaml': node('b') }],
  ['leaves out team/b.yaml', { ...withSubfolder, ...listing() }],
  ['leaves out a.yaml', { 'kustomization.yaml': '' }],
])('refuses a kustomization that %s', async (detail, files) => {
  const result = await runCommand(['validate', '-R', '-f', folderWith(files)]);
  expect(result).toMatchObject({ code: 1, stdout: '' });
  expect(result.stderr).toContain(`error: the kustomization ${detail}`);
});

it.each<[string, Files]>([
  ['lists the files', listing('apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization')],
  ['has no kind', { 'kustomization.yaml': 'resources: [./a.yaml]' }],
  ['has empty fields', listing('patches: []\nnamespace: ""\nimages:')],
  ['lists a subfolder', withSubfolder],
  ['leaves out a hidden file', { ...listing(), '.settings.yaml': 'kind: Settings' }],
  [
    'is an object of Flux',
    { 'kustomization.yaml': 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization' },
  ],
])('reads a folder whose kustomization %s', async (_title, files) => {
  expect(await runCommand(['validate', '-R', '-f', folderWith(files)])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('node/a valid'),
  });
});

it('refuses a listed subfolder that is not read', async () => {
  const { stderr } = await runCommand(['validate', '-f', folderWith(withSubfolder)]);
  expect(stderr).toContain('the kustomization includes team,');
});

it.each([
  'validate -f DIR',
  'validate DIR/a.yaml DIR/kustomization.yaml',
  'validate -f DIR/a.yaml --old DIR',
  'status -f DIR',
  'explain a -f DIR',
  'plan -f DIR',
  'lint -f DIR',
  'drain-check -f DIR',
  'simulate -f DIR/a.yaml --policy DIR',
  'features -f DIR/a.yaml --pod DIR',
  'config-secret -f DIR',
])('%s asks for the output of kustomize', async (line) => {
  const folder = folderWith(listing('namespace: prod'));
  const words = line.split(' ').map((word) => word.replace('DIR', folder));
  expect(await runCommand(words)).toEqual({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining(`help: pass the output of \`kubectl kustomize ${folder}\``),
  });
});

it.each([
  'validate -f DIR/a.yaml --cloudprofile DIR',
  'impact --old DIR --new DIR',
  'impact -f DIR',
  'next -f DIR',
  'path -f DIR --to 1.35',
])('%s asks for it only if the kustomization has a Shoot', async (line) => {
  async function stderrWith(files: Files): Promise<string> {
    const folder = folderWith({ ...listing('namespace: prod'), ...files });
    return (await runCommand(line.split(' ').map((word) => word.replace('DIR', folder)))).stderr;
  }
  expect(await stderrWith({ 'a.yaml': stringify(shoot()) })).toContain('NOT_RENDERED');
  expect(await stderrWith({})).toContain('WRONG_KIND');
});

it('refuses a Helm chart', async () => {
  const folder = folderWith({ 'Chart.yaml': 'name: nodes', 'templates/b.yaml': node('b') });
  expect(await runCommand(['lint', '-R', '-f', folder])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('pass the output of `helm template '),
  });
});
