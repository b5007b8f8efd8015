import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

const program = fileURLToPath(new URL('../dist/bin.js', import.meta.url));
let cluster: TestCluster;
let home: string;

beforeAll(async () => {
  cluster = await startTestCluster();
  home = await mkdtemp(join(tmpdir(), 'login-'));
  await mkdir(join(home, '.kube'));
  await writeFile(join(home, 'ca.pem'), 'authority');
  await writeFile(join(home, 'bundle.pem'), 'authority'.repeat(30_000));
  const plugin = `#!/bin/sh\nprintf %s "$KUBERNETES_EXEC_INFO" > info.json\necho 'enter the code ABC-123' >&2\necho '{"status":{"token":"t"}}'\n`;
  await writeFile(join(home, 'plugin.sh'), plugin, { mode: 0o755 });
});

afterAll(async () => {
  await cluster.stop();
  await rm(home, { recursive: true });
});

/** Runs the built program in a home folder of its own. An empty path stands for ~/.kube/config. */
async function status(
  kubeconfig: string | Buffer,
  path = 'config.yaml',
): Promise<{ code: unknown; stderr: string }> {
  await writeFile(join(home, path || '.kube/config'), kubeconfig);
  const env = {
    PATH: process.env['PATH'],
    NODE_OPTIONS: process.env['NODE_OPTIONS'],
    HOME: home,
    KUBECONFIG: path,
  };
  return new Promise((resolve) => {
    execFile(process.execPath, [program, 'status'], { cwd: home, env }, (error, _, stderr) =>
      resolve({ code: error?.code ?? 0, stderr }),
    );
  });
}

const withUser = (user: string): string => `current-context: shoot
contexts: [{ name: shoot, context: { cluster: shoot, user: shoot } }]
users: [{ name: shoot, user: { ${user} } }]
clusters:
  - name: shoot
    cluster:
      server: ${cluster.url}
      certificate-authority: ca.pem
      extensions: [{ name: client.authentication.k8s.io/exec, extension: { shootRef: { name: demo } } }]
`;

describe('the built program logs in', () => {
  it('with a plugin beside the kubeconfig, which gets the cluster and can print a prompt', async () => {
    expect(
      await status(withUser('exec: { command: ./plugin.sh, provideClusterInfo: true }')),
    ).toEqual({
      code: 0,
      stderr: expect.stringContaining('ABC-123'),
    });
    expect(JSON.parse(await readFile(join(home, 'info.json'), 'utf8'))).toMatchObject({
      spec: {
        cluster: {
          'certificate-authority-data': 'YXV0aG9yaXR5',
          config: { shootRef: { name: 'demo' } },
        },
      },
    });
  });

  it('with ~/.kube/config when KUBECONFIG is empty', async () => {
    expect(await status(cluster.kubeconfig(), '')).toMatchObject({ code: 0 });
  });

  it.each<[string, () => string | Buffer]>([
    ['a server without a scheme', () => cluster.kubeconfig().replace('http://', '')],
    [
      'a token, without running the plugin next to it',
      () => withUser('token: t, exec: { command: ./missing.sh }'),
    ],
    [
      'a kubeconfig in UTF-16, as PowerShell saves it',
      () => Buffer.from(`\uFEFF${cluster.kubeconfig()}`, 'utf16le'),
    ],
    ['a merge key', () => cluster.kubeconfig().replace(/server: .*/, '<<: { $& }')],
    [
      'a repeated key, of which the last counts',
      () => `current-context: other\n${cluster.kubeconfig()}`,
    ],
    [
      'a plugin and a CA bundle that is too large for its environment',
      () =>
        withUser('exec: { command: ./plugin.sh, provideClusterInfo: true }').replace(
          'ca.pem',
          'bundle.pem',
        ),
    ],
  ])('with %s', async (_, kubeconfig) => {
    expect(await status(kubeconfig())).toMatchObject({ code: 0 });
  });
});
