import { marks, type Node } from '@gardener-inplace/api';

/** A manual pool under machine-controller-manager, with two conductors. */
export interface ConductorConfiguration {
  readonly name: string;
  readonly conductors: 2;
  readonly nodes: number;
  readonly maxUnavailable: number;
  readonly canary: number;
  /** How many disturbances may happen in one run, and which. */
  readonly faults: number;
  readonly disturbances: readonly Disturbance[];
  /** The search ends after this many states. */
  readonly cap: number;
}

export type Disturbance = 'crash' | 'hold' | 'window' | 'cordon' | 'unlabel' | 'failure' | 'heartbeat' | 'revert' | 'change';

export interface ModelNode {
  readonly stage: 'candidate' | 'draining' | 'failed' | 'returning' | 'done';
  readonly isSelected: boolean;
  readonly isHeld: boolean;
  readonly isCordoned: boolean;
  readonly successes: number;
}

/** A request that has been decided but has not reached the API server. */
export interface Request {
  /** `lease`, or the name of a node. */
  readonly object: string;
  /** Its precondition, if it has one. */
  readonly version: string | undefined;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly selects?: boolean;
}

export interface ModelConductor {
  /** The Lease as it was read, until the nodes have been read too. */
  readonly read?: { readonly annotations: World['lease']; readonly version: string };
  readonly requests: readonly Request[];
}

export interface World {
  readonly nodes: readonly ModelNode[];
  /** The annotations of the Lease, or null before it is created. */
  readonly lease: Readonly<Record<string, string>> | null;
  readonly conductors: readonly ModelConductor[];
  /** Requests of crashed conductors. They arrive at any later time, or never. */
  readonly orphans: readonly Request[];
  readonly window: keyof typeof times;
  readonly faults: number;
}

export const times = { open: '2026-01-01T09:50:00Z', closed: '2026-01-01T10:06:00Z', reopened: '2026-01-01T10:10:00Z' } as const;
export const window = { start: '10:10', end: '10:05' } as const;

export const initialWorld = ({ nodes, conductors, faults }: ConductorConfiguration): World => ({
  nodes: Array.from({ length: nodes }, () => ({ stage: 'candidate', isSelected: false, isHeld: false, isCordoned: false, successes: 0 })),
  lease: null,
  conductors: Array.from({ length: conductors }, () => ({ requests: [] })),
  orphans: [],
  window: 'open',
  faults,
});

export const nodeName = (index: number): string => `node-${index}`;

/** Versions are only compared for equality, so two are enough: the current one and `outdated`. That keeps the states finite. */
export const currentVersion = (object: string): string => `${object}@current`;
const outdated = 'outdated';

/** An object has changed: every copy of its version is outdated, wherever it is kept. */
export const touch = (world: World, object: string): World =>
  dropRefused(JSON.parse(JSON.stringify(world).replaceAll(currentVersion(object), outdated)) as World);

/** A request with an outdated version will be refused, and its conductor then drops the rest of its plan. */
export function dropRefused(world: World): World {
  const conductors = world.conductors.map((conductor) => {
    const refused = conductor.requests.findIndex(({ version }) => version === outdated);
    return refused < 0 ? conductor : { ...conductor, requests: conductor.requests.slice(0, refused) };
  });
  return { ...world, conductors, orphans: world.orphans.filter(({ version }) => version !== outdated) };
}

export const changeNode = (world: World, index: number, change: Partial<ModelNode>): World =>
  touch({ ...world, nodes: world.nodes.map((node, at) => (at === index ? { ...node, ...change } : node)) }, nodeName(index));

const reasons = { candidate: 'CandidateForUpdate', draining: 'SelectedForUpdate', failed: 'UpdateFailed' } as const;

export function nodeObject({ stage, isSelected, isHeld, isCordoned, successes }: ModelNode, index: number): Node {
  const name = nodeName(index);
  const isUpdated = stage === 'returning' || stage === 'done';
  const reason = isUpdated ? (successes > 0 ? 'UpdateSuccessful' : reasons.candidate) : reasons[stage];
  const labels = {
    [marks.pool]: 'pool',
    ...(!isUpdated && { [marks.candidate]: 'true' }),
    ...(isSelected && { [marks.selected]: 'true' }),
    ...(stage === 'failed' && { [marks.updateResult]: 'failed' }),
  };
  const annotations = isHeld ? { 'inplace.gardener.cloud/hold': '{}' } : {};
  return {
    metadata: { name, uid: name, resourceVersion: currentVersion(name), labels, annotations },
    spec: {
      unschedulable: isCordoned,
      taints: stage === 'returning' ? [{ key: marks.criticalComponentsTaint, effect: 'NoSchedule' }] : [],
    },
    status: {
      conditions: [
        { type: 'Ready', status: 'True' },
        // The clock of machine-controller-manager is a year behind that of the conductors.
        { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: `2025-01-01T00:00:0${successes}Z` },
      ],
    },
  };
}
