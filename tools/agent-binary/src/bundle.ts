import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';

export const repository = join(import.meta.dirname, '../../..');

export interface Bundle {
  readonly main: string;
  /** Code that is loaded on demand, by asset name. */
  readonly assets: Readonly<Record<string, string>>;
  /** The bundled files, relative to the repository. */
  readonly inputs: readonly string[];
}

/**
 * Large libraries that most runs never load. V8 keeps all source of the main script in memory,
 * while an asset stays on disk until it is read. Only the kubeconfig reader of client-node is used,
 * for auth providers.
 */
const onDemand = [
  {
    name: '@kubernetes/client-node',
    user: 'kube-runtime',
    entry: "export { KubeConfig } from '@kubernetes/client-node/dist/config.js';",
  },
  { name: '@peculiar/x509', user: 'node-agent', entry: "export * from '@peculiar/x509';" },
];

const fromAssets: Plugin = {
  name: 'from-assets',
  setup(bundler) {
    const filter = new RegExp(`^(${onDemand.map(({ name }) => name).join('|')})$`);
    bundler.onResolve({ filter }, ({ path }) => ({ path, namespace: 'asset' }));
    bundler.onLoad({ filter, namespace: 'asset' }, ({ path }) => ({
      contents: `const name = ${JSON.stringify(path)};
        const source = require('node:sea').getAsset(name, 'utf8');
        require('node:vm').compileFunction(source, ['module', 'require'], { filename: name })(module, require);`,
    }));
  },
};

/** Bundles the agent from its sources. */
export async function bundleAgent(): Promise<Bundle> {
  const { version } = JSON.parse(
    readFileSync(join(repository, 'packages/node-agent/package.json'), 'utf8'),
  ) as {
    readonly version: string;
  };
  const start = `import { getAsset } from 'node:sea';
    import { runExecutable } from './src/install/executable.ts';
    runExecutable(${JSON.stringify(version)}, () => getAsset('licenses', 'utf8'));`;
  const main = await bundle(start, 'node-agent', [fromAssets]);
  const assets = await Promise.all(
    onDemand.map(async ({ name, user, entry }) => ({ name, ...(await bundle(entry, user, [])) })),
  );
  return {
    main: main.code,
    assets: Object.fromEntries(assets.map(({ name, code }) => [name, code])),
    inputs: [main, ...assets].flatMap(({ inputs }) => inputs),
  };
}

async function bundle(
  contents: string,
  folder: string,
  plugins: Plugin[],
): Promise<{ code: string; inputs: string[] }> {
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: join(repository, 'packages', folder) },
    absWorkingDir: repository,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node24',
    conditions: ['@gardener-inplace/source'],
    // The sources are ES modules, which are always strict.
    banner: { js: '"use strict";' },
    // Names stay, for stack traces.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 200,
    plugins,
    write: false,
    metafile: true,
    logLevel: 'error',
  });
  return {
    code: outputFiles[0]?.text ?? '',
    inputs: Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs)),
  };
}
