// Puts packed packages into a user's project with its own package manager, or leaves the project as
// it was.
/** @import { Packed } from './edits.mjs' */
/** @import { Project } from './project.mjs' */
import { Backup } from './backup.mjs';
import { manualSteps } from './manual-steps.mjs';
import { installWithNpm } from './npm.mjs';
import { installWithPnpm } from './pnpm.mjs';
import { findProject } from './project.mjs';

/**
 * Tells the backup about every path before it changes, and resolves with the exit code.
 * @typedef {(
 *   project: Project,
 *   packed: Packed[],
 *   isDev: boolean,
 *   backup: Backup
 * ) => Promise<number>} Installer
 */

/** @type {Record<string, Installer>} */
const installers = { npm: installWithNpm, pnpm: installWithPnpm };

/** @type {(folder: string, packed: Packed[], isDev: boolean, backup: Backup) => Promise<number>} */
const tryToInstall = async (folder, packed, isDev, backup) => {
  try {
    const project = findProject(folder);
    const installer = installers[project.manager];
    if (installer === undefined) throw new Error(manualSteps(project, packed, isDev));
    const code = await installer(project, packed, isDev, backup);
    if (code !== 0) {
      console.error(`\n${project.manager} failed, so the changes to the project are taken back.`);
    }
    return code;
  } catch (error) {
    console.error(`\n${error instanceof Error ? error.message : String(error)}`);
    return 1;
  }
};

/**
 * The project gets copies of the tarballs, so it needs no clone afterwards.
 * @param {string} folder
 * @param {Packed[]} packed
 * @param {boolean} isDev
 * @returns {Promise<number>} the exit code
 */
export const installInto = async (folder, packed, isDev) => {
  const backup = new Backup();
  // Ctrl-C also reaches the package manager. This process outlives it, to restore the files.
  process.once('SIGINT', () => console.error('\nInterrupted.'));
  const code = await tryToInstall(folder, packed, isDev, backup);
  if (code !== 0) backup.restore();
  return code;
};
