import type { KubeErrorFacts } from '@gardener-inplace/kube-runtime';
import type { ErrorType, FieldError } from '@gardener-inplace/validation';

const types: readonly (readonly [words: string, type: ErrorType])[] = [
  ['Forbidden', 'Forbidden'],
  ['Required value', 'Required'],
  ['Unsupported value', 'NotSupported'],
  ['Duplicate value', 'Duplicate'],
];

const errorAt = (field: string, detail: string): FieldError => ({
  rule: 'SERVER',
  type: types.find(([words]) => detail.startsWith(words))?.[1] ?? 'Invalid',
  field,
  detail,
  params: {},
});

/**
 * Admission plugins send no causes: their field errors are part of the message, as in
 * `[spec.a: Forbidden: …, spec.b: …]`.
 */
function errorsIn(message: string): readonly FieldError[] {
  const [head = '', ...parts] = message.split(
    /(?:, )?\b((?:spec|metadata)\.[\w.[\]/-]{1,200}): (?=[A-Z])/,
  );
  if (parts.length === 0) return [errorAt('Shoot', message)];
  return Array.from({ length: parts.length / 2 }, (_, index) => {
    const [field = '', detail = ''] = parts.slice(2 * index);
    const closesList = head.endsWith('[') && 2 * index + 2 === parts.length;
    return errorAt(field, closesList ? detail.replace(/\]$/, '') : detail.trimEnd());
  });
}

/**
 * Why the server refused an object. Undefined if the failure says nothing about the object: a
 * missing right, a proxy, an outage.
 */
export function parseRefusal({
  code,
  message,
  causes,
}: Pick<KubeErrorFacts, 'code' | 'message' | 'causes'>): readonly FieldError[] | undefined {
  if (
    ![400, 403, 422].includes(code) ||
    /^(PUT|POST) |cannot \S+ resource "|does not support dry run/.test(message)
  ) {
    return undefined;
  }
  return causes.length === 0
    ? errorsIn(message)
    : causes.map((cause) => errorAt(cause.field || 'Shoot', cause.message ?? message));
}
