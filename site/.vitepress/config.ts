import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { extendMarkdown, renderForSearch } from './markdown.js';
import { readSidebar } from './sidebar.js';

const content = fileURLToPath(new URL('../.cache/content', import.meta.url));

/**
 * Readers paste their Shoots here, so the browser is told to contact no other host and to run no
 * other script.
 */
function withSecurityPolicy(html: string): string {
  const inlineScripts = [...html.matchAll(/<script[^>]*>(.*?)<\/script>/gs)]
    .map(([, code = '']) => code)
    .filter((code) => code !== '');
  const hashes = inlineScripts.map(
    (code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`,
  );
  const policy = [
    "default-src 'self'",
    `script-src 'self' ${hashes.join(' ')}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return html.replace(
    '<head>',
    `<head><meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">`,
  );
}

export default defineConfig({
  title: 'gardener-inplace',
  description: 'Update Kubernetes nodes in place, with or without Gardener',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  srcDir: content,
  outDir: 'dist',
  cacheDir: '.cache/vitepress',
  metaChunk: true,
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    config: extendMarkdown,
  },
  transformHtml: withSecurityPolicy,
  transformPageData: ({ relativePath, frontmatter }) => {
    if (relativePath.startsWith('repository/')) frontmatter['next'] = false;
    // Not `aside: false`: the outline's scroll timer throws if it fires after the outline is
    // removed.
    if (relativePath.startsWith('try/')) frontmatter['pageClass'] = 'interactive';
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
      { text: 'Stop a rollout', link: '/control/pause' },
    ],
    sidebar: readSidebar(content),
    outline: [2, 3],
    // The detailed view would run the interactive pages, and knows no rows.
    search: { provider: 'local', options: { _render: renderForSearch, detailedView: false } },
  },
});
