import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { inRoot, packageNames, readJson, root } from '../stages/root.mjs';

/**
 * The packages in the image. They are released together, and the image and the chart have their
 * version.
 */
export const programs = ['cli', 'controller', 'admission', 'node-agent'];

export const chartFolder = 'charts/gardener-inplace';

export const changesets = () =>
  readdirSync(inRoot('.changeset')).filter((file) => file.endsWith('.md') && file !== 'README.md');

/** @type {(folder: string) => string} */
const versionOf = (folder) => readJson(inRoot('packages', folder, 'package.json')).version;

/** @throws Error if the programs disagree */
export const programVersion = () => {
  const versions = [...new Set(programs.map(versionOf))];
  if (versions.length > 1) {
    throw new Error(`${programs.join(', ')} must have one version, not ${versions.join(' and ')}.`);
  }
  return versionOf('cli');
};

export const readChart = () => readFileSync(inRoot(chartFolder, 'Chart.yaml'), 'utf8');

/**
 * @param {string} chart the text of Chart.yaml
 * @param {string} version
 * @throws Error unless the chart has each of its two versions once
 */
export const versionedChart = (chart, version) => {
  if (chart.match(/^version: /gm)?.length !== 1 || chart.match(/^appVersion: /gm)?.length !== 1) {
    throw new Error(
      `${chartFolder}/Chart.yaml must have one line for "version" and one for "appVersion".`,
    );
  }
  return chart
    .replace(/^version: .*/m, `version: ${version}`)
    .replace(/^appVersion: .*/m, `appVersion: '${version}'`);
};

/**
 * With changesets left, publishing would ship changes under the old version, and without a
 * changelog. With uncommitted changes, it would ship something other than the commit that its tags
 * and links name.
 * @throws Error unless `release:version` has run, and its result is committed
 */
export const requireVersions = () => {
  const help = 'Run `npm run release:version` and commit the result first.';
  if (changesets().length > 0) throw new Error(`There are unreleased changesets. ${help}`);
  const unversioned = packageNames().find((folder) => versionOf(folder) === '0.0.0');
  if (unversioned !== undefined) {
    throw new Error(
      `packages/${unversioned} still has version 0.0.0, so it needs a changeset. ${help}`,
    );
  }
  if (versionedChart(readChart(), programVersion()) !== readChart()) {
    throw new Error(`The chart does not have the version of the programs. ${help}`);
  }
  const changes = execFileSync('git', ['status', '--short', '--untracked-files=normal'], {
    cwd: root,
    encoding: 'utf8',
  });
  if (changes !== '') {
    throw new Error(`There are uncommitted changes. Commit or remove them first:\n${changes}`);
  }
};

/** @type {(file: string, pattern: RegExp) => string} */
const nodeIn = (file, pattern) => {
  const version = pattern.exec(readFileSync(inRoot(file), 'utf8'))?.[1];
  if (version === undefined) throw new Error(`${file} has lost its version of Node.`);
  return version;
};

/** The tag of the image `node` that ours is built on. */
export const baseTag = () => nodeIn('Dockerfile', /^FROM .+\/node:(\S+) AS base$/m);

/** The version of Node inside the agent's executable. */
export const agentNode = () =>
  nodeIn('tools/agent-binary/src/node-release.ts', /nodeVersion = '([\d.]+)'/);
