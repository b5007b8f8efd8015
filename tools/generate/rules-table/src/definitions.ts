import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

/** What only the source of a rule shows. The reason is a doc comment, so editors display it and bundles don't carry it. */
export interface Definition {
  readonly file: string;
  readonly reason: string;
}

/** A doc comment, a line that opens an object, and `id` as its first property. */
const documentedRule = /\/\*\*((?:(?!\*\/)[^])*)\*\/\n.*\{\n +id: '([^']+)'/g;

/** Finds the documented rules in a folder, by id. */
export function readDefinitions(folder: string): ReadonlyMap<string, Definition> {
  const definitions = new Map<string, Definition>();
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  for (const file of files) {
    for (const [, comment = '', id = ''] of readFileSync(join(folder, file), 'utf8').matchAll(documentedRule)) {
      const other = definitions.get(id);
      if (other) throw new Error(`Rule ${id} is defined in both ${other.file} and ${file}. Give one of them a new id.`);
      definitions.set(id, { file: file.replaceAll(sep, '/'), reason: comment.replace(/\s*\n\s*\*? ?/g, ' ').trim() });
    }
  }
  return definitions;
}
