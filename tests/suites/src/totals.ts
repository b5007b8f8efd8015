/** The part of jest's results that the closing line needs. */
export interface Results {
  readonly success: boolean;
  readonly testResults: readonly { readonly testResults: readonly TestResult[] }[];
}

interface TestResult {
  readonly status: string;
  readonly duration?: number | null;
  readonly numPassingAsserts: number;
}

/**
 * The tests that started. Jest calls those that were not asked for skipped too, but gives them no
 * duration.
 */
export const startedIn = ({ testResults }: Results): readonly TestResult[] =>
  testResults
    .flatMap((file) => file.testResults)
    .filter(({ duration }) => typeof duration === 'number');

/**
 * What CI reads. A run that fails outside a test, or that runs none, has one failure.
 * @param areStories whether to count the checks that held, and not the tests
 */
export function totalsOf(
  results: Results,
  areStories: boolean,
): { passed: number; failed: number; skipped: number } {
  const tests = startedIn(results);
  const count = (wanted: string): number => tests.filter(({ status }) => status === wanted).length;
  return {
    passed: areStories
      ? tests.reduce((sum, { numPassingAsserts }) => sum + numPassingAsserts, 0)
      : count('passed'),
    failed: count('failed') || (results.success && tests.length > 0 ? 0 : 1),
    skipped: count('pending'),
  };
}
