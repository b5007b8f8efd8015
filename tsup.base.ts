import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { transformSync } from 'esbuild';
import type { Options } from 'tsup';
import { pureConstants } from './scripts/pure-constants.mjs';

type EsbuildPlugin = NonNullable<Options['esbuildPlugins']>[number];
type Plugin = NonNullable<Options['plugins']>[number];

/** Settings shared by every package; each package names only its entries. */
export const base: Options = {
  entry: ['src/index.ts'],
  format: ['esm', 'cjs'],
  target: 'node20',
  platform: 'node',
  // Bundles keep their names, so stack traces are readable without shipping the sources a second
  // time.
  sourcemap: false,
  clean: ['dist/*.{js,cjs,map}', '!dist/bin.*'],
  silent: true,
  // Declarations come from `tsc -b` through scripts/emit-types.mjs.
  dts: false,
};

/**
 * esbuild starts each file's code with a comment that names the file, and ends the bundle with its
 * exports.
 */
const section = /^(?=\/\/ \S+\.[jt]s$|export \{)/m;

/** Generated code is half of the pure packages and is not meant to be read. */
const minifyGenerated = (bundle: string): string =>
  bundle
    .split(section)
    .map((code) =>
      /^\/\/ \S+\.generated\./.test(code) && !/^import /m.test(code)
        ? transformSync(code, { minify: true }).code
        : code,
    )
    .join('');

/** A dynamic import of one of the package's own chunks. */
const lateChunk = /\bimport\(("\.\/[^"]+")\)/g;

/**
 * Entries share chunks in CommonJS too: esbuild can only split ESM, so each chunk is converted
 * afterwards. The `splitting` option of tsup would also rewrite every `?.` into a slow helper call.
 */
const splitChunks: Plugin = {
  name: 'split-chunks',
  esbuildOptions: (options) => {
    Object.assign(options, { format: 'esm', splitting: true });
  },
  renderChunk(code) {
    if (this.format === 'esm') return undefined;
    // Jest has no `import()` in CommonJS without a flag.
    const withLateRequire = code.replaceAll(lateChunk, 'Promise.resolve(require($1))');
    return { code: transformSync(withLateRequire, { format: 'cjs' }).code };
  },
};

/** For packages whose entries must share their code in CommonJS too. */
export const sharing: Options = { ...base, plugins: [splitChunks] };

const compactChunks: Plugin = {
  ...splitChunks,
  name: 'compact-chunks',
  renderChunk(code) {
    const compact = minifyGenerated(code);
    if (this.format === 'esm') return { code: pureConstants(compact) };
    // The ESM build is the one to read. Without a format, esbuild keeps the top-level names, which
    // stack traces need.
    return {
      code: transformSync(transformSync(compact, { format: 'cjs' }).code, {
        minify: true,
        lineLimit: 200,
      }).code,
    };
  },
};

/** For packages that also run in a browser: no Node built-in can slip in. */
export const pure: Options = {
  ...base,
  platform: 'neutral',
  target: 'es2022',
  plugins: [compactChunks],
};

/**
 * For a pure package whose entries share most of their code. esbuild would make a chunk for each
 * combination of entries, and those load slowly and call each other through getters in CommonJS. So
 * each entry is made to import the others, which leaves one chunk.
 *
 * @param lightEntry One more entry, which must load without that chunk. Its code gets its own.
 */
export function pureInOneChunk(entries: string[], lightEntry?: string): Options {
  const entry = lightEntry === undefined ? entries : [...entries, lightEntry];
  const files = entries.map((path) => resolve(path));
  const links = entry.map((path) => `export {} from ${JSON.stringify(resolve(path))};`).join('\n');
  const linkEntries: EsbuildPlugin = {
    name: 'link-entries',
    setup: (build) =>
      build.onLoad({ filter: /\.ts$/ }, ({ path }) =>
        files.includes(path)
          ? { contents: `${readFileSync(path, 'utf8')}\n${links}`, loader: 'ts' }
          : undefined,
      ),
  };
  return { ...pure, entry, esbuildPlugins: [linkEntries] };
}

/**
 * For packages that load others late. In CommonJS that becomes a late `require`: jest has no
 * `import()` there without a flag.
 */
export const lazy: Options = {
  ...base,
  esbuildOptions: (options, { format }) => {
    if (format === 'cjs') options.supported = { ...options.supported, 'dynamic-import': false };
  },
};

/**
 * A command is started, never imported: it is built as ESM alone and may await at its top level.
 */
export const command: Options = {
  ...base,
  entry: ['src/bin.ts'],
  format: ['esm'],
  splitting: false,
  clean: ['dist/bin.*'],
};
