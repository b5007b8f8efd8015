import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { operations, resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  createMetrics,
  type Metrics,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { type Fault, startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import {
  type AdmissionRequest,
  type AdmissionReview,
  startWebhook,
  type Webhook,
} from '../src/index.js';
import { cloudProfile, review, shoot } from './objects.js';
import { withoutReadLimits } from './time-limits.js';

let cluster: TestCluster;
let connection: ClosableKubeClient;
let client: ClosableKubeClient;
let webhook: Webhook;
let metrics: Metrics;
let stopping: AbortController;
let logged: string[];

const node = (name: string, ...declaredFeatures: string[]) => ({
  metadata: { name },
  status: { declaredFeatures },
});
const restartAll = 'RestartAllContainersOnContainerExits';

beforeEach(async () => {
  cluster = await startTestCluster();
  cluster.store.put(resources.cloudProfiles, cloudProfile);
  cluster.store.put(
    resources.nodes,
    node(
      'n1',
      restartAll,
      'InPlacePodVerticalScalingInitContainers',
      'DRANodeAllocatableResources',
    ),
  );
  connection = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  metrics = createMetrics({ program: 'webhook', version: '1.0.0', withProcess: false });
  stopping = new AbortController();
  client = withoutReadLimits(connection, stopping.signal);
  logged = [];
});
afterEach(async () => {
  stopping.abort();
  await webhook.stopped;
  await client.close();
  await cluster.stop();
});

async function start(): Promise<void> {
  const write = (_: unknown, message: string): void => {
    logged.push(message);
  };
  const server = { version: '1.37.2', featureGates: { DRANodeAllocatableResources: true } };
  const log = { ...silentLogger, warn: write, info: write };
  webhook = startWebhook(
    { client, log, metrics, server, validation: { featureGates: { InPlaceNodeUpdates: true } } },
    stopping.signal,
  );
  await webhook.synced;
  await until(() => cluster.watches.count === 3);
  logged = [];
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 10));
}

/** Breaks the watches under a fault, and waits until every cache has noticed. */
async function lose(fault: Fault): Promise<void> {
  cluster.faults.add(fault);
  cluster.watches.drop('reset');
  await until(async () => !/^reflector_failures_total\S+ 0$/m.test(await metrics.text()));
}

/**
 * The caches cannot catch up, because their lists never end. Reads with a time limit, which live
 * reads have, go through.
 */
function withoutRelists(): void {
  const direct = client;
  const listed = new Set<string>();
  const list: ClosableKubeClient['list'] = async (resource, options) => {
    if (options?.signal === stopping.signal && listed.has(resource.plural)) {
      await until(() => stopping.signal.aborted);
    }
    listed.add(resource.plural);
    return direct.list(resource, options);
  };
  client = { ...direct, list };
}
const stall = () => lose({ match: { verb: 'watch' }, effect: { type: 'hang' } });

const ask = async (question: string, facts: Partial<AdmissionRequest>): Promise<string> => {
  const { response } = (await webhook.routes[`/validate/${question}`]!(review(facts)))
    .body as AdmissionReview;
  return response?.allowed ? 'allowed' : `${response?.status?.code} ${response?.status?.message}`;
};
const filter = async (Pod: object, NodeNames: readonly string[]) =>
  (await webhook.routes['/extender/filter']!({ Pod, NodeNames })).body;

const old = shoot('1.35.4', '1443.8.0');
const moved = shoot('1.36.2', '1592.4.0');
const update = { oldObject: old, object: moved };
const withProfile = (profile: object) =>
  ({
    operation: 'CREATE',
    object: { ...moved, spec: { ...moved.spec, cloudProfile: profile } },
  }) as const;
const child = (name: string) =>
  ({
    operation: 'CREATE',
    object: { metadata: { name: 'own' }, spec: { parent: { kind: 'CloudProfile', name } } },
  }) as const;
const pod = (generation: number, initCpu: string, image = 'a') => ({
  metadata: { name: 'web', generation },
  spec: {
    nodeName: 'n1',
    initContainers: [{ name: 'setup', resources: { requests: { cpu: initCpu } } }],
    containers: [{ name: 'main', image }],
  },
});
const podUpdate = (object: object) => ({
  resource: { group: '', version: 'v1', resource: 'pods' },
  oldObject: pod(1, '1'),
  object,
});
const slice = {
  resource: { group: 'resource.k8s.io', version: 'v1', resource: 'resourceslices' },
  object: {
    spec: { allNodes: true, devices: [{ name: 'a', nodeAllocatableResources: { cpu: {} } }] },
  },
};
const needy = {
  spec: {
    containers: [{ name: 'main', restartPolicyRules: [{ action: 'RestartAllContainers' }] }],
  },
};

describe('with stale caches and no way to read', () => {
  it.each<[string, Fault['effect'], string]>([
    ['401', { type: 'error', code: 401 }, 'answers 401 Unauthorized'],
    ['403', { type: 'error', code: 403 }, 'answers 403 Forbidden'],
    ['404', { type: 'error', code: 404 }, 'answers 404 NotFound'],
    ['500', { type: 'error', code: 500 }, 'answers 500 InternalError'],
    ['reset connections', { type: 'reset' }, 'does not answer'],
    ['a server that hangs', { type: 'hang' }, 'does not answer'],
  ])('%s: stays ready, and refuses what needs them with the reason', async (_, effect, reason) => {
    // Without an answer, the limit is what ends a read.
    if (effect.type !== 'error') client = connection;
    await start();
    await lose({ effect });
    const why = (kind: string) =>
      `the webhook's copy of ${kind} is out of date, and the API server ${reason}`;
    const refusal = (kind: string) =>
      `503 the request cannot be checked now: ${why(kind)}; try again later`;
    expect(
      await Promise.all([
        ask('shoots', update),
        ask('shoots', withProfile({ kind: 'NamespacedCloudProfile', name: 'own' })),
        ask('namespacedcloudprofiles', child('metal')),
        ask('declared-features', podUpdate(pod(2, '2'))),
        ask('declared-features', slice),
        filter(needy, ['n1']),
      ]),
    ).toEqual([
      refusal('cloudprofiles.core.gardener.cloud'),
      refusal('namespacedcloudprofiles.core.gardener.cloud'),
      refusal('cloudprofiles.core.gardener.cloud'),
      refusal('nodes'),
      refusal('nodes'),
      { Error: `node declared features: ${why('nodes')}` },
    ]);
    expect(webhook.hasSynced()).toBe(true);
  });

  it('answers what needs no cache', async () => {
    await start();
    await lose({ effect: { type: 'error', code: 403 } });
    const deleted = (finalizers: readonly string[]) => ({
      ...old,
      metadata: { deletionTimestamp: '2026-11-30T12:00:00Z', finalizers },
    });
    expect(await ask('shoots', { oldObject: deleted(['gardener']), object: deleted([]) })).toBe(
      'allowed',
    );
    expect(await ask('cloudprofiles', { operation: 'CREATE', object: cloudProfile })).toBe(
      'allowed',
    );
    expect(await ask('declared-features', podUpdate(pod(2, '1', 'b')))).toBe('allowed');
    expect(await filter({}, ['n1'])).toMatchObject({ NodeNames: ['n1'], Error: '' });
  });

  it('warns and sets the metric', async () => {
    await start();
    cluster.faults.add({ match: { resource: 'nodes' }, effect: { type: 'error', code: 401 } });
    cluster.watches.drop('close', 'nodes');
    await until(async () =>
      (await metrics.text()).includes('gardener_inplace_cache_stale{name="nodes"} 1'),
    );
    expect(logged).toEqual([
      'Cache is stale; requests that need it read from the API server or are refused',
    ]);
  });
});

describe('with stale caches and a server that answers', () => {
  beforeEach(async () => {
    withoutRelists();
    await start();
    await stall();
  });

  it('judges by the profile as it is now', async () => {
    expect(await ask('shoots', update)).toBe('allowed');
    cluster.store.put(resources.cloudProfiles, {
      ...cloudProfile,
      spec: {
        ...cloudProfile.spec,
        machineImages: [{ name: 'other', versions: [{ version: '1.0.0' }] }],
      },
    } as never);
    expect(await ask('shoots', update)).toMatch(/^422 .*has no image "gardenlinux"/);
  });

  it('judges by the nodes as they are now', async () => {
    const answers = () =>
      Promise.all([
        ask('declared-features', podUpdate(pod(2, '2'))),
        ask('declared-features', slice),
        filter(needy, ['n1']),
      ]);
    expect(await answers()).toMatchObject(['allowed', 'allowed', { NodeNames: ['n1'] }]);
    cluster.store.put(resources.nodes, node('n1'));
    expect(await answers()).toMatchObject([
      expect.stringMatching(/^403/),
      expect.stringMatching(/^403/),
      { NodeNames: [] },
    ]);
  });

  it('reads many nodes with one list, and one profile once for many requests', async () => {
    const reads: unknown[] = [];
    cluster.onRequest(({ resource }) => {
      reads.push(resource);
    });
    const names = Array.from({ length: 100 }, (_, index) => `n${index}`);
    expect(await filter(needy, names)).toMatchObject({ NodeNames: ['n1'] });
    expect(new Set(await Promise.all(names.map(() => ask('shoots', update))))).toEqual(
      new Set(['allowed']),
    );
    expect(reads).toEqual(['nodes', 'cloudprofiles']);
  });

  it('refuses what would need more than 64 reads at a time', async () => {
    const answers = await Promise.all(
      Array.from({ length: 70 }, (_, index) => ask('namespacedcloudprofiles', child(`p${index}`))),
    );
    expect(
      answers.filter((answer) => answer.includes('too many reads are in progress')),
    ).toHaveLength(6);
  });

  it.each(['metal,metadata.name=metal', '../metal', ''])(
    'finds no profile named %j',
    async (name) => {
      expect(await ask('shoots', withProfile({ name }))).toMatch(/^422 /);
    },
  );
});

describe('with current caches', () => {
  it('finds what was created a moment ago', async () => {
    cluster.faults.add({ match: { verb: 'watch' }, effect: { type: 'watch', end: 'silence' } });
    await start();
    const own = {
      metadata: { name: 'own', namespace: 'garden-dev' },
      status: { cloudProfileSpec: cloudProfile.spec },
    };
    cluster.store.put(resources.namespacedCloudProfiles, own);
    cluster.store.put(resources.cloudProfiles, { ...cloudProfile, metadata: { name: 'new' } });
    cluster.store.put(resources.nodes, node('n2', restartAll));
    expect(await ask('shoots', withProfile({ name: 'new' }))).toBe('allowed');
    expect(await ask('shoots', withProfile({ kind: 'NamespacedCloudProfile', name: 'own' }))).toBe(
      'allowed',
    );
    expect(await ask('namespacedcloudprofiles', child('new'))).toBe('allowed');
    expect(await filter(needy, ['n1', 'n2', 'n3'])).toMatchObject({ NodeNames: ['n1', 'n2'] });
  });

  it('goes by them if a missing object cannot be read', async () => {
    await start();
    cluster.faults.add({ match: { verb: 'list' }, effect: { type: 'error', code: 500 } });
    expect(await filter(needy, ['n1', 'n2'])).toMatchObject({ NodeNames: ['n1'], Error: '' });
  });

  it.each<[string, object | undefined, object, RegExp]>([
    ['a label', undefined, { labels: { a: 'b' } }, /^allowed/],
    [
      'a label beside an operation',
      { [operations.annotation]: 'rotate-ca-complete' },
      { annotations: { [operations.annotation]: 'rotate-ca-complete' }, labels: {} },
      /^allowed/,
    ],
    ['removing an operation', { [operations.annotation]: 'rotate-ca-complete' }, {}, /^allowed/],
    [
      'an operation',
      undefined,
      { annotations: { [operations.annotation]: 'rotate-ca-complete' } },
      /^422/,
    ],
    [
      'another operation',
      { [operations.annotation]: 'retry' },
      { annotations: { [operations.annotation]: 'rotate-ca-complete' } },
      /^422/,
    ],
    [
      'an operation for maintenance',
      undefined,
      { annotations: { [operations.maintenanceAnnotation]: 'rotate-ca-complete' } },
      /^422/,
    ],
  ])(
    'judges an update that keeps the spec only if it asks for something: %s',
    async (_, annotations, metadata, answer) => {
      await start();
      expect(
        await ask('shoots', {
          oldObject: { ...old, metadata: { annotations } },
          object: { ...old, metadata },
        }),
      ).toMatch(answer);
    },
  );

  it.each(['cloudprofiles', 'namespacedcloudprofiles', 'machinedeployments'])(
    'lets invalid stored %s lose their finalizer',
    async (question) => {
      await start();
      const spec = { machineImages: 1, replicas: 'many' };
      expect(
        await ask(question, {
          oldObject: { metadata: { finalizers: ['a'] }, spec },
          object: { metadata: {}, spec },
        }),
      ).toBe('allowed');
      expect(await ask(question, { oldObject: { spec: {} }, object: { spec } })).toMatch(/^422/);
    },
  );

  it('refuses a change of the spec if the profile does not exist, unless the Shoot is being deleted', async () => {
    await start();
    const stray = { ...old, spec: { ...old.spec, cloudProfile: { name: 'nowhere' } } };
    const notFound =
      /^422 .*spec\.cloudProfile: Required value: CloudProfile nowhere was not found/;
    const workerless = { ...stray, spec: { ...stray.spec, provider: { type: 'metal' } } };
    const withReconcileRequest = {
      ...stray,
      metadata: { annotations: { [operations.annotation]: 'reconcile' } },
    };
    const changed = { ...stray, spec: { ...stray.spec, purpose: 'testing' } };
    expect(await ask('shoots', { oldObject: stray, object: changed })).toMatch(notFound);
    expect(await ask('shoots', { operation: 'CREATE', object: workerless })).toMatch(notFound);
    expect(await ask('shoots', { oldObject: stray, object: withReconcileRequest })).toBe('allowed');
    const beingDeleted = {
      ...stray,
      metadata: { deletionTimestamp: '2026-11-30T12:00:00Z' },
      spec: { ...stray.spec, extensions: [] },
    };
    expect(await ask('shoots', { oldObject: stray, object: beingDeleted })).toBe('allowed');
  });

  it('finds no object of a kind that the cluster has never had', async () => {
    cluster.faults.add({
      match: { resource: 'namespacedcloudprofiles' },
      effect: { type: 'error', code: 404 },
    });
    webhook = startWebhook(
      { client, log: silentLogger, server: { version: '1.36.2' } },
      stopping.signal,
    );
    await webhook.synced;
    expect(
      await ask('shoots', withProfile({ kind: 'NamespacedCloudProfile', name: 'own' })),
    ).toMatch(/^422 /);
  });
});
