// Nodes and pools for the tests of the steps before a drain. The gates do not run in these tests:
// each case states what the gates have decided.
import { marks, type Node, type Pod, type Taint } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { type PoolKind, poolKinds } from '../../../src/core/kinds.js';
import { nodeInState, type RolloutNode } from '../../../src/core/node.js';
import type { Starts } from '../../../src/core/outcome.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import type { Slot } from '../../../src/core/record/record.js';
import type { UpdateContext, UpdateDriver } from '../../../src/core/steps/driver.js';
import type { Write } from '../../../src/objects/write.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { candidate, node, type NodeTraits } from '../../support/builders.js';

export const now = '2026-12-01T12:10:00Z';

export const secondsAgo = (seconds: number): string =>
  new Date(Date.parse(now) - seconds * 1000).toISOString();

export const claimFor = (target: string) => ({
  [marks.target]: target,
  [marks.selectedSince]: secondsAgo(900),
});

export interface MemberTraits extends NodeTraits {
  readonly taints?: readonly Taint[];
  /** When the condition `Ready` last changed. */
  readonly readySince?: string;
  /** What the driver knows beside the Node's marks. */
  readonly facts?: Partial<RolloutNode>;
}

/** An outdated candidate with the target `v2`. Its phase follows from its marks. */
export function member(traits: MemberTraits = {}, name = 'a'): RolloutNode {
  const { metadata = {}, spec, status } = node(name, { labels: candidate, ...traits });
  const conditions = (status?.conditions ?? []).map((condition) =>
    condition.type === 'Ready' && traits.readySince !== undefined
      ? { ...condition, lastTransitionTime: traits.readySince }
      : condition,
  );
  const object: Node = {
    metadata,
    spec: { ...spec, taints: traits.taints ?? [] },
    status: { conditions },
  };
  return {
    ...nodeInState(object, 'waiting'),
    ...decodeNode(object),
    target: 'v2',
    ...traits.facts,
  };
}

/** A slot of the node `a` that was stored five seconds ago. */
export const slot = (changes: Partial<Slot> = {}): Slot => ({
  uid: 'a',
  target: 'v2',
  since: secondsAgo(5),
  ...changes,
});

export const progress = (changes: Partial<RolloutProgress> = {}): RolloutProgress => ({
  running: [],
  lastWave: [],
  durations: [],
  canaries: [],
  workloads: [],
  ...changes,
});

export interface PoolTraits {
  /** The pool's only node, `a`. */
  readonly member?: MemberTraits;
  /** The slot of that node in the record. */
  readonly slot?: Slot | undefined;
  readonly pods?: readonly Pod[];
  readonly policy?: PoolPolicy;
  readonly kind?: PoolKind;
  readonly driver?: Partial<UpdateDriver>;
  readonly starts?: Partial<Starts>;
  /** Anything else, including other nodes in place of `member`. */
  readonly context?: Partial<UpdateContext>;
}

/** A pool with only the fields that these steps read. Its `owner` is `us`. */
export function pool(traits: PoolTraits = {}): UpdateContext {
  const only = member(traits.member);
  const policy = resolvePolicy({ owner: 'us', ...traits.policy });
  const selected = traits.slot === undefined ? {} : { a: traits.slot };
  const starts: Starts = {
    start: [],
    blocker: undefined,
    skipped: new Map(),
    unreleasedSlots: new Map(),
    reliesOn: [],
    calls: [],
    soaking: [],
    requeueAt: undefined,
    drains: { fixes: [] },
    progress: progress(),
    ...traits.starts,
  };
  const context: Partial<UpdateContext> = {
    kind: traits.kind ?? poolKinds.nodes,
    nodes: [only],
    cluster: { nodes: [only.node] },
    record: { templateHash: 'v2', selected },
    slots: new Map(Object.entries(selected)),
    setAside: new Map(),
    isPaused: false,
    policy,
    now,
    driver: { gates: [], ...traits.driver } as UpdateDriver,
    podsOn: () => traits.pods ?? [],
    disruptions: { facts: {} } as UpdateContext['disruptions'],
    rules: () => resolveRules(policy),
    starts: () => starts,
    unavailableNodes: () => new Map(),
    silenceOn: () => undefined,
    controlPlane: () => undefined,
    ...traits.context,
  };
  return context as UpdateContext;
}

export const setAsideAs = (as: 'repair' | 'accepted'): Partial<UpdateContext> => ({
  setAside: new Map([['a', { as, uid: 'a', at: now }]]),
});

export const refusingWrites: Partial<UpdateContext> = {
  cluster: { nodes: [], unwritable: { a: 'a webhook denies it' } },
};

/** The body of the first write, if that is a patch. */
export function patchOf(writes: readonly Write[] = []): Node | undefined {
  const [write] = writes;
  return write?.verb === 'patch' ? (write.body as Node) : undefined;
}
