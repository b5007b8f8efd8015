import { defineConfig } from 'tsup';
import { pure } from '../../tsup.base.ts';

// `versions` is not exported. As an entry it gets a chunk of its own, so that a page that compares
// no versions leaves out semver.
export default defineConfig({
  ...pure,
  entry: {
    index: 'src/index.ts',
    check: 'src/check.ts',
    helpers: 'src/helpers.ts',
    internal: 'src/internal.ts',
    versions: 'src/values/version-comparison.ts',
  },
});
