import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { codeList, wrap } from '../markdown.js';
import { type Generated, root } from '../output.js';

const limit = 15;

/**
 * The names that the first comment of a package's `index.ts` links to. The site's build checks that
 * the package exports them.
 */
function readMainApi(folder: string): string[] {
  const source = readFileSync(join(root, 'packages', folder, 'src/index.ts'), 'utf8');
  const [comment = ''] = /^\/\*\*.*?\*\//s.exec(source) ?? [];
  return [...new Set([...comment.matchAll(/\{@link\s+(\S+?)\s*\}/g)].map(([, name = '']) => name))];
}

/** The paragraph "Main API" in each package's README. */
export function mainApis(): Generated {
  const packages = readdirSync(join(root, 'packages'))
    .filter((name) => !name.startsWith('.'))
    .map((folder) => ({ folder, names: readMainApi(folder) }));
  const outputs = packages.map(({ folder, names }) => ({
    path: `packages/${folder}/README.md`,
    place: /^Main API:.*(?:\n.+)*/m,
    text: wrap(`Main API: ${codeList(names)}.`).join('\n'),
  }));
  const problems = packages
    .filter(({ names }) => names.length === 0 || names.length > limit)
    .map(
      ({ folder, names }) =>
        `packages/${folder}/src/index.ts: its first comment needs 1 to ${limit} {@link}s, not ${names.length}`,
    );
  return { outputs, problems };
}
