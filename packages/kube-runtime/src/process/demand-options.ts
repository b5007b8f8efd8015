import { ConfigError } from '../program/config-error.js';

type OptionCheck = (value: unknown) => boolean;

/** Whether the option is a string that is not empty. */
export const isText: OptionCheck = (value) => typeof value === 'string' && value !== '';

/** Recognises by its methods what a factory is handed: a client, a log, a queue. */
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
