// The driver for a pool of MachineDeployments. It answers the core's questions from the pool's
// deployments, sets and machines, and builds the context that plans and reports work on.
// `UpdateDriver` documents its questions.
import { type MachineSet, marks, type Node } from '@gardener-inplace/api';
import { data } from '@gardener-inplace/node-state/internal';
import { findNodesNotBack } from '../../core/gates/min-ready.js';
import { blocked, type Cause } from '../../objects/blocker.js';
import { lazy, nameOf, own } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { parseTimeout } from '../../objects/time.js';
import { refuseDrainPodSelector, requireKnownPolicyKeys } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import { poolKinds } from '../../core/kinds.js';
import type { UpdateDriver } from '../../core/steps/driver.js';
import type { Driver, RolloutPool } from '../../core/types.js';
import { judgeAppliedConfiguration } from './agent-configuration.js';
import { budgetOf, countOwned, findSetAsideNodes } from './limit-use.js';
import {
  buildMachineNode,
  isFailedAndKept,
  type MachineNode,
  type StepContext,
} from './context.js';
import { buildDeploymentGroups } from './deployment-limits.js';
import {
  classifyRemoval,
  countMissingNodes,
  indexMembersByNode,
  listLostNodes,
} from './missing-nodes.js';
import { describeOutages, surgeBlocker } from './outages.js';
import { decidePreservation, whyPreserved } from './preservation.js';
import {
  type CheckedSnapshot,
  isCheckedSnapshot,
  type PoolSnapshot,
  type SnapshotInput,
} from './snapshot.js';
import { markMachineUpdating, mirrorOnMachine } from './steps/machine-phase.js';
import { judgeSuccess, whyUnconfirmed } from './success.js';
import { followTargets } from './targets.js';
import { parseWantedSince } from './template.js';
import {
  type DeploymentView,
  findSetWithHash,
  isLedByManager,
  type Member,
  type PoolView,
  viewPool,
} from './view.js';

/** The part of the context that is known before the core's rollout is created. */
type PoolFacts = Pick<StepContext, 'view' | 'policy' | 'now' | 'preservation'>;

interface CachedContext {
  /** The time and the policy for which the context was created. */
  readonly key: string;
  readonly context: StepContext;
}

/**
 * `drainDespiteImpossibleBudgets: true` still respects a budget that began to block after the start
 * of the rollout. No budget counts as such if the start is this value.
 */
const noRolloutStart = Infinity;

/**
 * The last context of each checked snapshot. A controller asks for the plan, the calls and the
 * status of one snapshot, and all three need the same context.
 */
const contextCache = new WeakMap<CheckedSnapshot, CachedContext>();

/** Returns the context of a pool of MachineDeployments for one policy and time. */
export function getOrCreateContext(
  snapshot: SnapshotInput,
  configuredPolicy: PoolPolicy,
  now: string,
): StepContext {
  // `data.fits` accepts only plain data. A policy with a function has no JSON to serve as its key.
  const isCacheable = isCheckedSnapshot(snapshot) && data.fits(configuredPolicy);
  if (!isCacheable) return createContext(snapshot, configuredPolicy, now);

  const key = now + JSON.stringify(configuredPolicy);
  const cached = contextCache.get(snapshot);
  if (cached?.key === key) return cached.context;

  const context = createContext(snapshot, configuredPolicy, now);
  contextCache.set(snapshot, { key, context });
  return context;
}

function createContext(
  snapshot: SnapshotInput,
  configuredPolicy: PoolPolicy,
  now: string,
): StepContext {
  requireKnownPolicyKeys(configuredPolicy);
  refuseDrainPodSelector(configuredPolicy);
  const view = viewPool(snapshot);
  const policy = resolvePolicy(configuredPolicy);

  const memberNodes = view.members.map((member) => buildMachineNode(view, member));
  const nodes = memberNodes.filter((node) => node !== undefined);
  const nodesByMember = lazy(() => new Map(nodes.map((node) => [node.member, node])));

  const pool = buildRolloutPool(view, nodes);
  const facts: PoolFacts = { view, policy, now, preservation: decidePreservation(view, now) };
  const rollout = createRollout(pool, createMachinesDriver(pool, facts), policy, now);
  return Object.assign(rollout, facts, {
    memberNodes,
    nodeOf: (member: Member) => nodesByMember().get(member),
  });
}

function buildRolloutPool(view: PoolView, nodes: readonly MachineNode[]): RolloutPool<MachineNode> {
  return {
    kind: poolKinds.machines,
    nodes,
    size: view.replicas,
    isAuto: view.isAuto,
    isPaused: view.isPaused,
    record: view.record,
    slots: view.slots,
    cluster: view.snapshot,
    podsOn: view.podsOf,
    setAside: findSetAsideNodes(view),
  };
}

function createMachinesDriver(
  pool: RolloutPool<MachineNode>,
  facts: PoolFacts,
): UpdateDriver<MachineNode> {
  const { view, policy, now, preservation } = facts;
  const { snapshot } = view;
  const membersByNode = lazy(() => indexMembersByNode(view));
  const groups = lazy(() =>
    buildDeploymentGroups(view, policy, findNodesNotBack({ ...pool, policy, now })),
  );

  return {
    // Which nodes may start.
    limit: budgetOf(view, policy),
    unreadable: findUnreadable(view),
    prerequisite: () => surgeBlocker(view),
    nodeBlocker: ({ member }) => findMachineBlocker(facts, member),
    gates: [(node) => findCallerBlocker(snapshot, node)],
    groupOf: ({ member }) => groups().get(member.deployment)!,
    describeOutages: () => describeOutages(view),

    // What they are updated to.
    followTargets: (rules) => followTargets(view, rules, now),
    isKnownTarget: ({ member }, target) =>
      target === member.deployment.hash || findSetWithHash(member, target) !== undefined,
    staging: { checksum: snapshot.expected?.checksum },

    // How they are drained.
    disruptions: createPoolDisruptions(
      pool,
      policy,
      policy.drainDespiteImpossibleBudgets ? findRolloutStart(view) : noRolloutStart,
    ),
    hasMachineController: snapshot.isMachineControllerRunning,

    // How their updates are confirmed and recorded.
    appliedConfiguration: ({ member }) => judgeAppliedConfiguration(member, snapshot, now),
    judgeSuccess: ({ member }) => judgeSuccess(member, snapshot, now),
    whyUnconfirmed: () => whyUnconfirmed(snapshot),
    hasStored: ({ member }, target) => isMoveFinished(member, target),
    mirror: (machineNode, milestone) => mirrorOnMachine(machineNode, milestone, facts),
    whileUpdating: (machineNode) => markMachineUpdating(machineNode, facts),
    isProtected: ({ member }) => preservation.kept.has(member),

    // Which nodes are missing.
    absent: () => listLostNodes(view),
    classifyRemoval: (name, uid) => classifyRemoval(view, membersByNode(), name, uid),
    missingCount: countMissingNodes(view),
    lostNodeDeadline: (_, since) => Date.parse(since) + resolveUpdateTimeout(facts),
  };
}

/** Returns a blocker if a deployment or the pool's record cannot be read in full. */
function findUnreadable(view: PoolView): Driver['unreadable'] {
  if (view.isUnclear) return malformedDeployment;

  // machine-controller-manager does not read the record.
  if (view.damagedHolder === undefined || isLedByManager(view)) return undefined;

  return recordUnreadable(
    `the annotation ${marks.poolRecord} of MachineDeployment ${nameOf(view.damagedHolder)}`,
  );
}

const malformedDeployment = blocked(
  'UNREADABLE',
  'a MachineDeployment of the pool is malformed, so the rollout is stopped',
);

/** Returns why a node must not start because of its Machine. */
function findMachineBlocker(facts: PoolFacts, member: Member): Cause | undefined {
  if (member.isScaledDown) {
    return { code: 'SCALED_DOWN', cause: 'the cluster autoscaler chose its machine for deletion' };
  }
  if (member.deployment.isAuto && isFailedAndKept(facts, member)) return whyPreserved(member);
  return undefined;
}

/** Returns the reason that the caller has given for the node in the snapshot's `blockers`. */
function findCallerBlocker({ blockers }: PoolSnapshot, node: Node): Cause | undefined {
  const cause = own(blockers, nameOf(node));
  return cause === undefined ? undefined : { code: 'BLOCKED', cause };
}

/**
 * Returns when the first template that is still being rolled out became the desired one. Another
 * change in the middle continues the same rollout. Returns `noRolloutStart` if there is no rollout,
 * or if its start is not known.
 */
function findRolloutStart({ deployments }: PoolView): number {
  const startTimes = deployments.flatMap(listSetsOfRollout).map((set) => {
    const since = parseWantedSince(set)?.since ?? set.metadata?.creationTimestamp ?? '';
    return Date.parse(since) || noRolloutStart;
  });
  return Math.min(...startTimes);
}

/** Lists the sets whose templates have been a target of the deployment's current rollout. */
function listSetsOfRollout(deployment: DeploymentView): readonly MachineSet[] {
  const { oldSets, newSet } = deployment;
  const oldSetsInUse = oldSets.filter((set) => countOwned(deployment, set) > 0);
  if (oldSetsInUse.length === 0 || newSet === undefined) return [];

  // The oldest set has the template from before the rollout.
  return [newSet, ...oldSetsInUse.slice(1)];
}

/** Whether the machine has moved to the set of `target`, or no longer can. */
function isMoveFinished(member: Member, target: string): boolean {
  const set = findSetWithHash(member, target);
  if (set !== undefined) return set === member.set;

  // The set of the current template may not be in the cache yet, but that of an older template may
  // be gone for good.
  return target !== member.deployment.hash;
}

/** Returns the update timeout of the pool's first machine, or else that of the policy. */
function resolveUpdateTimeout({ view, policy }: PoolFacts): number {
  const configuredTimeout = view.members[0]?.machine.spec.inPlaceUpdateTimeout;
  return parseTimeout(configuredTimeout, policy.updateTimeoutMilliseconds);
}
