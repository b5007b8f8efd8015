// The site is outside the workspace, so that `npm start` and `npm test` neither install nor compile
// it.
import { build, compile } from './build.mjs';
import { pnpmInstall } from './install.mjs';
import { inRoot, workspacesIn } from './root.mjs';
import { node, stage } from './stage.mjs';

/**
 * Builds the packages that the site documents and runs, and the program that builds the site.
 * @returns {Promise<number>} the exit code
 */
export const prepareSite = async () =>
  (await build({ projects: ['examples/dashboard', ...workspacesIn('packages')] })) ||
  (await stage("install the site's tools", () => pnpmInstall({ cwd: inRoot('site') }))) ||
  stage('compile the site', () => compile(['site', 'site/.vitepress']));

/**
 * Builds the part of the site that renders the API pages for `npm run generate`.
 * @param {import('node:child_process').StdioOptions} [stdio]
 */
export const prepareApiPages = async (stdio) =>
  (await pnpmInstall({ cwd: inRoot('site'), stdio })) || compile(['site'], stdio);

export const lintSite = async () =>
  (await prepareSite()) ||
  stage('lint the site', () => node([inRoot('node_modules/oxlint/bin/oxlint'), 'site']));
