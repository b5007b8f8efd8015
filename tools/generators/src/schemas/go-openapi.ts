import type { Schema } from './schema.js';

/**
 * A composite literal of Go: its entries by key, each another literal or the source text of a
 * value.
 */
interface Literal {
  [key: string]: Literal | string | undefined;
}

/** Relies on gofmt: a line opens a literal, closes one, or is a whole entry. */
function readLiteral(lines: Iterator<string, undefined>): Literal {
  const literal: Literal = {};
  for (
    let line = lines.next().value;
    line !== undefined && !line.startsWith('}');
    line = lines.next().value
  ) {
    const [, key = '', value = ''] = /^"?([^":]+)"?:\s+(.*)$/.exec(line) ?? [];
    literal[key] = line.endsWith('{') ? readLiteral(lines) : value;
  }
  return literal;
}

const inner = (literal: Literal | undefined, key: string): Literal | undefined => {
  const value = literal?.[key];
  return typeof value === 'object' ? value : undefined;
};

const matchIn = (value: Literal[string], pattern: RegExp): string | undefined =>
  typeof value === 'string' ? pattern.exec(value)?.[1] : undefined;

/**
 * Reads the `openapi_generated.go` that kube-openapi writes, without compiling it.
 *
 * @returns the schema of a type by the name of its function, such as
 *   `schema_pkg_apis_core_v1beta1_Shoot`. A `$ref` is such a name too.
 */
export function readGoOpenApi(source: string): (name: string) => Schema {
  const functions = new Map(
    [...source.matchAll(/^\t\t(\S+):\s+(schema_\w+)\(ref\),$/gm)].map(([, model, name]) => [
      model,
      name,
    ]),
  );

  const toSchema = (literal: Literal | undefined): Schema => {
    const props = inner(literal, 'SchemaProps') ?? {};
    const model = matchIn(props['Ref'], /^ref\((.*)\),$/);
    if (model !== undefined) return { $ref: functions.get(model) ?? model };
    const type = matchIn(props['Type'], /"(\w+)"/);
    const [properties, items, values] = ['Properties', 'Items', 'AdditionalProperties'].map((key) =>
      inner(props, key),
    );
    return {
      ...(type !== undefined && { type }),
      format: matchIn(props['Format'], /"(.+)"/),
      ...(properties && {
        properties: Object.fromEntries(
          Object.keys(properties).map((name) => [name, toSchema(inner(properties, name))]),
        ),
      }),
      ...(items && { items: toSchema(inner(items, 'Schema')) }),
      ...(values && { additionalProperties: toSchema(inner(values, 'Schema')) }),
    };
  };

  return (name) => {
    const start = source.indexOf(`\nfunc ${name}(`);
    if (start < 0) {
      throw new Error(
        `openapi_generated.go does not define ${name}: adapt go-openapi.ts to this release`,
      );
    }
    const body = source.slice(
      source.indexOf('SchemaProps:', start),
      source.indexOf('\n}\n', start),
    );
    return toSchema(readLiteral(body.split(/\n\s*/).values()));
  };
}
