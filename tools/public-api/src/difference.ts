/** Something that a program written against the baseline can rely on no longer. */
export interface Difference {
  /** `state-machine: PoolPolicy.order`, or `kubectl-inplace: status`. */
  readonly place: string;
  readonly what: string;
}
