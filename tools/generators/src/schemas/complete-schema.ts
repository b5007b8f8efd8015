import type { Fields, Scalar } from './fields.js';
import { mapValues, type Schema } from './schema.js';

const int32 = { minimum: -(2 ** 31), maximum: 2 ** 31 - 1 };

const scalars: Readonly<Record<Scalar, Schema>> = {
  any: {},
  string: { type: ['string'] },
  boolean: { type: ['boolean'] },
  number: { type: ['number'] },
  int32: { type: ['integer'], ...int32 },
  int64: { type: ['integer'] },
  'int-or-string': { type: ['integer', 'string'], ...int32 },
  time: { type: ['string'], format: 'time' },
  duration: { type: ['string'], format: 'duration' },
  quantity: { type: ['string', 'number'], format: 'quantity' },
};

/**
 * The published schemas need patterns, which every validator knows. The checks use the api
 * package's own parsers instead.
 */
function scalarWith(pattern: string): Schema {
  const expression = new RegExp(pattern);
  if (expression.test('2026-01-02T03:04:05Z')) return scalars.time;
  if (expression.test('1h20m')) return scalars.duration;
  if (expression.test('1.5Gi')) return scalars.quantity;
  throw new Error(
    `no format matches the pattern ${pattern}: add one here and in packages/api/src/check`,
  );
}

/**
 * Alternatives differ in type or in allowed values, so a single schema covers them and reports a
 * single error.
 */
const union = (a: Schema, b: Schema): Schema => ({
  ...a,
  ...b,
  type: [...new Set([a.type ?? [], b.type ?? []].flat())],
  ...(a.enum && b.enum && { enum: [...a.enum, ...b.enum] }),
});

/** A published schema without references, alternatives, descriptions and `null`. */
function flatten(schema: Schema, root: Schema): Schema {
  const {
    $ref,
    allOf,
    anyOf,
    pattern,
    items,
    properties,
    required,
    additionalProperties: others,
  } = schema;
  const target =
    $ref === undefined ? allOf?.[0] : root.definitions?.[$ref.replace('#/definitions/', '')];
  if (target) return flatten(target, root);
  if (anyOf) return anyOf.map((each) => flatten(each, root)).reduce(union);
  if (typeof pattern === 'string') return scalarWith(pattern);
  const values = 'const' in schema ? [schema.const] : schema.enum;
  return {
    ...(schema.type !== undefined && {
      type: [schema.type].flat().filter((type) => type !== 'null'),
    }),
    ...(values && { enum: values.filter((value) => value !== null) }),
    ...(items && { items: flatten(items, root) }),
    ...(required && { required }),
    ...(properties && { properties: mapValues(properties, (each) => flatten(each, root)) }),
    ...(others !== undefined && {
      additionalProperties: typeof others === 'object' ? flatten(others, root) : others,
    }),
  };
}

/**
 * The only fields of our types that are accepted although Gardener lacks them: the spellings of
 * GEP-0031.
 */
const gepSpellings = new Set([
  'inPlaceUpdateConfig',
  'minVersionForInPlaceUpdate',
  'pendingWorkersInPlaceUpdate',
  'kubelet',
  'osVersion',
  'kubeletVersion',
  'credentialsRotation',
]);

function withFields(ours: Schema | undefined, fields: Fields): Schema {
  if (fields === 'any') return ours ?? {};
  // Our types may know more about a string: its allowed values, or that it is a duration.
  if (typeof fields === 'string') {
    return fields === 'string' && ours?.type?.toString() === 'string' ? ours : scalars[fields];
  }
  if (Array.isArray(fields)) return { type: ['array'], items: withFields(ours?.items, fields[0]) };
  if (fields['*']) {
    return { type: ['object'], additionalProperties: withFields(undefined, fields['*']) };
  }
  const { properties = {} } = ours ?? {};
  return {
    type: ['object'],
    ...ours,
    properties: {
      // Listed first, so that errors come in the order of our types rather than alphabetically.
      ...Object.fromEntries(
        Object.entries(properties).filter(([name]) => name in fields || gepSpellings.has(name)),
      ),
      ...mapValues(fields, (inner, name) => withFields(properties[name], inner)),
    },
    additionalProperties: false,
  };
}

/**
 * The schema that the checks are compiled from. Gardener decides which fields exist and what type
 * they have; our types add what is required and which values are allowed. Kinds of Kubernetes
 * itself have no `fields` and follow our types alone.
 */
export function completeSchema(published: Schema, fields: Fields | undefined): Schema {
  const ours = flatten(published, published);
  return fields === undefined ? ours : withFields(ours, fields);
}
