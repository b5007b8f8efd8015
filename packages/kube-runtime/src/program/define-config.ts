import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv';
import { isRecord } from '../record.js';
import { ConfigError, type ConfigProblem } from './config-error.js';
import { parseConfigYaml } from './config-file.js';
import type { ConfigSchema } from './config-schema.js';

/**
 * Checks configurations of one kind. `object` names the configuration in errors; it is usually the
 * file.
 */
export interface ConfigFormat<Config> {
  /** Everything that is wrong with a value, one problem per field, at most 100. */
  problems(value: unknown): readonly ConfigProblem[];
  /** @throws ConfigError with all problems. */
  check(value: unknown, object: string): Config;
  /**
   * The same for JSON, or YAML by kubectl's rules. In a field that takes no boolean, a word such as
   * `no` stays a string.
   */
  parse(text: string, object: string): Config;
}

const maximumProblems = 100;

/**
 * Defines a configuration by its schema, which is compiled on first use. A field that is
 * `undefined` counts as absent.
 *
 * @param rules checks that a schema cannot express. They also see values that the schema refuses,
 *   so that one run reports everything.
 * @example
 * defineConfig<{ port?: number }>(
 *   configTypes.object('Settings.', { port: configTypes.port('Port.') }),
 * ).parse('port: 80', 'a.yaml');
 */
export function defineConfig<Config>(
  schema: ConfigSchema,
  rules: (value: Readonly<Record<string, unknown>>) => readonly ConfigProblem[] = () => [],
): ConfigFormat<Config> {
  let validate: ValidateFunction | undefined;
  const problems = (value: unknown): readonly ConfigProblem[] => {
    validate ??= compile(schema);
    const errors = validate(value) ? [] : (validate.errors ?? []);
    // A field is often missing because it is misspelt, so the misspelling comes first.
    const ordered = errors.toSorted(
      (a, b) => Number(a.keyword === 'required') - Number(b.keyword === 'required'),
    );
    const byPath = new Map<string | undefined, ConfigProblem>();
    for (const problem of [
      ...ordered.flatMap(describeSchemaError),
      ...(isRecord(value) ? rules(value) : []),
    ]) {
      if (!byPath.has(problem.path)) byPath.set(problem.path, problem);
    }
    return [...byPath.values()].slice(0, maximumProblems);
  };
  const check = (value: unknown, object: string): Config => {
    const [first, ...further] = problems(value).map((problem) => ({ object, ...problem }));
    if (first !== undefined) throw new ConfigError('CONFIG_INVALID', first, further);
    return value as Config;
  };
  const parse = (text: string, object: string): Config => {
    // The first pass finds the fields whose `no` or `on` the schema refuses as a boolean.
    const refused = problems(parseConfigYaml(text, object, () => false) ?? {});
    const isString = (steps: readonly string[]): boolean =>
      refused.some(({ path }) => path !== undefined && isWithin(formatPath(steps), path));
    return check(parseConfigYaml(text, object, isString) ?? {}, object);
  };
  return { problems, check, parse };
}

/**
 * Compiling the meta-schema would slow every start. ajv's strict mode still refuses a misspelt
 * keyword.
 */
const compile = (schema: ConfigSchema): ValidateFunction =>
  new Ajv({
    allErrors: true,
    verbose: true,
    strictTypes: false,
    meta: false,
    validateSchema: false,
    code: { optimize: false },
    formats: { uri: (text) => URL.canParse(text) },
  }).compile(schema as object);

function describeSchemaError({
  keyword,
  instancePath,
  params,
  parentSchema,
  data,
  message,
}: ErrorObject): readonly ConfigProblem[] {
  const schema = (parentSchema ?? {}) as ConfigSchema;
  const steps = instancePath
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));
  if (keyword === 'required') {
    const name = String(params['missingProperty']);
    return [
      {
        path: formatPath([...steps, name]),
        detail: 'is required',
        help: schema.properties?.[name]?.description ?? 'add this field',
      },
    ];
  }
  if (keyword === 'additionalProperties') {
    const name = String(params['additionalProperty']);
    if (isRecord(data) && data[name] === undefined) return [];
    const help = `known fields: ${Object.keys(schema.properties ?? {}).join(', ')}`;
    return [{ path: formatPath([...steps, name]), detail: 'is not a known field', help }];
  }
  const expected = describeExpected(schema, keyword);
  const requirement = expected ? `must be ${expected}` : message;
  const actual = schema.writeOnly ? '' : `, got ${describeValue(data)}`;
  const detail = `${requirement}${actual}`;
  const help =
    schema.type === 'string' && typeof data === 'number'
      ? 'put the value in quotes'
      : (schema.description ?? 'correct the value');
  return [{ ...(steps.length > 0 && { path: formatPath(steps) }), detail, help }];
}

function describeExpected(schema: ConfigSchema, keyword: string): string | undefined {
  const choices = schema.enum && `one of ${schema.enum.join(', ')}`;
  const typeName = keyword === 'type' ? typeNames[String(schema.type)] : undefined;
  return schema.title ?? choices ?? typeName;
}

const typeNames: Readonly<Record<string, string>> = {
  object: 'an object',
  array: 'a list',
  string: 'a string',
  boolean: 'true or false',
};

const listIndex = /^\d{1,9}$/;
const plainFieldName = /^[\w-]{1,80}$/;

const formatPath = (steps: readonly string[]): string =>
  steps
    .map((step) => {
      if (listIndex.test(step)) return `[${step}]`;
      if (plainFieldName.test(step)) return `.${step}`;
      return `[${describeValue(step)}]`;
    })
    .join('')
    .replace(/^\./, '');

const isWithin = (path: string, outer: string): boolean =>
  path === outer || path.startsWith(`${outer}[`);

/**
 * Never the content of an object: it may be a kubeconfig that was pasted where its path belongs.
 */
function describeValue(value: unknown): string {
  if (typeof value === 'string') {
    return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
  }
  if (Array.isArray(value)) {
    return value.length === 0 ? 'an empty list' : `a list of ${value.length}`;
  }
  if (isRecord(value)) return 'an object';
  return typeof value === 'function' ? 'a function' : String(value);
}
