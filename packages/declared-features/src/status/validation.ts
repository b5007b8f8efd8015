import { byBytes } from '../byte-order.js';
import { readable } from '../reading.js';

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

const maximumBytes = 253;
const featureName = /^[A-Z][a-zA-Z0-9]*(?:\/[a-zA-Z][a-zA-Z0-9]*)*$/;

/**
 * Whether a string may be the name of a declared feature: segments of ASCII letters and digits
 * separated by `/`, none empty, none beginning with a digit, the first with a capital; at most 253
 * bytes. It need not be registered anywhere.
 */
export const isFeatureName = (name: unknown): name is string =>
  typeof name === 'string' && name.length <= maximumBytes && featureName.test(name);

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
  if (!Array.isArray(list)) return [invalid(path, list, 'must be a list of feature names')];
  const entries: readonly unknown[] = list;
  return entries.flatMap((name, position) => {
    const field = `${path}[${position}]`;
    const form = isFeatureName(name) ? [] : [invalid(field, name, formDetail)];
    return [
      ...form,
      ...problemWithOrder(field, position > 0 ? entries[position - 1] : undefined, name),
    ];
  });
}

const path = 'status.declaredFeatures';
const formDetail = `invalid feature name: must be CamelCase segments separated by '/', such as Feature or Feature/SubFeature, of at most ${maximumBytes} bytes`;

const problemWithOrder = (
  field: string,
  previous: unknown,
  name: unknown,
): readonly DeclaredFeaturesError[] => {
  if (typeof previous !== 'string' || typeof name !== 'string') return [];
  const order = byBytes(previous, name);
  if (order === 0) {
    return [
      error('Duplicate', field, name, 'is listed twice', `Duplicate value: ${written(name)}`),
    ];
  }
  return order > 0 ? [invalid(field, name, 'list must be sorted alphabetically')] : [];
};

/** A value as JSON, or its type if it cannot be serialized. */
const written = (value: unknown): string => readable(() => JSON.stringify(value)) ?? typeof value;

const invalid = (field: string, value: unknown, detail: string): DeclaredFeaturesError =>
  error('Invalid', field, value, detail, `Invalid value: ${written(value)}: ${detail}`);

const error = (
  type: DeclaredFeaturesError['type'],
  field: string,
  value: unknown,
  detail: string,
  text: string,
): DeclaredFeaturesError => ({
  type,
  field,
  value,
  detail,
  message: `${field}: ${text}`,
});
