import { posix } from 'node:path';
import { type Block, isManual, isReadme, type Page } from './page.js';

const width = 120;
const readmeLines = { least: 20, ofPackage: 60, ofRoot: 150 };
const maxWords = 40_000;
const languages = ['sh', 'console', 'js', 'ts', 'text', 'diff', 'mermaid'];
const attributeNames = ['file', 'add-to', 'exit', 'until', 'covered-by', 'lines'];

type Exists = (path: string) => boolean;
type Read = (path: string) => string;

/** What is wrong with the pages without running anything, each as `path:line: problem`. */
export function formProblems(pages: readonly Page[], exists: Exists, read: Read): string[] {
  return pages.flatMap((page) => {
    const problemsByLine: (readonly [line: number, problem: string | undefined])[] = [
      [1, lengthProblem(page)],
      ...page.lines.map(
        (text, index) => [index + 1, widthProblem(text, page.rows.has(index + 1))] as const,
      ),
      ...page.lines.map((text, index) => [index + 1, commitProblem(text)] as const),
      ...(isManual(page.path) ? page.lines : []).map(
        (text, index) => [index + 1, historyProblem(text)] as const,
      ),
      ...page.links.map(
        ({ line, target }) => [line, linkProblem(target, page, pages, exists)] as const,
      ),
      ...(isManual(page.path) ? page.blocks : []).map(
        (block) => [block.line, blockProblem(block, exists, read)] as const,
      ),
    ];
    return problemsByLine.flatMap(([line, problem]) =>
      problem === undefined ? [] : [`${page.path}:${line}: ${problem}`],
    );
  });
}

/**
 * The hand-written pages of `docs/` can be read in an afternoon. Words are counted as by `wc -w`,
 * with samples and markup.
 */
export function sizeProblems(pages: readonly Page[]): string[] {
  const words = pages
    .filter(
      ({ path, lines }) => path.startsWith('docs/') && !lines[0]?.startsWith('<!-- Generated'),
    )
    .flatMap((page) => withoutUpgradeSteps(page).join(' ').match(/\S+/g) ?? []).length;
  if (words <= maxWords) return [];
  return [
    `docs/: the hand-written pages have ${words} words; the limit is ${maxWords}. Move facts to the reference or the code, as docs/maintainers/documentation.md says`,
  ];
}

/** The sections of the versions end that page. A user reads only a few of them, and only once. */
function withoutUpgradeSteps({ path, lines }: Page): readonly string[] {
  const firstVersion = lines.findIndex((line) => /^## \d+\.\d+\.\d+$/.test(line));
  return path === 'docs/upgrading.md' && firstVersion >= 0 ? lines.slice(0, firstVersion) : lines;
}

/** Markdown cannot wrap the row of a table, and its cells need room for whole sentences. */
const widthProblem = ({ length }: string, isRow: boolean): string | undefined =>
  length > width && !isRow
    ? `the line is ${length} characters wide; the limit is ${width}`
    : undefined;

/** Seven, eight or forty hexadecimal digits that are not part of a name or an address. */
const commitHash = /(?<![\w/#.:=-])(?=\d*[a-f])(?=[a-f]*\d)(?:[\da-f]{7,8}|[\da-f]{40})\b(?!-)/;

function commitProblem(text: string): string | undefined {
  const hash = commitHash.exec(text)?.[0];
  return hash && `"${hash}" is a commit; name a version instead`;
}

const pastRelease = /\b(?:earlier releases?|new since)\b/i;

function historyProblem(text: string): string | undefined {
  const match = pastRelease.exec(text);
  return match === null
    ? undefined
    : `"${match[0]}" is history; describe the product as it is today`;
}

function lengthProblem({ path, lines: { length } }: Page): string | undefined {
  const least = readmeLines.least;
  const most = path === 'README.md' ? readmeLines.ofRoot : readmeLines.ofPackage;
  return isReadme(path) && (length < least || length > most)
    ? `a README has ${least} to ${most} lines, not ${length}`
    : undefined;
}

function linkProblem(
  target: string,
  page: Page,
  pages: readonly Page[],
  exists: Exists,
): string | undefined {
  if (/^[a-z]+:/.test(target)) return undefined;
  const [file = '', anchor] = decodeURI(target).split('#');
  const path = file === '' ? page.path : posix.join(posix.dirname(page.path), file);
  if (!exists(path)) return `${path} does not exist`;
  const anchors = pages.find((other) => other.path === path)?.anchors;
  return anchor !== undefined && anchors?.has(anchor) === false
    ? `${path} has no heading #${anchor}`
    : undefined;
}

/**
 * The covering file has to contain every line of the block, so that the page cannot change without
 * it.
 */
function coverageProblem(code: string, path: string, covering: string): string | undefined {
  const lines = code.split('\n').map((line) => line.replaceAll(/^\$ |(^|\s)#.*|\\$/g, '').trim());
  const missing = lines.find((line) => !covering.includes(line));
  return missing === undefined ? undefined : `${path} does not contain "${missing}"`;
}

function blockProblem(
  { language, attributes, code }: Block,
  exists: Exists,
  read: Read,
): string | undefined {
  const unknown = Object.keys(attributes).find((name) => !attributeNames.includes(name));
  if (unknown !== undefined) {
    return `unknown attribute ${unknown}; use ${attributeNames.join(', ')}`;
  }
  const { length } = code.trimEnd().split('\n');
  if (length > Number(attributes['lines'] ?? Infinity)) {
    return `the block has ${length} lines, more than its ${attributes['lines']}`;
  }
  const coveredBy = attributes['covered-by'];
  if (coveredBy !== undefined) {
    return coveredBy !== '' && exists(coveredBy)
      ? coverageProblem(code, coveredBy, read(coveredBy))
      : `${coveredBy} does not exist`;
  }
  if (attributes['file'] !== undefined || attributes['add-to'] !== undefined) return undefined;
  if (language === 'console' && !code.startsWith('$ ')) return 'a console block starts with "$ "';
  if (language === 'text' && /^(\$|kubectl|npm|npx) /m.test(code)) {
    return 'commands in a text block are not run; use sh or console';
  }
  return languages.includes(language)
    ? undefined
    : `this block would not be run; add file= or use ${languages.join(', ')}`;
}
