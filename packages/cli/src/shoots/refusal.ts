// Turns the response with which the garden's API server refuses an object into field errors.
import type { KubeErrorFacts } from '@gardener-inplace/kube-runtime';
import type { ErrorType, FieldError } from '@gardener-inplace/validation';

/** Bad Request, Forbidden and Unprocessable Entity. */
const refusalCodes = [400, 403, 422];

/**
 * Matches messages with those codes that are not about the object. They come from a proxy, from a
 * missing permission, or from a webhook that does not support dry runs.
 */
const unrelatedMessage = /^(PUT|POST) |cannot \S+ resource "|does not support dry run/;

/**
 * Matches the start of a field error in a message, such as `, spec.a: `, and captures the field.
 */
const fieldErrorStart = /(?:, )?\b((?:spec|metadata)\.[\w.[\]/-]{1,200}): (?=[A-Z])/;

/** The words with which Kubernetes begins the detail of each type of error. */
const errorTypes: readonly { readonly prefix: string; readonly type: ErrorType }[] = [
  { prefix: 'Forbidden', type: 'Forbidden' },
  { prefix: 'Required value', type: 'Required' },
  { prefix: 'Unsupported value', type: 'NotSupported' },
  { prefix: 'Duplicate value', type: 'Duplicate' },
];

/**
 * Returns the errors for which the server refused an object. Returns undefined if the failure says
 * nothing about the object, as with a missing permission, a proxy or an outage.
 */
export function parseRefusal(
  { code, message, causes }: Pick<KubeErrorFacts, 'code' | 'message' | 'causes'>,
  kind = 'Shoot',
): readonly FieldError[] | undefined {
  if (!refusalCodes.includes(code) || unrelatedMessage.test(message)) return undefined;
  if (causes.length === 0) return splitList(message).flatMap((each) => parseMessage(each, kind));
  return causes.map((cause) => serverError(cause.field || kind, cause.message ?? message));
}

/** Gardener lists the Shoots that are in the way of a profile, each on a line that has a `*`. */
function splitList(message: string): readonly string[] {
  const [, ...items] = message.split('\n\t* ');
  return items.length === 0 ? [message] : items.map((item) => item.trim());
}

/**
 * Reads field errors from a message such as `[spec.a: Forbidden: …, spec.b: …]`. Admission plugins
 * report them in this form, and send no causes.
 */
function parseMessage(message: string, kind: string): readonly FieldError[] {
  // The pattern captures the field, so fields and details alternate in the result.
  const [introduction = '', ...fieldsAndDetails] = message.split(fieldErrorStart);
  if (fieldsAndDetails.length === 0) return [serverError(kind, message)];

  const isInBrackets = introduction.endsWith('[');
  const errors: FieldError[] = [];
  for (let index = 0; index < fieldsAndDetails.length; index += 2) {
    const [field = '', text = ''] = fieldsAndDetails.slice(index, index + 2);
    const isLast = index + 2 === fieldsAndDetails.length;
    const detail = isInBrackets && isLast ? text.replace(/\]$/, '') : text.trimEnd();
    errors.push(serverError(field, detail));
  }
  return errors;
}

function serverError(field: string, detail: string): FieldError {
  const type = errorTypes.find(({ prefix }) => detail.startsWith(prefix))?.type ?? 'Invalid';
  return { rule: 'SERVER', type, field, detail, params: {} };
}
