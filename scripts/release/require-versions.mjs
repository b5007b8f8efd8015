// With changesets left, publishing would ship changes under the old version, 0.0.0 included, and without a changelog.
import { readdirSync } from 'node:fs';
import { inRoot } from '../stages/root.mjs';

if (readdirSync(inRoot('.changeset')).some((file) => file.endsWith('.md'))) {
  console.error('There are unreleased changesets. Run `pnpm release:version` and commit the result first.');
  process.exitCode = 1;
}
