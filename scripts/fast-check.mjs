// What tests get as 'fast-check'. A property that fails is shrunk towards a small counterexample, and over large inputs that
// search may outlast jest's timeout: the test then looks slow instead of wrong. Cut short, it fails with the smallest
// counterexample so far. A property that has not tried all its inputs by then fails too.
import fc from '../node_modules/fast-check/lib/fast-check.js';

// In CI, a commit gets the same inputs on every run. Elsewhere, each run tries new ones.
fc.configureGlobal({ interruptAfterTimeLimit: 50_000, markInterruptAsFailure: true, ...(process.env.CI && { seed: 31 }) });

export * from '../node_modules/fast-check/lib/fast-check.js';
export default fc;
