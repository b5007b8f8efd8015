import { readdirSync, readFileSync } from 'node:fs';
import { inRoot, readJson } from '../stages/root.mjs';

/** The packages in the image. They are released together, and the image and the chart have their version. */
export const programs = ['cli', 'controller', 'admission', 'node-agent'];

export const chartFolder = 'charts/gardener-inplace';

export const changesets = () => readdirSync(inRoot('.changeset')).filter((file) => file.endsWith('.md'));

/** @throws Error if the programs disagree */
export const programVersion = () => {
  const versions = [...new Set(programs.map((folder) => readJson(inRoot('packages', folder, 'package.json')).version))];
  if (versions.length > 1) throw new Error(`${programs.join(', ')} must have one version, not ${versions.join(' and ')}.`);
  return versions[0];
};

/** Chart.yaml, with the version of the programs. */
export const versionedChart = () =>
  readFileSync(inRoot(chartFolder, 'Chart.yaml'), 'utf8')
    .replace(/^version: .*/m, `version: ${programVersion()}`)
    .replace(/^appVersion: .*/m, `appVersion: '${programVersion()}'`);

/**
 * With changesets left, publishing would ship changes under the old version, 0.0.0 included, and without a changelog.
 * @throws Error unless `release:version` has run
 */
export const requireVersions = () => {
  const help = 'Run `npm run release:version` and commit the result first.';
  if (changesets().length > 0) throw new Error(`There are unreleased changesets. ${help}`);
  if (versionedChart() !== readFileSync(inRoot(chartFolder, 'Chart.yaml'), 'utf8'))
    throw new Error(`The chart does not have the version of the programs. ${help}`);
};

/** @type {(file: string, pattern: RegExp) => string} */
const nodeIn = (file, pattern) => {
  const version = pattern.exec(readFileSync(inRoot(file), 'utf8'))?.[1];
  if (version === undefined) throw new Error(`${file} has lost its version of Node.`);
  return version;
};

/** The tag of the image `node` that ours is built on. */
export const baseTag = () => nodeIn('Dockerfile', /^FROM \S+\/node:(\S+) AS base$/m);

/** The version of Node inside the agent's executable. */
export const agentNode = () => nodeIn('tools/agent-binary/src/node-release.ts', /nodeVersion = '([\d.]+)'/);
