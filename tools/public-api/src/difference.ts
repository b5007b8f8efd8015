/** Something that the latest release offers, and today's programs don't. */
export interface Difference {
  /** For example `kubectl inplace status`, or `configuration of controller`. */
  readonly place: string;
  readonly what: string;
}
