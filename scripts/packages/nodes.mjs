// The supported versions of Node. They come from npm, without running any install script.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { inRoot, readJson } from '../stages/root.mjs';
import { execute } from './execute.mjs';

const parseMajor = (version) => Number.parseInt(version.replace(/^v/, ''), 10);

/** The supported versions but that of this process. */
export const otherNodes = readJson(inRoot('tools/upkeep/support.json')).node.filter(
  (version) => parseMajor(version) !== parseMajor(process.version),
);

/**
 * Installs a version once per clone, and resolves with its program.
 * @param {string} version
 * @throws Error if it cannot be installed: that is a failure, never one version less
 */
export const installNode = async (version) => {
  const name = `${process.platform === 'darwin' && process.arch === 'arm64' ? 'node-bin' : 'node'}-${process.platform}-${process.arch}`;
  const folder = inRoot('.cache/node', version);
  const program = `${folder}/node_modules/${name}/bin/node`;
  if (!existsSync(program)) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/package.json`, JSON.stringify({ private: true }));
    const flags = [
      '--no-audit',
      '--no-fund',
      '--ignore-scripts',
      '--no-package-lock',
      '--prefer-offline',
      '--loglevel=error',
    ];
    const { ok, stderr } = await execute('npm', ['install', ...flags, `${name}@${version}`], {
      cwd: folder,
    });
    if (!ok) throw new Error(`Node ${version} could not be installed: ${stderr.trim()}`);
  }
  const actual = execFileSync(program, ['--version'], { encoding: 'utf8' }).trim();
  if (parseMajor(actual) !== parseMajor(version)) throw new Error(`${program} is Node ${actual}`);
  return program;
};
