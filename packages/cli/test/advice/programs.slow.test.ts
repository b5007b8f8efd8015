import { EventEmitter, once } from 'node:events';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { runNodeRollout } from '@gardener-inplace/controller';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { plainNode, plainPool, refuse, startPlainCluster } from '../plain-pools/plain-cluster.js';
import { type Outcome, runCommand } from '../run-command.js';
import { after, change, inPlace, leased, putLease, renewed, withMachines } from './situations.js';

const controller = 'gardener-inplace-controller';
const released = (time: string) => ({
  ...renewed(time),
  holderIdentity: '',
  leaseDurationSeconds: 1,
});

const noCandidate = (node: Node): Node => ({ ...node, metadata: { ...node.metadata, labels: {} } });

let landscape: Landscape;
afterEach(() => landscape.stop());

async function outputs(node: string, now?: () => Date): Promise<readonly string[]> {
  const lines = ['status', `explain ${node}`, 'status --wait --timeout 1ms'];
  const outcomes: Outcome[] = [];
  for (const line of lines) {
    outcomes.push(await landscape.inplaceWith(now ? { now } : {}, ...line.split(' ')));
  }
  expect(outcomes.map(({ code }) => code)).toEqual([0, 0, 1]);
  // A wait has to say it before it ends.
  return outcomes.map(({ stdout, stderr }, index) =>
    index === 2 ? stderr.split('\n')[0]! : stdout,
  );
}

describe.each([
  ['an InPlacePool', inPlace(), 'inplace', 'os-1', /no controller is active/],
  [
    'a pool with Machines',
    after(withMachines('Auto'), change('gpu-1', noCandidate)),
    namespace,
    'gpu-1',
    /neither gardener-inplace-controller nor/,
  ],
])('in %s', (_, start, where, node, alert) => {
  it.each([
    ['was released 20 seconds ago', released('11:59:40')],
    ['has not been renewed for 40 seconds', renewed('11:59:20')],
  ])('every report says that no controller is active if its Lease %s', async (__, spec) => {
    landscape = await after(start, putLease(where, controller, spec))();
    for (const text of await outputs(node)) {
      expect(text).toMatch(alert);
      expect(text).not.toContain('no action needed');
    }
  });

  it.each([
    ['is held', putLease(where, controller, renewed('11:59:58'))],
    ['was just released to the next leader', putLease(where, controller, released('11:59:55'))],
    ['has just run out', putLease(where, controller, renewed('11:59:40'))],
    ['does not exist', () => undefined],
    [
      'may not be read',
      (started: Landscape) => [
        putLease(where, controller, renewed('11:00:00'))(started),
        refuse(started, 'leases', 403),
      ],
    ],
  ])('none does if its Lease %s', async (__, step) => {
    landscape = await after(start, step)();
    const texts = await outputs(node);
    expect(texts.join()).not.toMatch(alert);
    expect(texts[1]).toContain('no action needed');
  });
});

describe("the Lease of the InPlacePools' controller", () => {
  const isMissed = async (): Promise<boolean> =>
    (await landscape.inplace('status')).stdout.includes('no controller is active');
  const lapsed = (where: string) => putLease(where, controller, renewed('11:00:00'));

  it('is found in the namespace of -n by a user who may not list Leases', async () => {
    landscape = await after(inPlace(), lapsed(namespace))();
    landscape.cluster.faults.add({
      match: { resource: 'leases', verb: 'list' },
      effect: { type: 'error', code: 403 },
    });
    expect(await isMissed()).toBe(true);
  });

  it('may be left over from another namespace', async () => {
    landscape = await after(
      inPlace(),
      lapsed('old'),
      putLease('new', controller, renewed('11:59:58')),
    )();
    expect(await isMissed()).toBe(false);
  });

  it('may be left over beside a controller without leader election, which has written since', async () => {
    landscape = await after(inPlace(), lapsed('inplace'))();
    const pool = landscape.cluster.store.get(resources.inPlacePools, {
      name: 'os',
    }) as unknown as InPlacePool;
    const conditions = [
      {
        type: 'Complete',
        status: 'False',
        reason: 'Updating',
        message: '',
        lastTransitionTime: '2026-11-30T11:30:00Z',
      },
    ];
    landscape.cluster.store.put(resources.inPlacePools, {
      ...pool,
      status: { ...pool.status, conditions },
    } as never);
    expect(await isMissed()).toBe(false);
  });

  it('is not that of a controller of Machines', async () => {
    landscape = await after(
      withMachines('Auto'),
      lapsed('inplace'),
      putLease(namespace, controller, renewed('11:59:58')),
    )();
    landscape.cluster.store.put(resources.inPlacePools, plainPool('os'));
    expect(await isMissed()).toBe(true);
  });

  it.each([
    ['11:00:00', '11:59:58', true],
    ['11:59:58', '11:00:00', false],
  ])(
    'renewed at %s, beside one of Machines outside -n renewed at %s, is missed: %s',
    async (ours, theirs, wanted) => {
      landscape = await after(
        withMachines('Auto'),
        putLease('inplace', controller, renewed(ours)),
        putLease(namespace, controller, renewed(theirs)),
      )();
      landscape.cluster.store.put(resources.inPlacePools, plainPool('os'));
      const { stdout } = await landscape.inplace('status', '-n', 'default');
      expect(stdout.includes('no controller is active')).toBe(wanted);
    },
  );

  it('does not fail a wait for a pool that is complete', async () => {
    const pool = plainPool('os');
    landscape = await after(
      () => startPlainCluster([pool, plainNode('os-1', pool, 'up-to-date')]),
      lapsed('inplace'),
    )();
    expect(await landscape.inplace('status', '--wait')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('no controller is active'),
    });
  });
});

it.each([
  ['11:59:00', false],
  ['11:58:30', true],
])(
  'machine-controller-manager, whose own clock said %s at its last renewal, is missed: %s',
  async (time, wanted) => {
    const leases = [
      putLease(namespace, controller, renewed('11:00:00')),
      putLease(namespace, 'machine-controller-manager', renewed(time)),
    ];
    landscape = await after(withMachines('Auto'), ...leases)();
    expect(
      (await landscape.inplace('status')).stdout.includes(
        'neither gardener-inplace-controller nor',
      ),
    ).toBe(wanted);
  },
);

it('says of a pool under runNodeRollout only what its Leases show', async () => {
  landscape = await leased()();
  expect((await landscape.inplace('explain', 'm1')).stdout).toContain(
    '; the rollout goes on while its program runs',
  );

  const client = await createKubeClient({
    server: { url: landscape.cluster.url },
    userAgent: 'test',
  });
  const stop = new AbortController();
  const calls = new EventEmitter();
  const begun = once(calls, 'update');
  function update(): Promise<void> {
    calls.emit('update');
    return new Promise((resolve) => stop.signal.addEventListener('abort', () => resolve()));
  }
  const rolling = runNodeRollout(
    {
      client,
      labels: { pool: 'metal' },
      lease: { namespace, name: 'metal' },
      target: 'v2',
      update,
    },
    stop.signal,
  );
  await begun;
  expect(decodeNode(landscape.node('m1')).phase).toBe('Updating');
  const alive = await outputs('m1', () => new Date());
  const behind = await outputs('m1', () => new Date(Date.now() + 35_000));
  // Seen from later, the program has stopped renewing.
  const dead = await outputs('m1', () => new Date(Date.now() + 120_000));
  stop.abort();
  await rolling;
  await client.close();
  const isMissed = (text: string): boolean => text.includes("the pool's program is not active");
  expect([alive.map(isMissed), behind.map(isMissed), dead.map(isMissed)]).toEqual([
    [false, false, false],
    [false, false, false],
    [true, true, true],
  ]);
});

it.each([
  ['a manifest', {}, false],
  ['a saved pool', { generation: 1 }, true],
])('in a preview of %s with %j, a missing controller is named: %s', async (_, more, isAsked) => {
  const { status: __, ...pool } = { ...plainPool('os'), metadata: { name: 'os', ...more } };
  landscape = await startPlainCluster([]);
  const items = [pool, plainNode('os-1', pool, undefined, { [marks.zone]: 'a' })];
  for (const command of ['simulate', 'plan', 'status']) {
    const { stdout, stderr } = await runCommand([command, '-f', '-'], {
      stdin: JSON.stringify({ kind: 'List', items }),
    });
    expect([command, `${stdout}${stderr}`.includes('no controller has seen')]).toEqual([
      command,
      isAsked,
    ]);
  }
});
