// Publishes the image and then the chart, with buildah and Helm. Log in to the registry first. See
// docs/maintainers/releasing.md.
//
// The published chart names the image by its digest, so it installs without values. Its alerts link
// to the runbooks of the released commit. A version counts as published once its chart exists.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execute } from '../packages/execute.mjs';
import { install } from '../stages/install.mjs';
import { inRoot, root } from '../stages/root.mjs';
import { asCommand, mustRun } from './command.mjs';
import { buildSbom } from './sbom.mjs';
import { product, readSettings } from './settings.mjs';
import { programVersion, requireVersions } from './versions.mjs';

const out = inRoot('.cache/release');

const helm = (args, { isPlainHttp }) =>
  execute('helm', [...args, ...(isPlainHttp ? ['--plain-http'] : [])]);

/**
 * The chart goes last, so a version without one is unfinished and may be replaced. So may what an
 * earlier attempt of the workflow has pushed before it failed: only what this attempt pushes gets
 * its provenance.
 */
const isPublished = async (release) => {
  const { ok, stdout, stderr } = await helm(
    ['show', 'chart', `oci://${release.charts}/${product}`, `--version=${release.version}`],
    release,
  );
  const isOfEarlierAttempt =
    Number(process.env.GITHUB_RUN_ATTEMPT) > 1 && stdout.includes(release.commit);
  if (ok) return !isOfEarlierAttempt;
  if (stderr.includes(`${product}:${release.version}: not found`)) return false;
  throw new Error(
    `Cannot tell whether the chart ${release.version} is published. Is Helm installed, and are you logged in?\n${stderr}`,
  );
};

/** @returns {Promise<string>} the digest of the list of both images */
const pushImage = async ({ image, version, source, commit, isPlainHttp }) => {
  const list = `localhost/release-${process.pid}`;
  const tls = `--tls-verify=${!isPlainHttp}`;
  const labels = Object.entries({ version, source, revision: commit }).map(
    ([key, value]) => `--label=org.opencontainers.image.${key}=${value}`,
  );
  await mustRun('buildah', [
    'build',
    tls,
    '--platform=linux/amd64,linux/arm64',
    `--manifest=${list}`,
    ...labels,
    root,
  ]);
  const digestFile = join(out, 'image-digest');
  await mustRun('buildah', [
    'manifest',
    'push',
    tls,
    '--all',
    '--rm',
    `--digestfile=${digestFile}`,
    list,
    `docker://${image}:${version}`,
  ]);
  return readFileSync(digestFile, 'utf8').trim();
};

/** @returns {Promise<string>} its digest */
const pushChart = async (release) => {
  // Loaded late, because it needs what `install` installs.
  const { writePublishedChart } = await import('./chart.mjs');
  const folder = join(out, product);
  writePublishedChart(folder, release);
  await mustRun('helm', ['lint', '--strict', folder]);
  await mustRun('helm', ['package', folder, `--destination=${out}`]);
  const { ok, stdout, stderr } = await helm(
    ['push', `${folder}-${release.version}.tgz`, `oci://${release.charts}`],
    release,
  );
  const digest = /^Digest: (sha256:[0-9a-f]{64})$/m.exec(stdout + stderr)?.[1];
  if (!ok || digest === undefined) {
    throw new Error(
      `The chart was not pushed. Fix the cause and run this again.\n${stdout}${stderr}`,
    );
  }
  return digest;
};

await asCommand(async () => {
  if (process.argv.length > 2) {
    throw new Error('publish-image.mjs takes no arguments. See docs/maintainers/releasing.md.');
  }
  requireVersions();
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
  const release = { ...readSettings(process.env), version: programVersion(), commit };
  if (await isPublished(release)) {
    return console.log(`The image and the chart ${release.version} are published already.`);
  }
  if ((await install()) !== 0) throw new Error('The dependencies could not be installed.');

  rmSync(out, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  writeFileSync(
    join(out, 'sbom.cdx.json'),
    `${JSON.stringify(await buildSbom(release), null, 2)}\n`,
  );
  const digest = await pushImage(release);
  const chartDigest = await pushChart({ ...release, digest });

  // The workflow attests these.
  const results = {
    image: release.image,
    'image-digest': digest,
    chart: `${release.charts}/${product}`,
    'chart-digest': chartDigest,
  };
  const lines = Object.entries(results).map(([key, value]) => `${key}=${value}\n`);
  if (process.env.GITHUB_OUTPUT) appendFileSync(process.env.GITHUB_OUTPUT, lines.join(''));
  console.log(`Published version ${release.version}:\n${lines.join('')}The SBOM is in ${out}.`);
});
