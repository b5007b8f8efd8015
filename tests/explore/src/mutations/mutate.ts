import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { transformSync } from '@swc/core';
import type { Mutation } from './mutations.js';

const packages = dirname(
  dirname(createRequire(import.meta.url).resolve('@gardener-inplace/rollout/package.json')),
);
const copied = ['node-state', 'rollout'];
const importOfCopied = new RegExp(`'@gardener-inplace/(${copied.join('|')})(?:/([\\w-]+))?'`, 'g');
/** Below this package, so that what the copy imports is found. */
const copies = fileURLToPath(new URL('../mutants/', import.meta.url));
const planners = new URL('../../src/planners.ts', import.meta.url);

const sourceOf = (file: string): string =>
  readFileSync(join(packages, file.replace('/', '/src/')), 'utf8');

const filesOf = (name: string): readonly string[] =>
  readdirSync(join(packages, name, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => `${name}/${path}`);

/**
 * The text of the file with the mistake in it.
 *
 * @throws Error where the file is gone, or the mutation does not apply exactly once.
 */
export function mutated({ name, file, find, replace }: Mutation): string {
  const parts = sourceOf(file).split(find);
  if (parts.length !== 2) {
    throw new Error(
      `the mutation "${name}" no longer applies: ${file} has ${parts.length - 1} places like ${find}`,
    );
  }
  return parts.join(replace);
}

/** Copies the two packages with one mistake, and returns the address of their `planners`. */
export function mutate(mutation: Mutation): string {
  const folder = join(copies, mutation.name.replaceAll(/\W+/g, '-'));
  const addressOf = (name: string, entry = 'index'): string =>
    pathToFileURL(join(folder, name, `${entry}.js`)).href;
  const write = (file: string, source: string): void => {
    const linked = source.replace(importOfCopied, (_, name: string, entry?: string) =>
      JSON.stringify(addressOf(name, entry)),
    );
    const target = join(folder, file.replace(/\.ts$/, '.js'));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, compile(linked));
  };

  const mistaken = mutated(mutation);
  for (const file of copied.flatMap(filesOf)) {
    write(file, file === mutation.file ? mistaken : sourceOf(file));
  }
  write('planners.ts', readFileSync(planners, 'utf8'));
  return pathToFileURL(join(folder, 'planners.js')).href;
}

const compile = (source: string): string =>
  transformSync(source, {
    swcrc: false,
    jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
    module: { type: 'es6' },
  }).code;
