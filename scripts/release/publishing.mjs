// The maintainer's side: the real `release:version` and publish.mjs, run in the sandbox's copy of
// the repository.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { published } from '../packages/pack.mjs';
import { readJson } from '../stages/root.mjs';
import { commitAll, runIn, scope, withNpm, writeFiles } from './sandbox.mjs';
import { chartFolder, programs } from './versions.mjs';

const manifestIn = (repository, folder) =>
  readJson(join(repository, 'packages', folder, 'package.json'));

/** @returns {Promise<string[]>} every `name@version` in the registry, sorted */
const releasesIn = async (registry) => {
  const lists = published().map(async ({ name }) => {
    const { versions = {} } = await (await fetch(registry + name)).json();
    assert.doesNotMatch(
      JSON.stringify(Object.values(versions).map(({ dependencies }) => dependencies)),
      /workspace:/,
    );
    return Object.keys(versions).map((version) => `${name}@${version}`);
  });
  return sorted((await Promise.all(lists)).flat());
};

const sorted = (texts) => texts.toSorted((a, b) => a.localeCompare(b));

/** The changelog entry of a package's current version. */
export const changelogEntry = (repository, folder) =>
  readFileSync(join(repository, 'packages', folder, 'CHANGELOG.md'), 'utf8')
    .split(/^## /m)
    .find((entry) => entry.startsWith(`${manifestIn(repository, folder).version}\n`)) ?? '';

/** @param {Sandbox} sandbox */
export const setVersions = async ({ repository }) => {
  await assert.rejects(
    runIn(repository, ['npm', 'run', 'release:version', '--dry-run']),
    /has no dry run/,
  );
  await runIn(repository, ['npm', 'run', 'release:version']);
  for (const { folder, name } of published()) {
    assert.notEqual(
      changelogEntry(repository, folder),
      '',
      `${name} has no changelog entry for its version`,
    );
  }
  assert.deepEqual(readdirSync(join(repository, '.changeset')), ['config.json']);
  await commitAll(repository, 'Release');
};

/**
 * The workflow's command, in the workflow's environment. It lacks --provenance, which would write
 * to Sigstore's public log.
 */
const publishAsWorkflow = async (repository, registry, major, ...flags) =>
  runIn(repository, ['node', 'scripts/release/publish.mjs', ...flags], {
    ...(await withNpm(major)),
    GITHUB_ACTIONS: 'true',
    GITHUB_REPOSITORY: 'example/rehearsal',
    ACTIONS_ID_TOKEN_REQUEST_URL: `${registry}-/id-token`,
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: 'rehearsal',
  });

/** @param {Sandbox} sandbox */
export const publish = async ({ repository, registry, npmrc }) => {
  // Both the scope and each manifest name the sandbox's registry, so a maintainer's own settings
  // cannot send a package elsewhere.
  appendFileSync(join(repository, '.npmrc'), npmrc);
  for (const { folder } of published()) {
    const manifest = manifestIn(repository, folder);
    writeFiles(repository, {
      [`packages/${folder}/package.json`]: {
        ...manifest,
        publishConfig: { ...manifest.publishConfig, registry },
      },
    });
  }
  assert.equal(
    (await runIn(repository, ['npm', 'config', 'get', `${scope}:registry`])).trim(),
    registry,
    'npm would publish elsewhere',
  );

  const expected = sorted(
    published().map(({ name, folder }) => `${name}@${manifestIn(repository, folder).version}`),
  );
  await assert.rejects(publishAsWorkflow(repository, registry, 11), /uncommitted changes/);
  await commitAll(repository, 'Publish to the sandbox');
  await assert.rejects(publishAsWorkflow(repository, registry, 11, '--dryrun'), /Usage/);
  await runIn(repository, ['git', 'tag', expected.at(-1)]);
  await assert.rejects(
    publishAsWorkflow(repository, registry, 11),
    /tags name versions that npm does not have/,
  );
  await runIn(repository, ['git', 'tag', '--delete', expected.at(-1)]);
  assert.deepEqual(await releasesIn(registry), []);

  await publishAsWorkflow(repository, registry, 11);
  assert.deepEqual(await releasesIn(registry), expected);
  assert.deepEqual(sorted((await runIn(repository, ['git', 'tag'])).trim().split('\n')), expected);
};

/**
 * Nearly every package depends on `api`, and imports its `internal` entry. A fix to it must release
 * no other library, but the programs, which contain it.
 * @param {Sandbox} sandbox
 */
export const publishFix = async ({ repository, registry, project }) => {
  const name = `${scope}/api`;
  const before = await releasesIn(registry);
  const next = ['api', ...programs].map(
    (folder) =>
      `${scope}/${folder}@${manifestIn(repository, folder).version.replace(/\d+$/, (patch) => String(Number(patch) + 1))}`,
  );
  const release = () => runIn(repository, ['npm', 'run', 'release:version']);
  const entry = 'packages/api/src/internal.ts';
  const source = readFileSync(join(repository, entry), 'utf8');

  writeFiles(repository, { [entry]: `${source}export const rehearsal = 'fixed';\n` });
  await assert.rejects(release(), /rehearsal is new; add a patch changeset/);
  writeFiles(repository, {
    '.changeset/fix.md': `---\n'${name}': patch\n---\n\nA rehearsed fix.\n`,
  });
  await commitAll(repository, 'Fix api');
  await release();
  await commitAll(repository, 'Release the fix');
  await publishAsWorkflow(repository, registry, 12);
  assert.deepEqual(await releasesIn(registry), sorted([...before, ...next]));
  const { version: fixed } = manifestIn(repository, 'cli');
  assert.ok(
    readFileSync(join(repository, chartFolder, 'Chart.yaml'), 'utf8').includes(
      `\nversion: ${fixed}\nappVersion: '${fixed}'\n`,
    ),
  );

  // A library that was not released again gets the fix.
  const user = project('after-fix');
  await runIn(user, ['npm', 'install', '--prefer-online', `${scope}/worker-pool`]);
  assert.equal(
    await runIn(user, ['node', '--print', `require('${name}/internal').rehearsal`]),
    'fixed\n',
  );
  assert.match(
    readFileSync(join(user, 'node_modules', name, 'CHANGELOG.md'), 'utf8'),
    /A rehearsed fix/,
  );

  // Now that the name is released, a patch cannot take it away.
  writeFiles(repository, {
    [entry]: source,
    '.changeset/undo.md': `---\n'${name}': patch\n---\n\nA rehearsed break.\n`,
  });
  await assert.rejects(release(), /rehearsal is gone; add a minor changeset/);
};
