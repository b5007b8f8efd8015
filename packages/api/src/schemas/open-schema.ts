// Derives a schema that accepts unknown fields from one that rejects them.
import type { JsonSchema } from './json-schema.js';

/**
 * The variant of a schema that lets unknown fields pass, for objects of a newer API than this
 * package knows. Everything else is checked as before.
 *
 * ```ts
 * const validate = ajv.compile(openSchema(schemas.Shoot));
 * ```
 */
export const openSchema = (schema: JsonSchema): JsonSchema =>
  allowUnknownFields(schema) as JsonSchema;

/** Copies a part of a schema without any `additionalProperties: false`. */
function allowUnknownFields(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(allowUnknownFields);
  if (typeof schema !== 'object' || schema === null) return schema;
  return Object.fromEntries(
    Object.entries(schema)
      .filter(([keyword, value]) => keyword !== 'additionalProperties' || value !== false)
      .map(([keyword, value]) => [keyword, allowUnknownFields(value)]),
  );
}
