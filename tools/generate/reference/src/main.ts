import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Export, readExports } from './exports.js';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, string | { readonly '@gardener-inplace/source'?: string }>>;
}

const root = join(import.meta.dirname, '../../../..');
const sections: readonly Export['section'][] = ['Functions', 'Classes', 'Constants', 'Types', 'Deprecated'];
const command = 'pnpm --filter reference generate';

function entriesOf(folder: string): { readonly specifier: string; readonly file: string }[] {
  const { name, exports } = JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as Manifest;
  return Object.entries(exports).flatMap(([key, target]) => {
    const source = typeof target === 'string' ? undefined : target['@gardener-inplace/source'];
    return source === undefined ? [] : [{ specifier: name + key.slice(1), file: join(root, 'packages', folder, source) }];
  });
}

/** A list item, wrapped at 120 characters. No line is broken before a word that Markdown would read as a list or a heading. */
function item(indent: string, code: string, text: string): string[] {
  // Examples in doc comments are fragments for the editor; the manual has those that run.
  const sentence = text
    .replaceAll(/```.*?```/gs, '')
    .replaceAll(/\{@link (\S+?)\s*\}/g, '`$1`')
    .replaceAll(/\s+/g, ' ')
    .trim();
  const lines = [`${indent}-`];
  for (const word of `\`${code}\`${sentence === '' ? '' : `: ${sentence}`}`.split(/ (?![-+*#>]|\d+[.)])/)) {
    if (`${lines.at(-1)} ${word}`.length > 120) lines.push(`${indent} `);
    lines[lines.length - 1] += ` ${word}`;
  }
  return lines;
}

function render(specifier: string, exports: readonly Export[]): string[] {
  const sorted = exports.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  const body = sections.flatMap((title) => {
    const items = sorted
      .filter(({ section }) => section === title)
      .flatMap(({ usage, text, fields }) => [...item('', usage, text), ...fields.flatMap((field) => item('  ', field.name, field.text))]);
    return items.length === 0 ? [] : [`## ${title}`, '', ...items, ''];
  });
  return [`# ${specifier}`, '', ...body];
}

const packages = readdirSync(join(root, 'packages')).map((folder) => ({ folder, entries: entriesOf(folder) }));
const exportsOf = readExports(packages.flatMap(({ entries }) => entries.map(({ file }) => file)));
mkdirSync(join(root, 'docs/reference'), { recursive: true });
for (const { folder, entries } of packages) {
  const path = join(root, `docs/reference/${folder}.md`);
  const body = entries.flatMap(({ specifier, file }) => render(specifier, exportsOf(file)));
  const page = [`<!-- Generated from the doc comments by \`${command}\`. Do not edit. -->`, '', ...body].join('\n');
  if (!process.argv.includes('--check')) writeFileSync(path, page);
  else if (!existsSync(path) || readFileSync(path, 'utf8') !== page) {
    console.error(`docs/reference/${folder}.md is out of date: run \`${command}\``);
    process.exitCode = 1;
  }
}
if (process.exitCode === undefined) console.log(`docs/reference lists the exports of ${packages.length} packages`);
