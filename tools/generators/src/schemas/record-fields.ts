// Records the names and types of all fields of Gardener's kinds. Needs Go, but only to download the
// releases.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import { parse, stringify } from 'yaml';
import { type Fields, fieldsFile, mergeFields } from './fields.js';
import { readGoOpenApi } from './go-openapi.js';
import { mapValues, type Schema } from './schema.js';

/**
 * Oldest first, from the first release with in-place updates. The older ones add fields that were
 * removed or renamed since.
 */
const { gardener: releases } = JSON.parse(
  readFileSync(new URL('../../../upkeep/support.json', import.meta.url), 'utf8'),
) as {
  readonly gardener: readonly string[];
};

/** Go types that decode JSON in their own way, which OpenAPI describes only in part. */
const customDecoding: Readonly<Record<string, Fields>> = {
  Time: 'time',
  Duration: 'duration',
  Quantity: 'quantity',
  IntOrString: 'int-or-string',
  RawExtension: 'any',
  FieldsV1: 'any',
  JSON: 'any',
  MachineImageFlavor: { '*': ['string'] },
  CapabilitySet: { '*': ['string'] },
};

function toFieldTypes(schema: Schema, resolve: (name: string) => Schema): Fields {
  const { $ref, type, format, items, properties = {}, additionalProperties } = schema;
  if ($ref !== undefined) {
    return customDecoding[$ref.replace(/.*_/, '')] ?? toFieldTypes(resolve($ref), resolve);
  }
  if (schema['x-kubernetes-preserve-unknown-fields'] === true && !schema.properties) return 'any';
  if (schema['x-kubernetes-int-or-string'] === true) {
    return 'pattern' in schema ? 'quantity' : 'int-or-string';
  }
  if (items) return [toFieldTypes(items, resolve)];
  if (typeof additionalProperties === 'object') {
    return { '*': toFieldTypes(additionalProperties, resolve) };
  }
  if (type === 'object') {
    return mapValues(properties, (property) => toFieldTypes(property, resolve));
  }
  if (type === 'integer') return format === 'int32' ? 'int32' : 'int64';
  if (type === 'string') return format === 'date-time' ? 'time' : 'string';
  if (type === 'boolean' || type === 'number') return type;
  throw new Error(`no field type for ${JSON.stringify(schema)}: add its Go type to customDecoding`);
}

interface CustomResourceDefinition {
  readonly spec: {
    readonly versions: readonly [{ readonly schema: { readonly openAPIV3Schema: Schema } }];
  };
}

function fieldsIn(release: string): Fields {
  const download = ['mod', 'download', '-json', `github.com/gardener/gardener@${release}`];
  const { Dir: folder } = JSON.parse(
    execFileSync('go', download, { cwd: tmpdir(), encoding: 'utf8' }),
  ) as { readonly Dir: string };
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const resolve = readGoOpenApi(read('pkg/apiserver/openapi/openapi_generated.go'));

  const readSchema = (group: string, kind: string, plural: string): Schema => {
    if (group === 'core.gardener.cloud') return resolve(`schema_pkg_apis_core_v1beta1_${kind}`);
    const { spec } = parse(
      read(`example/seed-crds/10-crd-${group}_${plural}.yaml`),
    ) as CustomResourceDefinition;
    const schema = spec.versions[0].schema.openAPIV3Schema;
    return {
      ...schema,
      properties: { ...schema.properties, metadata: resolve('schema_pkg_apis_meta_v1_ObjectMeta') },
    };
  };

  const ofGardener = Object.values(resources).filter(({ group }) =>
    /\.(gardener\.cloud|sapcloud\.io)$/.test(group),
  );
  return Object.fromEntries(
    ofGardener.map(({ group, kind, plural }) => [
      kind,
      toFieldTypes(readSchema(group, kind, plural), resolve),
    ]),
  );
}

const note = `# Field names and types of Gardener ${releases.join(', ')}, from its OpenAPI definitions and CRDs.
# Source: https://github.com/gardener/gardener, by SAP SE and the Gardener contributors, Apache-2.0.
# Recorded by \`npm run upkeep -- gardener VERSION\`; do not edit. "*" stands for the keys of a map.
`;
const fields = releases.map(fieldsIn).reduce(mergeFields);
writeFileSync(
  fieldsFile,
  note + stringify(fields, { aliasDuplicateObjects: false, sortMapEntries: true }),
);
console.log(`recorded ${Object.keys(fields).join(', ')}`);
