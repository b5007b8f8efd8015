// Rehearses a release on a temporary copy of the working tree. It publishes only to its own
// Verdaccio and docker-registry on loopback. `stepsFor` lists what it checks.
//
// It needs micromamba, to fetch Helm. As root it installs buildah and docker-registry with apt-get;
// otherwise install them first. Without root, buildah needs a range in /etc/subuid, and Linux 5.13
// or fuse-overlayfs. With --all it uses up to 5.6 GB of disk (the highest reading of `df`, once a
// second). Building the control plane leaves another 5 GB in Go's caches. It has passed with
// buildah 1.28, and with the 1.33.7 of GitHub's runners.
//
// It leaves these untested:
// - the real npm registry: GitHub's ID tokens, trusted publishing and provenance
// - an OCI registry's login, TLS, and answer for a chart that does not exist yet
// - the Helm of GitHub's runners, and buildah's default isolation (this uses Helm 4 and `chroot`)
// - signing and storing the provenance of the image and the chart, and attesting the SBOM
// - building on the real base image or with Docker, and running the image on arm64
// - what the Dockerfile says about BuildKit, which comes from BuildKit's source
// - `pnpm audit` and Dependabot, which may not support our version of pnpm yet
import { parseArgs } from 'node:util';
import { build } from '../stages/build.mjs';
import { stage } from '../stages/stage.mjs';
import { publishToCompany } from './company-registry.mjs';
import { publishImageAndChart } from './image-and-chart.mjs';
import {
  installByName,
  installFromGit,
  installFromClone,
  installFromPackCommand,
  npxFromGit,
  quickstartFromRegistry,
} from './installing.mjs';
import { findLatestRelease, noHistory } from './latest-release.mjs';
import { mixes } from './mixed-pools.mjs';
import { installIntoPnpmProject, installIntoPnpmWorkspace } from './pnpm-projects.mjs';
import { publish, publishFix, setVersions } from './publishing.mjs';
import { mixWith, rollBackTo } from './rollback.mjs';
import { checkSamples } from './samples.mjs';
import { createSandbox, support } from './sandbox.mjs';
import { tryWithJest, oldestTypeScript, tryWithVite, tryWithVitest } from './toolchains.mjs';

const usage = `Usage: npm run check -- release [--all] [--only TEXT] [--keep]

Releases a copy of the working tree to temporary registries on loopback, and tries the result as a user.
Its first step is \`npm run check -- samples\`, which also runs alone.
  --all   also try pnpm, yarn, Vite, jest, vitest and the oldest TypeScript; run this before a release
  --only  run the steps with this text in their title, and those that they build on
  --keep  keep the temporary folder`;

const extraSteps = [
  { title: 'install by name with pnpm', run: installByName('pnpm') },
  { title: 'install by name with yarn', run: installByName('yarn') },
  { title: 'Vite', run: tryWithVite },
  { title: 'jest', run: tryWithJest },
  { title: 'vitest', run: tryWithVitest },
  { title: `TypeScript ${support.oldestTypeScript}`, run: oldestTypeScript },
];

const stepWith = (revision, title, run) => ({
  title: `release ${revision ?? '(missing)'}: ${title}`,
  run,
  skip: revision ? undefined : noHistory,
});

/**
 * @returns {{
 *   title: string,
 *   run: (sandbox: import('./sandbox.mjs').Sandbox) => Promise<number | void>,
 *   isEssential?: boolean,
 *   skip?: string
 * }[]}
 */
const stepsFor = (all, previous) => [
  // Without the history it fails, because the suite must not pass without this step.
  { title: "the latest release's samples and examples", run: () => checkSamples([]) },
  ...[11, 12].flatMap((major) => [
    { title: `npm ${major}: npx from a git URL runs the quickstart`, run: npxFromGit(major) },
    { title: `npm ${major}: npm install from a git URL`, run: installFromGit(major) },
    { title: `npm ${major}: a library and the plugin from a clone`, run: installFromClone(major) },
  ]),
  ...[9, 10, 12].flatMap((major) => [
    {
      title: `pnpm ${major}: install.mjs in a project, and a frozen install`,
      run: installIntoPnpmProject(major),
    },
    {
      title: `pnpm ${major}: install.mjs in a workspace, an update and a failure`,
      run: installIntoPnpmWorkspace(major),
    },
  ]),
  {
    title: "a company's registry: publish twice, and install with pnpm and npm",
    run: publishToCompany,
  },
  { title: 'npm run pack, and its install line', run: installFromPackCommand },
  { title: 'versions and changelogs', run: setVersions, isEssential: true },
  { title: 'publish without a token', run: publish, isEssential: true },
  { title: 'the image, the SBOM and the chart', run: publishImageAndChart },
  { title: 'install by name with npm: ESM, CommonJS, types, programs', run: installByName('npm') },
  { title: 'the quickstart on the published packages', run: quickstartFromRegistry },
  stepWith(previous, 'it finishes a rollout of Machines', rollBackTo(previous)),
  ...mixes.map((mix) =>
    stepWith(previous, `an InPlacePool with ${mix.title}`, mixWith(previous, mix)),
  ),
  ...(all ? extraSteps : []),
  { title: 'a patch to api releases only api and the programs', run: publishFix },
];

const reportFailure = (error) => {
  console.log(error.message);
  return 1;
};

/** @returns {{ all: boolean, keep: boolean, help: boolean, only: string } | undefined} */
const readOptions = (args) => {
  const flag = { type: 'boolean', default: false };
  try {
    return parseArgs({
      args,
      options: { all: flag, keep: flag, help: flag, only: { type: 'string', default: '' } },
    }).values;
  } catch (error) {
    console.log(error.message);
    return undefined;
  }
};

/**
 * The command `npm run check -- release`; docs/maintainers/releasing.md explains it.
 * @param {string[]} args
 */
export const rehearse = async (args) => {
  const options = readOptions(args);
  if (options === undefined || options.help) {
    console.log(usage);
    return options === undefined ? 1 : 0;
  }
  const { all, keep, only } = options;
  const previous = await findLatestRelease();
  if (all && previous === undefined) {
    return reportFailure(new Error(`Cannot rehearse everything: ${noHistory}.`));
  }
  const known = stepsFor(all, previous);
  if (!known.some(({ title }) => title.includes(only))) {
    return reportFailure(new Error(`No step has "${only}" in its title.`));
  }
  const steps = known.filter(({ title, isEssential }) => isEssential || title.includes(only));
  if ((await build({ projects: ['tests/suites'] })) !== 0) return 1;

  // Exiting, unlike dying from the signal, removes the temporary folder.
  process.once('SIGINT', () => process.exit(130)).once('SIGTERM', () => process.exit(143));
  console.log('Copying the repository and starting a registry.');
  const sandbox = await createSandbox({ keep });
  if (keep) console.log(`The files are in ${sandbox.folder}`);
  const counts = { passed: 0, failed: 0 };
  for (const { title, run, isEssential, skip } of steps) {
    if (skip !== undefined) {
      console.log(`== ${title}: skipped, ${skip}`);
      continue;
    }
    const code = await stage(title, () => run(sandbox).catch(reportFailure));
    counts[code === 0 ? 'passed' : 'failed'] += 1;
    if (code !== 0 && isEssential) break;
  }
  await sandbox.stop();
  console.log(
    `${counts.passed} passed, ${counts.failed} failed, ${steps.length - counts.passed - counts.failed} skipped`,
  );
  return counts.failed === 0 ? 0 : 1;
};
