// Recognizes an argument that cannot be the expected Kubernetes object, and names the mistake. Most
// fields are optional, so a promise, a list or an object of another kind would otherwise pass for
// an empty object of the right kind.
import { isRecord } from '../values/record.js';
import { readClassFields } from './client-classes.js';

/** The members by which the usual mistakes are recognized. */
interface Unchecked {
  readonly kind?: unknown;
  readonly then?: unknown;
  readonly items?: unknown;
  readonly ok?: unknown;
  readonly object?: unknown;
  readonly response?: unknown;
  readonly headers?: unknown;
  readonly containers?: unknown;
  readonly template?: unknown;
  readonly spec?: { readonly template?: unknown; readonly jobTemplate?: unknown } | null;
}

/**
 * Says why a value cannot be an object of this kind, in words that follow "must be". Undefined if
 * it may be one, also without a `kind`, and for `undefined` and `null`.
 *
 * @example kindProblem(Promise.resolve(node), 'Node') // 'a Node, not a promise: await it first'
 */
export function kindProblem(value: unknown, kind: string): string | undefined {
  if (value === undefined || value === null) return undefined;
  const mistake = describeMistake(value, kind);
  return mistake === undefined ? undefined : `${withArticle(kind)}, not ${mistake}`;
}

/**
 * Throws a TypeError if the value is absent or has a {@link kindProblem}. It is for functions whose
 * result has no place for an error.
 */
export function requireKind(value: unknown, kind: string): void {
  const problem = kindProblem(value, kind);
  if (problem !== undefined) throw new TypeError(`expected ${problem}`);
  if (value === undefined || value === null) {
    throw new TypeError(`expected ${withArticle(kind)}, not ${String(value)}`);
  }
}

/**
 * Throws a TypeError for `undefined`, which is what a search without a match returns. It is for a
 * part of an object, such as a worker pool. Any other value may be malformed data, not a mistake.
 */
export function requireFound(value: unknown, part: string): void {
  if (value === undefined) throw new TypeError(`expected ${withArticle(part)}, not undefined`);
}

const withArticle = (kind: string): string => `${/^[aeiou]/i.test(kind) ? 'an' : 'a'} ${kind}`;

/** Says what a value is, if it is clearly not of the expected kind. */
function describeMistake(value: unknown, kind: string): string | undefined {
  if (typeof value === 'string' || ArrayBuffer.isView(value)) return 'text: parse it first';
  if (typeof value !== 'object') return `a ${typeof value}`;

  const object = value as Unchecked;
  if (object.kind === kind) return undefined;
  if (typeof object.then === 'function') return 'a promise: await it first';
  if (Symbol.iterator in object || Array.isArray(object.items)) {
    return kind === 'array' ? 'a list: pass its items' : 'a list: pass one of its items';
  }
  if (typeof object.ok === 'boolean') return 'a result: pass what it holds';
  if ('type' in object && isRecord(object.object)) return 'a watch event: pass its object';
  if (isRecord(object.response) || isRecord(object.headers)) return 'a response: pass its body';

  const template = object.template ?? object.spec?.template ?? object.spec?.jobTemplate;
  if (kind === 'Pod' && isRecord(template)) return 'a workload: pass its pod template';
  if (kind === 'Pod' && Array.isArray(object.containers)) return 'its spec: pass { spec }';

  const actualKind = detectKind(object) ?? kind;
  if (actualKind !== kind) return `the kind ${quote(actualKind)}`;
  return resourceKinds.test(kind) ? describeOtherShape(object) : undefined;
}

/** The kinds that have `metadata`, `spec` and `status`. Callers also check options and lists. */
const resourceKinds = /^(Node|Pod|Shoot|\w*CloudProfile|OperatingSystemConfig)$/;

/** Recognizes a part of a resource, such as its metadata, or a wrapper around one. */
function describeOtherShape(object: object): string | undefined {
  if ('metadata' in object || 'spec' in object || 'status' in object) return undefined;
  if (object instanceof Error) return 'an error';
  const key = Object.keys(object).find((name) => name !== 'apiVersion' && name !== 'kind');
  return key === undefined ? undefined : `an object with ${quote(key)} but no metadata or spec`;
}

/** Limits how much of an unchecked string a message quotes. */
const quote = (text: string): string => JSON.stringify(text.slice(0, 63));

function detectKind(object: Unchecked): string | undefined {
  if (typeof object.kind === 'string' && object.kind !== '') return object.kind;

  // The items of a list have no `kind`, but the client's class is named after it, as `V1Pod` is.
  const isClassOfKind = readClassFields(object)?.some(({ name }) => name === 'kind');
  return isClassOfKind ? /^V1(\D+)$/.exec(object.constructor.name)?.[1] : undefined;
}
