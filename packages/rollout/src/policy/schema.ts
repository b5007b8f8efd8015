// Builds the JSON Schema of a policy from the table of its keys.
import { type KeyRow, type KeyName, keyRows } from './keys.js';

type Properties = Readonly<
  Record<
    KeyName,
    { readonly title: string; readonly description: string; readonly deprecated?: boolean }
  >
>;

/**
 * JSON Schema of a policy, for editors and forms. `checkPolicy` also checks durations, days, dates
 * and the time zone.
 */
export const policySchema: {
  readonly type: 'object';
  readonly title: string;
  readonly additionalProperties: false;
  readonly properties: Properties;
} = {
  type: 'object',
  title: 'an object',
  additionalProperties: false,
  properties: Object.fromEntries(
    keyRows.map(([name, row]) => [name, buildPropertySchema(row)]),
  ) as Properties,
};

function buildPropertySchema(row: KeyRow): object {
  const schema = { ...row.value.schema, ...row.value.spelled, description: helpText(row) };
  if (row.deprecated === undefined) return schema;

  const description = `${schema.description} Deprecated. ${row.deprecated}`;
  return { ...schema, description, deprecated: true };
}

/** Returns the meaning and the default of a key, as the manual words them. */
export function helpText(row: KeyRow): string {
  if (row.otherwise !== undefined) return `${row.help} Default: ${row.otherwise}.`;
  if (row.default !== undefined) return `${row.help} Default: \`${row.default}\`.`;
  return row.help;
}
