import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

/** A fenced block, or a hidden `<!-- run: … -->`. */
export interface Block {
  readonly line: number;
  readonly language: string;
  /** The `name=value` pairs after the language. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly code: string;
}

export interface Page {
  /** Relative to the repository. */
  readonly path: string;
  readonly lines: readonly string[];
  readonly blocks: Block[];
  readonly links: { readonly line: number; readonly target: string }[];
  /** The numbers of the lines that are rows of a table. */
  readonly rows: Set<number>;
  readonly anchors: Set<string>;
  /** From `<!-- cluster: … -->`. */
  cluster?: string;
}

/** A block that did not do what its page says. */
export interface Failure {
  readonly path: string;
  readonly line: number;
  readonly problem: string;
}

export const formatFailure = ({ path, line, problem }: Failure): string =>
  `${path}:${line}: ${problem}`;

/** A page that names several clusters runs once in each. */
export const forEachCluster = (page: Page): readonly Page[] =>
  page.cluster?.split(', ').map((cluster) => ({ ...page, cluster })) ?? [page];

const markdown = new MarkdownIt({ html: true });

export function parsePage(path: string, text: string): Page {
  const page: Page = {
    path,
    lines: text.trimEnd().split('\n'),
    blocks: [],
    links: [],
    rows: new Set(),
    anchors: new Set(),
  };
  const slugger = new Slugger();
  let line = 1;
  let parent = '';
  for (const { type, map, info, content, children } of markdown.parse(text, {})) {
    if (map !== null) line = map[0] + 1;
    if (type === 'fence' || type === 'code_block') {
      page.blocks.push({ line, code: content, ...parseInfo(info) });
    }
    if (type === 'html_block') readDirectives(page, content, line);
    if (type === 'tr_open') page.rows.add(line);
    if (parent === 'heading_open') {
      page.anchors.add(slugger.slug((children ?? []).map((child) => child.content).join('')));
    }
    for (const child of children ?? []) {
      const target = child.attrGet('href') ?? child.attrGet('src');
      if (target !== null) page.links.push({ line, target });
    }
    parent = type;
  }
  return page;
}

function parseInfo(info: string): Pick<Block, 'language' | 'attributes'> {
  const [language = ''] = info.trim().split(' ');
  const pairs = [
    ...info
      .trim()
      .slice(language.length)
      .matchAll(/([^\s=]+)(?:="([^"]*)"|=(\S+))?/g),
  ];
  return {
    language,
    attributes: Object.fromEntries(
      pairs.map(([, name = '', quoted, bare]) => [name, quoted ?? bare ?? '']),
    ),
  };
}

function readDirectives(page: Page, html: string, line: number): void {
  for (const [, name, value = ''] of html.matchAll(/<!-- (run|cluster): (.*?)\s-->/gs)) {
    if (name === 'cluster') page.cluster = value;
    else page.blocks.push({ line, language: 'sh', attributes: {}, code: value });
  }
}

export const isReadme = (path: string): boolean => /^(packages\/[^/]+\/)?README\.md$/.test(path);

export const isExample = (path: string): boolean => path.startsWith('examples/');

/**
 * Pages for users, whose blocks run. Those for maintainers show the commands that CI itself is made
 * of, and the API pages show signatures and parts of programs.
 */
export const isManual = (path: string): boolean =>
  isReadme(path) || isExample(path) || /^docs\/(?!maintainers\/|reference\/api\/)/.test(path);
