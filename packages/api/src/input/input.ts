// Accepts objects as Kubernetes clients and YAML parsers return them. `Input` is their type, and
// `toPlain` converts them to the JSON that an API server would send.
import { formatDate } from './time.js';

/** Names of the members that hold a time, or a map of times. */
type TimeMember =
  | `${string}${'Time' | 'Timestamp' | 'Date' | 'At'}`
  | 'timeAdded'
  | 'disruptedPods'
  | 'now'
  | 'since';

/** Allows a Date wherever `T` has a string. */
type TimeInput<T> = T extends string
  ? string | Date
  : T extends object
    ? { readonly [Key in keyof T]: TimeInput<T[Key]> }
    : T;

/** Applies `Input` to each member of `T`, and lets an optional member be `undefined`. */
type Members<T> = {
  readonly [Key in keyof T]:
    | (Key extends TimeMember ? TimeInput<T[Key]> : Input<T[Key]>)
    | (undefined extends T[Key] ? undefined : never);
};

/**
 * `T` without its index signature. A class never fits a type with such a signature, so `Input` also
 * accepts this form.
 */
type NamedMembers<T> = { [Key in keyof T as string extends Key ? never : Key]: T[Key] };

/** The types that `Input` leaves as they are. */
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
 * The libraries' own types have strings as times. With client-node, therefore write
 * `makeInformer<Shoot & KubernetesObject>`, not `makeInformer<Shoot>`.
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
 * A value as the API server would send it: Dates become RFC 3339 strings and `undefined` members
 * are left out. Returns the value itself if there is nothing to convert, and a copy otherwise. It
 * validates nothing and never throws; an invalid Date becomes the string `Invalid Date`.
 *
 * @example
 * toPlain<Pod>({ metadata: { deletionTimestamp: new Date(0) } });
 * // { metadata: { deletionTimestamp: '1970-01-01T00:00:00Z' } }
 */
export function toPlain<T = unknown>(value: Input<T> | T): T;
export function toPlain(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  return isPlain(value, maxDepth, { objects: maxObjects }) ? value : copyAsPlain(value);
}

/**
 * Limits of `isPlain`. YAML anchors can make a small document cyclic or huge. A value beyond these
 * limits is copied, which visits each object only once.
 */
const maxDepth = 64;
const maxObjects = 200_000;

/** Whether a value has no Date and no `undefined` member, so that it needs no copy. */
function isPlain(value: unknown, depthLeft: number, budget: { objects: number }): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (depthLeft === 0) return false;
  budget.objects -= 1;
  if (budget.objects < 0) return false;
  if (Array.isArray(value)) return value.every((entry) => isPlain(entry, depthLeft - 1, budget));

  let hasMembers = false;
  for (const name in value) {
    const member = (value as Record<string, unknown>)[name];
    if (member === undefined) return false;
    // Most members are scalars, for which the call is saved.
    if (typeof member === 'object' && !isPlain(member, depthLeft - 1, budget)) return false;
    hasMembers = true;
  }
  // A Date has no enumerable members, so only an object without members needs that test.
  return hasMembers || formatDate(value) === undefined;
}

/** Copies a value deeply, with strings for Dates and without `undefined` members. */
function copyAsPlain(root: object): unknown {
  const copies = new Map<object, object>();
  // An object or array gets an empty copy at first, which the loop below fills.
  const startCopy = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value) && Object.prototype.toString.call(value) !== '[object Object]') {
      return formatDate(value) ?? value;
    }
    if (!copies.has(value)) copies.set(value, Array.isArray(value) ? [] : {});
    return copies.get(value);
  };

  const result = startCopy(root);
  // The loop also visits the entries that it adds, so no depth overflows the stack.
  for (const [original, copy] of copies) {
    if (Array.isArray(copy)) {
      for (const entry of original as readonly unknown[]) copy.push(startCopy(entry));
    } else {
      for (const [name, member] of Object.entries(original)) {
        if (member !== undefined) setMember(copy, name, startCopy(member));
      }
    }
  }
  return result;
}

/** Sets an own member. An assignment would not do that for an inherited name like `__proto__`. */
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
