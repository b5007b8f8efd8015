// `npm run release:version`: turns the changesets into versions and changelogs, and gives the chart
// the version of the programs. It checks the exports against the changesets first, and records them
// for the next release.
//
// The plugin inlines our other packages, so it gets a patch whenever one of them is released.
// Merge nothing else until the release is published, because the changelogs would not mention it.
import { readFileSync, writeFileSync } from 'node:fs';
import { inlinedIn } from '../packages/inlined.mjs';
import { findPnpm, published } from '../packages/pack.mjs';
import { build } from '../stages/build.mjs';
import { inRoot, root, workspacesIn } from '../stages/root.mjs';
import { asCommand, mustRun } from './command.mjs';
import { changesets, chartFolder, programVersion, readChart, versionedChart } from './versions.mjs';

const releasedBy = (file) => {
  const [, header = ''] = readFileSync(inRoot('.changeset', file), 'utf8').split(/^---\s*$/m);
  return [
    ...header.matchAll(/@gardener-inplace\/([\w-]+)['"]?\s*:\s*['"]?(?:major|minor|patch)/g),
  ].map(([, folder]) => folder);
};

/**
 * Changesets releases a package for its dependencies, but not for the packages that its bundle
 * contains.
 */
const addChangesetsForInlined = () => {
  const released = new Set(changesets().flatMap(releasedBy));
  for (const { folder, name } of published()) {
    const changed = inlinedIn(folder).filter((each) => released.has(each));
    if (changed.length === 0) continue;
    const summary = `Contains the new release of ${new Intl.ListFormat('en-GB').format(changed.map((each) => `\`${each}\``))}.`;
    writeFileSync(
      inRoot('.changeset', `${folder}-inlined.md`),
      `---\n'${name}': patch\n---\n\n${summary}\n`,
    );
  }
};

const runApiCheck = (...args) =>
  mustRun(process.execPath, [inRoot('tools/public-api/dist/main.js'), ...args]);

await asCommand(async () => {
  // Without a `--`, npm takes --dry-run for its own, and runs the script anyway.
  if (process.argv.length > 2 || process.env.npm_config_dry_run === 'true') {
    throw new Error(
      'release:version takes no arguments, and has no dry run. See docs/maintainers/releasing.md.',
    );
  }
  const projects = ['tools/public-api', ...workspacesIn('packages')];
  if ((await build({ projects, types: true })) !== 0) throw new Error('The build has failed.');
  await runApiCheck();
  addChangesetsForInlined();
  await mustRun(inRoot('node_modules/.bin/changeset'), ['version']);
  await runApiCheck('--record-exports', root);
  await mustRun(await findPnpm(), ['install', '--lockfile-only']);
  writeFileSync(inRoot(chartFolder, 'Chart.yaml'), versionedChart(readChart(), programVersion()));
  console.log(`The programs, the image and the chart have version ${programVersion()}.`);
});
