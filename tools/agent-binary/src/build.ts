import { existsSync } from 'node:fs';
import {
  chmod,
  copyFile,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { type Bundle, bundleAgent, repository } from './bundle.js';
import { collectLicenses, section } from './licenses.mjs';
import { downloadNode, nodeVersion, platform, run, sha256, verifyNode } from './node-release.js';

export interface BuildOptions {
  /**
   * Directory of the pinned Node release, unpacked. Default: it is fetched from the npm registry.
   */
  readonly node?: string | undefined;
  /**
   * `linux-x64` or `linux-arm64`. Default: this machine's. For another, the executable is not
   * stripped and has no code cache.
   */
  readonly target?: string | undefined;
}

export const executableName = 'gardener-inplace-node-agent';

const settings = {
  disableExperimentalSEAWarning: true,
  // The agent mostly waits: a small young generation and no optimizing compilers save memory and
  // cost it nothing.
  execArgv: [
    '--max-semi-space-size=1',
    '--no-turbofan',
    '--no-maglev',
    '--no-sparkplug',
    '--v8-pool-size=1',
  ],
  // NODE_OPTIONS on the host is meant for other programs.
  execArgvExtension: 'none',
};

/** Node looks for this marker to learn that it contains a program. */
const fuse = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2';

/**
 * Builds the executable from the sources. The result is cached by content: copy it, don't change
 * it.
 */
export async function buildAgentBinary({ node, target = platform }: BuildOptions = {}): Promise<{
  readonly path: string;
}> {
  if (node !== undefined) await verifyNode(node);
  const bundle = await bundleAgent();
  const licenses =
    section('gardener-inplace', await readFile(join(repository, 'LICENSE'), 'utf8')) +
    collectLicenses(bundle.inputs.map((file) => join(repository, file)));
  const cache = join(
    process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'),
    'gardener-inplace/agent-binary',
  );
  const key = sha256(
    JSON.stringify([nodeVersion, platform, target, settings, bundle.main, bundle.assets, licenses]),
  );
  const path = join(cache, key.slice(0, 16), executableName);
  await mkdir(dirname(path), { recursive: true });
  await utimes(dirname(path), new Date(), new Date());
  if (existsSync(path)) return { path };
  await prune(cache);
  const work = await mkdtemp(join(cache, 'work-'));
  try {
    const release = node === undefined ? await downloadNode(work) : resolve(node);
    await verifyNode(release);
    const all =
      licenses +
      section(`Node.js ${nodeVersion}`, await readFile(join(release, 'LICENSE'), 'utf8'));
    const targetRelease =
      target === platform ? release : await downloadNode(join(work, target), target);
    if (targetRelease !== release) await verifyNode(targetRelease, target);
    const content = { ...bundle, assets: { ...bundle.assets, licenses: all } };
    await rename(
      await assemble(work, join(release, 'bin/node'), join(targetRelease, 'bin/node'), content),
      path,
    );
    return { path };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/**
 * `node` runs here, and `targetNode` becomes the executable. Only the code cache depends on the
 * architecture.
 */
async function assemble(
  cwd: string,
  node: string,
  targetNode: string,
  bundle: Bundle,
): Promise<string> {
  const isNative = node === targetNode;
  const assets: Record<string, string> = {};
  for (const [name, content] of Object.entries(bundle.assets)) {
    assets[name] = encodeURIComponent(name);
    await writeFile(join(cwd, assets[name]), content);
  }
  await writeFile(join(cwd, 'agent.cjs'), bundle.main);
  await writeFile(
    join(cwd, 'sea.json'),
    JSON.stringify({
      ...settings,
      useCodeCache: isNative,
      main: 'agent.cjs',
      output: 'agent.blob',
      assets,
    }),
  );
  // V8 rejects a code cache that was made with other flags.
  await run(node, [...settings.execArgv, '--experimental-sea-config', 'sea.json'], {
    cwd,
    env: {},
  });
  const executable = join(cwd, executableName);
  await copyFile(targetNode, executable);
  await chmod(executable, 0o755);
  // Stripping after the injection breaks the executable.
  if (isNative) {
    await run('strip', [executable]).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
      console.error('strip is not installed, so the executable keeps its symbols and is larger.');
    });
  }
  const postject = createRequire(import.meta.url).resolve('postject/dist/cli.js');
  await run(
    process.execPath,
    [postject, executable, 'NODE_SEA_BLOB', 'agent.blob', '--sentinel-fuse', fuse],
    { cwd },
  );
  if (!isNative) return executable;
  const { stderr } = await run(executable, ['--version']);
  if (stderr !== '') throw new Error(`the executable does not start cleanly: ${stderr}`);
  return executable;
}

/** Each build takes over 100 MB. One that was requested in the last hour may still be in use. */
async function prune(cache: string): Promise<void> {
  for (const name of await readdir(cache)) {
    const used = (await stat(join(cache, name)).catch(() => undefined))?.mtimeMs ?? 0;
    if (Date.now() - used > 3_600_000) {
      await rm(join(cache, name), { recursive: true, force: true });
    }
  }
}
