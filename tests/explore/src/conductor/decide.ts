import { marks, type Node, type ObjectMeta, type Pod } from '@gardener-inplace/api';
import type { ConductorWrite } from '@gardener-inplace/rollout';
import { writesWithoutStall } from '../store/stall.js';
import type { Subject } from '../subject.js';
import {
  type ConductorConfiguration,
  currentVersion,
  hasPeriods,
  type ModelConductor,
  type ModelNode,
  nodeName,
  type Request,
  successTime,
  timeOn,
  times,
  window,
  type World,
} from './world.js';

const recordAnnotation = 'inplace.gardener.cloud/conductor-record';

export type LeaseRead = NonNullable<ModelConductor['read']>;

export interface Decided {
  readonly requests: readonly Request[];
  readonly isDone: boolean;
  /** The nodes that count against the limit. */
  readonly away: readonly string[];
}

/** What a conductor tells the plan from its own memory. */
export interface Memory {
  readonly isAfterGap: boolean;
  readonly unwritable: readonly string[];
}

export type Decide = (world: World, read: LeaseRead, memory: Memory) => Decided;

/**
 * Decides as `roll` does: with pods from the cache, then again with the live pods of the nodes that
 * the plan relies on.
 */
export function createDecider(
  { planConductor }: Subject,
  configuration: ConductorConfiguration,
): Decide {
  const { maxUnavailable, canary, soak, drains } = configuration;
  const policy = {
    maxUnavailable,
    canary,
    soak: soak ? '1h' : '0s',
    ...(!hasPeriods(configuration) && { window }),
  };
  const decide: Decide = (world, read, { isAfterGap, unwritable: names }) => {
    const unwritable = Object.fromEntries(names.map((name) => [name, 'refused']));
    const snapshot = {
      pool: 'pool',
      lease: leaseObject(read),
      nodes: nodeObjects(world),
      budgets: [],
      isAfterGap,
      unwritable,
    };
    const plan = (live: readonly string[]) =>
      planConductor(
        {
          ...snapshot,
          evictions: drains ? {} : undefined,
          pods: soak ? podObjects(world, live) : [],
        },
        policy,
        timeOn(world.period, times[world.window]),
      );
    const cached = plan([]);
    const { writes, state, nodes } = world.nodes.some(({ isCacheStale }) => isCacheStale)
      ? plan(cached.reliesOn ?? [])
      : cached;
    const away = nodes.filter(({ isAway }) => isAway).map(({ name }) => name);
    const sent = writesWithoutStall(
      writes.filter((write) => write.purpose !== 'drain'),
      recordAnnotation,
      (record) => record === read.annotations?.[recordAnnotation],
    );
    return {
      requests: sent.map((write) => requestOf(write, read)),
      isDone: state === 'done',
      away,
    };
  };
  const known = new Map<string, Decided>();
  return (world, read, memory) => {
    const key = JSON.stringify([world.nodes.map(shown), world.window, world.period, read, memory]);
    const decided = known.get(key) ?? decide(world, read, memory);
    known.set(key, decided);
    return decided;
  };
}

const shown = ({
  role: _role,
  hasSoaked: _soaked,
  seen: _seen,
  loss: _loss,
  isDue: _due,
  ...node
}: ModelNode): ModelNode => node;

function requestOf({ body, resource, object, verb }: ConductorWrite, read: LeaseRead): Request {
  const { resourceVersion, labels, annotations } = (body as { readonly metadata: ObjectMeta })
    .metadata;
  const { spec } = body as Node;
  if (resource.kind === 'Node') {
    return {
      object: object.name,
      version: resourceVersion,
      annotations,
      selects: labels && labels[marks.selected] !== null,
      cordons: spec && spec.unschedulable === true,
    };
  }
  // A creation succeeds only if the Lease is still missing, as it was when it was read.
  return {
    object: 'lease',
    version: verb === 'create' ? read.version : resourceVersion,
    annotations,
  };
}

export const leaseOf = ({ lease }: World): LeaseRead => ({
  annotations: lease,
  version: currentVersion('lease'),
});

export const leaseObject = ({ annotations, version }: LeaseRead) =>
  annotations === null ? undefined : { metadata: { resourceVersion: version, annotations } };

export const nodeObjects = ({ nodes }: World): readonly Node[] => nodes.flatMap(nodeObject);

const reasons = {
  candidate: 'CandidateForUpdate',
  draining: 'SelectedForUpdate',
  failed: 'UpdateFailed',
} as const;

function nodeObject(node: ModelNode, index: number): Node | [] {
  const {
    stage,
    isSelected,
    isHeld,
    isCordoned = false,
    isDown,
    successes,
    generation = 0,
    readyOn,
  } = node;
  if (stage === 'gone') return [];
  const name = nodeName(index);
  const isUpdated = stage === 'returning' || stage === 'done';
  const reasonAfterUpdate = successes > 0 ? 'UpdateSuccessful' : reasons.candidate;
  const reason = isUpdated ? reasonAfterUpdate : reasons[stage];
  const labels = {
    [marks.pool]: 'pool',
    ...(!isUpdated && { [marks.candidate]: 'true' }),
    ...(isSelected && { [marks.selected]: 'true' }),
    ...(stage === 'failed' && { [marks.updateResult]: 'failed' }),
  };
  const annotations = {
    ...node.annotations,
    ...(isHeld && { 'inplace.gardener.cloud/hold': '{}' }),
  };
  return {
    metadata: {
      name,
      uid: `${name}.${generation}`,
      resourceVersion: currentVersion(name),
      labels,
      annotations,
    },
    spec: {
      unschedulable: isCordoned,
      taints:
        stage === 'returning' ? [{ key: marks.criticalComponentsTaint, effect: 'NoSchedule' }] : [],
    },
    status: {
      conditions: [
        {
          type: 'Ready',
          status: isDown ? 'False' : 'True',
          ...(readyOn !== undefined && { lastTransitionTime: timeOn(readyOn) }),
        },
        // The clock of machine-controller-manager is a year behind that of the conductors.
        {
          type: marks.inPlaceCondition,
          status: 'True',
          reason,
          lastTransitionTime: successTime(successes),
        },
      ],
    },
  };
}

/**
 * Each node runs one pod of a DaemonSet. The pods of the `live` nodes come from the server, the
 * others from the cache.
 */
const podObjects = ({ nodes, period }: World, live: readonly string[]): readonly Pod[] =>
  nodes.flatMap(({ stage, isCrashing, isCacheStale, crashedOn }, index): Pod | [] => {
    if (stage === 'gone') return [];
    const node = nodeName(index);
    const showsCrash = isCrashing === true && (isCacheStale !== true || live.includes(node));
    const lastCrash = showsCrash ? period : crashedOn;
    const container = {
      name: 'driver',
      ...(showsCrash && { state: { waiting: { reason: 'CrashLoopBackOff' } } }),
      ...(lastCrash !== undefined && {
        restartCount: 3,
        lastState: { terminated: { exitCode: 1, finishedAt: timeOn(lastCrash) } },
      }),
    };
    const owner = {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      name: 'driver',
      uid: 'driver',
      controller: true,
    };
    return {
      metadata: {
        name: `driver-${node}`,
        namespace: 'default',
        uid: `driver-${node}`,
        ownerReferences: [owner],
      },
      spec: { nodeName: node },
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: showsCrash ? 'False' : 'True' }],
        containerStatuses: [container],
      },
    };
  });
