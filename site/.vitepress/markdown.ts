// How the repository's Markdown becomes the site's HTML, and what the search sees of it.
import { posix } from 'node:path';
import Slugger from 'github-slugger';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';

/**
 * Renders what GitHub renders: diagrams, and `{{` as text. The attributes of a fence are for
 * tools/docs.
 */
function renderCode({ renderer: { rules }, utils: { escapeHtml } }: MarkdownRenderer): void {
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index]!;
    token.info = token.info.replace(/\s.*/, '');
    if (token.info === 'mermaid') return `<Diagram source="${escapeHtml(token.content)}" />`;
    return fence!(tokens, index, ...rest);
  };
  rules.code_inline = (tokens, index) => `<code v-pre>${escapeHtml(tokens[index]!.content)}</code>`;
}

/** On a phone, the cells of a row are stacked, and each shows the title of its column. */
function labelCells({ core }: MarkdownRenderer): void {
  core.ruler.push('label-cells', ({ tokens }) => {
    let titles: string[] = [];
    let column = 0;
    for (const [index, token] of tokens.entries()) {
      if (token.type === 'table_open') titles = [];
      if (token.type === 'tr_open') column = 0;
      if (token.type === 'th_open') {
        titles.push((tokens[index + 1]?.children ?? []).map(({ content }) => content).join(''));
      }
      if (token.type === 'td_open') {
        token.attrSet('data-column', titles[column] ?? '');
        column += 1;
      }
    }
  });
}

/**
 * In the reference, a row that defines a code or a field gets an anchor, so that the search can
 * lead to it. The API pages are found by their headings: many of their types have the same fields.
 */
function anchorRows({ core }: MarkdownRenderer): void {
  core.ruler.push('anchor-rows', ({ tokens, env }) => {
    const { relativePath = '' } = env as Partial<MarkdownEnv>;
    if (posix.dirname(relativePath) !== 'reference') return;
    const slugger = new Slugger();
    for (const [index, token] of tokens.entries()) {
      const [cell, text] = tokens.slice(index + 1, index + 3);
      const isBodyRow = token.type === 'tr_open' && cell?.type === 'td_open';
      if (isBodyRow && text && /^`\S+`$/.test(text.content)) {
        token.attrSet('id', `row-${slugger.slug(text.content)}`);
      }
    }
  });
}

export function extendMarkdown(markdown: MarkdownRenderer): void {
  renderCode(markdown);
  labelCells(markdown);
  anchorRows(markdown);
}

/** Pages for maintainers, and the first page, which only repeats the titles of the others. */
const notSearched = /^(index\.md|architecture\.md|maintainers\/|repository\/(?!SECURITY))/;

/** The search makes one result of each heading with the text below it. */
export function renderForSearch(
  source: string,
  env: MarkdownEnv,
  markdown: Pick<MarkdownRenderer, 'render'>,
): string {
  if (notSearched.test(env.relativePath)) return '';
  const html = markdown.render(source.replace(/^## Next steps$.*/ms, ''), env);
  return html.replaceAll(/<tr id="(.+?)">\s*<td.*?>(.*?)<\/td>/g, '<h6>$2<a href="#$1"></a></h6>');
}
