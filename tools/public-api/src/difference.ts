/** Something in which today's packages differ from the latest release. */
export interface Difference {
  /** For example `kubectl inplace status`, or `configuration of controller`. */
  readonly place: string;
  readonly what: string;
}
