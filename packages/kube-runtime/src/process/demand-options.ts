import { ConfigError } from '../program/config-error.js';

type OptionCheck = (value: unknown) => boolean;

/** Whether the option is a string that is not empty. */
export const isText: OptionCheck = (value) => typeof value === 'string' && value !== '';

/** Whether the option is an object with these methods, such as a client or a logger. */
export const has =
  (...methods: readonly string[]): OptionCheck =>
  (value) =>
    typeof value === 'object' &&
    value !== null &&
    methods.every((method) => typeof (value as never)[method] === 'function');

/**
 * Checks a factory's required options up front. Later, a missing one would cause an unhandled
 * rejection or a loop that fails silently. Values are not shown, since they may be clients with
 * their credentials.
 *
 * @throws ConfigError naming the option.
 */
export function demandOptions(
  factory: string,
  options: unknown,
  needed: Readonly<Record<string, OptionCheck>>,
): void {
  const given = (typeof options === 'object' && options !== null ? options : {}) as Readonly<
    Record<string, unknown>
  >;
  const missing = Object.entries(needed).find(([name, isGiven]) => !isGiven(given[name]));
  if (missing === undefined) return;
  const [path] = missing;
  const detail = given[path] === undefined ? 'is required' : 'has the wrong type';
  throw new ConfigError('CONFIG_INVALID', {
    object: factory,
    path,
    detail,
    help: `pass ${Object.keys(needed).join(', ')}`,
  });
}

/**
 * Throws a TypeError for an option that nearly matches a known one. A misspelt `labelSelector`
 * would select everything, and a misspelt `dryRun` would write. Other unknown keys are allowed,
 * because callers spread their own settings into the options.
 */
export function refuseMisspeltOptions(
  caller: string,
  options: object | undefined,
  known: readonly string[],
): void {
  for (const key of Object.keys(options ?? {})) {
    if (known.includes(key)) continue;
    const meant = known.find((name) => isTypo(key.toLowerCase(), name.toLowerCase()));
    if (meant !== undefined) {
      throw new TypeError(`${caller}: unknown option "${key}": did you mean "${meant}"?`);
    }
  }
}

/** Whether at most one letter was added, left out, replaced or swapped with its neighbor. */
function isTypo(written: string, meant: string): boolean {
  // The neighbors of a short word are words of their own, as `post` is of `port`.
  if (meant.length < 5) return written === meant;

  let index = 0;
  while (index < meant.length && written[index] === meant[index]) index += 1;
  const rest = written.slice(index);
  const meantRest = meant.slice(index);
  const swapped = rest.charAt(1) + rest.charAt(0) + rest.slice(2);
  return (
    [rest.slice(1), swapped].includes(meantRest) ||
    [rest, rest.slice(1)].includes(meantRest.slice(1))
  );
}
