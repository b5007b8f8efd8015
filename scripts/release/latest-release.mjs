// The one release that today's code has to stay compatible with.
import { mkdirSync, rmSync } from 'node:fs';
import { execute } from '../packages/execute.mjs';
import { inRoot, readJson, root } from '../stages/root.mjs';
import { runIn, scope } from './sandbox.mjs';

export const noHistory = 'this clone lacks the latest release; run `git fetch --unshallow --tags`';

/**
 * The last release tag before this commit or, while there is none, the commit in
 * latest-release.json.
 * @returns {Promise<string | undefined>} undefined if this clone lacks it
 */
export const findLatestRelease = async () => {
  const git = (...args) => execute('git', args, { cwd: root });
  const tag = await git('describe', '--tags', '--abbrev=0', '--match', `${scope}/*`, 'HEAD^');
  if (tag.ok) return tag.stdout.trim();
  const { commit } = readJson(inRoot('scripts/release/latest-release.json'));
  const lookup = await git('rev-parse', '--verify', '--short=8', `${commit}^{commit}`);
  return lookup.ok ? lookup.stdout.trim() : undefined;
};

/**
 * Writes the files of a release into a folder.
 * @type {(revision: string, folder: string) => Promise<void>}
 */
export const extractRelease = async (revision, folder) => {
  const archive = `${folder}.tar`;
  mkdirSync(folder, { recursive: true });
  await runIn(root, ['git', 'archive', '--output', archive, revision]);
  await runIn(folder, ['tar', '-xf', archive]);
  rmSync(archive);
};
