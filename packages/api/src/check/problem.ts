/** A field name, a position in a list, or the key of a map. */
export type PathStep =
  | string
  | number
  | {
      /** Chosen by the user, such as the name of a label. */
      readonly key: string;
    };

/** One way in which an object differs from the structure of its kind. */
export interface StructureProblem {
  /**
   * A `missing` or `unknown` field; a value of the wrong `type`, not in its `enum` or out of
   * `range`; or the object's `size`.
   */
  readonly problem: 'missing' | 'unknown' | 'type' | 'enum' | 'range' | 'size';
  /** Where it is. Empty for the object as a whole. */
  readonly path: readonly PathStep[];
  /** The value that was refused. */
  readonly value?: unknown;
  /**
   * What is allowed there: field names, values, or types (those of JSON Schema, `time`, `duration`
   * or `quantity`).
   */
  readonly expected?: readonly string[];
  /** The bound that was exceeded. */
  readonly limit?: number;
}
