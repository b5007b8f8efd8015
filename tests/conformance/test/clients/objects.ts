import { readFileSync } from 'node:fs';
import type * as api from '@gardener-inplace/api';
import { readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import { planPool } from '@gardener-inplace/rollout';
import { rehearse } from '@gardener-inplace/rollout/internal';
import { buildOperatingSystemConfig, buildWorker } from '@gardener-inplace/worker-pool';
import type { V1Lease, V1Node, V1Pod, V1PodDisruptionBudget } from '@kubernetes/client-node';
import { ObjectSerializer } from '@kubernetes/client-node/dist/gen/models/ObjectSerializer.js';
import { CORE_SCHEMA, load } from 'js-yaml';

/** Built-in kinds have the client's own types, so every call in these tests is also a type test. */
export interface Objects {
  readonly node: V1Node;
  readonly pod: V1Pod;
  readonly budget: V1PodDisruptionBudget;
  readonly lease: V1Lease;
  readonly shoot: api.Input<api.Shoot>;
  readonly pool: api.Input<api.ShootWorker>;
  readonly cloudProfile: api.Input<api.CloudProfile>;
  readonly namespacedProfile: api.Input<api.NamespacedCloudProfile>;
  readonly image: api.Input<api.MachineImageVersion>;
  readonly worker: api.Input<api.Worker>;
  readonly workerPool: api.Input<api.WorkerPool>;
  readonly config: api.Input<api.OperatingSystemConfig>;
  readonly deployment: api.Input<api.MachineDeployment>;
  readonly set: api.Input<api.MachineSet>;
  readonly newSet: api.Input<api.MachineSet> | undefined;
  readonly machine: api.Input<api.Machine>;
  readonly now: string | Date;
}

function valueOf<T>(result: api.Result<T>): T {
  if (!result.ok) throw new Error(result.error.detail);
  return result.value;
}

export const now = '2026-11-30T12:00:00Z';
const file = load(readFileSync(new URL('objects.yaml', import.meta.url), 'utf8'), {
  schema: CORE_SCHEMA,
}) as Objects;
const pool = file.shoot.spec.provider.workers![0]!;
const worker = valueOf(buildWorker({ shoot: file.shoot }));

/** As the API server sends them: times are strings. */
export const plain: Objects = {
  ...file,
  pool,
  image: file.cloudProfile.spec!.machineImages![0]!.versions![0]!,
  worker: { ...worker, status: { inPlaceUpdates: { workerPoolToHashMap: { a: 'old' } } } },
  workerPool: worker.spec.pools[0]!,
  config: valueOf(buildOperatingSystemConfig({ shoot: file.shoot, pool })),
  now,
};

export const snapshotOf = ({ deployment, set, newSet, machine, node, pod, budget }: Objects) => ({
  deployments: [deployment],
  machineSets: newSet === undefined ? [set] : [set, newSet],
  machines: [machine],
  nodes: [node],
  pods: [pod],
  budgets: [budget],
});

/**
 * The objects before each plan of the node's update. After its eviction the pod is shown as
 * terminating.
 */
export function rollout(): readonly Objects[] {
  const world = rehearse(snapshotOf(plain));
  const [running] = world.snapshot().pods ?? [];
  const terminating = { ...running, metadata: { ...running?.metadata, deletionTimestamp: now } };
  return Array.from({ length: 14 }, () => {
    const snapshot = world.snapshot();
    const {
      deployments,
      machineSets: [set, newSet],
      machines,
      nodes: [node = {}],
      pods,
    } = snapshot;
    const { ready, result, target = '' } = readiness(node);
    const attempt = { target, bootID: 'b', started: now, ended: now };
    if (ready && result === undefined) {
      world.change(
        'nodes',
        'node-1',
        resultPatch(node, 'shipped', { result: 'successful', attempt }),
      );
    } else {
      for (const { writes } of planPool(snapshot, {}, now)) {
        writes.every((write) => world.perform(write, now));
      }
    }
    return {
      ...plain,
      deployment: deployments[0],
      set,
      newSet,
      machine: machines[0],
      node,
      pod: pods?.[0] ?? terminating,
    } as unknown as Objects;
  });
}

export const quotedTime = /(?<!\\)"(\d{4}-\d\d-\d\dT[\d:.]+Z)"/g;

/** As js-yaml reads the objects from a file whose times have no quotes. */
export const fromYaml = (objects: Objects): Objects =>
  load(JSON.stringify(objects).replace(quotedTime, ' $1 ')) as Objects;

const deserialized = <T extends { kind?: string }>(object: T): T =>
  ObjectSerializer.deserialize(object, `V1${object.kind}`, '') as T;

/**
 * As client-node provides them: built-in kinds are class instances with Dates and undefined
 * members.
 */
export const fromClient = (objects: Objects): Objects => ({
  ...objects,
  node: deserialized(objects.node),
  pod: deserialized(objects.pod),
  budget: deserialized(objects.budget),
  lease: deserialized(objects.lease),
  now: new Date(objects.now),
});

/** How the functions of a package are called with the objects. */
export type Calls<Package> = { readonly [Name in keyof Package]?: (objects: Objects) => unknown };
