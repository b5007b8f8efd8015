// Defines the errors of a policy, and words those that its JSON Schema finds.
import { nearestName } from '@gardener-inplace/api/internal';
import { keyRows } from './keys.js';
import { validate } from './validate.generated.js';

/** One thing that is wrong with a policy. */
export interface PolicyError {
  readonly code: 'POLICY_INVALID';
  /** Path inside the policy, such as `window[0].start`. Empty for the policy itself. */
  readonly field: string;
  /** What is wrong and what to write instead, as a sentence without its subject. */
  readonly detail: string;
}

/** A policy, or a part of one, whose fields may have any type. */
export type Unchecked = Readonly<Record<string, unknown>>;

/** Whether a user has just written a policy, or a rollout already uses it. */
export type PolicySource = 'new' | 'in-use';

/** `checkPolicy` reports at most this many errors. */
export const maximumErrors = 100;

/** A message quotes at most this many characters of a key. */
export const maxQuotedKeyLength = 100;

export function invalid(field: string, detail: string): PolicyError {
  return { code: 'POLICY_INVALID', field, detail };
}

/** An error as Ajv reports it. */
interface SchemaError {
  readonly instancePath: string;
  readonly params: { readonly additionalProperty?: string; readonly missingProperty?: string };
  readonly parentSchema: { readonly title: string; readonly properties?: object };
}

/** Ajv's validator leaves the errors of its last call in a property. */
const matchesSchema: { (value: unknown): boolean; errors?: readonly SchemaError[] } = validate;

/** Checks a policy in its canonical form against the schema. */
export function schemaErrors(policy: unknown): readonly PolicyError[] {
  if (matchesSchema(policy)) return [];
  return (matchesSchema.errors ?? []).slice(0, maximumErrors).map(describeSchemaError);
}

function describeSchemaError({ instancePath, params, parentSchema }: SchemaError): PolicyError {
  const { additionalProperty, missingProperty } = params;
  if (missingProperty !== undefined) {
    return invalid(formatField(instancePath, missingProperty), 'is required');
  }
  if (additionalProperty !== undefined) {
    const key = additionalProperty.slice(0, maxQuotedKeyLength);
    const advice = suggestKey(key, Object.keys(parentSchema.properties ?? {}));
    return invalid(formatField(instancePath, key), `is not a known key; ${advice}`);
  }
  return invalid(formatField(instancePath), `must be ${parentSchema.title}`);
}

/** Turns a JSON Pointer such as `/window/0` and a key such as `start` into `window[0].start`. */
function formatField(pointer: string, key?: string): string {
  const path = pointer
    .replace(/\/(\d+)/g, '[$1]')
    .replaceAll('/', '.')
    .replaceAll('~1', '/');
  const withLeadingDot = key === undefined ? path : `${path}.${key}`;
  return withLeadingDot.slice(1);
}

function suggestKey(unknownKey: string, knownKeys: readonly string[]): string {
  const nearest = nearestName(unknownKey, knownKeys);
  if (nearest !== undefined) return `did you mean ${nearest}?`;
  return `the keys are ${knownKeys.filter((key) => !isDeprecated(key)).join(', ')}`;
}

function isDeprecated(key: string): boolean {
  return keyRows.some(([name, { deprecated }]) => name === key && deprecated !== undefined);
}
