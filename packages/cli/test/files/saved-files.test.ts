import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

const root = mkdtempSync(join(tmpdir(), 'saved-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

const node = (name: string): string => `apiVersion: v1\nkind: Node\nmetadata:\n  name: ${name}\n`;
const emptyList = 'apiVersion: v1\nitems: []\nkind: List\n';
const nodesIn = (...words: readonly string[]) => runCommand(['features', '-o', 'name', ...words]);

describe('a List without items', () => {
  const folder = folderWith({
    'a.yaml': node('a'),
    'none.yaml': emptyList,
    'null.json': '{"kind":"PodList","items":null}',
    'failed.yaml': '',
  });
  const flags = (...names: readonly string[]) =>
    names.flatMap((name) => ['-f', join(folder, name)]);

  it.each(['features', 'validate'])('is fine beside other objects: %s', async (command) => {
    const result = await runCommand([
      command,
      '-o',
      'name',
      ...flags('none.yaml', 'a.yaml', 'null.json'),
    ]);
    expect(result).toEqual({ code: 0, stdout: 'node/a\n', stderr: '' });
  });

  it('is refused alone', async () => {
    expect((await nodesIn(...flags('none.yaml'))).stderr).toContain('(NO_OBJECT)');
  });

  it('means for --old that the object is new', async () => {
    const result = await runCommand([
      'validate',
      ...flags('a.yaml'),
      '--old',
      join(folder, 'none.yaml'),
    ]);
    expect(result).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('its creation is checked'),
    });
  });

  it('differs from an empty file, which is refused, or named if it is in a folder', async () => {
    expect(await nodesIn(...flags('a.yaml', 'failed.yaml'))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('failed.yaml'),
    });
    expect(await nodesIn('-f', folder)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('failed.yaml: the file is empty'),
    });
  });
});

describe('subfolders', () => {
  const folder = folderWith({
    'x/z/b.yaml': node('b'),
    'x/a.yaml': node('a'),
    'x/z/logs.txt': '{',
    'x/off.yaml': '---\n# Source: off.yaml\n',
  });
  symlinkSync(folder, join(folder, 'x/z/loop'));
  symlinkSync(join(folder, 'x/a.yaml'), join(folder, 'x/same.yaml'));

  it('are read with -R, each file once, and links to folders are not followed', async () => {
    const result = await runCommand(['validate', '-R', '-f', folder]);
    expect(result).toMatchObject({
      stdout: 'node/a valid\nnode/b valid\n',
      stderr: expect.stringContaining('loop: links to folders'),
    });
  });

  it.each([
    ['', 1],
    ['x', 0],
  ])('are not skipped in silence without it: "%s"', async (name, code) => {
    expect(await nodesIn('-f', join(folder, name))).toMatchObject({
      code,
      stderr: expect.stringContaining('add -R'),
    });
  });

  it('may hold other data, as those of must-gather do', async () => {
    const others = Object.fromEntries(
      Array.from({ length: 12 }, (_, index) => [
        `etcd/${index}.json`,
        index % 2 ? '[1]' : '{"a":1}',
      ]),
    );
    const result = await nodesIn('-R', '-f', folderWith({ ...others, 'nodes/a.yaml': node('a') }));
    expect(result).toMatchObject({
      code: 0,
      stdout: 'node/a\n',
      stderr: expect.stringMatching(/^(warning: .*\n){10}warning: and 2 more/),
    });
  });
});

describe('a comma in -f', () => {
  const folder = folderWith({ 'a.yaml': node('a'), 'b.yaml': node('b'), 'c,d.yaml': node('c') });

  it('separates files, unless a file has that name', async () => {
    const { stdout } = await nodesIn(
      '-f',
      `${folder}/a.yaml,${folder}/b.yaml`,
      '-f',
      `${folder}/c,d.yaml`,
    );
    expect(stdout).toBe('node/a\nnode/b\nnode/c\n');
  });

  it('leads to the name of the missing file', async () => {
    expect((await nodesIn('-f', `${folder}/a.yaml,gone.yaml`)).stderr).toContain(
      'where: gone.yaml\n',
    );
  });
});

it('an object that is in two files counts once', async () => {
  const result = await nodesIn(
    '-f',
    folderWith({ 'all.yaml': `${node('a')}---\n${node('b')}`, 'some.yaml': node('b') }),
  );
  expect(result.stdout).toBe('node/a\nnode/b\n');
  expect(result.stderr).toMatch(
    /^note: skipping 1 object listed twice, such as node\/b at .*some\.yaml:1;/,
  );
});

describe('two different copies', () => {
  const example = (name: string): string =>
    readFileSync(new URL(`../../../../examples/quickstart/${name}.yaml`, import.meta.url), 'utf8');
  const changed = (text: string): string =>
    text.replace(/^metadata:\n/m, 'metadata:\n  uid: other\n');
  const shoot = example('shoot');
  const profile = example('cloudprofile');
  const folder = folderWith({ s1: shoot, s2: changed(shoot), p1: profile, p2: changed(profile) });

  it.each([
    ['validate s1 --old s1,s2', 0, /warning: .*s2:\d+: ignoring a second shoot\/demo/],
    ['impact --new s1 --old s1,s2', 0, /warning: .*s2:\d+: ignoring a second Shoot/],
    ['next -f s1,p1,p2', 0, /warning: .*p2:\d+: ignoring a second CloudProfile/],
    ['next -f s1,s2,p1', 1, /differs from its copy at .*s1:/],
  ])('are not passed over in silence: %s', async (words, code, message) => {
    const result = await runCommand(
      words.split(' ').map((word) => word.replaceAll(/\b[sp]\d/g, (name) => join(folder, name))),
    );
    expect(result).toMatchObject({ code, stderr: expect.stringMatching(message) });
  });
});

describe('drain-check without a finding', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {nodeName: a, containers: []}\nstatus: {phase: Succeeded}\n';
  const budget = 'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\n';
  const nodes = ['a', 'c']
    .map((name) => `${node(name)}status: {allocatable: {cpu: '4', pods: '110'}}\n`)
    .join('---\n');
  const daemon = `apiVersion: v1
kind: Pod
metadata:
  name: agent
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: a, controller: true}]
spec: {nodeName: a, containers: [{name: main}]}
`;
  const tolerations = JSON.stringify(
    Array.from({ length: 2000 }, (_, index) => ({ key: `key-${index}` })),
  );
  const largePod = `apiVersion: v1\nkind: Pod\nmetadata: {name: large}\nspec: {nodeName: b, containers: [], tolerations: ${tolerations}}\n`;

  it.each<[Record<string, string>, string]>([
    [{ 'pdb.yaml': budget }, 'found.'],
    [{ 'pdb.yaml': emptyList }, 'incomplete: the files contain no PodDisruptionBudget.'],
    [{ 'pdb.yaml': budget, 'team/pods.yaml': pod }, 'incomplete: subfolders were skipped.'],
    [{ 'pdb.yaml': budget, 'pv.yaml': '' }, 'incomplete: a file is empty.'],
    [
      { 'pdb.yaml': `${budget}---\nerror: timeout\n` },
      'incomplete: parts of the files were skipped.',
    ],
    [{ 'pdb.yaml': budget, 'large.yaml': largePod }, 'incomplete: some pods were not checked.'],
  ])('says in its summary what it has not seen (%#)', async (files, end) => {
    const result = await runCommand([
      'drain-check',
      '-f',
      folderWith({ 'nodes.yaml': nodes, 'pods.yaml': daemon, ...files }),
    ]);
    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining(end) });
  });

  it.each([
    ['Deployment', ['note: skipping every Deployment; only Pods are checked, not their templates']],
    ['Service', []],
  ])('says if it skips a workload: %s', async (kind, notes) => {
    const folder = folderWith({
      'nodes.yaml': node('a'),
      'pods.yaml': pod,
      'web.yaml': `kind: ${kind}\nmetadata: {name: web}\n`,
    });
    const { stderr } = await runCommand(['drain-check', '-f', folder]);
    expect(stderr.split('\n').filter((line) => line.includes('skipping'))).toEqual(notes);
  });
});
