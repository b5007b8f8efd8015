// Renders blocks as GitHub's Markdown, for the comment on a pull request or the summary of a job.
import { type Block, formatCells, isTable, type Table, withWholeSeconds } from './block.js';
import { sanitize, shorten } from './sanitize.js';
import { counted, listSome } from './summarize.js';

/** The content of a comment. What matters most comes first, because the end may be left out. */
export interface Comment {
  readonly title: string;
  readonly summary: readonly Block[];
  readonly sections?: readonly CommentSection[];
}

export interface CommentSection {
  readonly heading: string;
  readonly blocks: readonly Block[];
}

/** GitHub refuses a comment of more than 65,536 characters. A pipeline may add some of its own. */
const maxBytes = 60_000;

/** Room for the paragraph that says what was left out. `shorten` limits its list of names. */
const omissionBytes = 8000;

/** In a comment that is too long, this keeps one block from crowding out all others. */
const maxLinesPerBlock = 50;

const maxNamedOmissions = 10;

/** Renders a comment that GitHub accepts, however long its content is. */
export function renderMarkdown({ title, summary, sections = [] }: Comment): string {
  const parts = [
    { level: '###', heading: title, blocks: summary },
    ...sections.map((section) => ({ level: '####', ...section })),
  ];
  const whole = renderParts(parts, maxBytes);
  if (whole.omitted.length === 0) return whole.text;

  const shortParts = parts.map(({ level, heading, blocks }) => ({
    level,
    heading: shorten(heading),
    blocks: blocks.flatMap(shortenBlock),
  }));
  const { text, omitted } = renderParts(shortParts, maxBytes - omissionBytes);
  if (omitted.length === 0) return text;
  const names = markdownText(shorten(listSome(omitted, maxNamedOmissions)));
  return `${text}\n**Left out to fit a comment:** all or the end of ${counted(omitted.length, 'section')}: ${names}. Use \`-o wide\` or \`-o json\` to see everything.\n`;
}

/** Renders blocks until one does not fit. `omitted` has the headings from there on. */
function renderParts(
  parts: readonly (CommentSection & { readonly level: string })[],
  room: number,
): { readonly text: string; readonly omitted: readonly string[] } {
  const paragraphs: string[] = [];
  let bytes = 0;
  for (const [index, { level, heading, blocks }] of parts.entries()) {
    const rendered = blocks.map(renderBlock);
    for (const paragraph of [`${level} ${markdownText(heading)}\n`, ...rendered]) {
      bytes += Buffer.byteLength(paragraph) + 1;
      if (bytes > room) {
        const omitted = parts.slice(index).map((part) => part.heading);
        return { text: paragraphs.join('\n'), omitted };
      }
      paragraphs.push(paragraph);
    }
  }
  return { text: paragraphs.join('\n'), omitted: [] };
}

/** Cuts long lines and long blocks. Each cut says how much it leaves out. */
function shortenBlock(block: Block): readonly Block[] {
  const shortenRow = (row: Table['rows'][number]) => row.map((cell) => shorten(String(cell)));
  const kept = isTable(block)
    ? { ...block, rows: block.rows.slice(0, maxLinesPerBlock).map(shortenRow) }
    : block.slice(0, maxLinesPerBlock).map(shorten);
  const excess = (isTable(block) ? block.rows : block).length - maxLinesPerBlock;
  if (excess <= 0) return [kept];
  return [kept, [`Left out to fit a comment: ${counted(excess, 'more line')}.`]];
}

function renderBlock(block: Block): string {
  const lines = isTable(block) ? tableLines(block) : listLines(block);
  return `${lines.join('\n')}\n`;
}

function tableLines(table: Table): readonly string[] {
  const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [
    row(table.titles.map(cellText)),
    row(table.titles.map(() => '---')),
    ...formatCells(table).map((cells) => row(cells.map(cellText))),
  ];
}

/** A pipe ends a cell even inside a code span, unless an odd number of backslashes precedes it. */
const cellText = (text: string): string =>
  markdownText(text).replaceAll(/(\\*)\|/g, (_, slashes: string) => `${slashes}${slashes}\\|`);

/**
 * Turns lines into a list, nested by their indentation. A title stays a paragraph above it. Its
 * list has another bullet, or a list without a title that follows would continue it.
 */
function listLines(block: readonly string[]): readonly string[] {
  const lines = block.filter((line) => line.trim() !== '');
  const [first = '', ...others] = lines;
  if (!others.every((line) => line.startsWith(' '))) return listItems(lines, '-');
  return others.length === 0
    ? [markdownText(first)]
    : [markdownText(first), '', ...listItems(others, '*')];
}

function listItems(lines: readonly string[], bullet: string): readonly string[] {
  let parentIndents: readonly number[] = [];
  return lines.map((line) => {
    const indent = line.length - line.trimStart().length;
    const parents = parentIndents.filter((each) => each < indent);
    parentIndents = [...parents, indent];
    return `${'  '.repeat(parents.length)}${bullet} ${markdownText(line)}`;
  });
}

/** A word, a name with dashes and slashes, or a version, with the punctuation of a sentence. */
const plainWord = /^\(?(?:[a-z][a-z\d'/-]*|\d+(?:\.\d+)*)\)?[.,:;]?$/i;

/** Plain words that still mean something: the number of a list item, and a link to an issue. */
const markupWord = /^\d+[.)]$|\bgh-\d/i;

const isPlain = (word: string): boolean => plainWord.test(word) && !markupWord.test(word);

/**
 * Makes untrusted text safe for one line of Markdown. Whatever is not a plain word goes into a code
 * span. Escapes would not do, because GitHub finds mentions and links after it has resolved them.
 */
function markdownText(text: string): string {
  const words = withWholeSeconds(sanitize(text)).trim().split(/ +/);
  const pieces: string[] = [];
  let code: string[] = [];
  for (const word of words) {
    if (!isPlain(word)) {
      code.push(word);
      continue;
    }
    pieces.push(codeSpan(code.join(' ')), word);
    code = [];
  }
  return [...pieces, codeSpan(code.join(' '))].filter((piece) => piece !== '').join(' ');
}

/** Some renderers know no code span with a long delimiter, so a long run of backticks is split. */
const maxBackticks = 8;

function codeSpan(text: string): string {
  if (text === '') return '';
  if (!text.includes('`')) return `\`${text}\``;

  const content = text.replaceAll('`'.repeat(maxBackticks), '$& ');
  const longestRun = content.split(/[^`]+/).reduce((most, run) => Math.max(most, run.length), 0);
  const delimiter = '`'.repeat(longestRun + 1);
  return `${delimiter} ${content} ${delimiter}`;
}
