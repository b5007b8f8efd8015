import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';

const packages = join(import.meta.dirname, '../../../packages');
const folders = readdirSync(packages).filter((name) => !name.startsWith('.'));

// These names are the package's main API. `npm run generate` checks that they are exported.
it.each(folders)('the first comment of %s/src/index.ts links to 1 to 15 names', (folder) => {
  const source = readFileSync(join(packages, folder, 'src/index.ts'), 'utf8');
  const [comment = ''] = /^\/\*\*.*?\*\//s.exec(source) ?? [];
  const names = new Set([...comment.matchAll(/\{@link\s+(\S+?)\s*\}/g)].map(([, name]) => name));
  expect(names.size).toBeGreaterThanOrEqual(1);
  expect(names.size).toBeLessThanOrEqual(15);
});
