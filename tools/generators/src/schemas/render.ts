import { kinds, type Kind } from './kinds.js';
import { changeInside, type Schema } from './schema.js';

const note =
  '// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.';

const toFileName = (kind: Kind, ending: 'ts' | 'js' | 'json'): string =>
  `${kind.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase()}.generated.${ending}`;
const toIdentifier = (definition: string): string => `$${definition.replace(/\W/g, '_')}`;
const toConstantName = (kind: Kind): string =>
  `${kind.charAt(0).toLowerCase()}${kind.slice(1)}Schema`;

/** What checks an object needs no words, and a page that loads it should not have to either. */
const withoutWords = ({ description: _, ...schema }: Schema): Schema =>
  changeInside(schema, withoutWords);

const header = `${note}\nimport type { JsonSchema } from './json-schema.js';\n`;

/** A kind's schema refers to its definitions by constant: most of them occur in several kinds. */
function renderSchema(kind: Kind, { definitions = {}, ...schema }: Schema): string {
  const members = Object.keys(definitions).map(
    (name) => `    ${JSON.stringify(name)}: shared.${toIdentifier(name)},\n`,
  );
  const literal = `${JSON.stringify(schema, null, 2).slice(0, -2)},\n  "definitions": {\n${members.join('')}  }\n}`;
  return `${header}import * as shared from './definitions.generated.js';\n\nexport const ${toConstantName(kind)}: JsonSchema = ${literal};\n`;
}

function renderShared(schemas: readonly Schema[]): string {
  const lines = schemas
    .flatMap(({ definitions = {} }) => Object.entries(definitions))
    .map(
      ([name, definition]) =>
        `export const ${toIdentifier(name)}: JsonSchema = ${JSON.stringify(definition)};\n`,
    );
  return `${header}\n${[...new Set(lines)].sort().join('')}`;
}

const renderIndex = (): string =>
  [
    note,
    "import type { JsonSchema } from './json-schema.js';",
    ...kinds.map(
      (kind) => `import { ${toConstantName(kind)} } from './${toFileName(kind, 'js')}';`,
    ),
    '',
    '/**',
    ' * The JSON Schema (draft-07) of every kind, under the name of the kind. The files in',
    ' * `manifests/json-schemas` also have the descriptions.',
    ' *',
    ' * An unknown field is rejected only in the parts that affect updates; see also `openSchema`.',
    ' * `null` counts as absent. A duration, time or percentage has at most 1,000 characters.',
    ' */',
    'export const schemas = {',
    ...kinds.map((kind) => `  ${kind}: ${toConstantName(kind)},`),
    '} as const satisfies Readonly<Record<string, JsonSchema>>;',
    '',
  ].join('\n');

/**
 * File name to content of the schemas that the package's code has: they check, and carry no words.
 */
export function renderModules(schemaOf: (kind: Kind) => Schema): ReadonlyMap<string, string> {
  const files = kinds.map(
    (kind) => [toFileName(kind, 'ts'), renderSchema(kind, withoutWords(schemaOf(kind)))] as const,
  );
  const shared = renderShared(kinds.map((kind) => withoutWords(schemaOf(kind))));
  return new Map([
    ...files,
    ['definitions.generated.ts', shared],
    ['schemas.generated.ts', renderIndex()],
  ]);
}

/** File name to content of the schemas for editors and forms, which show what a field means. */
export const renderDocuments = (schemaOf: (kind: Kind) => Schema): ReadonlyMap<string, string> =>
  new Map(kinds.map((kind) => [toFileName(kind, 'json'), `${compactJson(schemaOf(kind))}\n`]));

/** JSON with one field a line and no indentation, which would be 40% of a published schema. */
export const compactJson = (value: object): string =>
  JSON.stringify(value, null, 1)
    .replace(/^ *("(?:[^"\\]|\\.)*":) /gm, '$1')
    .replace(/\n(?!".*:\{$) */gm, '');
