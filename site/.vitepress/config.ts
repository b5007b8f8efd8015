import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { slug } from 'github-slugger';
import { defineConfig, type MarkdownRenderer } from 'vitepress';
import { readSidebar } from './sidebar.js';

const content = fileURLToPath(new URL('../.cache/content', import.meta.url));

/** Renders what GitHub renders: diagrams, and `{{` as text. The attributes of a fence are for tools/docs. */
function asOnGitHub(markdown: MarkdownRenderer): void {
  const { rules } = markdown.renderer;
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index]!;
    token.info = token.info.replace(/\s.*/, '');
    if (token.info === 'mermaid') return `<Diagram source="${markdown.utils.escapeHtml(token.content)}" />`;
    return fence!(tokens, index, ...rest);
  };
  rules.code_inline = (tokens, index) => `<code v-pre>${markdown.utils.escapeHtml(tokens[index]!.content)}</code>`;
}

/** Readers paste their Shoots here, so the browser is told to contact no other host and to run no other script. */
function withSecurityPolicy(html: string): string {
  const inlineScripts = [...html.matchAll(/<script[^>]*>(.*?)<\/script>/gs)].map(([, code = '']) => code).filter((code) => code !== '');
  const hashes = inlineScripts.map((code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`);
  const policy = [
    "default-src 'self'",
    `script-src 'self' ${hashes.join(' ')}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return html.replace('<head>', `<head><meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">`);
}

/** The first page only repeats the titles of the others. */
const isSearched = (page: string): boolean => !/^(index\.md|architecture\.md|maintainers\/|repository\/(?!SECURITY))/.test(page);

export default defineConfig({
  title: 'gardener-inplace',
  description: 'Update Kubernetes nodes in place, with or without Gardener',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  srcDir: content,
  outDir: 'dist',
  cacheDir: '.cache/vitepress',
  metaChunk: true,
  markdown: { anchor: { slugify: (heading) => slug(heading) }, attrs: { disable: true }, config: asOnGitHub },
  transformHtml: withSecurityPolicy,
  transformPageData: ({ relativePath, frontmatter }) => {
    if (relativePath.startsWith('try/')) frontmatter['aside'] = false;
  },
  vite: {
    // The interactive pages come from examples/dashboard, which has a copy of Vue of its own.
    resolve: { dedupe: ['vue'] },
    // The large chunks, Mermaid and the search index, are loaded on demand.
    build: { target: 'es2022', chunkSizeWarningLimit: 3000 },
  },
  themeConfig: {
    nav: [
      { text: 'Libraries', link: '/libraries/overview' },
      { text: 'Troubleshoot', link: '/troubleshoot' },
      { text: 'FAQ', link: '/faq' },
    ],
    sidebar: readSidebar(content),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: { _render: (source, env, markdown) => (isSearched(env.relativePath) ? markdown.render(source, env) : '') },
    },
  },
});
