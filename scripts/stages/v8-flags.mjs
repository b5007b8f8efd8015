/**
 * For checks and test files, which run much code for a few seconds and make much short-lived
 * garbage. With its defaults, V8 spends up to a quarter of their CPU time on collecting it, and on
 * optimizing code that is about to end.
 */
export const shortRunFlags = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=600',
  '--single-threaded-gc',
  // Newer versions of V8 refuse this flag.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=2000000'] : []),
];
