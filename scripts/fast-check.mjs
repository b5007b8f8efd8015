// What tests get as 'fast-check'. A property that fails is shrunk towards a small counterexample, and over large inputs that
// search may outlast every deadline: the test then looks slow instead of wrong. Cut short it fails all the same, with the
// smallest counterexample met so far; a property that holds on a slow machine passes on the inputs it had time for.
import fc from '../node_modules/fast-check/lib/fast-check.js';

// In CI, a commit gets the same inputs on every run. Elsewhere, each run tries new ones.
fc.configureGlobal({ interruptAfterTimeLimit: 15_000, ...(process.env.CI && { seed: 31 }) });

export * from '../node_modules/fast-check/lib/fast-check.js';
export default fc;
