/** What a figure is held against. */
export interface Baseline {
  /** It reads well after "against", such as `ajv` or `parsing the input`. */
  readonly name: string;
  /** In the unit of the row. */
  readonly value: number;
}

/** One figure of the benchmark. */
export interface Row {
  readonly name: string;
  /** What was measured on, in words. */
  readonly input: string;
  /** `µs` is processor time per call. */
  readonly unit: 'µs' | 'ms' | 's' | 'min' | 'bytes' | 'MB' | 'MiB' | 'requests' | 'evictions';
  readonly ours: number;
  readonly baseline?: Baseline;
  /**
   * The row fails above this ratio to the baseline, or above this figure if it has no baseline. A
   * limit is an alarm, and claims nothing about the product.
   */
  readonly limit: number;
  /** Lines that explain the figure. */
  readonly details?: readonly string[];
}

/** A row that holds us against something that a user could pick instead, or a physical floor. */
export interface Comparison extends Row {
  readonly baseline: Baseline;
}

/** A row that only notices that we got slower or larger. */
export type Ceiling = Row;

/** Some rows that are measured together. */
export interface Measurement<Kind extends Row> {
  /** The names of its rows, for `--only`. */
  readonly names: readonly string[];
  /** `--smoke` leaves it out. */
  readonly isLong?: true;
  /** Says what this machine lacks for it, if anything. */
  readonly lacks?: () => string | undefined;
  readonly run: () => Kind | Promise<Kind> | Iterable<Kind> | AsyncIterable<Kind>;
}

export const toMebibytes = (bytes: number): number => bytes / 2 ** 20;
