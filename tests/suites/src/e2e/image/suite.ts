import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Check, StoryContext } from '../../checks/check.js';
import { runApart } from '../real-node/apart.js';
import { installPrograms, meetRequirements } from '../real-node/parts/requirements.js';
import { run } from '../real-node/parts/run.js';
import { findParts } from '../real-node/suite.js';
import { unless } from '../../checks/eventually.js';
import { buildImage, type BuiltImage } from './build.js';

/**
 * Builds the Dockerfile, runs its programs with runc, and then as the pods of their manifests on a
 * real node.
 */
export async function* image({ undo, report }: StoryContext): AsyncIterable<Check> {
  await meetRequirements(report);
  await installPrograms({ buildah: 'buildah', runc: 'runc' }, report);
  // Named like the folders of `runApart`, which removes those of killed runs.
  const folder = await mkdtemp(join(tmpdir(), `gardener-inplace-real-node-image-${process.pid}.`));
  await undo.add(() => rm(folder, { recursive: true, force: true }));
  report('building the Dockerfile with buildah');
  const built = await buildImage(folder);
  yield* containerChecks(built, folder);
  yield* runApart(
    await findParts(report),
    [{ name: 'pods', nodes: 1, scenes: [], imageArchive: built.archive }],
    undo,
  );
}

async function* containerChecks(built: BuiltImage, folder: string): AsyncIterable<Check> {
  const app = join(built.root, 'app');
  const native = await run('find', [
    app,
    '-type',
    'f',
    '(',
    '-name',
    '*.node',
    '-o',
    '-name',
    '*.so',
    ')',
  ]);
  yield {
    title:
      'build: the image adds no native module to its base, so only the agent depends on the platform',
    figures: `${Number.parseInt(await run('du', ['-sm', '--apparent-size', app]), 10)} MiB`,
    problems: native.split('\n').filter(Boolean),
  };
  await run('runc', ['spec', '--bundle', folder]);
  for (const program of [
    'gardener-inplace-controller',
    'gardener-inplace-admission',
    'gardener-inplace-node-agent',
    'kubectl-inplace',
  ]) {
    const output = await runContainer(built, folder, [program, '--version']);
    yield {
      title: `runc: ${program} starts`,
      problems: unless(new RegExp(`^${program} \\d`).test(output), output),
    };
  }
  const script =
    "fs.writeFile('/app/file', '', (error) => console.log(process.getuid(), error?.code))";
  const output = await runContainer(built, folder, ['node', '--eval', script]);
  yield {
    title: 'runc: the user is not root, and the root file system is read-only',
    problems: unless(output === '65532 EROFS\n', output),
  };
}

/**
 * With the image's own user and environment, and without capabilities or a network. Resolves to the
 * output, or to the error.
 */
async function runContainer(
  { root, config }: BuiltImage,
  bundle: string,
  args: readonly string[],
): Promise<string> {
  const file = join(bundle, 'config.json');
  const [uid, gid] = config.User.split(':').map(Number);
  const spec = {
    ...(JSON.parse(await readFile(file, 'utf8')) as object),
    root: { path: root, readonly: true },
    process: {
      args,
      env: config.Env,
      cwd: '/',
      user: { uid, gid },
      capabilities: {},
      noNewPrivileges: true,
    },
  };
  await writeFile(file, JSON.stringify(spec));
  return run('runc', [
    '--root',
    join(bundle, 'runc'),
    'run',
    '--bundle',
    bundle,
    `gardener-inplace-${process.pid}`,
  ]).catch(String);
}
