// `npm test` checks the pages, and must work without git.
import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

const builtFolders = ['node_modules', 'dist', 'coverage'];

const holdsOurPages = (folder: string): boolean =>
  folder === '.github' || !(folder.startsWith('.') || builtFolders.includes(folder));

/** The Markdown files that we write by hand or generate, as paths from the root. */
export const pagesIn = (root: string, folder = ''): string[] =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return holdsOurPages(entry.name) ? pagesIn(root, path) : [];
    return entry.isFile() && entry.name.endsWith('.md') && entry.name !== 'CHANGELOG.md'
      ? [path]
      : [];
  });
