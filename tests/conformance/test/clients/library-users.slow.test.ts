import { type Input, type Secret, toPlain } from '@gardener-inplace/api';
import {
  admitPod,
  feasibleNodes,
  preflight,
  strandedPods,
} from '@gardener-inplace/declared-features';
import { encodeEffects } from '@gardener-inplace/node-state/marks';
import { planPool, poolSnapshots } from '@gardener-inplace/rollout';
import { planDrain } from '@gardener-inplace/rollout/drain';
import { planRollout } from '@gardener-inplace/rollout/internal';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { buildMachineDeployments } from '@gardener-inplace/worker-pool';
import { inPlaceHash } from '@gardener-inplace/worker-pool/internal';
import { describe, expect, it } from '@jest/globals';
import { CoreV1Api, KubeConfig, type V1Node, V1Secret } from '@kubernetes/client-node';
import { fromClient, now, plain, snapshotOf } from './objects.js';
import { conduct, createMachine, inNewCluster } from './own-controller.js';

const snapshot = snapshotOf(plain);
const drain = {
  evictions: {},
  force: undefined,
  limits: { attemptMilliseconds: 60_000, evictions: 3 },
  now,
  maximumParallel: 1,
};

describe('a program that uses client-node', () => {
  it('connects to the test cluster, and gets its own nodes back from a filter', async () => {
    const cluster = await startTestCluster();
    try {
      const config = new KubeConfig();
      config.loadFromString(cluster.kubeconfig());
      const core = config.makeApiClient(CoreV1Api);
      await core.createNode({ body: { metadata: { name: 'node-1' } } });
      const { items } = await core.listNode();
      const feasible: readonly V1Node[] = feasibleNodes({}, items, { version: '1.36.1' });
      expect(feasible.map((node) => [node.metadata?.name, node === items[0]])).toEqual([
        ['node-1', true],
      ]);
    } finally {
      await cluster.stop();
    }
  });

  it('conducts a pool from typed lists, and sends the writes with its KubeConfig', async () => {
    expect(await inNewCluster(conduct)).toEqual(['gpu-1']);
  });

  it('plans Machines from its own informers', async () => {
    expect(await inNewCluster(createMachine)).toEqual(['metal', 'string']);
  });

  it('does not evict a terminating pod again', () => {
    const { pod } = fromClient(plain);
    expect(planDrain({ ...drain, pods: [pod] }).evict).toHaveLength(1);
    pod.metadata!.deletionTimestamp = new Date(now);
    expect(planDrain({ ...drain, pods: [pod] }).evict).toEqual([]);
  });

  it('converts a Secret', () => {
    const secret: Input<Secret> = Object.assign(new V1Secret(), {
      metadata: { creationTimestamp: new Date(now) },
    });
    expect(toPlain<Secret>(secret)).toStrictEqual({ metadata: { creationTimestamp: now } });
  });
});

describe('options', () => {
  const { machineSets: sets, ...withoutSets } = snapshot;

  it.each<[string, () => unknown]>([
    ['planPool: now is required', () => planPool(snapshot, {}, undefined as never)],
    ['planRollout: now is required', () => planRollout(snapshot, {}, { time: now } as never)],
    ['"machineSets" is required', () => planPool({ ...withoutSets, sets } as never, {}, now)],
    [
      '"deployments", "machineSets", "machines" are required',
      () => poolSnapshots({ nodes: [] } as never),
    ],
    [
      '"maximumParallel" is required',
      () => planDrain({ ...drain, pods: [], maximumParallel: undefined as never }),
    ],
    ['"owner" is required', () => encodeEffects({}, [], { vocabulary: 'gep', now } as never)],
    [
      'preflight: the option "change" is required. Got: nodes, pods, changes.',
      () => preflight({ nodes: [], pods: [], changes: [] } as never),
    ],
    [
      '"kubernetesVersion" is required',
      () => strandedPods({ nodes: [], allNodes: [], podsOf: () => [] } as never),
    ],
    [
      '"declaredFeatures" is required',
      () => admitPod({}, { version: '1.36.1', features: [] } as never),
    ],
    [
      '"poolName" is required',
      () => inPlaceHash({ pool: 'a', kubernetesVersion: '1.36.1' } as never),
    ],
    [
      '"technicalID" is required',
      () =>
        buildMachineDeployments({
          worker: plain.worker,
          pool: plain.workerPool,
          technicalId: 'a',
        } as never),
    ],
  ])('that are missing or misspelt are a TypeError: %s', (message, call) => {
    expect(call).toThrow(TypeError);
    expect(call).toThrow(message);
  });

  it('that resemble none of ours are ignored in a snapshot', () => {
    expect(planPool({ ...snapshot, events: [] } as never, {}, now)).toEqual(
      planPool(snapshot, {}, now),
    );
  });

  it('that are undefined keep their default', () => {
    expect(
      resolvePolicy({ owner: undefined, drainTimeoutMilliseconds: undefined } as never),
    ).toEqual(resolvePolicy({}));
  });
});
