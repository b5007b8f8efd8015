// What tests get as 'fast-check'. A property that fails is shrunk towards a small counterexample,
// and over large inputs that search may take so long that the test looks slow instead of wrong. Cut
// short, it fails with the smallest counterexample so far. The time counts from the first failure,
// so a property that holds tries all its inputs, however busy the machine is.
import fc from '../node_modules/fast-check/lib/fast-check.js';

const shrinkingMilliseconds = 50_000;

fc.installGlobalPlugin(() => {
  let deadline = Infinity;
  const noted = (outcome) => {
    if (outcome !== null && !fc.PreconditionFailure.isFailure(outcome)) {
      deadline = Math.min(deadline, Date.now() + shrinkingMilliseconds);
    }
    return outcome;
  };
  return {
    decorateRun: (run) => (value) => {
      if (Date.now() > deadline) return new fc.PreconditionFailure(true);
      const outcome = run(value);
      return outcome instanceof Promise ? outcome.then(noted) : noted(outcome);
    },
  };
});

// In CI, a commit gets the same inputs on every run. Elsewhere, each run tries new ones.
if (process.env.CI) fc.configureGlobal({ seed: 31 });

export * from '../node_modules/fast-check/lib/fast-check.js';
export default fc;
