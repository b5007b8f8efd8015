import { ConfigError } from '../program/config-error.js';
import { isRecord, parseYaml } from '../program/config-file.js';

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
 * Checks for fields as most programs have them.
 *
 * @deprecated Use `configTypes` with `defineConfig`.
 * @example const fields = { kubeconfig: configChecks.text, logLevel: configChecks.oneOf('info', 'debug') };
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
 * A program's configuration from YAML. Every field must be known and pass its check; `required` ones must be there,
 * a nested one (`policy.order`) where its object is.
 *
 * @param object what to call the text in errors, mostly its file
 * @deprecated Use `defineConfig`, which reports all problems at once.
 * @throws ConfigError with the field and what to do.
 */
export async function parseConfig(
  text: string,
  object: string,
  fields: ConfigFields,
  required: readonly string[] = [],
): Promise<Readonly<Record<string, unknown>>> {
  const value = parseYaml(text, object, 0);
  checkConfig(value, object, fields, required);
  return value;
}

/**
 * The same for a value that is at hand, such as the options of a function. A field that is undefined is not there.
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
  const invalid = (path: string | undefined, detail: string): ConfigError =>
    new ConfigError('CONFIG_INVALID', { object, ...(path === undefined ? {} : { path }), detail, help: helpFor(fields) });
  if (!isRecord(value)) throw invalid(undefined, 'is not an object');
  checkFields(value, fields, '', invalid);
  const missing = required.find((path) => isMissing(value, path.split('.')));
  if (missing !== undefined) throw invalid(missing, 'is required');
}

function checkFields(
  value: Readonly<Record<string, unknown>>,
  fields: ConfigFields,
  prefix: string,
  invalid: (path: string, detail: string) => ConfigError,
): void {
  for (const [field, entry] of Object.entries(value).filter(([, each]) => each !== undefined)) {
    const known = Object.hasOwn(fields, field) ? fields[field] : undefined;
    const path = prefix + field;
    if (known === undefined) throw invalid(path, 'is not a known field');
    if (typeof known !== 'function' && isRecord(entry)) checkFields(entry, known, `${path}.`, invalid);
    else if (typeof known !== 'function' || !known(entry)) throw invalid(path, `can't be ${shown(entry)}`);
  }
}

/** What came from no text may be what JSON can't say. */
const shown = (entry: unknown): string => {
  try {
    return (typeof entry === 'number' ? String(entry) : (JSON.stringify(entry) ?? typeof entry)).slice(0, 80);
  } catch {
    return typeof entry;
  }
};

const isMissing = (value: Readonly<Record<string, unknown>>, [field = '', ...rest]: readonly string[]): boolean => {
  const entry = value[field];
  return rest.length === 0 ? entry === undefined : isRecord(entry) && isMissing(entry, rest);
};

const helpFor = (fields: ConfigFields): string =>
  [
    `known fields: ${Object.keys(fields).join(', ')}`,
    ...Object.entries(fields).flatMap(([field, known]) =>
      typeof known === 'function' ? [] : [`${field}: ${Object.keys(known).join(', ')}`],
    ),
  ].join('; ');
