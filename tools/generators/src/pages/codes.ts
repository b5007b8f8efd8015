import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { blocks, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';
import { codeProblems } from './code-check.js';
import { type CodeRow, codeTables, type Description, unionMembers } from './code-tables.js';
import { packageSources } from './package-sources.js';

/** An entry of a file in tools/generators/codes. */
interface Section {
  readonly heading: string;
  readonly intro?: string;
  /** The name of one of the `codeTables`. */
  readonly table?: string;
  /** A source file in which a union type lists the codes, each with a doc comment. */
  readonly union?: string;
  /** Codes that no table or type describes. */
  readonly codes?: Readonly<Record<string, Description>>;
}

const files = ['rollouts', 'node-agent', 'programs', 'libraries'];

const readSections = (name: string): Section[] =>
  parse(readFileSync(join(root, `tools/generators/codes/${name}.yaml`), 'utf8')) as Section[];

const introduction = `The plugin, the controller, the node agent and the libraries name each wait, warning and error with a code, such as
  \`WINDOW_CLOSED\`. Search this page for a code to see what it means and what to do. An empty last cell means that you need not act.

  The codes are grouped by where you see them, and a few have a different meaning in each place. Future releases may add codes. Ids such as
  \`V-SHOOT-05\` are listed under [Validation rules](rules.md). If you have a symptom but no code, start with
  [Troubleshoot](../troubleshoot.md).`;

function collectRows(
  section: Section,
  tables: Readonly<Record<string, readonly CodeRow[]>>,
): CodeRow[] {
  const ofTable = section.table === undefined ? [] : tables[section.table];
  if (ofTable === undefined) throw new Error(`there is no table of codes named ${section.table}`);
  const ofUnion = section.union === undefined ? [] : unionMembers(section.union);
  return [...ofTable, ...ofUnion, ...Object.entries(section.codes ?? {})].sort(([a], [b]) =>
    a < b ? -1 : 1,
  );
}

const renderCells = ([code, { meaning, fix = '' }]: CodeRow): string[] => [
  `\`${code}\``,
  meaning,
  fix,
];

export async function codes(): Promise<Generated> {
  const tables = await codeTables();
  const sections = files
    .flatMap(readSections)
    .map((section) => ({ ...section, rows: collectRows(section, tables) }));
  const chapters = sections.map(({ heading, intro, rows }) =>
    blocks(
      [heading],
      intro === undefined ? [] : prose(intro),
      table(['Code', 'Meaning', 'What to do'], rows.map(renderCells)),
    ),
  );
  const lines = blocks(['# Codes'], prose(introduction), ...chapters);
  const listed = new Set(sections.flatMap(({ rows }) => rows.map(([code]) => code)));
  return {
    outputs: [page('docs/reference/codes.md', 'tools/generators/codes and the packages', lines)],
    problems: codeProblems(listed, packageSources()),
  };
}
