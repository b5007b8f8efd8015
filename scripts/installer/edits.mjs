// What pnpm, Yarn and Bun need in a project's files to take our tarballs. Each edit takes a file's
// text and returns the new text.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isMap, isScalar, parseDocument } from 'yaml';

/** @typedef {{ name: string, tarball: string }} Packed */
/** @typedef {Record<string, string>} Specifiers `file:` paths by package name */

/**
 * The version stays the same when the clone changes, so the name gets a hash of the content. With
 * other bytes under a known name, pnpm 9 fails its integrity check.
 * @param {string} tarball
 */
export const hashedName = (tarball) =>
  `${basename(tarball, '.tgz')}-${createHash('sha256').update(readFileSync(tarball)).digest('hex').slice(0, 8)}.tgz`;

/**
 * How a file in `folder` refers to the tarballs, once they are in the `vendor` of `root`.
 * @type {(packed: Packed[], root: string, folder: string) => Specifiers}
 */
export const buildSpecifiers = (packed, root, folder) =>
  Object.fromEntries(
    packed.map(({ name, tarball }) => [
      name,
      `file:${relative(folder, join(root, 'vendor', hashedName(tarball)))}`,
    ]),
  );

/** @param {string} text */
const detectLineBreak = (text) => (text.includes('\r\n') ? '\r\n' : '\n');

/**
 * Keeps the indentation and the line breaks, as package managers do.
 * @type {(text: string, change: (manifest: Record<string, any>) => void) => string}
 */
const editJson = (text, change) => {
  const manifest = JSON.parse(text.trim() || '{}');
  const before = JSON.stringify(manifest);
  change(manifest);
  if (JSON.stringify(manifest) === before) return text;
  const indent = /^[ \t]+(?=")/m.exec(text)?.[0] ?? '  ';
  const end = text === '' || text.endsWith('\n') ? '\n' : '';
  return (JSON.stringify(manifest, undefined, indent) + end).replaceAll(
    '\n',
    detectLineBreak(text),
  );
};

const sections = ['dependencies', 'devDependencies', 'optionalDependencies'];

/**
 * The section that gets a package. `--save-dev` never takes away one that the project runs on.
 * @type {(manifest: Record<string, any>, name: string, isDev: boolean) => string}
 */
export const sectionFor = (manifest, name, isDev) =>
  ['dependencies', 'optionalDependencies'].find(
    (section) => manifest[section]?.[name] !== undefined,
  ) ?? (isDev ? 'devDependencies' : 'dependencies');

/** @type {(text: string, specifiers: Specifiers, isDev: boolean) => string} */
export const addDependencies = (text, specifiers, isDev) =>
  editJson(text, (manifest) => {
    for (const [name, specifier] of Object.entries(specifiers)) {
      const section = sectionFor(manifest, name, isDev);
      const entries = Object.entries({ ...manifest[section], [name]: specifier });
      manifest[section] = Object.fromEntries(
        entries.toSorted(([a], [b]) => a.localeCompare(b, 'en')),
      );
      if (section !== 'devDependencies') delete manifest['devDependencies']?.[name];
    }
  });

/**
 * Changes only the packages that the manifest already has.
 * @type {(text: string, specifiers: Specifiers) => string}
 */
export const updateDependencies = (text, specifiers) =>
  editJson(text, (manifest) => {
    for (const [name, specifier] of Object.entries(specifiers)) {
      for (const section of sections.filter((each) => manifest[each]?.[name] !== undefined)) {
        manifest[section][name] = specifier;
      }
    }
  });

/** @type {(text: string, specifiers: Specifiers) => string} */
export const overrideInManifest = (text, specifiers) =>
  editJson(text, (manifest) => {
    manifest['pnpm'] = {
      ...manifest['pnpm'],
      overrides: { ...manifest['pnpm']?.overrides, ...specifiers },
    };
  });

/**
 * Changes one place in the text, because printing the parsed document would format all of it anew.
 * @type {(text: string, name: string, specifier: string) => string}
 */
const spliceOverride = (text, name, specifier) => {
  /** @type {(added: string, from: number, to?: number) => string} */
  const splice = (added, from, to = from) =>
    text.slice(0, from) + added.replaceAll('\n', detectLineBreak(text)) + text.slice(to);
  const entry = `'${name}': '${specifier}'`;
  const overrides = parseDocument(text).get('overrides', true);
  if (overrides === undefined) {
    return splice(`${/(^|\n)$/.test(text) ? '' : '\n'}overrides:\n  ${entry}\n`, text.length);
  }

  const known = isMap(overrides) ? overrides.get(name, true) : undefined;
  if (isScalar(known) && known.range) {
    return splice(`'${specifier}'`, known.range[0], known.range[1]);
  }

  const start = (isMap(overrides) && overrides.range?.[0]) || 0;
  if (isMap(overrides) && overrides.flow) {
    return splice(overrides.items.length === 0 ? entry : ` ${entry},`, start + 1);
  }

  const heading = /^['"]?overrides['"]?:.*/m.exec(text);
  const indent = isMap(overrides) ? start - text.lastIndexOf('\n', start) - 1 : 2;
  return heading
    ? splice(`\n${' '.repeat(indent)}${entry}`, heading.index + heading[0].length)
    : text;
};

/**
 * Throws, with what to do, if the file is written in a way that the edit would damage.
 * @type {(text: string, specifiers: Specifiers) => string}
 */
export const overrideInWorkspace = (text, specifiers) => {
  // Each new line goes to the top of the overrides.
  const edited = Object.entries(specifiers).reduceRight(
    (soFar, [name, specifier]) => spliceOverride(soFar, name, specifier),
    text,
  );
  const before = parseDocument(text).toJS();
  const after = parseDocument(edited);
  const wanted = { ...before, overrides: { ...before?.overrides, ...specifiers } };
  if (after.errors.length === 0 && isDeepStrictEqual(after.toJS(), wanted)) return edited;
  throw new Error(
    'Cannot add overrides to pnpm-workspace.yaml. Give it a line "overrides:", with one override a line below it.',
  );
};
