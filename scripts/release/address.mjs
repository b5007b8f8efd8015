// No file names the repository's address. A package gets it when it is published, from the
// repository that publishes it.
import { posix } from 'node:path';

/**
 * @typedef {object} Place
 * @property {string} repository `OWNER/NAME` on GitHub
 * @property {string} commit what is released
 * @property {string} directory of the package, from the repository's root
 */

/**
 * npm refuses provenance unless `repository` names the repository whose workflow publishes.
 * @param {Place} place
 */
export const addressFields = ({ repository, commit, directory }) => ({
  homepage: `https://github.com/${repository}/tree/${commit}/${directory}#readme`,
  bugs: { url: `https://github.com/${repository}/issues` },
  repository: { type: 'git', url: `git+https://github.com/${repository}.git`, directory },
});

/**
 * @param {string} path from the repository's root
 * @param {Pick<Place, 'repository' | 'commit'>} place
 */
const fileAddress = (path, { repository, commit }) =>
  `https://github.com/${repository}/blob/${commit}/${path}`;

/**
 * Relative links lead nowhere once a README is installed.
 * @param {string} markdown
 * @param {Place} place
 */
export const withAbsoluteLinks = (markdown, place) =>
  markdown.replaceAll(/(?<=\]\(|^\[[^\]\n]+\]: )\.\.?\/[^\s)]+/gm, (target) =>
    fileAddress(posix.join(place.directory, target), place),
  );

/**
 * In the repository, an alert's `runbook_url` is a path from its root.
 * @param {string} rules Prometheus rules in YAML
 * @param {Pick<Place, 'repository' | 'commit'>} place
 */
export const withAbsoluteRunbooks = (rules, place) =>
  rules.replaceAll(/(?<=^ +runbook_url: )\S+/gm, (path) => fileAddress(path, place));
