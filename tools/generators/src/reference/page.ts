import { linkTag } from './comments.js';
import type { Export } from './exports.js';
import { type Field, packageOf } from './fields.js';
import { blocks, codeBlock, codeList, item, prose, section, wrap } from '../markdown.js';
import { type Entry, mainExportsOf, type Package } from './packages.js';
import { fullSignature, plain, shortSignature } from './signatures.js';

interface Page {
  readonly own: Package;
  readonly all: readonly Package[];
  /** By id, the export under which a field is described: on this page so far, or in the main API of its own package. */
  readonly shown: Map<string, string>;
}

/** A name as code. It is a link if the name has a heading: on this page, or else on exactly one other. */
function mention(name: string, { own, all }: Page): string {
  const homes = all.filter((each) => mainExportsOf(each).some((main) => main.name === name && packageOf(main.file) === each.folder));
  const isOtherValue = own.root.exports.some((each) => each.name === name && packageOf(each.file) === own.folder);
  const page = own.mainApi.includes(name) ? '' : homes.length === 1 && !isOtherValue ? `${homes[0]!.folder}.md` : undefined;
  return page === undefined ? `\`${name}\`` : `[\`${name}\`](${page}#${name.toLowerCase()})`;
}

/** Links `{@link}` tags and names in camel case. A single word, such as `resources`, is as likely to be a field. */
const linked = (text: string, page: Page): string =>
  text.replaceAll(/`([a-z]+[A-Z]\w*)`/g, '{@link $1}').replaceAll(linkTag, (_, name: string) => mention(name, page));

const entryText = (usage: string, text: string, page: Page): string => `\`${usage}\`${text === '' ? '' : `: ${linked(text, page)}`}`;

/** Fields of different types that say the same at some length count as one. */
const wordingOf = ({ id, usage, text, fields }: Field): string => (fields.length === 0 && text.length > 40 ? `${usage} ${text}` : id);

/**
 * A list item with its fields below it. Each field is described once per page; later lists point to that place. Fields without a
 * description share a line.
 */
function withFields(head: string, fields: readonly Field[], owner: string, level: number, page: Page): string[] {
  const homeOf = new Map(fields.map((field) => [field, page.shown.get(field.id) ?? page.shown.get(wordingOf(field))]));
  const fresh = fields.filter((field) => homeOf.get(field) === undefined);
  const homes = [...new Set(homeOf.values())].filter((home) => home !== undefined);
  const see = (home: string): string => (home === owner ? 'as above.' : `as in ${mention(home, page)}.`);
  if (fresh.length === 0 && level === 0 && homes.some((home) => head.includes(`[\`${home}\`]`))) return item(head);
  if (fresh.length === 0 && homes.length === 1)
    return item(`${head}${head.endsWith('.') ? ' Fields' : ': fields'} ${see(homes[0]!)}`, level);

  for (const field of fresh) for (const key of [field.id, wordingOf(field)]) page.shown.set(key, owner);
  const bare = fresh.filter((field) => field.text === '' && field.fields.length === 0);
  const described = fresh
    .filter((field) => !bare.includes(field))
    .flatMap((field) => withFields(entryText(field.usage, field.text, page), field.fields, owner, level + 1, page));
  const repeated = homes.flatMap((home) => {
    const names = fields.filter((field) => homeOf.get(field) === home).map(({ name }) => name);
    const which = names.length > 8 ? `${codeList(names.slice(0, 3))} and ${names.length - 3} more` : codeList(names);
    return item(`${which}: ${see(home)}`, level + 1);
  });
  const shared = bare.length === 0 ? [] : item(codeList(bare.map(({ usage }) => usage)), level + 1);
  return [...item(head, level), ...shared, ...described, ...repeated];
}

function pointer({ name, file }: Export, { all }: Page): string {
  const home = all.find(({ folder }) => folder === packageOf(file))!;
  const anchor = home.mainApi.includes(name) ? `#${name.toLowerCase()}` : '';
  return `Re-exported from [${home.folder}](${home.folder}.md${anchor}).`;
}

const isForeign = ({ file }: Export, { own, all }: Page): boolean => all.some((each) => each !== own && each.folder === packageOf(file));

const usageOf = ({ name, kind, calls, type }: Export): string =>
  kind === 'function' ? shortSignature(name, calls.at(-1)!) : kind === 'class' ? `class ${name}` : type ? `${name}: ${plain(type)}` : name;

function mainEntry(main: Export, page: Page): string[] {
  const { name, kind, calls, text, keys, examples, shapes } = main;
  if (isForeign(main, page)) return section(`### ${name}`, wrap(pointer(main, page)));
  const signatures = calls.map((call) => fullSignature(name, call)).join('\n');
  return section(
    `### ${name}`,
    codeBlock(kind === 'function' ? signatures : kind === 'class' ? usageOf(main) : `const ${usageOf(main)}`),
    wrap(linked(text, page) + (keys.length === 0 ? '' : ` Keys: ${codeList(keys)}.`) + (examples.length === 0 ? '' : ' Example:')),
    ...examples.map(codeBlock),
    shapes().flatMap(({ title, text: about, fields }) =>
      withFields(`**${title}**${about && `: ${linked(about, page)}`}`, fields, name, 0, page),
    ),
  );
}

const firstSentence = (text: string): string => /^.*?[.?](?= [A-Z`])/.exec(text)?.[0] ?? text;

/** The rest of a comment, and the fields of a type, are for the editor. */
function listEntry(each: Export, page: Page): string[] {
  if (isForeign(each, page)) return item(`\`${each.name}\`: ${pointer(each, page)}`);
  return item(entryText(usageOf(each), each.isDeprecated ? each.text : firstSentence(each.text), page));
}

const withNested = (fields: readonly Field[]): Field[] => fields.flatMap((field) => [field, ...withNested(field.fields)]);

function describedElsewhere(own: Package, all: readonly Package[]): Map<string, string> {
  const pairs = all
    .filter((other) => other !== own)
    .flatMap((other) =>
      mainExportsOf(other).flatMap(({ name, file, shapes }) =>
        withNested(shapes().flatMap(({ fields }) => fields))
          .filter(({ place }) => packageOf(place) === other.folder && packageOf(file) === other.folder)
          .map(({ id }) => [id, name] as const),
      ),
    );
  // The first of several wins.
  return new Map(pairs.toReversed());
}

const notation: readonly (readonly [pattern: RegExp, meaning: string])[] = [
  [/\b(Object)?Input(Options)?</, '`Input<T>` is a `T` as a Kubernetes client or a YAML parser returns it.'],
  [/\bResult</, '`Result<T>` is `{ ok: true, value }` or `{ ok: false, error }`.'],
];

/** The main API, after a note on the helper types that its signatures use. */
function mainSection(page: Page): string[] {
  const entries = mainExportsOf(page.own).map((main) => mainEntry(main, page));
  const notes = notation.filter(([pattern]) => pattern.test(entries.join())).map(([, meaning]) => meaning);
  return section('## Main API', notes.length === 0 ? [] : wrap(notes.join(' ')), ...entries);
}

const has = ({ exports }: Entry, { name }: Export): boolean => exports.some((each) => each.name === name);

/** The reference of one package: purpose, main API, building blocks, types, narrow entry points, re-exports and deprecated names. */
export function renderPage(own: Package, all: readonly Package[]): string[] {
  const page: Page = { own, all, shown: describedElsewhere(own, all) };
  const { root, narrow, mainApi, introduction } = own;
  const list = (exports: readonly Export[]): string[] => exports.flatMap((each) => listEntry(each, page));
  const ordinary = ({ exports }: Entry): Export[] =>
    exports.filter((each) => !each.isDeprecated && !isForeign(each, page) && !mainApi.includes(each.name));
  const values = (exports: readonly Export[]): string[] => list(exports.filter(({ kind }) => kind !== 'type'));
  const types = (exports: readonly Export[]): string[] => list(exports.filter(({ kind }) => kind === 'type'));

  const narrowSection = (entry: Entry): string[] => {
    const main = mainExportsOf(own).filter((each) => has(entry, each));
    const shared = entry.exports.filter((each) => has(root, each)).map(({ name }) => name);
    const notes = [
      main.length === 0 ? '' : `Has ${main.map(({ name }) => mention(name, page)).join(', ')} and the following. `,
      shared.length === 0 ? '' : `The root entry also exports ${shared.length === entry.exports.length ? 'them all' : codeList(shared)}.`,
    ].join('');
    const exports = ordinary(entry);
    return section(`## ${entry.specifier}`, notes === '' ? [] : wrap(notes.trim()), values(exports), section('### Types', types(exports)));
  };

  const rootOnly = ordinary(root).filter((each) => !narrow.some((entry) => has(entry, each)));
  const rest = [...new Map([root, ...narrow].flatMap(({ exports }) => exports.map((each) => [each.name, each]))).values()];
  return blocks(
    [`# ${root.specifier}`],
    prose(introduction.replaceAll(linkTag, (_, name: string) => mention(name, page))),
    mainSection(page),
    section('## Building blocks', values(rootOnly)),
    section('## Types', types(rootOnly)),
    ...narrow.map(narrowSection),
    section(
      '## From other packages',
      list(rest.filter((each) => isForeign(each, page) && !each.isDeprecated && !mainApi.includes(each.name))),
    ),
    section('## Deprecated', list(rest.filter(({ isDeprecated }) => isDeprecated))),
  );
}
