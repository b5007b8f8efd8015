import {
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type ObjectMeta,
  type Pod,
  requireTimestamp,
  toPlain,
} from '@gardener-inplace/api';
import { readableMetadata, strategicPatch } from '@gardener-inplace/node-state/internal';
import { drainBlockers } from '../../drain/budgets.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { podsToDrain } from '../../drain/pods.js';
import { isTerminating } from '../../objects/helpers.js';
import { mergePatch } from '../../objects/merge.js';
import type { Write } from '../../objects/write.js';
import { type PoolSnapshot, readSnapshot } from './snapshot.js';

interface StoredObject {
  readonly metadata?: ObjectMeta;
}

/**
 * A pool in memory that accepts writes like an API server, with versions, preconditions and
 * conflicts.
 */
export interface Rehearsal {
  readonly snapshot: () => PoolSnapshot;
  /** Returns false if the write was refused. Skip the rest of its decision then. */
  readonly perform: (write: Write, now: string) => boolean;
  /** Patches an object, as an agent, a kubelet or a user would. */
  readonly change: (resource: string, name: string, patch: object) => void;
}

/**
 * Creates an in-memory pool from a snapshot, which is not modified. To simulate a whole rollout,
 * use `forecastPool`.
 */
export function rehearse(pool: Input<PoolSnapshot>): Rehearsal {
  const { snapshot: read, isUnclear } = readSnapshot(pool);
  // A rehearsal always runs our planner, whichever controller manages the real pool.
  const { leader: _, ...snapshot } = read;
  // An unreadable deployment is kept as it is, so that it blocks the plan here as it does in the
  // cluster.
  const start = isUnclear
    ? { ...snapshot, deployments: toPlain<readonly MachineDeployment[]>(pool.deployments) }
    : snapshot;
  const tables = new Map<string, Map<string, StoredObject>>([
    ['machinedeployments', table(start.deployments)],
    ['machinesets', table(start.machineSets)],
    ['machines', table(start.machines)],
    ['nodes', table(start.nodes)],
    ['pods', table(start.pods ?? [], 'pods')],
  ]);
  let version = 1;
  const all = <T extends StoredObject>(plural: string): readonly T[] =>
    [...(tables.get(plural)?.values() ?? [])] as T[];
  /** The namespace may be left out. */
  const find = (plural: string, object: Write['object']): StoredObject | undefined =>
    tables.get(plural)?.get(tableKey(plural, object)) ??
    (object.namespace === undefined
      ? all(plural).find(({ metadata }) => metadata?.name === object.name)
      : undefined);
  const store = (plural: string, object: StoredObject): void => {
    version += 1;
    tables.get(plural)?.set(tableKey(plural, object.metadata ?? {}), {
      ...object,
      metadata: { ...object.metadata, resourceVersion: String(version) },
    });
  };
  const current = (): PoolSnapshot => ({
    ...start,
    deployments: all<MachineDeployment>('machinedeployments'),
    machineSets: all<MachineSet>('machinesets'),
    machines: all<Machine>('machines'),
    nodes: all<Node>('nodes'),
    pods: all<Pod>('pods'),
  });

  const perform = (write: Write, now: string): boolean => {
    const { plural } = write.resource;
    const rows = tables.get(plural) ?? new Map<string, StoredObject>();
    const existing = find(plural, write.object);
    if (write.verb === 'check-drained') {
      const pods = all<Pod>('pods').filter((pod) => pod.spec?.nodeName === write.object.name);
      return podsToDrain(selectedPods(pods, write.podSelector), write.cordonedSince).length === 0;
    }
    if (write.verb === 'check-gone') return existing?.metadata?.uid !== write.uid;
    if (write.verb === 'create') {
      if (existing !== undefined) return false;
      const metadata = {
        ...(write.body as StoredObject).metadata,
        uid: `uid-${write.object.name}`,
        creationTimestamp: requireTimestamp(now, 'perform: now'),
        generation: 1,
      };
      store(plural, { ...write.body, metadata });
      return true;
    }
    if (existing === undefined) return false;
    if (write.verb === 'check-unchanged') {
      return existing.metadata?.resourceVersion === write.resourceVersion;
    }
    if (write.verb === 'delete' || write.verb === 'evict') {
      if (existing.metadata?.uid !== write.uid) return false;
      if (
        write.verb === 'evict' &&
        drainBlockers([existing as Pod], start.budgets ?? []).length > 0
      ) {
        return false;
      }
      return rows.delete(tableKey(plural, existing.metadata ?? {}));
    }
    const expected = (write.body as StoredObject).metadata?.resourceVersion;
    if (expected !== undefined && expected !== existing.metadata?.resourceVersion) return false;
    const patched = (
      write.type === 'strategic'
        ? strategicPatch(existing, write.body)
        : mergePatch(existing, write.body)
    ) as StoredObject;
    if (isTerminating(patched) && patched.metadata?.finalizers?.length === 0) {
      return rows.delete(tableKey(plural, existing.metadata ?? {}));
    }
    store(plural, patched);
    return true;
  };
  const change = (plural: string, name: string, patch: object): void => {
    const existing = find(plural, { name });
    if (existing !== undefined) {
      store(plural, mergePatch(existing, toPlain<object>(patch)) as StoredObject);
    }
  };
  return { snapshot: current, perform, change };
}

/** Only the pods of a pool come from several namespaces. */
const tableKey = (
  plural: string,
  { namespace = '', name = '' }: Partial<Write['object']>,
): string => (plural === 'pods' ? `${namespace}/${name}` : name);

const table = (objects: readonly StoredObject[], plural = ''): Map<string, StoredObject> =>
  new Map(
    objects.map((object, index) => [
      tableKey(plural, readableMetadata(object)),
      {
        ...object,
        metadata: {
          ...readableMetadata(object),
          resourceVersion: readableMetadata(object).resourceVersion ?? `0${index}`,
        },
      },
    ]),
  );
