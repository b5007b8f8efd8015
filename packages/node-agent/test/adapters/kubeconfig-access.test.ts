import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { kubeconfigBelowRoot } from '../../src/adapters/rooted-kubeconfig.js';
import { createKubeconfigAccess, systemClock } from '../../src/index.js';
import { kubeconfigOf } from '../../../node-update/test/credentials/world.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await startTestCluster();
});
afterEach(() => cluster.stop());

const { signal } = new AbortController();
const access = createKubeconfigAccess({ nodeName: 'node-1', clock: systemClock });

describe('a kubeconfig that is tried', () => {
  it.each([
    [404, undefined],
    [403, undefined],
    [401, 'no'],
    [500, 'no'],
  ])('is answered %i: refused with %s', async (code, refusal) => {
    cluster.faults.add({
      match: { resource: 'nodes' },
      effect: { type: 'error', code, message: 'no' } as never,
    });
    expect(
      await access.refusalOf(kubeconfigOf({ token: 'a' }, { server: cluster.url }), signal),
    ).toBe(refusal);
  });

  it('and would send its token to another host over plain HTTP is refused', async () => {
    const remote = {
      server: 'http://api.test',
      'insecure-skip-tls-verify': true,
      'proxy-url': cluster.url,
    };
    expect(await access.refusalOf(kubeconfigOf({ token: 'a' }, remote), signal)).toMatch(
      /^plain http to api\.test .* would send credentials unencrypted; use https/,
    );
  });

  it.each([
    ['is none', 'secret words', 'the kubeconfig is not a YAML or JSON object'],
    [
      'leads to no server',
      kubeconfigOf({}, { server: 'http://127.0.0.1:1' }),
      'GET /api/v1/nodes/node-1 failed: ECONNREFUSED',
    ],
    [
      'names a file that is not there',
      kubeconfigOf({ tokenFile: '/no/token' }),
      '/no/token cannot be read: ENOENT',
    ],
  ])('and %s is refused, without its text', async (_, kubeconfig, refusal) => {
    expect(await access.refusalOf(kubeconfig, signal)).toBe(refusal);
  });
});

describe('a kubeconfig of a node below another root', () => {
  it('names its files where they are', async () => {
    const root = mkdtempSync(join(tmpdir(), 'inplace-root-'));
    mkdirSync(join(root, 'etc'));
    writeFileSync(join(root, 'etc/ca.crt'), 'authority');
    try {
      const text = kubeconfigOf(
        { tokenFile: 'token', token: '/etc/ca.crt' },
        { 'certificate-authority': '/etc/ca.crt' },
      );
      const moved = kubeconfigOf(
        { tokenFile: join(root, 'run/token'), token: '/etc/ca.crt' },
        { 'certificate-authority': join(root, 'etc/ca.crt') },
      );
      expect(JSON.parse(await kubeconfigBelowRoot(root, text, '/run'))).toEqual(JSON.parse(moved));
      expect(await kubeconfigBelowRoot('/', text)).toBe(text);
    } finally {
      rmSync(root, { recursive: true });
    }
  });
});

it('the paths in the first document of a kubeconfig lead below the root', async () => {
  const text = 'users:\n- user: {tokenFile: /token}\n---\nkind: Config\n';
  expect(await kubeconfigBelowRoot('/no-such-root', text)).toContain('/no-such-root/token');
});
