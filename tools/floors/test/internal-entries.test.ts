import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';

const packages = join(import.meta.dirname, '../../../packages');
const internalEntry = /'(@gardener-inplace\/[\w-]+)\/internal'/g;

const names = readdirSync(packages, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

function ownersOfInternalImports(name: string): ReadonlySet<string> {
  const folder = join(packages, name, 'src');
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(join(folder, file), 'utf8'));
  return new Set([...sources.join('\n').matchAll(internalEntry)].map(([, owner]) => owner!));
}

// Any release may change an entry named `internal`, so a range would let an install break.
it.each(names)(
  '%s depends on the exact version of each package whose internals it uses',
  (name) => {
    const manifest = readFileSync(join(packages, name, 'package.json'), 'utf8');
    const { dependencies = {} } = JSON.parse(manifest) as { dependencies?: Record<string, string> };
    const owners = ownersOfInternalImports(name);

    const withRange = Object.entries(dependencies).filter(
      ([dependency, range]) => owners.has(dependency) && range !== 'workspace:*',
    );
    expect(withRange).toEqual([]);
  },
);
