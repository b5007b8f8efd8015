// Types and checks for the options that callers pass to our functions.
import type { Input } from './input.js';
import { requireKind } from './kinds.js';
import { nearestName, nearMisses } from './near-misses.js';

/**
 * Options whose members `Key` hold objects or times from a client. The other options keep their
 * exact types. This is plumbing for the signatures of our own packages.
 */
export type InputOptions<Options, Key extends keyof Options> = Omit<Options, Key> &
  Input<Pick<Options, Key>>;

/**
 * Checks that a caller passed the required options. A misspelt option shows as the missing one;
 * unknown options are ignored. This is plumbing: our own packages check their arguments with it.
 *
 * @param caller Name of the function, for the error.
 * @param required Options that need a value.
 * @param fromObjects Options that must be named but may be `undefined`, because callers copy them
 *   from an object that may lack them.
 * @throws TypeError that names the missing options.
 */
export function requireOptions<Options extends object>(
  caller: string,
  options: Options,
  required: readonly (keyof Options & string)[],
  fromObjects: readonly (keyof Options & string)[] = [],
): void {
  const passed: Partial<Options> = typeof options === 'object' && options !== null ? options : {};
  const isUnset = (name: keyof Options): boolean =>
    passed[name] === undefined || passed[name] === null;
  const isLeftOut = (name: keyof Options): boolean => !(name in passed);
  if (!required.some(isUnset) && !fromObjects.some(isLeftOut)) return;

  const missing = [...fromObjects.filter(isLeftOut), ...required.filter(isUnset)].map(
    (name) => `"${name}"`,
  );
  const subject =
    missing.length === 1 ? `option ${missing.join()} is` : `options ${missing.join(', ')} are`;
  const passedNames = Object.keys(passed).slice(0, maxListedOptions).join(', ') || 'no options';
  throw new TypeError(`${caller}: the ${subject} required. Got: ${passedNames}.`);
}

/**
 * Throws a TypeError for a key that has a value but is not known. Ignoring it could turn off a
 * check that the caller has asked for.
 *
 * @param noun what the message calls a key
 */
export function requireKnownKeys(
  object: object | null | undefined,
  known: readonly string[],
  noun: string,
): void {
  for (const [key, value] of Object.entries(object ?? {})) {
    if (value === undefined || known.includes(key)) continue;
    const meant = nearestName(key, known);
    const help =
      meant === undefined ? `use one of ${known.join(', ')}` : `did you mean "${meant}"?`;
    throw new TypeError(`unknown ${noun} "${key}": ${help}`);
  }
}

/**
 * Throws a TypeError for a key that nearly matches a known one, and for something that is no set of
 * options, such as a promise. Use it where callers spread larger objects into the argument, and
 * {@link requireKnownKeys} elsewhere.
 *
 * @param caller Name of the function, for the error.
 */
export function refuseMisspeltOptions(
  caller: string,
  options: object,
  known: readonly string[],
): void {
  requireKind(options, 'set of options');
  const [misspelling] = nearMisses(options, known, 'option');
  if (misspelling !== undefined) throw new TypeError(`${caller}: ${misspelling}`);
}

/**
 * Throws a TypeError unless the value is one of the choices.
 *
 * @param name What the error calls the value, such as `lint: the leader`.
 */
export function requireOneOf(value: unknown, choices: readonly string[], name: string): void {
  if (typeof value === 'string' && choices.includes(value)) return;
  throw new TypeError(`${name} must be one of ${choices.join(', ')}`);
}

/** Keeps the error short if a caller passes a large object by mistake. */
const maxListedOptions = 20;
