// Validates a Node's `status.declaredFeatures`, with the errors that the API server reports.
import { compareBytes } from '../byte-order.js';
import { tryRead } from '../reading.js';

/** What is wrong with an entry of `status.declaredFeatures`. */
export interface DeclaredFeaturesError {
  readonly type: 'Invalid' | 'Duplicate';
  /** Such as `status.declaredFeatures[1]`. */
  readonly field: string;
  readonly value: unknown;
  readonly detail: string;
  /** Field, type, value and detail in one line, as an API server words it. */
  readonly message: string;
}

const maxNameBytes = 253;
const featureNamePattern = /^[A-Z][a-zA-Z0-9]*(?:\/[a-zA-Z][a-zA-Z0-9]*)*$/;
const listPath = 'status.declaredFeatures';
const invalidNameDetail = `invalid feature name: must be CamelCase segments separated by '/', such as Feature or Feature/SubFeature, of at most ${maxNameBytes} bytes`;

/**
 * Whether a string may be the name of a declared feature: segments of ASCII letters and digits
 * separated by `/`, none empty, none beginning with a digit, the first with a capital; at most 253
 * bytes. It need not be registered anywhere.
 */
export const isFeatureName = (name: unknown): name is string =>
  typeof name === 'string' && name.length <= maxNameBytes && featureNamePattern.test(name);

/**
 * Validates `status.declaredFeatures` as the API server does: names must be well-formed, sorted and
 * unique. Duplicates that are not adjacent are reported as unsorted. A missing list is valid.
 *
 * ```ts
 * validateDeclaredFeatures(['B', 'A']);
 * // [{ type: 'Invalid', field: 'status.declaredFeatures[1]', … }]
 * ```
 * @source KEP-5328, `Node.status.declaredFeatures`
 */
export function validateDeclaredFeatures(
  list: readonly string[] | null | undefined,
): readonly DeclaredFeaturesError[] {
  if (list === null || list === undefined) return [];
  if (!Array.isArray(list)) return [invalid(listPath, list, 'must be a list of feature names')];
  const entries: readonly unknown[] = list;
  return entries.flatMap((name, position) => {
    const field = `${listPath}[${position}]`;
    const previous = position > 0 ? entries[position - 1] : undefined;
    return [...validateName(field, name), ...validateOrder(field, name, previous)];
  });
}

function validateName(field: string, name: unknown): readonly DeclaredFeaturesError[] {
  return isFeatureName(name) ? [] : [invalid(field, name, invalidNameDetail)];
}

/** Checks that a name sorts after the previous one. Entries that are not strings have no order. */
function validateOrder(
  field: string,
  name: unknown,
  previous: unknown,
): readonly DeclaredFeaturesError[] {
  if (typeof previous !== 'string' || typeof name !== 'string') return [];

  const order = compareBytes(previous, name);
  if (order === 0) return [duplicate(field, name)];
  if (order > 0) return [invalid(field, name, 'list must be sorted alphabetically')];
  return [];
}

function invalid(field: string, value: unknown, detail: string): DeclaredFeaturesError {
  const message = `${field}: Invalid value: ${formatValue(value)}: ${detail}`;
  return { type: 'Invalid', field, value, detail, message };
}

function duplicate(field: string, value: string): DeclaredFeaturesError {
  const message = `${field}: Duplicate value: ${formatValue(value)}`;
  return { type: 'Duplicate', field, value, detail: 'is listed twice', message };
}

/** Formats a value as JSON, or as the name of its type if it cannot be serialized. */
const formatValue = (value: unknown): string =>
  tryRead(() => JSON.stringify(value)) ?? typeof value;
