import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { apply, type Generated } from '../src/output.js';

type Files = Readonly<Record<string, string>>;

const scratch = mkdtempSync(join(tmpdir(), 'generated-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** The files are in the folder `d`. */
function applyTo(files: Files, generated: Generated, mode: 'write' | 'check') {
  const root = mkdtempSync(join(scratch, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(root, 'd'), { recursive: true });
    writeFileSync(join(root, 'd', name), text);
  }
  const { problems } = apply(root, generated, mode);
  const names = readdirSync(root).length === 0 ? [] : readdirSync(join(root, 'd'));
  return {
    problems,
    files: Object.fromEntries(
      names.map((name) => [name, readFileSync(join(root, 'd', name), 'utf8')]),
    ),
  };
}

const whole = { outputs: [{ path: 'd/a.gen', text: 'new $&' }], owns: /\.gen$/ };
const betweenMarkers = (name: string): RegExp =>
  new RegExp(`(?<=<!-- ${name}: .* -->\\n)[^]*?(?=<!-- end of ${name} -->)`);
const sections = {
  outputs: ['x', 'y'].map((name) => ({
    path: 'd/a.md',
    place: betweenMarkers(name),
    text: `${name}\n`,
  })),
};
const marked = (x: string, y: string) =>
  `own\n<!-- x: by -->\n${x}<!-- end of x -->\nown\n<!-- y: by -->\n${y}<!-- end of y -->\n`;

describe.each<[title: string, generated: Generated, before: Files, after: Files, stale: string[]]>([
  ['a current file', whole, { 'a.gen': 'new $&' }, { 'a.gen': 'new $&' }, []],
  ['a changed file', whole, { 'a.gen': 'old' }, { 'a.gen': 'new $&' }, ['a.gen']],
  ['a deleted folder', whole, {}, { 'a.gen': 'new $&' }, ['a.gen']],
  [
    'a file that is left over',
    whole,
    { 'a.gen': 'new $&', 'b.gen': '', own: '' },
    { 'a.gen': 'new $&', own: '' },
    ['b.gen'],
  ],
  [
    'two sections of a page',
    sections,
    { 'a.md': marked('old\n', '') },
    { 'a.md': marked('x\n', 'y\n') },
    ['a.md'],
  ],
])('%s', (_, generated, before, after, stale) => {
  it('is up to date after writing', () =>
    expect(applyTo(before, generated, 'write')).toEqual({ files: after, problems: [] }));

  it('is only compared by a check', () => {
    const problems = stale.map((name) => `d/${name} is out of date: run \`npm run generate\``);
    expect(applyTo(before, generated, 'check')).toEqual({ files: before, problems });
  });
});

describe.each(['write', 'check'] as const)('%s fails', (mode) => {
  it.each<[title: string, generated: Generated, files: Files, problem: string]>([
    ['for a page without its markers', sections, { 'a.md': 'own' }, 'd/a.md has lost the place'],
    ['for a deleted page that has sections', sections, {}, 'd/a.md has lost the place'],
    ['without any output', { outputs: [] }, {}, 'no output'],
    [
      'for a problem in the sources',
      { ...whole, problems: ['no doc comment'] },
      { 'a.gen': 'new $&' },
      'no doc comment',
    ],
  ])('%s', (_, generated, files, problem) => {
    expect(applyTo(files, generated, mode)).toEqual({
      files,
      problems: expect.arrayContaining([expect.stringContaining(problem)]),
    });
  });
});
