// The fixed traits of every kind of pool. What may change from one plan to the next is not a trait:
// a driver reports that in its `RolloutPool` and its `Driver`.
//
// The core asks for a trait, as in `kind.canGiveBack`, and never for the name of a kind. The gates
// of gates/table.ts get a driver's facts from gates/plan-starts.ts: in `RolloutFacts` if a forecast
// needs them too, and otherwise in `RealPoolFacts`.
import type { PodHoldScope } from '../drain/pod-holds.js';

/** No trait is optional, so the compiler asks every kind about a new one. */
export interface PoolKind {
  /** The hosts ask for their updates one by one, and do so again and again, such as for reboots. */
  readonly isRecurring: boolean;
  /** Other pools of this kind may select the same nodes, and take over a slot. */
  readonly sharesNodes: boolean;
  /**
   * The driver reports every new target. Otherwise only a node that needs another update shows one.
   */
  readonly isTargetKnown: boolean;
  /** A drain can be canceled, and its node given back. */
  readonly canGiveBack: boolean;
  /** The pods for which a node waits before its drain. */
  readonly podHoldScope: PodHoldScope;
  /** A node that a user has selected waits for its pods too. Gardener would drain it at once. */
  readonly selectedNodesWait: boolean;
  /**
   * When the jobs of a closed node get their whole timeout again because the node lacks its taint,
   * as it does if a process has died before setting it.
   */
  readonly missingTaintRestartsWait: 'always' | 'after a gap' | 'never';
  /**
   * The record holds the policy and the whole progress. Otherwise it holds only as much of the
   * progress as the policy needs.
   */
  readonly recordsAll: boolean;
  /** What messages call the program that updates a node. */
  readonly updater: string;
}

type KindName = 'machines' | 'inPlacePool' | 'nodes' | 'conductor' | 'selectingConductor';

export const poolKinds: Readonly<Record<KindName, PoolKind>> = {
  /** A Shoot's pool under this project's controller. */
  machines: {
    isRecurring: false,
    sharesNodes: false,
    isTargetKnown: true,
    canGiveBack: true,
    // Gardener waits for no pod, so a Shoot's update does only if its owner has asked for that.
    podHoldScope: 'marked',
    selectedNodesWait: false,
    missingTaintRestartsWait: 'always',
    recordsAll: false,
    updater: 'the node agent',
  },
  inPlacePool: {
    isRecurring: true,
    sharesNodes: true,
    isTargetKnown: true,
    canGiveBack: true,
    podHoldScope: 'all',
    selectedNodesWait: true,
    missingTaintRestartsWait: 'always',
    recordsAll: false,
    updater: 'the node agent',
  },
  /** A pool under `planNodes` or `runNodeRollout`. */
  nodes: {
    isRecurring: false,
    sharesNodes: false,
    isTargetKnown: true,
    canGiveBack: true,
    podHoldScope: 'all',
    selectedNodesWait: true,
    missingTaintRestartsWait: 'always',
    recordsAll: false,
    // The caller may have agents, or update the nodes itself.
    updater: 'the updater',
  },
  /** A conductor that drains each node before it hands the node over to Gardener. */
  conductor: {
    isRecurring: false,
    sharesNodes: false,
    isTargetKnown: false,
    canGiveBack: true,
    podHoldScope: 'all',
    selectedNodesWait: false,
    // Its taint may never be accepted, and the wait must end all the same.
    missingTaintRestartsWait: 'after a gap',
    recordsAll: true,
    updater: 'the node agent',
  },
  /** A conductor that only selects nodes, and leaves their drains to Gardener. */
  selectingConductor: {
    isRecurring: false,
    sharesNodes: false,
    isTargetKnown: false,
    canGiveBack: false,
    podHoldScope: 'all',
    selectedNodesWait: false,
    missingTaintRestartsWait: 'after a gap',
    recordsAll: true,
    updater: 'the node agent',
  },
};

/** A forecast taints no node, and begins no drain that only tries a failed workload. */
export const kindInForecast = (kind: PoolKind): PoolKind => ({
  ...kind,
  canGiveBack: false,
  missingTaintRestartsWait: 'never',
});

/** The simulated future of a forecast is one rollout, with no round before or after it. */
export const kindInSimulation = (kind: PoolKind): PoolKind => ({
  ...kindInForecast(kind),
  isRecurring: false,
});
