import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { transformSync } from '@swc/core';
import type { Mutation } from './mutations.js';

/** The sources that are shipped beside the built file. */
const sources = join(dirname(createRequire(import.meta.url).resolve('@gardener-inplace/state-machine/package.json')), 'src');
/** Below this package, so that what the copy imports is found. */
const copies = fileURLToPath(new URL('../mutants/', import.meta.url));

/**
 * The text of the file with the mistake in it.
 *
 * @throws Error where the file is gone, or the mutation does not apply exactly once.
 */
export function mutated({ name, file, find, replace }: Mutation): string {
  const parts = readFileSync(join(sources, file), 'utf8').split(find);
  if (parts.length !== 2) throw new Error(`the mutation "${name}" no longer applies: ${file} has ${parts.length - 1} places like ${find}`);
  return parts.join(replace);
}

/** A copy of the package with one mistake; its address. */
export function mutate(mutation: Mutation): string {
  const folder = join(copies, mutation.name.replaceAll(/\W+/g, '-'));
  const mistaken = mutated(mutation);
  for (const path of readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((each) => each.endsWith('.ts'))) {
    const target = join(folder, path.replace(/\.ts$/, '.js'));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, compile(path === mutation.file ? mistaken : readFileSync(join(sources, path), 'utf8')));
  }
  return pathToFileURL(join(folder, 'index.js')).href;
}

const compile = (source: string): string =>
  transformSync(source, { swcrc: false, jsc: { parser: { syntax: 'typescript' }, target: 'es2022' }, module: { type: 'es6' } }).code;
