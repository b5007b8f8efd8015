import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';

/**
 * Modules that a module loads at once, and packages among them; `import()` and types load nothing.
 */
async function loadedBy(file: string, visited = new Set<string>()): Promise<ReadonlySet<string>> {
  if (visited.has(file)) return visited;
  visited.add(file);
  const source = await readFile(file, 'utf8');
  for (const [, specifier = ''] of source.matchAll(
    /^(?:import|export)(?! type)[^;]*? from '([^']+)';/gms,
  )) {
    if (specifier.startsWith('.')) {
      await loadedBy(join(file, '..', specifier.replace(/\.js$/, '.ts')), visited);
    } else {
      visited.add(specifier);
    }
  }
  return visited;
}

describe('starting', () => {
  it('loads no package but the shared helpers before a command is called', async () => {
    const loaded = await loadedBy(join(import.meta.dirname, '../src/index.ts'));
    expect([...loaded].filter((name) => !name.startsWith('/')).sort()).toEqual([
      '@gardener-inplace/api/internal',
      'node:util',
    ]);
  });

  it.each([
    'path',
    'validate',
    'impact',
    'next',
    'status',
    'simulate',
    'lint',
    'config-secret',
    'diagram',
  ])('%s loads no client before a cluster is asked', async (name) => {
    const loaded = await loadedBy(join(import.meta.dirname, `../src/commands/${name}.ts`));
    expect([...loaded]).not.toContain('@gardener-inplace/kube-runtime');
  });
});
