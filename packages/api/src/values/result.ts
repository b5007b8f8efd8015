// The result types of the functions that parse and compare values.

/**
 * A value or an error. Invalid input is returned as an error and not thrown, since it usually comes
 * from a manifest. TypeScript narrows a result by `ok` only with `strictNullChecks` or `strict`.
 *
 * ```ts
 * const version = parseVersion('1.31.2');
 * if (version.ok) console.log(version.value.minor);
 * else console.error(version.error.code, version.error.detail);
 * ```
 */
export type Result<T> =
  | {
      /** Whether the call succeeded. */
      readonly ok: true;
      /** The result. */
      readonly value: T;
    }
  | {
      /** Whether the call succeeded. */
      readonly ok: false;
      /** Why it failed. */
      readonly error: ValueError;
    };

/** Describes an invalid value. */
export interface ValueError {
  /** Stable and in upper case, for example `VERSION_UNPARSABLE`. */
  readonly code: string;
  /** The value as it was given. */
  readonly value: unknown;
  /** Human-readable description. */
  readonly detail: string;
}

/** @internal */
export const ok = <T>(value: T): Result<T> => ({ ok: true, value });

/** @internal */
export const fail = (
  code: string,
  value: unknown,
  detail: string,
): { readonly ok: false; readonly error: ValueError } => ({
  ok: false,
  error: { code, value, detail },
});

/** The order of two values of one kind. */
export type Order = -1 | 0 | 1;

/** @internal */
export const compareNumbers = <T extends number | bigint>(a: T, b: T): Order => {
  if (a < b) return -1;
  if (a > b) return 1;
  return 0;
};
