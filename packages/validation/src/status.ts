// Converts validation errors to the `Status` with which a Kubernetes API server rejects an object.
import type { ErrorType, FieldError } from './rule.js';

/** One error in a Kubernetes `Status`. */
export interface StatusCause {
  readonly reason: string;
  readonly message: string;
  readonly field: string;
}

/** The response of an API server that rejects an object. */
export interface Status {
  readonly kind: 'Status';
  readonly apiVersion: 'v1';
  /** Always empty. */
  readonly metadata: Readonly<Record<string, never>>;
  readonly status: 'Failure';
  /** All errors in one line, as kubectl prints them. */
  readonly message: string;
  readonly reason: 'Invalid';
  /** The rejected object, and one cause for each error. */
  readonly details: {
    readonly name: string;
    readonly group?: string;
    readonly kind: string;
    readonly causes: readonly StatusCause[];
  };
  readonly code: 422;
}

/** Kind and API group of the rejected object. */
export interface StatusKind {
  /** For example `Shoot`. */
  readonly kind: string;
  /** For example `core.gardener.cloud`. Default: the core group. */
  readonly group?: string;
}

const reasons: Readonly<Record<ErrorType, string>> = {
  Invalid: 'FieldValueInvalid',
  Forbidden: 'FieldValueForbidden',
  Required: 'FieldValueRequired',
  NotSupported: 'FieldValueNotSupported',
  Duplicate: 'FieldValueDuplicate',
};

const messagePrefixes: Readonly<Record<ErrorType, string>> = {
  Invalid: 'Invalid value',
  Forbidden: 'Forbidden',
  Required: 'Required value',
  NotSupported: 'Unsupported value',
  Duplicate: 'Duplicate value',
};

const maximumValueLength = 120;

/**
 * Converts errors to a `metav1.Status` with code 422, reason `Invalid` and one cause per error.
 *
 * @example
 * toStatus(
 *   { kind: 'Shoot', group: 'core.gardener.cloud' },
 *   'crazy-botany',
 *   judgeShoot({ old, shoot }, { now }).errors,
 * );
 */
export function toStatus(
  kind: string | StatusKind,
  name: string,
  errors: readonly FieldError[],
): Status {
  const { kind: kindName, group } = typeof kind === 'string' ? { kind, group: undefined } : kind;
  const causes = errors.map(toStatusCause);
  const qualifiedKind = group ? `${kindName}.${group}` : kindName;
  const headline = `${qualifiedKind} ${JSON.stringify(name)} is invalid`;
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: causes.length > 0 ? `${headline}: ${summarize(causes)}` : headline,
    reason: 'Invalid',
    details: { name, ...(group ? { group } : {}), kind: kindName, causes },
    code: 422,
  };
}

/** Formats the refused value; undefined if the error is not about it or it is not a scalar. */
function formatValue({ type, value }: FieldError): string | undefined {
  if (type === 'Forbidden' || type === 'Required') return undefined;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return undefined;
  const isTooLong = value.length > maximumValueLength;
  return JSON.stringify(isTooLong ? `${value.slice(0, maximumValueLength)}…` : value);
}

function toStatusCause(error: FieldError): StatusCause {
  const prefix = messagePrefixes[error.type];
  const value = formatValue(error);
  const problem = value === undefined ? prefix : `${prefix}: ${value}`;
  return {
    reason: reasons[error.type],
    message: `${problem}: ${error.detail}`,
    field: error.field,
  };
}

/** Joins the distinct causes in one line, in brackets if there are several. */
const summarize = (causes: readonly StatusCause[]): string => {
  const lines = [...new Set(causes.map(({ field, message }) => `${field}: ${message}`))];
  return lines.length === 1 ? (lines[0] ?? '') : `[${lines.join(', ')}]`;
};
