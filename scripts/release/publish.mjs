// `node scripts/release/publish.mjs [--dry-run] [--provenance]`: publishes the versions that npm
// does not have yet, and tags each. pnpm packs, which replaces `workspace:` ranges. npm publishes:
// `changeset publish` would call pnpm, and pass on no --provenance.
//
// Each manifest gains `repository`, `homepage` and `bugs`, and links in the README and the
// changelog become URLs. If only pushing the tags fails, create them by hand, as
// `@gardener-inplace/NAME@VERSION`.
//
// The workflow holds no npm token: npm exchanges its ID token for the right to publish. That needs
// npm 11.5.1, Node 22.14 and a runner hosted by GitHub. Provenance needs a public repository.
// A package's first version is published by hand, so it has no provenance.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execute } from '../packages/execute.mjs';
import { pack, published, withDependencies } from '../packages/pack.mjs';
import { build } from '../stages/build.mjs';
import { readJson, root, workspacesIn } from '../stages/root.mjs';
import { run } from '../stages/stage.mjs';
import { addressFields, withAbsoluteLinks } from './address.mjs';
import { readSettings } from './settings.mjs';
import { requireVersions } from './versions.mjs';

const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();
const formatReleaseTag = ({ name, manifest }) => `${name}@${manifest.version}`;

const fail = (message) => {
  console.error(message);
  process.exit(1);
};

const isOnNpm = async (pkg) => {
  const { ok, stdout, stderr } = await execute(
    'npm',
    ['view', '--json', formatReleaseTag(pkg), 'version'],
    { cwd: root },
  );
  if (!ok && !stdout.includes('E404')) {
    fail(`Cannot tell whether ${formatReleaseTag(pkg)} is published:\n${stdout}${stderr}`);
  }
  return ok && stdout.includes(pkg.manifest.version);
};

/** Unpacks a tarball and writes the repository's address into the copy. */
const unpackWithAddress = ({ folder, tarball }, target, repository) => {
  mkdirSync(target);
  execFileSync('tar', ['-xzf', tarball, '-C', target, '--strip-components=1']);
  const place = { repository, commit: git('rev-parse', 'HEAD'), directory: `packages/${folder}` };
  const manifest = join(target, 'package.json');
  writeFileSync(
    manifest,
    `${JSON.stringify({ ...readJson(manifest), ...addressFields(place) }, null, 2)}\n`,
  );
  for (const name of ['README.md', 'CHANGELOG.md']) {
    const page = join(target, name);
    writeFileSync(page, withAbsoluteLinks(readFileSync(page, 'utf8'), place));
  }
};

const readRepository = () => {
  try {
    requireVersions();
    return readSettings(process.env).repository;
  } catch (error) {
    return fail(error.message);
  }
};

// npm ignores a flag that it does not know, and never takes a version back.
const flags = process.argv.slice(2);
if (flags.some((flag) => flag !== '--dry-run' && flag !== '--provenance')) {
  fail(
    'Usage: node scripts/release/publish.mjs [--dry-run] [--provenance]\n\nSee docs/maintainers/releasing.md.',
  );
}
const repository = readRepository();
if ((await build({ projects: workspacesIn('packages'), types: true })) !== 0) process.exit(1);

// Dependencies go first, so that a release that fails halfway leaves no package that cannot be
// installed.
const orderedPackages = withDependencies(published());
const onNpm = await Promise.all(orderedPackages.map(isOnNpm));
const pending = orderedPackages.filter((_, index) => !onNpm[index]);
const tagged = pending
  .map(formatReleaseTag)
  .filter((release) => git('tag', '--list', release) !== '');
if (tagged.length > 0) {
  fail(
    `These tags name versions that npm does not have:\n${tagged.join('\n')}\n` +
      'If you have just published them, wait a few minutes. Otherwise, delete them with `git tag -d`.',
  );
}
const scratch = mkdtempSync(join(tmpdir(), 'gardener-inplace-publish-'));
process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
const isDryRun = flags.includes('--dry-run') || process.env.npm_config_dry_run === 'true';
for (const pkg of pending.length === 0 ? [] : await pack(pending, scratch)) {
  unpackWithAddress(pkg, join(scratch, pkg.folder), repository);
  // By hand, npm asks for a second factor on the terminal.
  if (
    (await run('npm', ['publish', join(scratch, pkg.folder), ...flags], { stdio: 'inherit' })) !== 0
  ) {
    fail(
      `${formatReleaseTag(pkg)} was not published. Fix the cause and run this again; it skips what is on npm.`,
    );
  }
  if (!isDryRun) git('tag', formatReleaseTag(pkg));
}
console.log(
  `${pending.length} of ${orderedPackages.length} packages had a new version.${isDryRun ? ' This was a dry run.' : ''}`,
);
