import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Pod, resources } from '@gardener-inplace/api';
import { runConductor } from '@gardener-inplace/controller';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { describeNodesLease } from '@gardener-inplace/rollout/internal';
import { afterAll, afterEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { plainNode, plainPool, refuse, startPlainCluster } from '../plain-pools/plain-cluster.js';
import { type Outcome, runCommand, textInput } from '../run-command.js';
import { after, leased, shoot, type Situation, withMachines } from './situations.js';

const policy = { workloadNamespaces: ['shop', 'shpo', 'prod-*', 'shop-*', 'empty', 'emp*'] };
const unmatched = ['shpo', 'shop-*', 'empty', 'emp*'];

const folder = mkdtempSync(join(tmpdir(), 'workload-namespaces-'));
const policyFile = join(folder, 'policy.json');
writeFileSync(policyFile, JSON.stringify(policy));
afterAll(() => rmSync(folder, { recursive: true }));

const podIn = (where: string, nodeName = 'of-another-pool'): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: where, name: 'web' },
  spec: { nodeName, containers: [{ name: 'app', image: 'app' }] },
  status: { phase: 'Running' },
});

const entriesIn = ({ stdout, stderr }: Outcome): readonly string[] =>
  (stdout + stderr).match(/(?<=workloadNamespaces has ")[^"]+/g) ?? [];

const pool = plainPool('os', { policy });
const node = plainNode('os-1', pool, 'up-to-date');
const complete: Situation = () => startPlainCluster([pool, node]);

const leasedWithPolicy = after(leased(), ({ cluster, node: named }) => {
  const facts = {
    labels: { pool: 'metal' },
    nodes: ['m1', 'm2'].map(named),
    target: 'v2',
    options: {},
    steering: {},
  };
  const described = describeNodesLease(undefined, { ...facts, policy, refusals: new Map() });
  cluster.store.put(resources.leases, { metadata: { namespace, name: 'metal', ...described } });
});

describe('in a cluster', () => {
  let landscape: Landscape;
  afterEach(() => landscape.stop());

  /** In so large a cluster, the plugin reads only the pods of the pool. */
  async function start(situation: Situation): Promise<void> {
    landscape = await situation();
    const { store } = landscape.cluster;
    for (let index = 0; index < 40; index += 1) {
      store.put(resources.nodes, { metadata: { name: `other-${index}` } });
    }
    for (const name of ['shop', 'prod-a', 'prod-b', 'empty']) {
      store.put(resources.namespaces, { metadata: { name } });
    }
    for (const where of ['shop', 'prod-b']) store.put(resources.pods, podIn(where));
  }

  it.each<[string, Situation, string, readonly string[]]>([
    ['a complete InPlacePool', complete, 'os', []],
    ['a pool under runNodeRollout', leasedWithPolicy, 'metal', []],
    ['a pool with Machines', withMachines('Auto'), 'gpu', ['--policy', policyFile]],
    ["a Shoot's pool", shoot(), 'gpu', ['--policy', policyFile]],
  ])(
    '%s warns only of the entries that match no pod in any pool',
    async (_, situation, name, flags) => {
      await start(situation);
      expect(entriesIn(await landscape.inplace('status', '-o', 'wide', ...flags))).toEqual(
        unmatched,
      );
      expect(entriesIn(await landscape.inplace('explain', name, ...flags))).toEqual(unmatched);
    },
  );

  it("a Shoot's pool is checked with the policy that roll has stored", async () => {
    await start(shoot());
    expect(entriesIn(await landscape.inplace('explain', 'gpu'))).toEqual([]);
    expect(
      entriesIn(await landscape.inplace('roll', 'gpu', '--policy', policyFile, '--dry-run=client')),
    ).toEqual(unmatched);
    const client = await createKubeClient({
      server: { url: landscape.cluster.url },
      userAgent: 'test',
    });
    await runConductor(
      { target: client, pool: 'gpu', policy, isFinal: () => true },
      new AbortController().signal,
    );
    await client.close();
    expect(entriesIn(await landscape.inplace('explain', 'gpu'))).toEqual(unmatched);
  });

  it('only the namespaces that an entry matches are asked for a pod', async () => {
    await start(complete);
    const asked = new Set<string>();
    landscape.cluster.onRequest((request) => {
      if (request.resource === 'pods' && request.namespace) asked.add(request.namespace);
    });
    await landscape.inplace('status');
    expect([...asked].sort()).toEqual(['empty', 'prod-a', 'prod-b', 'shop', 'shpo']);
  });

  it.each([
    ['namespaces', ['shpo', 'empty']],
    ['pods', ['shop-*']],
  ])('a user who may not list %s is warned of %j', async (resource, entries) => {
    await start(complete);
    refuse(landscape, resource, 403);
    const outcome = await landscape.inplace('status', '-o', 'wide');
    expect([outcome.code, entriesIn(outcome)]).toEqual([0, entries]);
  });
});

describe.each(['validate', 'explain os'])('%s with files', (line) => {
  const pods = [podIn('shop', 'os-1'), podIn('prod-b')];
  const poolWith = (workloadNamespaces: readonly string[]) =>
    plainPool('os', { policy: { workloadNamespaces } });

  it.each<[string, readonly object[], readonly string[]]>([
    ['warns of entries that match none of their pods', [pool, node, ...pods], unmatched],
    ['counts pods that come before the pool', [...pods, node, pool], unmatched],
    ['is silent without pods', [pool, node], []],
    ['is silent about an empty list', [poolWith([]), node, ...pods], []],
    ['is silent about a list that matches', [poolWith(['shop', 'prod-*', '*']), node, ...pods], []],
  ])('%s', async (_, items, entries) => {
    const stdin = textInput(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    const outcome = await runCommand([...line.split(' '), '-f', '-'], { stdin });
    expect([outcome.code, entriesIn(outcome)]).toEqual([0, entries]);
  });
});
