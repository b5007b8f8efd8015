// Builds what `observe` and the gates read, so that a row of a table states only what it is about.
import type { Pod } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { initialLimits } from '../../src/core/forecast/starting-point.js';
import { startContext } from '../../src/core/gates/starts.js';
import { poolKinds } from '../../src/core/kinds.js';
import { nodeInState, type RolloutNode } from '../../src/core/node.js';
import { noProgress, type RolloutProgress } from '../../src/core/record/progress.js';
import type {
  RealPoolFacts,
  RecurringPoolSpec,
  RolloutFacts,
  StartContext,
  StartInput,
} from '../../src/core/types.js';
import type { PoolPolicy } from '../../src/policy/policy.js';
import { resolveRules } from '../../src/policy/rules.js';
import { node, type NodeTraits, pod } from '../support/builders.js';

/** Two hours after `since`, at which the pods of the builders were created. */
export const now = '2026-12-01T14:00:00Z';

export const minutesAgo = (minutes: number): string =>
  new Date(Date.parse(now) - minutes * 60_000).toISOString();

export interface MemberTraits extends NodeTraits {
  /** What the driver knows beside the Node's marks. */
  readonly facts?: Partial<RolloutNode>;
}

/** A node of the pool. One that is `done` was updated by this rollout. */
export function member(
  name: string,
  state: RolloutNode['state'],
  traits: MemberTraits = {},
): RolloutNode {
  const object = node(name, traits);
  return {
    ...nodeInState(object, state),
    ...decodeNode(object),
    isOfThisRollout: state === 'done',
    isReady: traits.ready ?? true,
    ...traits.facts,
  };
}

/** A replica of `web` that is Ready. */
export const readyPod = (nodeName: string): Pod =>
  pod(nodeName, { status: { conditions: [{ type: 'Ready', status: 'True' }] } });

/** A replica of `web` that has just been created. */
export const startingPod = (nodeName: string): Pod =>
  pod(nodeName, { metadata: { creationTimestamp: now }, status: { phase: 'Pending' } });

/** A replica of `web` in CrashLoopBackOff. */
export const crashingPod = (nodeName: string, creationTimestamp = minutesAgo(60)): Pod =>
  pod(nodeName, {
    metadata: { creationTimestamp },
    status: {
      containerStatuses: [{ name: 'web', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
    },
  });

export const progressWith = (fields: Partial<RolloutProgress> = {}): RolloutProgress => ({
  ...noProgress,
  ...fields,
});

/** An InPlacePool that names no version, unless `fields` does. */
export const specWith = (fields: Partial<RecurringPoolSpec> = {}): RecurringPoolSpec => ({
  hostCheckInterval: 300_000,
  version: undefined,
  hasTarget: false,
  hasKubernetesVersion: false,
  ...fields,
});

/** A pool under `planNodes` that has stored nothing. */
export const plainRollout: Omit<RolloutFacts, 'nodes' | 'rules'> = {
  kind: poolKinds.nodes,
  spec: undefined,
  setAside: new Map(),
  controlPlane: undefined,
  classifyRemoval: () => undefined,
  pods: [],
  podSelector: undefined,
  shootInfo: undefined,
  progress: undefined,
  memory: undefined,
  isNewRollout: false,
  isNewRound: false,
};

export interface PoolTraits
  extends Partial<Omit<StartInput, 'rules' | 'progress'>>, Partial<RealPoolFacts> {
  readonly policy?: PoolPolicy;
  /** The stored progress. Without it, the rollout has not begun. */
  readonly progress?: Partial<RolloutProgress> | undefined;
}

/** By default, the pool has one free slot, the updated node `a` and the waiting node `z`. */
export function poolContext({ policy = {}, progress, ...input }: PoolTraits = {}): StartContext {
  const nodes = input.nodes ?? [member('a', 'done'), member('z', 'waiting')];
  const rules = resolveRules(policy);
  return startContext({
    ...plainRollout,
    ...initialLimits,
    nodes,
    rules,
    progress: progress && progressWith(progress),
    freeSlots: 1,
    realPool: {
      heartbeats: undefined,
      resourceSlices: undefined,
      replicas: undefined,
      answers: undefined,
      members: nodes,
      freeForUsers: undefined,
      missingCount: 0,
      awaitsUser: false,
      isAfterGap: false,
      staging: undefined,
      awaitsOtherPool: () => false,
      notYetCanary: () => undefined,
      lostNodeDeadline: (_, since) => Date.parse(since) + rules.recoveryTimeout,
      ...input,
    },
    now,
    ...input,
  });
}
