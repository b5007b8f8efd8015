/**
 * A JSON Schema (draft 7). These are the keywords that error messages and the configuration
 * reference use.
 */
export interface ConfigSchema {
  readonly [keyword: string]: unknown;
  readonly type?: string | readonly string[];
  /**
   * What a valid value is, to follow "must be" in messages: `a port from 0 to 65535`. Default:
   * derived from `enum` or `type`.
   */
  readonly title?: string;
  /** Meaning, unit and default. Also shown as help when the value is wrong. */
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, ConfigSchema>>;
  readonly required?: readonly string[];
  readonly items?: ConfigSchema;
  /** Keeps the value out of messages, because it may be a secret. */
  readonly writeOnly?: boolean;
}

const field =
  (schema: ConfigSchema) =>
  (description: string): ConfigSchema => ({ ...schema, description });

/**
 * Schemas of common fields. Each takes the field's description.
 *
 * @example
 * configTypes.object('Settings.', { namespace: configTypes.label('Namespace to watch.') }, [
 *   'namespace',
 * ]);
 */
export const configTypes = {
  string: field({ type: 'string', minLength: 1, title: 'a non-empty string' }),
  boolean: field({ type: 'boolean' }),
  /** 0 picks any free port. */
  port: field({ type: 'integer', minimum: 0, maximum: 65_535, title: 'a port from 0 to 65535' }),
  /** A port that others have to know. */
  fixedPort: field({
    type: 'integer',
    minimum: 1,
    maximum: 65_535,
    title: 'a port from 1 to 65535',
  }),
  /** The name of a namespace. */
  label: field({
    type: 'string',
    pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$',
    title: 'a lowercase DNS label',
  }),
  /** The name of most other objects. */
  name: field({
    type: 'string',
    pattern: '^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$',
    title: 'a lowercase DNS name',
  }),
  image: field({ type: 'string', pattern: '^\\S+$', title: 'an image reference' }),
  /**
   * The address of an API server. It is kept out of messages, because a URL may contain a password.
   */
  serverUrl: field({
    type: 'string',
    format: 'uri',
    pattern: '^[Hh][Tt][Tt][Pp][Ss]?:',
    writeOnly: true,
    title: 'an http or https URL such as https://api.example.com',
  }),
  /**
   * Where pods find the API server of their own cluster. Like `serverUrl`, it is kept out of
   * messages.
   */
  serverAddress: field({
    type: 'string',
    pattern: '^https://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+\\])(:[1-9][0-9]{0,4})?/?$',
    writeOnly: true,
    title: 'an https URL without a path, such as https://192.0.2.1:6443',
  }),
  mebibytes: field({
    type: 'integer',
    minimum: 128,
    maximum: Number.MAX_SAFE_INTEGER,
    title: 'a whole number of MiB, at least 128',
  }),
  logLevel: field({ enum: ['debug', 'info', 'warn', 'error'] }),
  /** Unknown fields are refused. */
  object: (
    description: string,
    properties: Readonly<Record<string, ConfigSchema>>,
    required: readonly string[] = [],
  ): ConfigSchema => ({
    type: 'object',
    description,
    properties,
    required,
    additionalProperties: false,
  }),
} as const;
