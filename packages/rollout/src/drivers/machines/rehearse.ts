// Keeps the objects of a pool in memory and applies writes to them, so that a plan can be tried
// without a cluster. `Rehearsal` lists how that differs from an API server.
import {
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type ObjectMeta,
  type Pod,
  toPlain,
} from '@gardener-inplace/api';
import { requireTimestamp } from '@gardener-inplace/api/internal';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { readableMetadata, strategicPatch } from '@gardener-inplace/node-state/internal';
import { drainBlockers } from '../../drain/budgets.js';
import { podsToDrain, selectedPods } from '../../drain/pods.js';
import { isTerminating } from '../../objects/helpers.js';
import type { Write } from '../../objects/write.js';
import { type PoolSnapshot, readSnapshot } from './snapshot.js';

/**
 * A pool in memory that accepts the writes of a plan. It refuses a patch for another resource
 * version, and a deletion or eviction for another UID. It is simpler than an API server:
 *
 * - A deleted or evicted object is gone at once, despite finalizers and grace periods. The objects
 *   that it owns stay. The resource version of a deletion is not checked.
 * - Evictions use up no disruption budget. A budget refuses one only if waiting could not help: it
 *   allows no eviction although all its pods are healthy, or a second budget covers the pod.
 * - An object that is already terminating is removed when a patch in `perform` leaves it with
 *   `finalizers: []`. Neither `finalizers: null` nor `change` removes it.
 * - Writes are not validated, and a patch does not raise `metadata.generation`.
 * - Only MachineDeployments, MachineSets, Machines, Nodes and the snapshot's `pods` can change.
 */
export interface Rehearsal {
  readonly snapshot: () => PoolSnapshot;
  /** Returns false if the write was refused. Skip the rest of its decision then. */
  readonly perform: (write: Write, now: string) => boolean;
  /** Patches an object, as an agent, a kubelet or a user would. */
  readonly change: (resource: string, name: string, patch: object) => void;
}

interface StoredObject {
  readonly metadata?: ObjectMeta;
}

/** The objects of one resource, by `tableKey`. */
type Table = Map<string, StoredObject>;

/** The state of a rehearsal, which its writes change. */
interface Store {
  /** The snapshot at the start. It supplies whatever has no table, such as disruption budgets. */
  readonly initial: PoolSnapshot;
  /** The current objects, by the plural name of their resource. */
  readonly tables: ReadonlyMap<string, Table>;
  lastResourceVersion: number;
}

type WriteWithVerb<Verb extends Write['verb']> = Write & { readonly verb: Verb };

/**
 * Creates an in-memory pool from a snapshot, which is not modified. To simulate a whole rollout,
 * use `forecastPool`.
 */
export function rehearse(pool: Input<PoolSnapshot>): Rehearsal {
  const store = createStore(readInitialSnapshot(pool));
  return {
    snapshot: () => takeSnapshot(store),
    perform: (write, now) => performWrite(store, write, now),
    change: (plural, name, patch) => changeObject(store, plural, name, patch),
  };
}

function readInitialSnapshot(pool: Input<PoolSnapshot>): PoolSnapshot {
  const checked = readSnapshot(pool);

  // A rehearsal always runs our planner, whichever controller manages the real pool.
  const { leader: _, ...snapshot } = checked.snapshot;
  if (!checked.isUnclear) return snapshot;

  // An unreadable deployment is kept as it is, so that it blocks the plan here as it does in the
  // cluster.
  return { ...snapshot, deployments: toPlain<readonly MachineDeployment[]>(pool.deployments) };
}

function createStore(initial: PoolSnapshot): Store {
  const lists = {
    machinedeployments: initial.deployments,
    machinesets: initial.machineSets,
    machines: initial.machines,
    nodes: initial.nodes,
    pods: initial.pods ?? [],
  };
  const tables = new Map<string, Table>();
  for (const [plural, objects] of Object.entries(lists)) {
    tables.set(plural, createTable(plural, objects));
  }
  return { initial, tables, lastResourceVersion: 1 };
}

/**
 * Gives a resource version to each object that has none. The leading 0 keeps it distinct from the
 * versions that `saveObject` counts up: if an object began at `2` and a write gave it `2` again, a
 * stale patch would be accepted.
 */
function createTable(plural: string, objects: readonly StoredObject[]): Table {
  return new Map(
    objects.map((object, index) => {
      const metadata = readableMetadata(object);
      const resourceVersion = metadata.resourceVersion ?? `0${index}`;
      const stored = { ...object, metadata: { ...metadata, resourceVersion } };
      return [tableKey(plural, metadata), stored];
    }),
  );
}

function takeSnapshot(store: Store): PoolSnapshot {
  return {
    ...store.initial,
    deployments: listObjects<MachineDeployment>(store, 'machinedeployments'),
    machineSets: listObjects<MachineSet>(store, 'machinesets'),
    machines: listObjects<Machine>(store, 'machines'),
    nodes: listObjects<Node>(store, 'nodes'),
    pods: listObjects<Pod>(store, 'pods'),
  };
}

/** Returns false if the write is refused. */
function performWrite(store: Store, write: Write, now: string): boolean {
  const existing = findObject(store, write.resource.plural, write.object);

  switch (write.verb) {
    case 'check-drained':
      return isDrained(store, write);
    case 'check-gone':
      return existing?.metadata?.uid !== write.uid;
    case 'check-unchanged':
      return existing !== undefined && existing.metadata?.resourceVersion === write.resourceVersion;
    case 'create':
      return existing === undefined && performCreate(store, write, now);
    case 'delete':
    case 'evict':
      return existing !== undefined && performRemoval(store, write, existing);
    default:
      return existing !== undefined && performPatch(store, write, existing);
  }
}

function isDrained(store: Store, check: WriteWithVerb<'check-drained'>): boolean {
  const allPods = listObjects<Pod>(store, 'pods');
  const pods = allPods.filter((pod) => pod.spec?.nodeName === check.object.name);
  return podsToDrain(selectedPods(pods, check.podSelector), check.cordonedSince).length === 0;
}

function performCreate(store: Store, write: WriteWithVerb<'create'>, now: string): boolean {
  const metadata = {
    ...(write.body as StoredObject).metadata,
    uid: `uid-${write.object.name}`,
    creationTimestamp: requireTimestamp(now, 'perform: now'),
    generation: 1,
  };
  saveObject(store, write.resource.plural, { ...write.body, metadata });
  return true;
}

/** Removes the object at once, unless it has another UID or budgets block its eviction for good. */
function performRemoval(
  store: Store,
  write: WriteWithVerb<'delete' | 'evict'>,
  existing: StoredObject,
): boolean {
  if (existing.metadata?.uid !== write.uid) return false;

  const budgets = store.initial.budgets ?? [];
  if (write.verb === 'evict' && drainBlockers([existing], budgets).length > 0) return false;

  return removeObject(store, write.resource.plural, existing);
}

/** Applies a patch, unless it is for another resource version. */
function performPatch(
  store: Store,
  write: WriteWithVerb<'patch'>,
  existing: StoredObject,
): boolean {
  const expectedVersion = (write.body as StoredObject).metadata?.resourceVersion;
  const isConflict =
    expectedVersion !== undefined && expectedVersion !== existing.metadata?.resourceVersion;
  if (isConflict) return false;

  const applyPatch = write.type === 'strategic' ? strategicPatch : mergePatch;
  const patched = applyPatch(existing, write.body) as StoredObject;

  const isFinalized = isTerminating(patched) && patched.metadata?.finalizers?.length === 0;
  if (isFinalized) return removeObject(store, write.resource.plural, existing);

  saveObject(store, write.resource.plural, patched);
  return true;
}

function changeObject(store: Store, plural: string, name: string, patch: object): void {
  const existing = findObject(store, plural, { name });
  if (existing === undefined) return;

  saveObject(store, plural, mergePatch(existing, toPlain<object>(patch)) as StoredObject);
}

function listObjects<T extends StoredObject>({ tables }: Store, plural: string): readonly T[] {
  return [...(tables.get(plural)?.values() ?? [])] as T[];
}

/** Finds an object. Without a namespace, the first object with that name matches. */
function findObject(store: Store, plural: string, key: Write['object']): StoredObject | undefined {
  const exactMatch = store.tables.get(plural)?.get(tableKey(plural, key));
  if (exactMatch !== undefined || key.namespace !== undefined) return exactMatch;

  return listObjects(store, plural).find(({ metadata }) => metadata?.name === key.name);
}

/** Stores an object with the next resource version. */
function saveObject(store: Store, plural: string, object: StoredObject): void {
  store.lastResourceVersion += 1;
  store.tables.get(plural)?.set(tableKey(plural, object.metadata ?? {}), {
    ...object,
    metadata: { ...object.metadata, resourceVersion: String(store.lastResourceVersion) },
  });
}

/** Returns whether the object was there. */
function removeObject({ tables }: Store, plural: string, object: StoredObject): boolean {
  return tables.get(plural)?.delete(tableKey(plural, object.metadata ?? {})) ?? false;
}

/** Only the pods of a pool come from several namespaces. */
function tableKey(plural: string, { namespace = '', name = '' }: Partial<Write['object']>): string {
  return plural === 'pods' ? `${namespace}/${name}` : name;
}
