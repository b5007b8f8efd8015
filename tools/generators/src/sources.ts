// Generators of files that the packages are built from. They run before the build, so they import
// no package.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createGenerator } from 'ts-json-schema-generator';
import { parse } from 'yaml';
import { type Generated, type Output, root } from './output.js';
import { compileChecks } from './schemas/compile-checks.js';
import {
  policyFolder,
  policyTable,
  policyTypes,
  policyValidator,
} from './schemas/compile-policy.js';
import { completeSchema } from './schemas/complete-schema.js';
import {
  renderDefinitions,
  renderPoolDefinition,
  type ResourceTables,
  structures,
} from './schemas/custom-resources.js';
import { type Fields, fieldsFile } from './schemas/fields.js';
import { finish } from './schemas/finish.js';
import { importSources } from './schemas/import-sources.js';
import type { Kind } from './schemas/kinds.js';
import { describedForPools } from './schemas/policy-descriptions.js';
import { renderDocuments, renderModules } from './schemas/render.js';
import type { Schema } from './schemas/schema.js';
import { undocumentedIn } from './schemas/undocumented.js';

const api = join(root, 'packages/api/src');

const undocumented = (): string[] =>
  readdirSync(api, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.generated.ts'))
    .flatMap((name) =>
      undocumentedIn(readFileSync(join(api, name), 'utf8')).map(
        (place) => `packages/api/src/${name}: ${place} has no doc comment`,
      ),
    );

const inFolder = (folder: string, files: ReadonlyMap<string, string>): Output[] =>
  [...files].map(([name, text]) => ({ path: `packages/api/${folder}/${name}`, text }));

async function schemas(): Promise<Generated> {
  const generator = createGenerator({
    path: join(api, 'kinds/*.ts'),
    tsconfig: join(import.meta.dirname, '../types.tsconfig.json'),
    expose: 'export',
    jsDoc: 'extended',
    extraTags: ['open', 'defaulted', 'integer', 'quantities'],
    additionalProperties: false,
    sortProps: false,
    // The build checks the types.
    skipTypeCheck: true,
  });
  const generateSchema = (kind: Kind): Schema =>
    finish(kind, generator.createSchema(kind) as object as Schema);
  const fields = parse(readFileSync(fieldsFile, 'utf8')) as Partial<Record<Kind, Fields>>;
  const tables = (await importSources(
    api,
    'resources.ts',
    'custom-resources.ts',
  )) as ResourceTables;
  const checks = compileChecks((kind) => completeSchema(generateSchema(kind), fields[kind]));
  const structureOf = structures(generateSchema, describedForPools(await policyTable()));
  const outputs = [
    {
      path: 'packages/api/src/schemas/in-place-pool-definition.generated.ts',
      text: renderPoolDefinition(tables, structureOf),
    },
    { path: 'packages/api/src/check/validators.generated.ts', text: checks },
    ...inFolder('src/schemas', renderModules(generateSchema)),
    ...inFolder('manifests/json-schemas', renderDocuments(generateSchema)),
    ...inFolder('manifests/crds', renderDefinitions(tables, structureOf)),
  ];
  return { outputs, owns: /\.generated\./, problems: undocumented() };
}

async function policy(): Promise<Generated> {
  const table = await policyTable();
  const outputs = [
    { path: `${policyFolder}/validate.generated.ts`, text: policyValidator(table) },
    { path: `${policyFolder}/types.generated.ts`, text: policyTypes(table) },
  ];
  return { outputs, owns: /\.generated\./ };
}

export const generators = { schemas, policy };
