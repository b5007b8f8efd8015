import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

/** A source file and the files that it imports, as one URL. */
function moduleUrl(file: string): string {
  const source = ts
    .transpile(readFileSync(file, 'utf8'), { target: ts.ScriptTarget.ES2022 })
    .replace(
      /from '(\.\/[\w-]+)\.js'/g,
      (_, name: string) => `from "${moduleUrl(join(dirname(file), `${name}.ts`))}"`,
    );
  return `data:text/javascript,${encodeURIComponent(source)}`;
}

/**
 * The exports of some files of a package that is not built yet. They may import values only from
 * their own folder.
 */
export async function importSources(folder: string, ...names: readonly string[]): Promise<object> {
  const modules = await Promise.all(
    names.map((name) => import(moduleUrl(join(folder, name))) as Promise<object>),
  );
  return Object.assign({}, ...modules) as object;
}
