/** What a command asks of jest. */
interface Run {
  /** Matches the names of the tests to run. Default: all. */
  readonly pattern?: string | undefined;
  /** How many concurrent tests run side by side. */
  readonly atOnce?: number;
  /** The suite's file reads these with `givenOptions`. */
  readonly options?: object;
  /**
   * What its tests are called, if each is a story of many checks. The closing line then counts the
   * checks.
   */
  readonly stories?: 'suites' | 'scenes';
}

/**
 * Translates the arguments of `npm run NAME`. It answers with the exit code if no test is to run,
 * as for `--list`.
 * @param pattern what the user gave to jest's `-t`
 * @throws Error with a message for the user
 */
export type Command = (
  args: readonly string[],
  pattern?: string,
) => Run | number | Promise<Run | number>;

export const optionsVariable = 'GARDENER_INPLACE_SUITE_OPTIONS';

/** The `options` of the command's `Run`; none if jest was started by hand. */
export const givenOptions = <Options>(): Partial<Options> =>
  JSON.parse(process.env[optionsVariable] ?? '{}') as Partial<Options>;

/** A pattern for this text. */
export const literally = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** A pattern for the tests with exactly these names. */
export const named = (names: readonly string[]): string =>
  `^(?:${names.map(literally).join('|')})$`;

const jestUsage =
  "Jest's -t PATTERN, --verbose, --json, --outputFile FILE and --reporters NAME may follow.";

/** Prints the usage of a command, and answers with its exit code. */
export function showUsage(usage: string): number {
  console.log(`${usage}\n\n${jestUsage}`);
  return 0;
}
