// Installs our tarballs beside each major of @kubernetes/client-node, and runs a user's programs
// there.
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { inRoot } from '../stages/root.mjs';
import { execute } from './execute.mjs';
import { noRegistry } from './pack.mjs';
import { tryRealServer } from './real-server.mjs';

const library = '@kubernetes/client-node';

const withAuthProvider = `import { once } from 'node:events';
  import { createServer } from 'node:http';
  import { resources } from '@gardener-inplace/api';
  import { createKubeClient } from '@gardener-inplace/kube-runtime';
  const server = createServer((request, response) => {
    console.log(request.headers.authorization);
    response.setHeader('content-type', 'application/json').end('{"metadata":{},"items":[]}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const config = {
    clusters: [{ name: 'c', cluster: { server: 'http://127.0.0.1:' + server.address().port, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'u', user: { 'auth-provider': { name: 'gcp', config: { 'access-token': 'stored' } } } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  };
  const client = await createKubeClient({ kubeconfig: JSON.stringify(config, null, 2), userAgent: 'user/1.0' });
  await client.list(resources.nodes);
  await client.close();
  server.close();`;

/**
 * The manual's check of examples/node-state-controller: conflicts, an outage after each
 * installation, and two retries.
 */
const withGuide = `import { writeFileSync } from 'node:fs';
  import { startTestCluster } from '@gardener-inplace/test-cluster';
  const cluster = await startTestCluster();
  process.env.KUBECONFIG = 'kubeconfig';
  writeFileSync('kubeconfig', cluster.kubeconfig());
  await import('./check-update-node.mjs');
  await cluster.stop();`;

const withPlanners = `import { conduct, createMachine, inNewCluster } from './own-controller.js';
  console.log(...(await inNewCluster(conduct)), ...(await inNewCluster(createMachine)));`;

const userPrograms = ['own-controller.ts', 'every-signature.ts', 'lists-and-informers.ts'];

function writePrograms(project) {
  for (const file of [
    'examples/node-state-controller/update-node.mjs',
    'tools/docs/setup/check-update-node.mjs',
  ]) {
    copyFileSync(inRoot(file), join(project, basename(file)));
  }
  for (const file of userPrograms) {
    copyFileSync(inRoot('tests/conformance/test/clients', file), join(project, file));
  }
}

/**
 * @param {{ tarball: string }[]} packed all our packages
 * @param {string} node the program that runs the project
 * @param {string | undefined} major the version that the project asks for itself, if any
 * @throws AssertionError
 */
export async function tryClientNode(packed, node, major) {
  const project = mkdtempSync(join(tmpdir(), 'gardener-inplace-client-node-'));
  async function runWith(env, program, args) {
    const { ok, stdout, stderr } = await execute(program, args, {
      cwd: project,
      env: { ...process.env, ...env },
      timeout: 10 * 60_000,
    });
    assert.ok(ok, `${stdout}${stderr}`);
    return stdout;
  }
  const run = (program, ...args) => runWith({}, program, args);
  const runModule = (code) => run(node, '--input-type=module', '--eval', code);
  try {
    writeFileSync(
      join(project, 'package.json'),
      JSON.stringify({ type: 'module', dependencies: { [library]: major } }),
    );
    await run(
      'npm',
      'install',
      '--no-audit',
      '--ignore-scripts',
      noRegistry,
      'typescript@5',
      ...packed.map(({ tarball }) => tarball),
    );
    const copies = JSON.parse(await run('npm', 'query', `[name="${library}"]`)).map(
      ({ version }) => version.split('.')[0],
    );
    assert.deepEqual(copies, [major ?? '1']);
    assert.equal(await runModule(withAuthProvider), 'Bearer stored\n');
    if (major === undefined) return;
    writePrograms(project);
    const tsc = ['tsc', '--strict', '--skipLibCheck', '--module', 'nodenext'];
    await run('npx', ...tsc, ...userPrograms);
    await run('npx', ...tsc, '--allowJs', '--checkJs', '--noEmit', 'update-node.mjs');
    await runModule(withGuide);
    assert.equal(await runModule(withPlanners), 'gpu-1 metal string\n');
    await tryRealServer(project, major, (args, env) => runWith(env, node, args));
  } finally {
    rmSync(project, { recursive: true });
  }
}
