import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { toPagePath } from '../src/content.js';
import { repository } from '../src/folders.js';

/** These pages are generated, so they go below their index without being listed. */
const listApiPages = (content: string) =>
  readdirSync(join(content, 'reference/api'))
    .map((file) => ({ text: posix.basename(file, '.md'), link: `/reference/api/${file}` }))
    .toSorted((a, b) => a.text.localeCompare(b.text, 'en'));

/** The sidebar is the list "All pages" of docs/README.md: a group for each of its headings. */
export function readSidebar(content: string): DefaultTheme.SidebarItem[] {
  const [, contents = ''] = readFileSync(join(repository, 'docs/README.md'), 'utf8').split(
    '\n## All pages\n',
  );
  const groups = contents
    .split('\n### ')
    .slice(1)
    .map((section, index) => ({
      text: section.slice(0, section.indexOf('\n')),
      collapsed: index > 0,
      items: [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, text = '', link = '']) => ({
        text,
        link: `/${toPagePath(posix.join('docs', link))}`,
        ...(link === 'reference/apis.md' && { collapsed: true, items: listApiPages(content) }),
      })),
    }));

  const listed = [...groups.flatMap(({ items }) => items), ...listApiPages(content)].map(
    ({ link }) => link,
  );
  const missing = readdirSync(content, { recursive: true, encoding: 'utf8' })
    .filter(
      (path) => path.endsWith('.md') && path !== 'index.md' && !path.startsWith('repository/'),
    )
    .filter((path) => !listed.includes(`/${path}`));
  if (missing.length > 0) {
    throw new Error(`Add these pages to "All pages" in docs/README.md: ${missing.join(', ')}`);
  }
  return groups;
}
