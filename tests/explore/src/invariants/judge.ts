import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import {
  isLiving,
  machinesOf,
  missedNodes,
  nodeNamed,
  nodesOf,
  poolFacts,
} from '../invariants/facts.js';
import { wantedClass } from '../model/agents.js';
import { isCanceled, notGivenBack } from '../model/cancellations.js';
import { policyOf } from '../model/configuration.js';
import { ofKind } from '../model/edit.js';
import { autoscalerAnnotation, hasOwnSoftTaint } from '../model/initial.js';
import type { Model } from '../model/model.js';
import { snapshotOf } from '../model/plan.js';
import type { State } from '../model/state.js';
import { timeOf } from '../store/time.js';

/** 9. At rest each node is updated and clean, or waits for a reason that holds. */
export function judge(model: Model, state: State, isHelped: boolean): readonly string[] {
  const report = model.subject.explain(
    snapshotOf(state, state.refusals),
    policyOf(model.configuration),
    timeOf(state.clock),
  );
  const problems = [
    ...forgotten(model, state, report),
    ...notGivenBack(state),
    ...(isHelped
      ? []
      : absent(state).map((name) => `9 progress: ${name} is lost, and cannot be set aside`)),
    ...report.nodes.flatMap((node) =>
      node.waitsFor === 'DONE' ? unclean(state, node.node) : unjustified(model, state, node),
    ),
  ];
  const count = machinesOf(state).filter(isLiving).length;
  const { replicas, isPaused } = poolFacts(state);
  const isHeldUp = isPaused || report.nodes.some(({ waitsFor }) => waitsFor !== 'DONE');
  return count === replicas || isHeldUp
    ? problems
    : [...problems, `9 progress: the pool rests with ${count} machines of ${replicas}`];
}

/** 10. A lost node is reported, and counts as failed once its time is up. */
function forgotten(
  { configuration }: Model,
  state: State,
  { nodes, isComplete, failed }: PoolReport,
): readonly string[] {
  const isReported = (name: string): boolean =>
    nodes.some(({ node, waitsFor }) => node === name && waitsFor === 'NODE_LOST');
  return state.lost.flatMap((name) => {
    if (isComplete || !isReported(name)) {
      return [`10 lost: ${name} was deleted during its update, and is not reported as lost`];
    }
    return configuration.deadlines === true && failed === 0
      ? [`10 lost: the time of ${name} is up, but it does not count as failed`]
      : [];
  });
}

export const hasOurTaint = (state: State, name: string): boolean =>
  nodeNamed(state, name)?.isAvoided === true &&
  !hasOwnSoftTaint(state.target.contents.get(`Node/${name}`)?.object.metadata.uid);

/** What is left of ours on a node whose update is over. */
export function unclean(state: State, name: string): readonly string[] {
  const node = nodeNamed(state, name);
  const content = state.target.contents.get(`Node/${name}`);
  if (node === undefined || content === undefined) return [];
  const { uid, annotations } = content.object.metadata;
  const annotation = annotations?.[autoscalerAnnotation];
  const originalAnnotation = uid === 'uid-n1' ? 'false' : undefined;
  // A canary that someone cordoned cannot end its soak, and stays protected until it does.
  const isProtected =
    node.isCordoned && poolFacts(state).canaries.includes(name) && annotation === 'true';
  const left = [
    ...(node.isCandidate ? ['the candidate label'] : []),
    ...(node.claim === undefined ? [] : ['a claim']),
    ...(node.isReadyMarked ? ['a ready mark'] : []),
    ...(node.cordonOwner === undefined ? [] : ['a cordon owner']),
    ...(node.isCordoned && state.hosts.byNode[name]?.isForeignCordon !== true ? ['a cordon'] : []),
    ...(hasOurTaint(state, name) ? ['the soft taint'] : []),
    ...(node.taintOwner === undefined ? [] : ['a taint owner']),
    ...(isProtected || annotation === originalAnnotation
      ? []
      : [`the autoscaler annotation ${annotation}`]),
    ...(poolFacts(state).recorded.includes(name) ? ['an entry in the pool record'] : []),
  ];
  return left.map((what) => `9 progress: ${name} is updated but ${what} stays`);
}

const namesLostNode = (state: State, { detail }: NodeReport): boolean =>
  awaited(state).some((name) => detail.startsWith(`${name} `));

export type Reasons = Readonly<
  Record<string, (state: State, node: NodeReport, model: Model) => boolean>
>;

/** Reasons must be true: at rest nothing may "come next". */
export const reasons: Reasons = {
  PAUSED: (state) => poolFacts(state).isPaused,
  HELD: (state, { node }) => isCanceled(state, node),
  START: (state) => poolFacts(state).isPaused,
  FOREIGN_CORDON: (state, { node }) =>
    nodeNamed(state, node)?.isCordoned === true &&
    nodeNamed(state, node)?.cordonOwner === undefined,
  FAILED: (state, { node, machine }) =>
    nodeNamed(state, node)?.result === 'failed' || isOverdue(state, machine),
  NODE_MISSING: (state, { node }) => !state.target.contents.has(`Node/${node}`),
  NODE_LOST: namesLostNode,
  TOO_MANY_FAILURES: (state, _, { configuration }) =>
    configuration.failureBudget !== undefined && awaited(state).length > 0,
  CANARY_UNHEALTHY: (state) =>
    poolFacts(state).canaries.some(
      (name) => nodeNamed(state, name)?.isCordoned === true || awaited(state).includes(name),
    ),
  CANARY_FAILED: (state) =>
    poolFacts(state).canaries.some(
      (name) => nodeNamed(state, name)?.result === 'failed' || awaited(state).includes(name),
    ),
  NO_FREE_SLOT: (state, report) =>
    namesLostNode(state, report) ||
    nodesOf(state).some(
      (other) => other.name !== report.node && (other.isCordoned || other.result === 'failed'),
    ),
  FAILURE_BUDGET_SPENT: (state) => nodesOf(state).some(({ result }) => result === 'failed'),
  WAITING_FOR_SURGE: (state) =>
    nodesOf(state).some(({ isCordoned, result }) => isCordoned || result === 'failed'),
  // An agent that records nothing does not act twice on one ready mark; the deadline, where it
  // passes, ends the wait.
  AGENT: (state, { node }, { configuration }) =>
    configuration.deadlines !== true && state.hosts.byNode[node]?.hasSeenReady === true,
  UNCONFIRMED: (state, { node }) => state.hosts.byNode[node]?.system !== wantedClass(state, node),
};

/** Missing nodes that have not been set aside. Setting one aside must end the wait for it. */
function awaited(state: State): readonly string[] {
  const decisions = ofKind(state.control, 'MachineDeployment').map(
    ({ object }) => object.metadata.annotations?.[setAside] ?? '',
  );
  return missedNodes(state).flatMap(({ name, uid }) =>
    decisions.some((text) => text.includes(`"${uid}"`)) ? [] : name,
  );
}

const absent = (state: State): readonly string[] =>
  awaited(state).filter((name) => nodeNamed(state, name) === undefined);

const setAside = 'inplace.gardener.cloud/set-aside';

const isOverdue = (state: State, machine: string): boolean => {
  const status = state.control.contents.get(`Machine/${machine}`)?.object.status as
    | { currentStatus?: { phase?: string } }
    | undefined;
  return status?.currentStatus?.phase === 'InPlaceUpdateFailed';
};

export const unjustified = (
  model: Model,
  state: State,
  node: NodeReport,
  valid = reasons,
): readonly string[] =>
  valid[node.waitsFor]?.(state, node, model) === true
    ? []
    : [
        `9 progress: at rest ${node.node || node.machine} is ${node.phase} and the reason given is ${node.waitsFor} (${node.detail})`,
      ];
