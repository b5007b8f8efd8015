// No file names the repository's address. A package gets it when it is published, from the repository that publishes it.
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
 * Relative links lead nowhere once a README is installed.
 * @param {string} markdown
 * @param {Place} place
 */
export const withAbsoluteLinks = (markdown, { repository, commit, directory }) =>
  markdown.replaceAll(
    /(?<=\]\(|^\[[^\]\n]+\]: )\.\.?\/[^\s)]+/gm,
    (target) => `https://github.com/${repository}/blob/${commit}/${posix.join(directory, target)}`,
  );
