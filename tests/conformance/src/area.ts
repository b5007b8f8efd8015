// An area is a group of upstream's test cases. A case with a field that GEP-0031 spells differently
// runs in both spellings. To add an area:
// - Add `src/adapters/CASEFILE/NAME.ts` and export `areas`. Adapters contain no expected values.
// - List the area in `expected-areas.ts`, so that a missing adapter fails.
// - Run `npm test -- --selectProjects conformance`.
// To add an intended difference:
// - Give a reason that an upstream maintainer could accept in differences.md, or in
//   docs/reference/differences.md if users must know it.
// - Use the entry's stable name in `src/differences/CASEFILE.ts`. A case counts as `differ` only if
//   the entry applies and our result matches exactly.
// - If no upstream case shows the difference, add a case to `test/own-cases`.
/**
 * One case of a case file without its expectation: an adapter can't peek at the answer.
 *
 * Besides `id`, `area` and whatever the file's format names (`input`, `old`, `new`, `cloudProfile`,
 * …), `release` is set when the case lists `releases`: the runner asks once per entry, and the case
 * passes if every answer is right.
 */
export interface CaseInput {
  readonly id: string;
  readonly area: string;
  readonly release?: string;
  /**
   * Set when the runner asks again with the objects spelled as GEP-0031 spells them: paths are
   * wanted in that spelling.
   */
  readonly vocabulary?: 'gep';
  readonly [field: string]: unknown;
}

/** How one area of a case file is asked of the packages' public exports. */
export interface Area {
  /** Answers the case in the shape of its `expect`; the answer may be a promise. */
  run(input: CaseInput): unknown;
  /**
   * Lists what is wrong with the answer; empty means right. Without it every key of `expect` is
   * compared deeply with the answer. `compareKeys` helps with order and with texts that only have
   * to contain a phrase.
   */
  compare?(expected: unknown, actual: unknown, input: CaseInput): readonly string[];
}

/**
 * A rule by which these packages answer otherwise than upstream on purpose. `mark` names the entry
 * that says why, in the differences.md of tests/conformance or docs/reference. `when` looks at the
 * input alone, never at a case id.
 */
export interface Difference {
  readonly mark: string;
  when(input: CaseInput): boolean;
  /** Our answer for such an input, compared as the case's own expectation would be. */
  expected(input: CaseInput): unknown;
}
