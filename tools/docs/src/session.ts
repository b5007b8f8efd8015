import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Playground, startPlayground } from '@gardener-inplace-examples/playground';
import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { isRunnable, runBlock } from './blocks.js';
import { keepBusy, nodes } from './busy-cluster.js';
import { npmScript } from './npm.js';
import { type Failure, isExample, isReadme, type Page } from './page.js';
import { promtoolFolder } from './promtool.js';
import { createShell } from './shell.js';

export interface Workspace {
  /** What the pages see as the reader's clone. */
  readonly root: string;
  /** A temporary folder with the installed packages in `store`. */
  readonly scratch: string;
  /** The folder with kubectl and the control plane, if they were built. */
  readonly binaries: string | undefined;
  readonly signal: AbortSignal;
}

const installCrds = `kubectl create -f "$DOCS_STORE/node_modules/@gardener-inplace/api/manifests/crds"
until kubectl wait --for=condition=Established crd --all; do sleep 1; done`;

export const needsBinaries = ({ cluster, blocks }: Page): boolean =>
  cluster === 'real' ||
  blocks.filter(isRunnable).some(({ code }) => /(^|[$|] |\()kubectl (?!inplace)/m.test(code));

/**
 * Runs the blocks of a page in order, in a folder and a cluster of its own. Resolves with the
 * failures.
 */
export async function runPage(page: Page, workspace: Workspace): Promise<Failure[]> {
  const folder = createFolder(page, workspace);
  const shell = createShell(folder, environment(page, folder, workspace), workspace.signal);
  const cluster = page.cluster === undefined ? undefined : await startCluster(page.cluster);
  try {
    writeFileSync(join(folder, '.kubeconfig'), cluster?.kubeconfig ?? '', { mode: 0o600 });
    const setup =
      page.cluster === 'real'
        ? [{ line: 1, language: 'sh', attributes: {}, code: installCrds }]
        : [];
    const failures: Failure[] = [];
    for (const block of [...setup, ...page.blocks.filter(isRunnable)]) {
      const problem = await runBlock(block, folder, shell);
      if (problem !== undefined) failures.push({ path: page.path, line: block.line, problem });
    }
    return failures;
  } finally {
    await cluster?.stop();
  }
}

function createFolder({ path, blocks }: Page, { root, scratch, binaries }: Workspace): string {
  // The manual assumes that the clone is next to the reader's project.
  const folder = join(mkdtempSync(join(scratch, 'page-')), 'project');
  mkdirSync(folder);
  symlinkSync(root, join(folder, '../gardener-inplace'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  // The sample of a README has to work as pasted, with no file and no package that it doesn't name.
  if (!isReadme(path)) {
    for (const name of ['shoot.yaml', 'cloudprofile.yaml', 'workloads.yaml']) {
      copyFileSync(join(root, 'examples/quickstart', name), join(folder, name));
    }
    if (
      !blocks
        .filter(isRunnable)
        .some(({ code }) => /(npm install|install\.mjs) (?!-g|--global)/.test(code))
    ) {
      symlinkSync(join(scratch, 'store/node_modules'), join(folder, 'node_modules'));
    }
  }
  if (isExample(path)) copyExample(join(root, dirname(path)), folder);
  mkdirSync(join(folder, '.bin'));
  const program = (name: string, script: string) =>
    writeFileSync(join(folder, '.bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  for (const name of ['npm', 'npx'] as const) program(name, npmScript(name));
  program('install-kernel', 'exec node "$REPO/examples/playground/dist/install-kernel.js" "$@"');
  if (binaries === undefined) {
    program('kubectl', 'plugin=$1; shift; exec "kubectl-$plugin" "$@"');
  } else {
    for (const name of ['kubectl', 'kube-scheduler']) {
      symlinkSync(join(binaries, name), join(folder, '.bin', name));
    }
  }
  return folder;
}

/** An example with a package.json is built in the clone. Any other is copied into a project. */
function copyExample(example: string, folder: string): void {
  if (!existsSync(join(example, 'package.json'))) cpSync(example, folder, { recursive: true });
}

/** Only PATH is inherited, so that no page can find the developer's own cluster. */
const environment = (
  { path, blocks }: Page,
  folder: string,
  { root, scratch }: Workspace,
): NodeJS.ProcessEnv => ({
  PATH: [
    join(folder, '.bin'),
    join(folder, '.global/bin'),
    join(scratch, 'store/node_modules/.bin'),
    promtoolFolder(scratch),
    process.env['PATH'],
  ].join(delimiter),
  HOME: folder,
  TMPDIR: folder,
  KUBECONFIG: join(folder, '.kubeconfig'),
  NODE_OPTIONS: [
    pathToFileURL(join(root, 'scripts/loopback-only.mjs')),
    ...(isExample(path) || blocks.some(({ code }) => code.includes('startTestCluster'))
      ? [new URL('busy-hook.js', import.meta.url)]
      : []),
  ]
    .map(({ href }) => `--import=${href}`)
    .join(' '),
  npm_config_prefix: join(folder, '.global'),
  REPO: root,
  DOCS_STORE: join(scratch, 'store'),
});

async function startPlainCluster() {
  const cluster = keepBusy(await startTestCluster());
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  for (const name of ['metal-1', 'metal-2']) {
    cluster.store.put(nodes, { metadata: { name, labels: { pool: 'metal' } }, status });
  }
  return { kubeconfig: cluster.kubeconfig(), stop: cluster.stop };
}

async function startCluster(name: string): Promise<Pick<Playground, 'kubeconfig' | 'stop'>> {
  if (name === 'plain') return startPlainCluster();
  const nodesOnly = name === 'demo nodes-only';
  const noController = name === 'demo no-controller';
  const inPlacePool = name === 'demo in-place-pool';
  if (name === 'demo' || nodesOnly || noController || inPlacePool) {
    const { kubeconfig, cluster, stop } = await startPlayground({
      nodesOnly,
      noController,
      inPlacePool,
    });
    const busy = keepBusy(cluster);
    return { kubeconfig, stop: () => stop().then(busy.stop) };
  }
  if (name !== 'real') {
    throw new Error(`unknown cluster "${name}"; see tools/docs/README.md`);
  }
  const controlPlane = await startControlPlane();
  return { kubeconfig: controlPlane.kubeconfig(), stop: () => controlPlane.stop() };
}
