// The plugin, the webhook and the controller say the same about an InPlacePool.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type AdmissionRequest, inPlacePoolHandler } from '@gardener-inplace/admission-handlers';
import { type InPlacePool, type InPlacePoolSpec, resources } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { runInPlacePools } from '@gardener-inplace/controller';
import { createKubeClient, type Occurrence, silentLogger } from '@gardener-inplace/kube-runtime';
import { policySchema } from '@gardener-inplace/rollout/policy';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import type { FieldError } from '@gardener-inplace/validation';
import { afterAll, expect, it } from '@jest/globals';
import { run } from '../../src/index.js';
import { plainNode, plainPool } from './plain-cluster.js';

type Spec = Partial<InPlacePoolSpec>;

const folder = mkdtempSync(join(tmpdir(), 'one-verdict-'));
afterAll(() => rmSync(folder, { recursive: true }));

const poolWith = (spec: Spec): InPlacePool => plainPool('workers', spec);
const node = plainNode('w1', poolWith({}));

function fileWith(name: string, ...items: readonly object[]): string {
  writeFileSync(join(folder, name), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  return join(folder, name);
}

async function inplace(pool: InPlacePool, ...words: readonly string[]) {
  const printed = { stdout: '', stderr: '' };
  const stdout = {
    write: (text: string) => {
      printed.stdout += text;
    },
  };
  const stderr = {
    write: (text: string) => {
      printed.stderr += text;
    },
  };
  await run([...words, '-f', fileWith('new.json', pool, node)], { stdout, stderr, env: {} });
  return printed;
}

async function askPlugin(pool: InPlacePool, old?: InPlacePool) {
  const { stdout, stderr } = await inplace(
    pool,
    'validate',
    '-o',
    'json',
    ...(old ? ['--old', fileWith('old.json', old)] : []),
  );
  const errors: readonly FieldError[] = JSON.parse(stdout).objects[0].errors;
  const warnings = [...stderr.matchAll(/^warning: .*? inplacepool\/workers: (.*)/gm)].map(
    ([, text]) => text,
  );
  return { fields: errors.map(({ field }) => field), warnings };
}

const requestFor = (object: InPlacePool, oldObject?: InPlacePool): AdmissionRequest => ({
  uid: '1',
  resource: { group: 'inplace.gardener.cloud', version: 'v1alpha1', resource: 'inplacepools' },
  operation: oldObject ? 'UPDATE' : 'CREATE',
  object,
  oldObject,
});

async function askWebhook(pool: InPlacePool, old?: InPlacePool) {
  const verdict = await inPlacePoolHandler(() => ({ nodes: [node], pools: [] }))(
    requestFor(pool, old),
  );
  const causes = verdict.allowed
    ? []
    : (verdict.status.details as { causes: readonly { field: string }[] }).causes;
  return { fields: causes.map(({ field }) => field), warnings: verdict.warnings ?? [] };
}

/** The pool's condition names only the first error. */
async function askController(pool: InPlacePool) {
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  cluster.store.put(resources.nodes, node);
  cluster.store.put(resources.inPlacePools, pool);
  const events: Occurrence[] = [];
  const recorder = {
    record: (event: Occurrence) => {
      events.push(event);
    },
    flush: async () => undefined,
    stop: async () => undefined,
  };
  const stopping = new AbortController();
  const running = runInPlacePools(
    { client, namespace: 'ops', log: silentLogger, recorder },
    stopping.signal,
  );
  let blocked;
  while (blocked === undefined) {
    await setTimeout(20);
    blocked = findCondition(
      await client.get<InPlacePool>(resources.inPlacePools, { name: 'workers' }),
      'Blocked',
    );
  }
  stopping.abort();
  await running;
  await client.close();
  await cluster.stop();
  const fields = blocked.reason === 'PoolInvalid' ? blocked.message?.split(': ', 1) : [];
  return {
    fields,
    warnings: events.filter(({ reason }) => reason === 'PoolWarning').map(({ note }) => note),
  };
}

async function commonVerdict(spec: Spec) {
  const pool = poolWith(spec);
  const verdict = await askPlugin(pool);
  expect(await askWebhook(pool)).toEqual(verdict);
  expect(await askController(pool)).toEqual({ ...verdict, fields: verdict.fields.slice(0, 1) });
  return verdict;
}

const url = 'http://checks.example';
const slow = { name: 'slow', url, timeout: '1h' };
const timeZone = 'Europe/Munich';

it.each<Spec>([
  ...Object.keys(policySchema.properties).map((key) => ({ policy: { [key]: -1 } })),
  { policy: { timeZone } },
  { policy: { soak: '10 mni' } },
  { policy: { sock: '1h' } },
  { policy: { canary: 0, soak: '1h' } },
  { policy: { checks: [slow] } },
  { reboot: 'Never', policy: { timeZone } },
  { reboot: 'Never', policy: { drainTimeout: '2h' } },
])('all three refuse %j', async (spec) => {
  expect((await commonVerdict(spec)).fields).not.toEqual([]);
});

it.each<[Spec, string]>([
  [{ policy: { drainDespiteImpossibleBudgets: true } }, 'delete protected pods'],
  [{ policy: { drainPodSelector: 'etcd' } }, 'a label named etcd'],
  [{ policy: { replaceUnhealthy: true } }, 'has no effect'],
  [{ policy: { manualMaximumParallel: 2 } }, 'has no effect'],
  [
    { orchestrationType: 'Manual', policy: { canary: 2, manualMaximumParallel: 2 } },
    'canary has no effect',
  ],
  [{ policy: { hooks: [{ name: 'a', url: `${url}?token=1` }] } }, 'every node can read this token'],
  [
    { nodeSelector: { matchLabels: { 'node-role.kubernetes.io/gpu': '' } } },
    'selects none of the nodes',
  ],
  [{ after: ['first'] }, 'until a pool first exists'],
  [{ apply: ['apt-get update'] }, 'no shell reads this'],
  [{ upToDate: ['test', '-e', '/run/reboot-required'] }, 'must exit with 0'],
])('all three warn once about %j', async (spec, text) => {
  expect(await commonVerdict(spec)).toEqual({
    fields: [],
    warnings: [expect.stringContaining(text)],
  });
});

it.each(['status', 'explain workers', 'plan', 'simulate'])(
  '%s says once that an override of budgets deletes pods',
  async (command) => {
    const { stdout, stderr } = await inplace(
      poolWith({ policy: { drainDespiteImpossibleBudgets: true } }),
      ...command.split(' '),
    );
    expect(`${stdout}${stderr}`.match(/delete protected pods/g)).toHaveLength(1);
  },
);

it("validate says that it does not know the controller's namespace", async () => {
  const { stderr } = await inplace(
    poolWith({ policy: { hooks: [{ name: 'a', secret: 'ops/chat' }] } }),
    'validate',
  );
  expect(stderr).toContain('not checked: whether its Secrets');
});

const perRack = (limit: number): Spec => ({
  policy: { maxUnavailablePer: { 'example.com/rack': limit } },
});

it.each<[string, Spec, Spec, readonly string[]]>([
  ['a pause', { policy: { timeZone } }, { policy: { timeZone }, paused: true }, []],
  ['another target', { reboot: 'Never' }, { reboot: 'Never', target: 'v3' }, []],
  [
    'an edit beside a refused version',
    { kubernetesVersion: '1.35.0' },
    { kubernetesVersion: '1.35.0', target: 'v3' },
    [],
  ],
  [
    'mending one of two errors',
    { policy: { timeZone, soak: 'long' } },
    { policy: { timeZone } },
    [],
  ],
  [
    'mending an error that hid another',
    { interval: 'often', reboot: 'Never' },
    { reboot: 'Never' },
    [],
  ],
  [
    'a bad entry that moves',
    { policy: { checks: [{ name: 'a', url }, slow] } },
    { policy: { checks: [slow] } },
    [],
  ],
  [
    'a second bad entry',
    { policy: { checks: [slow] } },
    { policy: { checks: [slow, { ...slow, name: 'b' }] } },
    ['spec.policy.checks[1].timeout'],
  ],
  [
    'mending one error and making another',
    { interval: 'often' },
    { reboot: 'Never' },
    ['spec.apply'],
  ],
  [
    'a second error',
    { reboot: 'Never' },
    { reboot: 'Never', policy: { timeZone } },
    ['spec.policy.timeZone'],
  ],
  [
    'an error in an unchanged field',
    { policy: { soak: '1h' } },
    { policy: { soak: '1h', canary: 0 } },
    ['spec.policy.soak'],
  ],
  [
    'another bad value',
    { policy: { canary: 101 } },
    { policy: { canary: 102 } },
    ['spec.policy.canary'],
  ],
  [
    'another bad value under a key with dots',
    perRack(0),
    perRack(-1),
    ['spec.policy.maxUnavailablePer.example.com/rack'],
  ],
  [
    'another refused version',
    { kubernetesVersion: '1.35.0' },
    { kubernetesVersion: '1.35.1' },
    ['spec.kubernetesVersion'],
  ],
])('the plugin and the webhook refuse only what is new in %s', async (_, old, spec, fields) => {
  const verdict = await askWebhook(poolWith(spec), poolWith(old));
  expect(await askPlugin(poolWith(spec), poolWith(old))).toEqual(verdict);
  expect(verdict.fields).toEqual(fields);
  expect([...verdict.fields, ...verdict.warnings]).not.toEqual([]);
});

const invalid = poolWith({ reboot: 'Never', policy: { timeZone } });
const withMetadata = (more: object): InPlacePool => ({
  ...invalid,
  metadata: { ...invalid.metadata, ...more },
});
const deletionTimestamp = '2026-11-30T12:00:00Z';

it.each<[string, AdmissionRequest]>([
  ['a pause', requestFor({ ...invalid, spec: { ...invalid.spec, paused: true } }, invalid)],
  ['an annotation', requestFor(withMetadata({ annotations: { note: 'broken' } }), invalid)],
  [
    'the removal of a finalizer',
    requestFor(
      withMetadata({ deletionTimestamp }),
      withMetadata({ deletionTimestamp, finalizers: ['a/b'] }),
    ),
  ],
  ['a status', { ...requestFor(invalid, invalid), subResource: 'status' }],
  ['its deletion', { ...requestFor(invalid, invalid), operation: 'DELETE', object: null }],
])('an invalid pool takes %s, also while the cluster cannot be read', async (_, request) => {
  const handler = inPlacePoolHandler(() => Promise.reject(new Error('down')));
  expect(await handler(request)).toMatchObject({ allowed: true });
});
