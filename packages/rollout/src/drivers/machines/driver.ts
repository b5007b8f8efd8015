import { type MachineSet, marks } from '@gardener-inplace/api';
import { data, decodeNode } from '@gardener-inplace/node-state/internal';
import { findNodesNotBack } from '../../core/gates/min-ready.js';
import { describeNodeOutage, whyBeingRemoved } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, lazy, listed, nameOf, own } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { parseTimeout } from '../../objects/time.js';
import { refuseStayingPods } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import { classifyDeparture } from '../../core/observe/nodes.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import type { UpdateDriver } from '../../core/steps/driver.js';
import type { Driver, RolloutPool } from '../../core/types.js';
import { budgetOf, isLeaving, isRolling, numberLiving, surgeOf, wantedMachines } from './budget.js';
import {
  buildMachineNode,
  isFailedAndKept,
  type MachineNode,
  type StepContext,
} from './context.js';
import { deploymentGroups } from './deployment-limits.js';
import { decidePreservation, whyPreserved } from './preservation.js';
import { CheckedSnapshot, type SnapshotInput } from './snapshot.js';
import { markMachineUpdating, mirrorOnMachine } from './steps/machine-phase.js';
import { appliedConfiguration, judgeSuccess, whyUnconfirmed } from './success.js';
import { followTargets } from './targets.js';
import { hashOfSet, parseWantedSince } from './template.js';
import {
  type DeploymentView,
  leftOut,
  type Member,
  memberHasSlot,
  memberNodeName,
  type PoolView,
  readSetAsideFromView,
  viewPool,
} from './view.js';

/**
 * A controller asks for the plan, the calls and the status of one checked snapshot. They share
 * their work.
 */
const lastContexts = new WeakMap<
  CheckedSnapshot,
  readonly [question: string, context: StepContext]
>();

/** The rollout of a pool of MachineDeployments. */
export function getOrCreateContext(
  snapshot: SnapshotInput,
  configuredPolicy: PoolPolicy,
  now: string,
): StepContext {
  if (!(snapshot instanceof CheckedSnapshot) || !data.fits(configuredPolicy)) {
    return createContext(snapshot, configuredPolicy, now);
  }
  const question = now + JSON.stringify(configuredPolicy);
  if (lastContexts.get(snapshot)?.[0] !== question) {
    lastContexts.set(snapshot, [question, createContext(snapshot, configuredPolicy, now)]);
  }
  return lastContexts.get(snapshot)![1];
}

function createContext(
  snapshot: SnapshotInput,
  configuredPolicy: PoolPolicy,
  now: string,
): StepContext {
  refuseStayingPods(configuredPolicy);
  const view = viewPool(snapshot);
  const policy = resolvePolicy(configuredPolicy);
  const memberNodes = view.members.map((member) => buildMachineNode(view, member));
  const nodes = memberNodes.filter((each) => each !== undefined);
  const {
    replicas: size,
    isAuto,
    isPaused,
    record,
    slots,
    snapshot: cluster,
    podsOf: podsOn,
  } = view;
  const pool = {
    nodes,
    size,
    isAuto,
    isPaused,
    record,
    slots,
    cluster,
    podsOn,
    setAside: readSetAsideFromView(view),
  };
  const facts = { view, policy, now, preservation: decidePreservation(view, now) };
  const byMember = lazy(() => new Map(nodes.map((each) => [each.member, each])));
  const rollout = createRollout(pool, createMachinesDriver(pool, facts), policy, now);
  return Object.assign(rollout, facts, {
    memberNodes,
    nodeOf: (member: Member) => byMember().get(member),
  });
}

function createMachinesDriver(
  pool: RolloutPool<MachineNode>,
  facts: Pick<StepContext, 'view' | 'policy' | 'now' | 'preservation'>,
): UpdateDriver<MachineNode> {
  const { view, policy, now, preservation } = facts;
  const { snapshot } = view;
  const groups = lazy(() =>
    deploymentGroups(view, policy, findNodesNotBack({ ...pool, policy, now })),
  );
  return {
    limit: budgetOf(view, policy),
    unreadable: view.isUnclear ? malformedDeployment : unreadableRecord(view),
    prerequisite: () => surgeBlocker(view),
    nodeBlocker({ member }) {
      if (member.isScaledDown) {
        return {
          code: 'SCALED_DOWN',
          cause: 'the cluster autoscaler chose its machine for deletion',
        };
      }
      return member.deployment.isAuto && isFailedAndKept(facts, member)
        ? whyPreserved(member)
        : undefined;
    },
    gates: [
      (node) => {
        const cause = own(snapshot.blockers, nameOf(node));
        return cause === undefined ? undefined : { code: 'BLOCKED', cause };
      },
    ],
    groupOf: ({ member }) => groups().get(member.deployment)!,
    describeOutages() {
      const aside = leftOut(view);
      return view.members
        .filter(
          (member) =>
            !member.isAvailable && !memberHasSlot(view, member) && !aside.includes(member),
        )
        .map(describeOutage);
    },

    absent: () => view.members.filter(hasLostItsNode).map(memberNodeName),

    followTargets: (rules) => followTargets(view, rules, now),
    isKnownTarget: ({ member }, target) =>
      target === member.deployment.hash || setWithHash(member, target) !== undefined,
    staging: { checksum: snapshot.expected?.checksum },
    disruptions: createPoolDisruptions(
      pool,
      policy,
      policy.drainDespiteImpossibleBudgets ? rolloutStart(view) : Infinity,
    ),

    hasMachineController: snapshot.isMachineControllerRunning,

    appliedConfiguration: ({ member }) => appliedConfiguration(member, snapshot, now),
    judgeSuccess: ({ member }) => judgeSuccess(member, snapshot, now),
    whyUnconfirmed: () => whyUnconfirmed(snapshot),
    hasStored({ member }, target) {
      const set = setWithHash(member, target);
      // The wanted set may not have been seen yet. The set of an older template may be gone for
      // good.
      return set === undefined ? target !== member.deployment.hash : set === member.set;
    },
    mirror: (machineNode, milestone) => mirrorOnMachine(machineNode, milestone, facts),
    whileUpdating: (machineNode) => markMachineUpdating(machineNode, facts),
    isProtected: ({ member }) => preservation.kept.has(member),
    classifyRemoval: createRemovalLookup(view),
    missingCount: missingNodes(view),
    lostNodeDeadline: (_, since) =>
      Date.parse(since) +
      parseTimeout(
        view.members[0]?.machine.spec.inPlaceUpdateTimeout,
        policy.updateTimeoutMilliseconds,
      ),
  };
}

const hasLostItsNode = ({ node, isGoing, machinePhase }: Member): boolean =>
  node === undefined && !isGoing && !['', 'Pending', 'CrashLoopBackOff'].includes(machinePhase);

const malformedDeployment = blocked(
  'UNREADABLE',
  'a MachineDeployment of the pool is malformed, so the rollout is stopped',
);

/**
 * Why no node starts if a record is there but cannot be read whole. machine-controller-manager
 * reads none.
 */
const unreadableRecord = ({ damagedHolder, snapshot }: PoolView) =>
  damagedHolder === undefined || snapshot.leader === 'machine-controller-manager'
    ? undefined
    : recordUnreadable(
        `the annotation ${marks.poolRecord} of MachineDeployment ${nameOf(damagedHolder)}`,
      );

export const setWithHash = (
  { deployment }: Member,
  hash: string | undefined,
): MachineSet | undefined => deployment.sets.find((set) => hashOfSet(set) === hash);

/** Surge machines have to be up before an old machine is taken out of service. */
function surgeBlocker(view: PoolView): Blocker<'WAITING_FOR_SURGE'> | undefined {
  const isDown = ({ isUpdated, isAvailable, holdsSlot }: Member): boolean =>
    isUpdated && !isAvailable && !holdsSlot;
  const isWaiting = (deployment: DeploymentView): boolean =>
    surgeOf(deployment) > 0 &&
    isRolling(deployment) &&
    (numberLiving(deployment) < wantedMachines(deployment) ||
      deployment.members.some((member) => isDown(member) && !leftOut(view).includes(member)));
  if (!view.deployments.some(isWaiting)) return undefined;
  const lacking = view.members.filter(isDown).map(describeOutage);
  const state =
    lacking.length === 0 ? ' and have not been created yet' : `; not available: ${listed(lacking)}`;
  return blocked('WAITING_FOR_SURGE', `surge machines come first${state}`, {
    help: lacking.length === 0 ? undefined : 'if this lasts, repair them',
  });
}

function describeOutage({ node, machine, isGoing, isReady: isUp, machinePhase }: Member): string {
  if (node === undefined) return `${nameOf(machine)} (no node yet)`;
  if (isGoing) return `${nameOf(node)} (being deleted)`;
  if (isUp && machinePhase === 'Failed') return `${nameOf(node)} (machine failed)`;
  return `${nameOf(node)} (${describeNodeOutage(node)})`;
}

/**
 * When the first template that is still being rolled out became the desired one. A change in the
 * middle continues the rollout.
 */
function rolloutStart({ deployments }: PoolView): number {
  const sets = deployments.flatMap(({ sets: all, newSet, owned }) => {
    const outdated = all.filter((set) => set !== newSet && (owned.get(set) ?? 0) > 0);
    return outdated.length === 0 || newSet === undefined ? [] : [newSet, ...outdated.slice(1)];
  });
  return Math.min(
    ...sets.map(
      (set) =>
        Date.parse(parseWantedSince(set)?.since ?? set.metadata?.creationTimestamp ?? '') ||
        Infinity,
    ),
  );
}

/** Why a tracked node is leaving or gone, as far as the machines show it. */
function createRemovalLookup(view: PoolView): Driver['classifyRemoval'] {
  const deletedFirst = (a: Member, b: Member): number => Number(b.isGoing) - Number(a.isGoing);
  const members = lazy(
    () => new Map(view.members.toSorted(deletedFirst).map((each) => [memberNodeName(each), each])),
  );
  return (name, uid) => {
    const member = members().get(name);
    if (member === undefined) {
      const orphan = view.orphanedNodes.find((node) => nameOf(node) === name);
      const shown = orphan && classifyDeparture(orphan, decodeNode(orphan), uid);
      // After a scale-down, the pool is not short of nodes. A Node that outlasts its Machine comes
      // from a lagging watch, and may only appear to be healthy.
      return shown !== 'unexplained' && missingNodes(view) > 0 ? 'unseen' : shown;
    }
    const { node, state, phase, deployment } = member;
    const isLeavingPool = member.isGoing || member.isScaledDown || isLeaving(deployment);
    if (node === undefined || state === undefined) {
      return isLeavingPool && missingNodes(view) === 0 ? undefined : 'unexplained';
    }
    return isLeavingPool || whyBeingRemoved(node) !== undefined
      ? classifyDeparture(node, { ...state, phase }, uid)
      : undefined;
  };
}

/** Replicas without a node, which the pool's limit counts as down. */
function missingNodes(view: PoolView): number {
  const setAside = readSetAsideFromView(view);
  const isThere = (member: Member): boolean =>
    !member.isGoing && (member.node !== undefined || takesNoSlot(setAside, memberNodeName(member)));
  return Math.max(0, view.replicas - countWhere(view.members, isThere));
}
