import { marks, resources } from '@gardener-inplace/api';
import { createMetrics, type Occurrence, silentLogger } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import {
  controllerManifests,
  runConductor,
  runNodeRollout,
  runPoolController,
} from '../../src/index.js';
import { parseControllerConfig } from '../../src/config.js';
import { type ManualPool, startManualPool } from '../manual-pool.js';
import { namespace, startVirtualPool, type VirtualPool } from '../virtual-pool.js';
import { never } from './call.js';
import { type Endpoint, startEndpoint } from './endpoint.js';

let endpoint: Endpoint;
/** What each path answers. Default: 200. */
let statuses: Record<string, number>;
beforeEach(async () => {
  statuses = {};
  endpoint = await startEndpoint((response, { path }) =>
    response.writeHead(statuses[path] ?? 200).end('hidden-body'),
  );
});
afterEach(() => endpoint.stop());

// Virtual time does not wait for these requests, so no deadline may be near.
const policyOf = (): PoolPolicy => ({
  checks: [{ name: 'storage', url: `${endpoint.url}/hidden-check`, secret: 'ops/calls' }],
  hooks: [{ name: 'chat', secret: 'ops/calls' }],
});

function putSecret({ store }: TestCluster): void {
  const data = { token: btoa('hidden-token'), url: btoa(`${endpoint.url}/hidden-hook`) };
  store.put(resources.secrets, { metadata: { namespace: 'ops', name: 'calls' }, data } as never);
}

const requestsTo = (path: string): number =>
  endpoint.received.filter((each) => each.path === path).length;
const payloads = () =>
  endpoint.received.flatMap(({ body }) =>
    body === '' ? [] : [JSON.parse(body) as Record<string, string>],
  );
const hooks = (): readonly string[] =>
  payloads().map(({ pool, node, when, outcome }) => `${pool} ${node} ${outcome ?? when}`);

describe('a controller', () => {
  let pool: VirtualPool;
  afterEach(() => pool.stop());

  it('waits for its check, calls its hook around each node, and reveals no address or credential', async () => {
    pool = await startVirtualPool({ replicas: 2, maxUnavailable: 1, rebootMilliseconds: [60_000] });
    putSecret(pool.cluster);
    const shown: unknown[] = [];
    const logged: string[] = [];
    pool.cluster.onWrite(({ after }) => {
      shown.push(after);
    });
    const write = (fields: object, message: string): void => {
      shown.push(fields);
      logged.push(message);
    };
    const log = { ...silentLogger, debug: write, info: write, warn: write };
    const recorder = {
      record: (event: Occurrence) => {
        shown.push(event);
      },
      flush: async () => undefined,
      stop: async () => undefined,
    };
    const metrics = createMetrics({ program: 'test', version: '1' });
    pool.startController(undefined, { policy: policyOf(), log, recorder, metrics });
    await pool.time.runUntil(() => pool.isRolled('metal-v1'));
    expect(endpoint.received).toEqual([]);

    statuses['/hidden-check'] = 503;
    await pool.useClass('metal-v2');
    await pool.time.runUntil(() => requestsTo('/hidden-check') >= 3);
    expect([hooks(), pool.nodes().filter(({ spec }) => spec?.unschedulable)]).toEqual([[], []]);
    expect(JSON.stringify(pool.deployment())).toContain('answered 503');

    statuses = {};
    await pool.time.runUntil(
      () =>
        pool.isRolled('metal-v2') && logged.filter((line) => line === 'Hook called').length === 4,
    );
    expect(hooks()).toEqual([
      'pool node-0 before',
      'pool node-0 updated',
      'pool node-1 before',
      'pool node-1 updated',
    ]);
    expect(payloads()[0]).not.toHaveProperty('target');
    expect(logged.filter((line) => line.startsWith('Check'))).toEqual([
      'Check failed',
      'Check passes again',
    ]);
    const metricsText = await metrics.text();
    expect(metricsText).toContain(
      `gardener_inplace_calls_total{pool="${namespace}/pool",kind="hook",name="chat",result="success"} 4`,
    );
    expect(JSON.stringify([shown, metricsText])).not.toMatch(new RegExp(`hidden|${endpoint.url}`));
  });

  it("fails a check about the target until the agents' Secret names the versions", async () => {
    pool = await startVirtualPool({ replicas: 1, maxUnavailable: 1, rebootMilliseconds: [60_000] });
    pool.startController(undefined, {
      policy: { checks: [{ name: 'released', url: `${endpoint.url}/$(TARGET)` }] },
    });
    await pool.time.runUntil(() => pool.isRolled('metal-v1'));
    await pool.useClass('metal-v2');
    await pool.time.runUntil(
      () =>
        endpoint.received.length > 0 ||
        JSON.stringify(pool.deployment()).includes('has no value for $(TARGET)'),
    );
    expect([endpoint.received, pool.nodes().filter(({ spec }) => spec?.unschedulable)]).toEqual([
      [],
      [],
    ]);

    const { store } = pool.cluster;
    const config = {
      spec: { inPlaceUpdates: { kubelet: '1.36.2', operatingSystemVersion: '1592.4.0' } },
    };
    const data = { 'osc.yaml': btoa(JSON.stringify(config)) };
    store.put(resources.secrets, {
      metadata: { namespace: 'kube-system', name: 'agents' },
      data,
    } as never);
    for (const { metadata, ...node } of pool.nodes()) {
      store.put(resources.nodes, {
        ...node,
        metadata: {
          ...metadata,
          labels: { ...metadata?.labels, [marks.nodeAgentSecretName]: 'agents' },
        },
      });
    }
    await pool.time.runUntil(() => pool.isRolled('metal-v2'));
    expect(endpoint.received[0]?.path).toBe('/kubelet%201.36.2%2C%20OS%201592.4.0');
  });

  it('calls no hook that it could not store, and ends its call when it loses the leadership', async () => {
    pool = await startVirtualPool({ replicas: 1, maxUnavailable: 1, rebootMilliseconds: [60_000] });
    const first = pool.startController();
    await pool.time.runUntil(() => pool.isRolled('metal-v1'));
    await first.stop();
    await pool.useClass('metal-v2');
    let isClosed = false;
    let refusals = 0;
    endpoint.respond = (response) =>
      response.on('close', () => {
        isClosed = true;
      });
    const control = {
      ...pool.client,
      patch: ((resource, object, patch, options) => {
        const mentionsHook = JSON.stringify(patch.body).includes('chat');
        if (mentionsHook) refusals += 1;
        return mentionsHook && refusals <= 3
          ? pool.client.patch(
              resource,
              object,
              { type: 'merge', body: { metadata: { resourceVersion: '1' } } },
              options,
            )
          : pool.client.patch(resource, object, patch, options);
      }) as VirtualPool['client']['patch'],
    };
    const stopping = new AbortController();
    const lost = new AbortController();
    const policy = { hooks: [{ name: 'chat', url: endpoint.url, timeout: '30m' }] };
    const running = runPoolController(
      { control, namespace, policy, log: silentLogger, clock: pool.time.clock },
      stopping.signal,
      lost.signal,
    );
    await pool.time.runUntil(() => endpoint.received.length > 0);
    expect([refusals > 3, JSON.stringify(pool.deployment())]).toEqual([
      true,
      expect.stringContaining('chat'),
    ]);
    lost.abort();
    await pool.time.runUntil(() => isClosed);
    stopping.abort();
    await running;
    expect([
      endpoint.received.length,
      pool.nodes().filter(({ spec }) => spec?.unschedulable),
    ]).toEqual([1, []]);
  });
});

describe('a pool without Machines', () => {
  let pool: ManualPool;
  beforeEach(async () => {
    pool = await startManualPool(['a', 'b']);
    putSecret(pool.cluster);
  });
  afterEach(() => pool.stop());

  it('is not finished by a conductor before the last hook has succeeded', async () => {
    const answers: string[] = [];
    const finish = pool.onSelected;
    pool.onSelected = (name) => {
      statuses['/hidden-hook'] = name === 'b' ? 500 : 200;
      finish(name);
    };
    await pool.start({
      policy: policyOf(),
      onAnswer: ({ name, node }, { detail }) => {
        answers.push(`${name} ${node} ${detail}`);
      },
    });
    await pool.until(() => answers.length === 5);
    expect([pool.end, pool.applied.at(-1)?.plan.blocker?.code]).toEqual([undefined, 'HOOK_DUE']);
    statuses = {};
    await pool.until(() => pool.end !== undefined);
    expect([pool.end, [...new Set(hooks())]]).toEqual([
      'done',
      ['gpu a before', 'gpu a updated', 'gpu b before', 'gpu b updated'],
    ]);
    expect(answers.slice(2, 4)).toEqual(['chat b answered 200', 'chat b answered 500']);
  });

  it('ends with the error that onAnswer throws', async () => {
    const onAnswer = (): never => {
      throw new Error('mine');
    };
    await expect(
      runConductor({ target: pool.client, pool: 'gpu', policy: policyOf(), onAnswer }, never),
    ).rejects.toThrow('mine');
  });

  it.each(['client', 'server'] as const)(
    'gets no call from a dry run on the %s',
    async (dryRun) => {
      await runConductor({ target: pool.client, pool: 'gpu', policy: policyOf(), dryRun }, never);
      expect([endpoint.received, pool.selections]).toEqual([[], []]);
    },
  );

  it('is drained by runNodeRollout only after its check and its hook', async () => {
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    pool.cluster.store.put(resources.nodes, {
      metadata: { name: 'plain', uid: 'plain', labels: { pool: 'metal' } },
      status,
    } as never);
    const stopping = new AbortController();
    let before: readonly string[] = [];
    pool.cluster.onWrite(({ after }) => {
      if (stopping.signal.aborted || !JSON.stringify(after).includes('"unschedulable":true')) {
        return;
      }
      before = [...new Set(endpoint.received.map(({ path }) => path))];
      stopping.abort();
    });
    const lease = { namespace: 'kube-system', name: 'metal' };
    await runNodeRollout(
      { client: pool.client, labels: { pool: 'metal' }, lease, target: 'v2', policy: policyOf() },
      stopping.signal,
    );
    expect([before, payloads()]).toMatchObject([
      ['/hidden-check', '/hidden-hook'],
      [{ pool: 'metal', node: 'plain', target: 'v2' }],
    ]);
  });
});

const policy = { hooks: [{ name: 'noout', command: ['ceph', 'osd', 'set', 'noout'] }] };
const client = {} as never;
it.each<[string, () => unknown]>([
  [
    'runPoolController',
    () => runPoolController({ control: client, namespace, policy, log: silentLogger }, never),
  ],
  ['runConductor', () => runConductor({ target: client, pool: 'gpu', policy }, never)],
  [
    'runNodeRollout',
    () =>
      runNodeRollout(
        { client, labels: { a: 'b' }, lease: { namespace, name: 'a' }, target: 'v2', policy },
        never,
      ),
  ],
  [
    'the configuration',
    () => parseControllerConfig(JSON.stringify({ namespace, policy }), 'config.yaml'),
  ],
  [
    'controllerManifests',
    () => controllerManifests({ image: 'inplace:1', config: { namespace, policy } }),
  ],
])('%s refuses a command', async (_, start) => {
  await expect(async () => start()).rejects.toThrow(
    /policy\.hooks\[0\]\.command:? is allowed only for kubectl inplace roll/,
  );
});
