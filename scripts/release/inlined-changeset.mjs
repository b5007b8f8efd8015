// Runs before `changeset version`, which releases a package for its dependencies but not for the packages that its bundle contains.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { inlinedIn } from '../packages/inlined.mjs';
import { published } from '../packages/pack.mjs';
import { inRoot } from '../stages/root.mjs';

const releasedBy = (file) => {
  const [, header = ''] = readFileSync(inRoot('.changeset', file), 'utf8').split(/^---\s*$/m);
  return [...header.matchAll(/@gardener-inplace\/([\w-]+)['"]?\s*:\s*['"]?(?:major|minor|patch)/g)].map(([, folder]) => folder);
};

const changesets = readdirSync(inRoot('.changeset')).filter((file) => file.endsWith('.md'));
const released = new Set(changesets.flatMap(releasedBy));
for (const { folder, name } of published()) {
  const changed = inlinedIn(folder).filter((each) => released.has(each));
  if (changed.length === 0) continue;
  const summary = `Contains the new release of ${new Intl.ListFormat('en-GB').format(changed.map((each) => `\`${each}\``))}.`;
  writeFileSync(inRoot('.changeset', `${folder}-inlined.md`), `---\n'${name}': patch\n---\n\n${summary}\n`);
}
