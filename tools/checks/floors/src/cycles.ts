import { posix } from 'node:path';
import type { Finding } from './finding.js';
import type { Source } from './read-source.js';

/** TypeScript imports `a.ts` as `a.js`. */
const compiledName = (file: string): string => file.replace(/\.([cm]?)ts$/, '.$1js');

/** Import cycles between files. Imports of types, re-exports and dynamic imports count, because a reader has to follow them too. */
export function cycleFindings(sources: readonly Pick<Source, 'file' | 'imports'>[]): readonly Finding[] {
  const byName = new Map(sources.map((source) => [compiledName(source.file), source]));
  const finished = new Set<string>();
  const cyclesFrom = ({ file, imports }: Pick<Source, 'file' | 'imports'>, path: readonly string[]): readonly Finding[] => {
    if (path.includes(file)) {
      const cycle = [...path.slice(path.indexOf(file)), file].map((each) => posix.relative(posix.dirname(file), each));
      return [
        { severity: 'error', where: file, what: `is in an import cycle: ${cycle.join(' → ')}; move what they share to its own file` },
      ];
    }
    if (finished.has(file)) return [];
    const found = imports
      .filter((specifier) => specifier.startsWith('.'))
      .flatMap((specifier) => byName.get(compiledName(posix.join(posix.dirname(file), specifier))) ?? [])
      .flatMap((imported) => cyclesFrom(imported, [...path, file]));
    finished.add(file);
    return found;
  };
  return sources.flatMap((source) => cyclesFrom(source, []));
}
