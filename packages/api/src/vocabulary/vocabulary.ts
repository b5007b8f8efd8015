// The types with which the readers in this folder report a value, and vocabularies that disagree.

/**
 * Which field and label names to use: those in GEP-0031 (`gep`) or those in Gardener's releases
 * (`shipped`).
 */
export type Vocabulary = 'gep' | 'shipped';

/** Both spellings are used and disagree. */
export interface VocabularyConflict {
  /**
   * The two fields that disagree, relative to the object that was read: GEP-0031 spelling first.
   */
  readonly path: readonly [gep: string, shipped: string];
  /** Human-readable description. */
  readonly detail: string;
  /** What to do about it. */
  readonly help: string;
}

/** A value read in either vocabulary. If both are set and disagree, the shipped one wins. */
export interface Reading<T> {
  /** The value. */
  readonly value: T;
  /** Empty unless both spellings are used and disagree. */
  readonly conflicts: readonly VocabularyConflict[];
}

/** @internal */
export const disagreement = (gep: string, shipped: string, detail: string): VocabularyConflict => ({
  path: [gep, shipped],
  detail,
  help: `keep one of the two spellings; until then ${shipped} counts`,
});
