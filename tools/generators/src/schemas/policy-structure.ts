// The schema of a policy, as a CustomResourceDefinition can state it.
import { mapValues, type Schema } from './schema.js';

const preserved = { 'x-kubernetes-preserve-unknown-fields': true };

/** A schema with one more CEL rule. */
export const withRule = (schema: Schema, rule: string, message: string): Schema => ({
  ...schema,
  'x-kubernetes-validations': [
    ...((schema['x-kubernetes-validations'] as readonly object[] | undefined) ?? []),
    { rule, message },
  ],
});

/**
 * An object that refuses unknown keys. An API server would drop them, with at most a warning unless
 * the client asks for strict validation. CEL cannot name a preserved key, but counts it. `dyn`
 * reaches the keys that have several types.
 */
export function closed(schema: Schema, advice: string): Schema {
  const known = Object.keys(schema.properties ?? {}).map(
    (key) => `(has(dyn(self).${key}) ? 1 : 0)`,
  );
  return withRule(
    { ...schema, ...preserved },
    `size(dyn(self)) == ${sum(known)}`,
    `has an unknown key; ${advice}`,
  );
}

/** Balanced, because CEL limits the depth of an expression. */
const sum = (terms: readonly string[], half = terms.length >> 1): string =>
  half === 0 ? terms.join('') : `(${sum(terms.slice(0, half))} + ${sum(terms.slice(half))})`;

/**
 * A structural schema has one type or none. Without one, bounds that no value meets shut out the
 * other types.
 */
const shutOut: Readonly<Record<string, Schema>> = {
  string: { minLength: 1, maxLength: 0 },
  integer: { minimum: 1, maximum: 0 },
  boolean: { not: { enum: [true, false] } },
  array: { minItems: 1, maxItems: 0 },
  object: { minProperties: 1, maxProperties: 0 },
};

function buildTypeSchema(types: readonly string[]): Schema {
  if (types.length === 1) return { type: types[0]! };
  if (types.toSorted().join() === 'integer,string') return { 'x-kubernetes-int-or-string': true };
  return Object.assign(
    { ...preserved },
    ...Object.entries(shutOut).map(([type, bounds]) => (types.includes(type) ? {} : bounds)),
  ) as Schema;
}

/** Go has no `[^]` and repeats at most 1000 times, so `maxLength` bounds the longer strings. */
const forGo = (pattern: string): string =>
  pattern
    .replaceAll('[^]', '[\\s\\S]')
    .replace(/\{(\d+),(\d+)\}/g, (all, least: string, most: string) =>
      +most > 1000 ? `{${least},}` : all,
    );

const longestString = 5000;

/**
 * The keys of checks and hooks that reach into the controller's process. They stay in the schema,
 * so that a `null` for one is dropped.
 */
const localKeys = ['command', 'secretDirectory'];

function convertPolicySchema(schema: Schema): Schema {
  const {
    title: _,
    deprecated: __,
    type = 'string',
    pattern,
    items,
    properties,
    additionalProperties: values,
    ...rest
  } = schema;
  const types = [type].flat();
  // A duration may be a bare 0. As a bound, that would tell the author of `soak: 600` to write less
  // than 0.
  if (rest['maximum'] === 0) {
    return withRule(
      convertPolicySchema({ ...schema, minimum: undefined, maximum: undefined }),
      'type(self) == string || self == 0',
      'needs a unit, as in 600s or 10m',
    );
  }
  return {
    ...(type === 'object' && properties === undefined && values === undefined && preserved),
    ...rest,
    ...(types.includes('string') && rest.enum === undefined && { maxLength: longestString }),
    ...buildTypeSchema(types),
    ...(typeof pattern === 'string' && { pattern: forGo(pattern) }),
    ...(items && { items: convertPolicySchema(items) }),
    ...(properties && { properties: mapValues(properties, convertPolicySchema) }),
    // Without this, an API server empties a map.
    ...(typeof values === 'object' && { additionalProperties: convertPolicySchema(values) }),
  };
}

function actionList({ items = {}, ...list }: Schema): Schema {
  const allowed = Object.keys(items.properties ?? {}).filter((key) => !localKeys.includes(key));
  const action = withRule(
    closed(items, `the keys are ${allowed.join(', ')}`),
    localKeys.map((key) => `!has(self.${key})`).join(' && '),
    `must not have ${localKeys.join(' or ')}, because a pool runs nothing in the controller; use url and secret`,
  );
  return { ...list, items: action };
}

/** `spec.policy` of an InPlacePool, from the `policySchema` of rollout. */
export function policyStructure(policySchema: Schema): Schema {
  const { properties = {}, ...policy } = convertPolicySchema(policySchema);
  const forPools = (key: Schema, name: string): Schema =>
    name === 'checks' || name === 'hooks' ? actionList(key) : key;
  return closed(
    { ...policy, properties: mapValues(properties, forPools) },
    '`kubectl inplace validate -f FILE` names it, and `kubectl explain inplacepool.spec.policy` lists the keys',
  );
}
