import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'esbuild';

const agentSources = join(import.meta.dirname, '../../../../packages/node-agent/src');
const common = { bundle: true, platform: 'node', target: 'node20', logLevel: 'error' } as const;

/** A change to one source file of the agent. It exists only in the bundle. */
export interface Mutation {
  /** Relative to the sources of `node-agent`. It may lead into `node-update`. */
  readonly file: string;
  readonly replace: string;
  readonly by: string;
}

export async function bundleProbe(outfile: string): Promise<string> {
  await build({
    ...common,
    entryPoints: [join(import.meta.dirname, '../../src/agent-crashes/probe/main.ts')],
    format: 'cjs',
    outfile,
  });
  return outfile;
}

/**
 * Bundles the agent's `bin.ts` into one async function, because Node 20 has a code cache for
 * scripts but not for modules.
 */
export async function bundleAgent(outfile: string, mutation?: Mutation): Promise<string> {
  const entry = join(agentSources, 'bin.ts');
  await build({
    ...common,
    entryPoints: [entry],
    outfile,
    format: 'esm',
    minifyWhitespace: true,
    conditions: ['@gardener-inplace/source'],
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(entry).href) },
    banner: { js: "(async (loadExternal) => { 'use strict';" },
    footer: { js: '})' },
    plugins: [externals, sources(mutation)],
  });
  return outfile;
}

const externals: Plugin = {
  name: 'externals',
  setup(builder) {
    builder.onResolve({ filter: /^[^./]/ }, ({ path }) =>
      isBuiltin(path) || path === '@kubernetes/client-node'
        ? { path, namespace: 'external' }
        : undefined,
    );
    builder.onLoad({ filter: /./, namespace: 'external' }, ({ path }) => ({
      contents: `module.exports = loadExternal('${path}')`,
    }));
  },
};

const sources = (mutation: Mutation | undefined): Plugin => ({
  name: 'sources',
  setup(builder) {
    builder.onLoad({ filter: /node-(?:agent|update)\/src\/.*\.ts$/ }, ({ path }) => {
      const contents = readFileSync(path, 'utf8').replace(/^#!.*/, '');
      if (mutation === undefined || path !== join(agentSources, mutation.file)) {
        return { contents, loader: 'ts' };
      }
      if (!contents.includes(mutation.replace)) {
        throw new Error(`${mutation.file} has no "${mutation.replace}": update seeded-bugs.ts`);
      }
      return { contents: contents.replace(mutation.replace, mutation.by), loader: 'ts' };
    });
  },
});
