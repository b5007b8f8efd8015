import { ConfigError, type ConfigProblem } from '../program/config-error.js';
import { parseConfigYaml } from '../program/config-file.js';
import type { ConfigSchema } from '../program/config-schema.js';
import { defineConfig } from '../program/define-config.js';
import { isRecord } from '../record.js';

/**
 * Whether a value is valid for a field.
 *
 * @deprecated Use `ConfigSchema`.
 */
export type ConfigCheck = (value: unknown) => boolean;

/**
 * The fields of a configuration, or of an object in it.
 *
 * @deprecated Use `ConfigSchema`.
 */
export interface ConfigFields {
  readonly [field: string]: ConfigCheck | ConfigFields;
}

const isCount: ConfigCheck = (value) => Number.isInteger(value) && (value as number) >= 0;
const isBoolean: ConfigCheck = (value) => typeof value === 'boolean';

/**
 * Checks for common fields.
 *
 * @deprecated Use `configTypes` with `defineConfig`.
 * @example
 * const fields = { kubeconfig: configChecks.text, logLevel: configChecks.oneOf('info', 'debug') };
 */
export const configChecks = {
  /** Not empty. */
  text: (value: unknown): boolean => typeof value === 'string' && value !== '',
  boolean: isBoolean,
  /** A whole number from 0. */
  count: isCount,
  /** 0 leaves the choice to the system. */
  port: (value: unknown): boolean => isCount(value) && (value as number) < 65_536,
  /** Feature gates: names with true or false. */
  switches: (value: unknown): boolean => isRecord(value) && Object.values(value).every(isBoolean),
  oneOf:
    (...values: readonly string[]): ConfigCheck =>
    (value) =>
      values.includes(value as string),
} as const;

/**
 * Parses a configuration from YAML. Every field must be known and pass its check. A nested
 * `required` field, such as `policy.order`, is required only if its parent is present.
 *
 * @param object what errors call the configuration, usually its file
 * @deprecated Use `defineConfig`, which reports all problems at once.
 * @throws ConfigError with the field and what to do.
 */
export async function parseConfig(
  text: string,
  object: string,
  fields: ConfigFields,
  required: readonly string[] = [],
): Promise<Readonly<Record<string, unknown>>> {
  // The caller's checks were written for YAML 1.2, in which `no` is a string.
  const value = parseConfigYaml(text, object, () => true);
  checkConfig(value, object, fields, required);
  return value;
}

/**
 * Like {@link parseConfig} for a parsed value, such as the options of a function. An undefined
 * field counts as absent.
 *
 * @deprecated Use `defineConfig`, which reports all problems at once.
 * @throws ConfigError with the field and what to do.
 * @example checkConfig(options, 'controllerManifests', { image: configChecks.text }, ['image']);
 */
export function checkConfig(
  value: unknown,
  object: string,
  fields: ConfigFields,
  required: readonly string[] = [],
): asserts value is Readonly<Record<string, unknown>> {
  const help = helpFor(fields);
  if (!isRecord(value)) {
    throw new ConfigError('CONFIG_INVALID', { object, detail: 'is not an object', help });
  }
  const schema = {
    allOf: [buildSchema(fields), ...required.map((path) => requiring(path.split('.')))],
  };
  const problems = defineConfig(schema, () => failedChecks(value, fields, '')).problems(value);
  const first = problems.find(({ detail }) => detail !== 'is required') ?? problems[0];
  if (first !== undefined) throw new ConfigError('CONFIG_INVALID', { object, ...first, help });
}

/**
 * Lists the known fields. Their values are left to the caller's functions, which a schema cannot
 * express.
 */
const buildSchema = (fields: ConfigFields): ConfigSchema => ({
  properties: Object.fromEntries(
    Object.entries(fields).map(([field, known]) => [
      field,
      typeof known === 'function' ? {} : buildSchema(known),
    ]),
  ),
  additionalProperties: false,
});

const requiring = ([field = '', ...rest]: readonly string[]): ConfigSchema =>
  rest.length === 0 ? { required: [field] } : { properties: { [field]: requiring(rest) } };

const failedChecks = (
  value: Readonly<Record<string, unknown>>,
  fields: ConfigFields,
  prefix: string,
): readonly ConfigProblem[] =>
  Object.entries(value).flatMap(([field, entry]) => {
    const known = Object.hasOwn(fields, field) ? fields[field] : undefined;
    if (known === undefined || entry === undefined) return [];
    if (typeof known !== 'function' && isRecord(entry)) {
      return failedChecks(entry, known, `${prefix}${field}.`);
    }
    return typeof known === 'function' && known(entry)
      ? []
      : [{ path: prefix + field, detail: `can't be ${formatAsShortJson(entry)}`, help: '' }];
  });

/** Values that were not parsed from YAML may not be serializable. */
const formatAsShortJson = (entry: unknown): string => {
  try {
    return (
      typeof entry === 'number' ? String(entry) : (JSON.stringify(entry) ?? typeof entry)
    ).slice(0, 80);
  } catch {
    return typeof entry;
  }
};

const helpFor = (fields: ConfigFields): string =>
  [
    `known fields: ${Object.keys(fields).join(', ')}`,
    ...Object.entries(fields).flatMap(([field, known]) =>
      typeof known === 'function' ? [] : [`${field}: ${Object.keys(known).join(', ')}`],
    ),
  ].join('; ');
