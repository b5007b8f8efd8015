import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { readDefinitions } from '@gardener-inplace-tests/oracle/upstream-files';
import { parse } from 'yaml';
import { at, type Json } from './json.js';

const shipped = join(
  dirname(createRequire(import.meta.url).resolve('@gardener-inplace/api/package.json')),
  'manifests/crds',
);

/**
 * CustomResourceDefinitions by name: upstream's own, and those that api ships for the other kinds.
 * @throws Error if one of upstream's is missing
 */
export function knownDefinitions(): ReadonlyMap<string, Json> {
  const ours = readdirSync(shipped)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => readFileSync(join(shipped, file), 'utf8'));
  // Upstream's come last, so each replaces ours of the same name.
  const definitions = [...ours, ...readDefinitions().values()].map((text) => parse(text) as Json);
  return new Map(
    definitions.map((definition) => [String(at(definition, 'metadata.name')), definition]),
  );
}
