import { type KeyRow, type KeyName, keyRows } from './keys.js';

/** A key's default as the manual writes it. */
const defaultText = (key: KeyRow): string | undefined =>
  key.otherwise ?? (key.default === undefined ? undefined : `\`${key.default}\``);

/** A key's meaning and default. */
export const helpText = (key: KeyRow): string =>
  defaultText(key) === undefined ? key.help : `${key.help} Default: ${defaultText(key)}.`;

const buildPropertySchema = (key: KeyRow): object => ({
  ...key.value.schema,
  ...key.value.spelled,
  description: helpText(key),
  ...(key.deprecated !== undefined && {
    description: `${helpText(key)} Deprecated. ${key.deprecated}`,
    deprecated: true,
  }),
});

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
    keyRows.map(([name, key]) => [name, buildPropertySchema(key)]),
  ) as Properties,
};
