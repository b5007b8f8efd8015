import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';

/** Declarations by path: `state-machine/pool/policy.d.ts`. Imports of our packages are relative. */
export type Declarations = ReadonlyMap<string, string>;

/**
 * Holds the path of every entry that isn't the `index.d.ts` of its package, by the name it is
 * imported under.
 */
const entriesFile = 'entries.json';

/**
 * Path of the declarations behind everything that can be imported: `validation`,
 * `validation/rules`.
 */
export const findEntries = (declarations: Declarations): ReadonlyMap<string, string> =>
  new Map([
    ...[...declarations.keys()].flatMap((path) =>
      /^[^/]+\/index\.d\.ts$/.test(path) ? [[path.replace(/\/.*/, ''), path] as const] : [],
    ),
    ...Object.entries(
      JSON.parse(declarations.get(entriesFile) ?? '{}') as Readonly<Record<string, string>>,
    ),
  ]);

/** Promises nothing. Its types count only where those of another entry use them. */
const isUnsupported = (entry: string): boolean => entry.endsWith('/internal');

const specifier = /((?:from|import)\s*\(?\s*)(['"])([^'"]+)\2/g;

/**
 * What the packages of a built checkout declare to their users: all that can be reached from an
 * entry, without comments and private members.
 *
 * @param prepare is applied to the text of each file. Pass `String` to keep the comments.
 * @throws Error where a package was not compiled.
 */
export function readDeclarations(checkout: string, prepare = bare): Declarations {
  const declarations = new Map<string, string>();
  const packages = join(checkout, 'packages');
  const allEntries = readdirSync(packages).flatMap((name) => furtherEntries(packages, name));
  const entries = allEntries.filter(([entry]) => !isUnsupported(entry));
  if (entries.length > 0) {
    declarations.set(entriesFile, `${JSON.stringify(Object.fromEntries(entries), undefined, 1)}\n`);
  }
  const paths = new Map(allEntries);
  const waiting = [
    ...readdirSync(packages).map((name) => `${name}/index.d.ts`),
    ...entries.map(([, path]) => path),
  ];
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    if (declarations.has(path)) continue;
    const [name = '', ...rest] = path.split('/');
    const file = join(packages, name, '.tsbuild/src', ...rest);
    if (!existsSync(file)) throw new Error(`${file} is missing: run \`npm run build\` there first`);
    const folder = dirname(path);
    const text = prepare(readFileSync(file, 'utf8')).replace(
      specifier,
      (whole, before: string, quote: string, imported: string) => {
        const target = resolveImport(imported, folder, paths);
        if (target === undefined) return whole;
        waiting.push(target.replace(/\.js$/, '.d.ts'));
        const relative = posix.relative(folder, target);
        return `${before}${quote}${relative.startsWith('.') ? relative : `./${relative}`}${quote}`;
      },
    );
    declarations.set(path, text);
  }
  return new Map([...declarations].sort(([a], [b]) => (a < b ? -1 : 1)));
}

interface Manifest {
  readonly exports?: Readonly<
    Record<string, { readonly import?: { readonly types?: string } } | string>
  >;
}

function furtherEntries(packages: string, name: string): readonly (readonly [string, string])[] {
  const { exports = {} } = JSON.parse(
    readFileSync(join(packages, name, 'package.json'), 'utf8'),
  ) as Manifest;
  return Object.entries(exports).flatMap(([entry, target]) => {
    const types = typeof target === 'string' ? undefined : target.import?.types;
    return entry === '.' || types === undefined
      ? []
      : [[`${name}${entry.slice(1)}`, types.replace('./dist/types', name)] as const];
  });
}

/** Where an import of ours leads; undefined for anything else. */
function resolveImport(
  imported: string,
  folder: string,
  paths: ReadonlyMap<string, string>,
): string | undefined {
  if (imported.startsWith('.')) return posix.join(folder, imported);
  const entry = /^@gardener-inplace\/(.+)$/.exec(imported)?.[1];
  if (entry === undefined) return undefined;
  return paths.get(entry)?.replace(/\.d\.ts$/, '.js') ?? `${entry}/index.js`;
}

/** Private members make classes of two trees strangers to each other. */
export const bare = (text: string): string =>
  text
    .replace(/^[ \t]*\/\*\*[\s\S]*?\*\/[ \t]*\n/gm, '')
    .replace(/^[ \t]*(?:private\b.*|#private);\n/gm, '')
    .replace(/^\/\/# sourceMappingURL.*\n?/gm, '')
    .replace(/^ {4,}/gm, (blanks) => ' '.repeat(blanks.length / 4));

const heading = '//// ';

/** All declarations as one text, for the repository. */
export const packDeclarations = (declarations: Declarations): string =>
  [...declarations].map(([path, text]) => `${heading}${path}\n${text.trimEnd()}\n`).join('');

/** The counterpart of `packDeclarations`. */
export const unpackDeclarations = (packed: string): Declarations =>
  new Map(
    packed
      .split(new RegExp(`^${heading}`, 'm'))
      .slice(1)
      .map((part) => {
        const end = part.indexOf('\n');
        return [part.slice(0, end), part.slice(end + 1)] as const;
      }),
  );
