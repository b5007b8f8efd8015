import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { marks, resources } from '@gardener-inplace/api';
import { type KubeClient, KubeError } from '@gardener-inplace/kube-runtime';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { withEvents } from '../../src/conductor/deployment.js';
import { throwWithAdvice } from '../../src/conductor/error-advice.js';
import { explainFailure } from '../../src/problem/explain-failure.js';
import {
  candidate,
  interruptAt,
  type ShootCluster,
  startShootCluster,
  withoutStrategyNote,
} from './shoot-cluster.js';

describe('roll', () => {
  let shoot: ShootCluster;
  beforeEach(async () => {
    shoot = await startShootCluster(['a']);
  });
  afterEach(() => shoot.stop());

  it.each([401, 403, 500])(
    'outlasts %i during its first lists, and does not blame its rights',
    async (code) => {
      const effect = { type: 'error', code, message: 'starting' } as const;
      const clear = shoot.cluster.faults.add({ match: { verb: 'list' }, effect });
      let stderr = '';
      const write = (text: string): void => {
        stderr += text;
        clear();
      };
      const { code: exitCode } = await shoot.run('roll gpu --yes', { stderr: { write } });
      expect([exitCode, withoutStrategyNote(stderr)]).toEqual([0, 'warning: starting; retrying\n']);
    },
  );

  it('with --follow waits for a server that refuses its first request', async () => {
    shoot.cluster.faults.add({ effect: { type: 'error', code: 403 }, times: 1 });
    await shoot.run('roll gpu --yes --follow --policy -', {
      ...interruptAt('selected'),
      stdin: '{}',
    });
    expect(shoot.selections).toEqual(['a']);
  });

  it.each([
    ['', 403],
    ['', 503],
    [' --policy -', 403],
  ])(
    'with "%s" outlasts a server that is starting, and answers its first request with %i',
    async (flags, code) => {
      shoot.cluster.faults.add({ effect: { type: 'error', code, message: 'starting' }, times: 2 });
      expect([
        (await shoot.run(`roll gpu --yes${flags}`, { stdin: '{}' })).code,
        shoot.selections,
      ]).toEqual([0, ['a']]);
    },
  );

  it.each(['', ' --policy -'])(
    'with "%s" does not wait for a server that has never answered',
    async (flags) => {
      await shoot.cluster.stop();
      const { code, stderr } = await shoot.run(`roll gpu --yes${flags}`, { stdin: '{}' });
      expect([code, stderr]).toEqual([1, expect.not.stringContaining('retrying')]);
    },
  );

  it('does not take one 403 for the lack of the right to list volumes', async () => {
    shoot.cluster.faults.add({
      match: { resource: 'persistentvolumes' },
      effect: { type: 'error', code: 403 },
      times: 1,
    });
    const { code, stderr } = await shoot.run('roll gpu --yes');
    expect([code, withoutStrategyNote(stderr)]).toEqual([0, '']);
  });

  it('goes on with a renewed kubeconfig', async () => {
    let accepted = 'test-cluster';
    const guard = createServer((request, response) => {
      if (request.headers.authorization !== `Bearer ${accepted}`) {
        response.writeHead(401).end();
        return;
      }
      const { method, headers } = request;
      const passed = forward(shoot.cluster.url + request.url, { method, headers }, (answer) => {
        response.writeHead(answer.statusCode ?? 500, answer.headers).flushHeaders();
        answer.on('error', () => response.destroy()).pipe(response);
      });
      request.pipe(passed).on('error', () => response.destroy());
    });
    await once(guard.listen(0, '127.0.0.1'), 'listening');
    const config = shoot.cluster
      .kubeconfig()
      .replace(shoot.cluster.url, `http://127.0.0.1:${(guard.address() as AddressInfo).port}`);
    writeFileSync(shoot.kubeconfig, config);
    shoot.put('b', candidate);
    shoot.onSelected = (name) => {
      accepted = 'renewed';
      shoot.finish(name);
    };
    let stderr = '';
    const write = (text: string): void => {
      stderr += text;
      if (text.includes('retrying')) {
        writeFileSync(shoot.kubeconfig, config.replace(/(token"?: *"?)test-cluster/, '$1renewed'));
      }
    };
    const { code } = await shoot.run('roll gpu --yes', { stderr: { write } });
    guard.close().closeAllConnections();
    expect([code, shoot.selections, stderr]).toEqual([
      0,
      ['a', 'b'],
      expect.stringContaining('retrying'),
    ]);
  });

  it('says which node cannot be selected and why, and goes on in the other slots', async () => {
    for (const name of ['b', 'c']) shoot.put(name, candidate);
    shoot.cluster.faults.add({
      match: { verb: 'patch', name: 'a' },
      effect: { type: 'error', code: 400, message: 'webhook says no' },
    });
    const { stderr } = await shoot.run(
      'roll gpu --yes --max-unavailable 2',
      interruptAt('waiting: cannot write to a (writes to the node fail'),
    );
    expect([shoot.selections, stderr]).toEqual([
      ['b', 'c'],
      expect.stringContaining('node/a: webhook says no'),
    ]);
  });

  it('says that it may not list volumes', async () => {
    shoot.cluster.faults.add({
      match: { resource: 'persistentvolumes' },
      effect: { type: 'error', code: 403 },
    });
    expect(await shoot.run('roll gpu --yes')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('may not list PersistentVolumes'),
    });
  });

  it('names a Lease that it may not create', async () => {
    shoot.cluster.faults.add({
      match: { resource: 'leases', verb: 'create' },
      effect: { type: 'error', code: 403 },
    });
    const { code, stderr } = await shoot.run('roll gpu --yes');
    expect([code, shoot.selections, stderr]).toEqual([
      1,
      [],
      expect.stringMatching(/error: .*inplace-conductor-gpu.*LEASE_MISSING/),
    ]);
  });

  it.each([
    ['', []],
    [' --probe-port 0', ['NodeReleased', 'NodesSelected', 'RolloutCompleted', 'RolloutStarted']],
  ])('with "%s" has logged and stored the Events %j when it ends', async (flags, reasons) => {
    const { stderr } = await shoot.run(`roll gpu --yes${flags}`);
    expect(
      [...stderr.matchAll(/^note: Event (\w+) on /gm)].map(([, reason]) => reason).sort(),
    ).toEqual(reasons);
    const events = shoot.cluster.store.list(resources.events) as readonly {
      readonly reason?: string;
    }[];
    expect(events.map(({ reason }) => reason).sort()).toEqual(reasons);
  });

  it('still knows the risks of the pods that it has trimmed', async () => {
    const put = (name: string, nodeName: string, hash: string, spec: object = {}): unknown => {
      const ownerReferences = [
        {
          apiVersion: 'apps/v1',
          kind: 'ReplicaSet',
          name: `web-${hash}`,
          uid: hash,
          controller: true,
        },
      ];
      const metadata = {
        namespace: 'lab',
        name,
        labels: { 'pod-template-hash': hash },
        ownerReferences,
      };
      return shoot.cluster.store.put(resources.pods, { metadata, spec: { nodeName, ...spec } });
    };
    const { status } = shoot.node('a');
    const declared = {
      nodeInfo: { kubeletVersion: 'v1.37.0' },
      declaredFeatures: ['UserNamespacesHostNetworkSupport'],
    };
    shoot.cluster.store.put(resources.nodes, {
      ...shoot.node('a'),
      status: { ...status, ...declared },
    });
    shoot.put('cpu', { [marks.pool]: 'cpu' });
    put('new', 'cpu', 'v2');
    put('old', 'a', 'v1', { volumes: [{ name: 'cache', emptyDir: {} }] });
    put('needy', 'a', 'v1', { hostNetwork: true, hostUsers: false });
    expect((await shoot.run('roll gpu')).stderr.match(/^[A-Z_]+(?=:)/gm)?.sort()).toEqual([
      'LOCAL_DATA',
      'MISSING_FEATURES',
    ]);
  });
});

/** A cluster whose access reviews all get this answer. */
function clusterThat(answer: () => boolean) {
  const target = {
    create: async () => ({ status: { allowed: answer() } }),
    patch: async () => ({}),
  } as unknown as KubeClient;
  return {
    control: target,
    target,
    namespace: undefined,
    options: {},
    now: () => '2026-11-30T12:00:00Z',
  };
}

const forbidden = new KubeError({
  code: 403,
  reason: 'Forbidden',
  message: 'cannot list resource "nodes" in API group ""',
});
const refuse = (): never => {
  throw forbidden;
};

it.each([
  ['the right is gone', () => false, 'bind a ClusterRole'],
  ['the roles allow it', () => true, 'your roles allow this request'],
  ['the server refuses the review too', refuse, 'check that it is ready'],
])('the advice for a persistent 403 is true if %s', async (_, answer, help) => {
  const { facts } = await throwWithAdvice(
    { flags: {} },
    forbidden,
    clusterThat(answer),
    'gpu',
    {},
  ).catch(explainFailure);
  expect(facts.help).toContain(help);
});

it('goes on without the right to record Events, and says so', async () => {
  let stderr = '';
  const call = {
    flags: { 'probe-port': '0' },
    stderr: {
      write: (text: string) => {
        stderr += text;
      },
    },
  };
  const result = await withEvents(
    call as never,
    clusterThat(() => false),
    async () => 'rolled',
  );
  expect([result, stderr]).toEqual([
    'rolled',
    expect.stringContaining('may not record Events in default and kube-system'),
  ]);
});
