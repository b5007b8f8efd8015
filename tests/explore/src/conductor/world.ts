// Reading the Lease, reading the nodes and each write are separate steps. A single conductor reads
// both in one step.
// Pools with a soak or with deletions have periods of 90 minutes instead of a window. A period
// outlasts the soak and every timeout, and every outage lies within 24 hours of the node's update.
/** A manual pool under machine-controller-manager, with its conductors. */
export interface ConductorConfiguration {
  readonly name: string;
  readonly conductors: number;
  readonly nodes: number;
  readonly maxUnavailable: number;
  readonly canary: number;
  /** Whether the canary soaks. Only a pool with one canary does. */
  readonly soak: boolean;
  /**
   * Whether writes to nodes may fail, and conductors may name nodes as unwritable. Neither counts
   * as a disturbance.
   */
  readonly unwritable: boolean;
  /** Whether conductors cordon a node first, and select it with a later plan. */
  readonly drains: boolean;
  /** How many disturbances may happen in one run, and which. */
  readonly faults: number;
  readonly disturbances: readonly Disturbance[];
  /** The search ends after this many states. */
  readonly cap: number;
}

export type Disturbance =
  | 'crash'
  | 'hold'
  | 'window'
  | 'cordon'
  | 'unlabel'
  | 'failure'
  | 'heartbeat'
  | 'revert'
  | 'change'
  | 'deletion'
  | 'pod crash'
  | 'outage'
  | 'gap';

export interface ModelNode {
  /** `done` without a success is a node that shows no sign of an update. */
  readonly stage: 'candidate' | 'draining' | 'failed' | 'returning' | 'done' | 'gone';
  readonly successes: number;
  readonly isSelected?: boolean;
  readonly isHeld?: boolean;
  readonly isCordoned?: boolean;
  /** What conductors have written on it. */
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  /** How often it has registered again. */
  readonly generation?: number | undefined;
  /** It was deleted before its update ended, so it becomes a candidate if it registers again. */
  readonly isDue?: boolean;
  readonly isDown?: boolean;
  readonly isCrashing?: boolean;
  /** The conductors' cache does not show yet that its pod is crashing. */
  readonly isCacheStale?: boolean;
  /** The periods in which it last became ready, and in which its pod last crashed. */
  readonly readyOn?: number | undefined;
  readonly crashedOn?: number | undefined;

  // The rest is what the checker remembers. No conductor sees it.
  readonly isCordonedByConductor?: boolean;
  /** Its part in the running rollout, if the pool soaks or loses nodes. */
  readonly role?: 'canary' | 'follower' | undefined;
  /** It has been updated and healthy for a whole soak. */
  readonly hasSoaked?: boolean;
  /** Its health when the stored record was decided, if that is still its health. */
  readonly seen?: Health | undefined;
  /**
   * `lost` must keep its slot, `lost after a gap` must if no conductor was running, and `excused`
   * must not.
   */
  readonly loss?: 'lost' | 'lost after a gap' | 'excused' | undefined;
}

export type Health = 'healthy' | 'unhealthy';

/** A request that has been decided but has not reached the API server. */
export interface Request {
  /** `lease`, or the name of a node. */
  readonly object: string;
  /** Its precondition, if it has one. */
  readonly version: string | undefined;
  readonly annotations?: Readonly<Record<string, string | null>> | undefined;
  /** Sets or removes the label. */
  readonly selects?: boolean | undefined;
  /** Sets or lifts the cordon. */
  readonly cordons?: boolean | undefined;
  /** For the checker: the part that a node was chosen for. */
  readonly role?: ModelNode['role'];
  /** For the checker: the health of each updated node when a record was decided. */
  readonly saw?: readonly (Health | null)[] | undefined;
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
  /**
   * Requests that timed out, or whose conductors crashed. They arrive at any later time, or never.
   */
  readonly orphans: readonly Request[];
  readonly window: keyof typeof times;
  /**
   * A period outlasts the soak and every timeout. It passes only while the record waits for one of
   * them.
   */
  readonly period: number;
  readonly faults: number;
  /** A user has accepted the workload of the pods, so they crash no more. */
  readonly isAccepted?: true;
}

export const times = {
  open: '2026-01-01T09:50:00Z',
  closed: '2026-01-01T10:06:00Z',
  reopened: '2026-01-01T10:10:00Z',
} as const;
export const window = { start: '10:10', end: '10:05' } as const;

/**
 * A run has to stay within 24 hours of its updates. A node that goes down later stops nothing, and
 * the invariants make no such exception.
 */
const periodMilliseconds = 90 * 60_000;

export const timeOn = (period: number, time: string = times.open): string =>
  new Date(Date.parse(time) + period * periodMilliseconds).toISOString().replace('.000', '');

/** Each update of a node has a time of its own, shortly before the first period. */
export const successTime = (successes: number): string => `2026-01-01T09:00:0${successes}Z`;

/** Whether periods pass. Such a pool has no window, because that has a clock of its own. */
export const hasPeriods = ({ soak, disturbances }: ConductorConfiguration): boolean =>
  soak || disturbances.includes('deletion');

export const initialWorld = ({ nodes, conductors, faults }: ConductorConfiguration): World => ({
  nodes: Array.from({ length: nodes }, () => ({ stage: 'candidate', successes: 0 })),
  lease: null,
  conductors: Array.from({ length: conductors }, () => ({ requests: [] })),
  orphans: [],
  window: 'open',
  period: 0,
  faults,
});

export const nodeName = (index: number): string => `node-${index}`;

/**
 * Versions are only compared for equality, so two are enough: the current one and `outdated`. That
 * keeps the states finite.
 */
export const currentVersion = (object: string): string => `${object}@current`;
const outdated = 'outdated';

/** An object has changed: every copy of its version is outdated, wherever it is kept. */
export const touch = (world: World, object: string): World =>
  dropRefused(
    JSON.parse(JSON.stringify(world).replaceAll(currentVersion(object), outdated)) as World,
  );

/**
 * A request with an outdated version will be refused, and its conductor then drops the rest of its
 * plan.
 */
export function dropRefused(world: World): World {
  const conductors = world.conductors.map((conductor) => {
    const refused = conductor.requests.findIndex(({ version }) => version === outdated);
    return refused < 0
      ? conductor
      : { ...conductor, requests: conductor.requests.slice(0, refused) };
  });
  return {
    ...world,
    conductors,
    orphans: world.orphans.filter(({ version }) => version !== outdated),
  };
}

/**
 * Of two equal requests at most one has an effect, so one is kept. Their order makes no new state.
 */
export function withOrphan(world: World, request: Request): World {
  const texts = new Set([...world.orphans, request].map((each) => JSON.stringify(each)));
  return { ...world, orphans: [...texts].sort().map((text) => JSON.parse(text) as Request) };
}

/** Equal nodes must give equal JSON, so keys are sorted and what is false is left out. */
export function changed(node: ModelNode, change: Partial<ModelNode>): ModelNode {
  const entries = Object.entries({ ...node, ...change }).filter(
    ([, value]) => value !== undefined && value !== false,
  );
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1))) as unknown as ModelNode;
}

export const withNode = (world: World, index: number, change: Partial<ModelNode>): World => ({
  ...world,
  nodes: world.nodes.with(index, changed(world.nodes[index]!, change)),
});

/** A change that the Node object shows. */
export const changeNode = (world: World, index: number, change: Partial<ModelNode>): World =>
  touch(withNode(world, index, change), nodeName(index));

/** Applies a merge patch. Undefined if no annotation is left. */
export function annotated(
  before: ModelNode['annotations'] | null,
  patch: Request['annotations'],
): ModelNode['annotations'] {
  const entries = Object.entries({ ...before, ...patch }).filter(
    (entry): entry is [string, string] => entry[1] !== null,
  );
  return entries.length === 0
    ? undefined
    : Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

export interface Step {
  readonly words: string;
  readonly next: World;
  readonly disturbance?: Disturbance | undefined;
  /** The rollout must be able to finish without this step. */
  readonly isOptional?: boolean;
  /** A conductor reports `done`, and has nothing left to write. */
  readonly isFinal?: boolean;
  /** The invariant that this step breaks. */
  readonly problem?: string | undefined;
}
