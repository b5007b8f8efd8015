// Stored states that follow each other differ by a write or two. FULL_MATRIX=1 tries them all; see
// docs/maintainers/testing.md.
//
// There is a folder of stored states for the latest release, one for the first format, and one for
// each other stored form that has a reader.

const isFullMatrix = process.env['FULL_MATRIX'] === '1';

/**
 * Every third state.
 * @param turn shifts the choice, so that folders with the same course try different states
 */
export const sampleOf = <State>(states: readonly State[], turn: number): readonly State[] =>
  states.filter((_, index) => isFullMatrix || (index + turn) % 3 === 0);
