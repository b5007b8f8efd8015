import { formatDate } from './time.js';

/** Names of the members that hold a time, or a map of times. */
type TimeMember =
  | `${string}${'Time' | 'Timestamp' | 'Date' | 'At'}`
  | 'timeAdded'
  | 'disruptedPods'
  | 'now'
  | 'since';

type TimeInput<T> = T extends string
  ? string | Date
  : T extends object
    ? { readonly [Key in keyof T]: TimeInput<T[Key]> }
    : T;

type Members<T> = {
  readonly [Key in keyof T]:
    | (Key extends TimeMember ? TimeInput<T[Key]> : Input<T[Key]>)
    | (undefined extends T[Key] ? undefined : never);
};

/**
 * A class never fits a type with an index signature, so such a type is also accepted without it.
 */
type NamedMembers<T> = { [Key in keyof T as string extends Key ? never : Key]: T[Key] };

type NotData =
  | ((...parameters: never[]) => unknown)
  | Date
  | ReadonlyMap<unknown, unknown>
  | ReadonlySet<unknown>;

/**
 * `T` as Kubernetes clients and YAML parsers provide it: times may be Dates, enumerations are any
 * string, optional members may be `undefined`, and objects may be class instances. Every `T` is an
 * `Input<T>`.
 *
 * ```ts
 * const nodes: readonly Input<Node>[] = (await coreV1Api.listNode()).items;
 * ```
 */
export type Input<T> = T extends string
  ? string
  : T extends NotData
    ? T
    : T extends readonly (infer Entry)[]
      ? readonly Input<Entry>[]
      : T extends object
        ? string extends keyof T
          ? unknown extends T[string & keyof T]
            ? Members<T> | (object & Members<NamedMembers<T>>)
            : Members<T>
          : Members<T>
        : T;

/**
 * Limits of the quick check. YAML anchors can make a small document cyclic or huge; such a value is
 * copied instead.
 */
const maxDepth = 64;
const maxObjects = 200_000;

function isPlain(value: object, depth: number, budget: { objects: number }): boolean {
  if (depth === 0) return false;
  budget.objects -= 1;
  if (budget.objects < 0) return false;
  if (Array.isArray(value)) {
    return value.every(
      (entry) => typeof entry !== 'object' || entry === null || isPlain(entry, depth - 1, budget),
    );
  }
  let isEmpty = true;
  for (const name in value) {
    const member = (value as Record<string, unknown>)[name];
    if (
      member === undefined ||
      (typeof member === 'object' && member !== null && !isPlain(member, depth - 1, budget))
    ) {
      return false;
    }
    isEmpty = false;
  }
  return !isEmpty || formatDate(value) === undefined;
}

function plainCopy(root: object): unknown {
  const copies = new Map<object, object>();
  const copyOf = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value) && Object.prototype.toString.call(value) !== '[object Object]') {
      return formatDate(value) ?? value;
    }
    if (!copies.has(value)) copies.set(value, Array.isArray(value) ? [] : {});
    return copies.get(value);
  };
  const result = copyOf(root);
  // The loop also visits the entries that it adds, so no depth overflows the stack.
  for (const [original, copy] of copies) {
    if (Array.isArray(copy)) {
      for (const entry of original as readonly unknown[]) copy.push(copyOf(entry));
    } else {
      for (const [name, member] of Object.entries(original)) {
        if (member !== undefined) setMember(copy, name, copyOf(member));
      }
    }
  }
  return result;
}

function setMember(target: object, name: string, value: unknown): void {
  if (name in target) {
    Object.defineProperty(target, name, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
  } else {
    (target as Record<string, unknown>)[name] = value;
  }
}

/**
 * A value as the API server would send it: Dates become RFC 3339 strings and `undefined` members
 * are left out. Returns the value itself if there is nothing to convert, and a copy otherwise. It
 * validates nothing and never throws; an invalid Date becomes the string `Invalid Date`.
 *
 * ```ts
 * toPlain<Pod>({ metadata: { deletionTimestamp: new Date(0) } });
 * // { metadata: { deletionTimestamp: '1970-01-01T00:00:00Z' } }
 * ```
 */
export function toPlain<T = unknown>(value: Input<T> | T): T;
export function toPlain(value: unknown): unknown {
  return typeof value !== 'object' ||
    value === null ||
    isPlain(value, maxDepth, { objects: maxObjects })
    ? value
    : plainCopy(value);
}
