// The fields of a JSON Schema or a CRD as a table.
import { codeList, table } from '../markdown.js';

/** What the schemas of configurations, policies and CRDs share. */
export interface FieldSchema {
  readonly type?: string | readonly string[];
  readonly title?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly items?: FieldSchema;
  readonly properties?: Readonly<Record<string, FieldSchema>>;
  readonly required?: readonly string[];
}

export interface Field {
  /** Such as `checks[].name`. */
  readonly path: string;
  readonly schema: FieldSchema;
  readonly isRequired: boolean;
}

/** Each field, followed by the fields inside it. */
export function listFields({ properties = {}, required = [] }: FieldSchema, prefix = ''): Field[] {
  return Object.entries(properties).flatMap(([key, schema]) => {
    const path = prefix + key;
    const inner = schema.properties
      ? listFields(schema, `${path}.`)
      : listFields(schema.items ?? {}, `${path}[].`);
    return [{ path, schema, isRequired: required.includes(key) }, ...inner];
  });
}

function describeType({ type, title, enum: values, items }: FieldSchema): string {
  if (values) return codeList(values.map(String));
  if (items?.enum) return `list of ${describeType(items)}`;
  if (type === 'boolean') return type;
  // A title is written for an error message. Some examples would repeat in every row, and VitePress
  // reads bare braces as attributes.
  if (title !== undefined) {
    return title
      .replace(/^an? /, '')
      .replace(/(?<=^duration|URL) such as .*/, '')
      .replace(/\{.*\}/, '`$&`');
  }
  if (type === 'array') return typeof items?.type === 'string' ? `list of ${items.type}s` : 'list';
  return [type ?? 'object'].flat().join(' or ');
}

/** @throws Error if a field has no description */
export function fieldTable(
  fields: readonly Field[],
  noteOn: (field: Field) => string = () => '',
): string[] {
  const rows = fields.map((field) => {
    const { path, schema, isRequired } = field;
    if (schema.description === undefined) throw new Error(`the field ${path} has no description`);
    const requirement = path.includes('.') ? 'Required within its object. ' : '**Required.** ';
    return [
      `\`${path}\``,
      describeType(schema),
      `${isRequired ? requirement : ''}${schema.description} ${noteOn(field)}`.trim(),
    ];
  });
  return table(['Field', 'Type', 'Description'], rows);
}
