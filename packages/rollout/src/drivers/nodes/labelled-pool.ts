// What `runNodeRollout` changes in a plan of `planNodes`, and which warnings it shows for a plan.
// The planner does not know the program's labels, its option `update` or its other replicas.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { readableNode } from '@gardener-inplace/node-state/internal';
import { type Blocker, blocked } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import type { Write } from '../../objects/write.js';
import { readForeignNode } from './other-rollouts.js';
import { createOwnIdCheck } from './snapshot.js';
import type { NodesPlan, NodesSnapshot } from './types.js';

/**
 * Whether Gardener updates the node. A pool must leave it out: machine-controller-manager acts on
 * the same marks, so it would update the node a second time.
 */
export const isGardenerNode = ({ metadata }: Node): boolean =>
  metadata?.labels?.[marks.pool] !== undefined;

/** Returns the id of the rollout that has this Lease. */
export const rolloutIdOf = (lease: { readonly namespace: string; readonly name: string }): string =>
  `${lease.namespace}/${lease.name}`;

/** Returns a function that says whether a node has the marks of a rollout other than this one. */
export function createForeignNodeCheck(
  snapshot: Pick<NodesSnapshot, 'id' | 'record'>,
): (node: Node) => boolean {
  const isOwnId = createOwnIdCheck(snapshot);
  return (node) => readForeignNode(readableNode(node), isOwnId) !== undefined;
}

interface LabelledPool {
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Readonly<Record<string, string>>;
  /** The nodes that have the labels, but were left out of the plan because of `isGardenerNode`. */
  readonly gardenerNodes: readonly Node[];
  /** Whether the program updates the nodes itself, with its option `update`. */
  readonly callsUpdate: boolean;
}

/** Turns the planner's plan into the one that the active replica applies. */
export function adaptPlanToPool(plan: NodesPlan, pool: LabelledPool): NodesPlan {
  const explained = withGardenerNodes(withHelpForLabels(plan, pool.labels), pool.gardenerNodes);
  return pool.callsUpdate ? withoutDeadlinesAndAttempts(explained) : explained;
}

/**
 * Turns a plan for the target of a replica that is gone into a report. The standby that makes the
 * report writes nothing, and calls no check or hook.
 */
export function reportAbandonedRollout(
  plan: NodesPlan,
  { target, record = plan.record }: Pick<NodesSnapshot, 'target' | 'record'>,
  ownTarget: string,
): NodesPlan {
  const cause = `the replica with the target ${target} is gone, and the Lease does not show its rollout as finished`;
  const help = `start a replica with ${target} to finish it, or restart this one to return the pool to ${ownTarget}`;
  const report = { ...plan, record, decisions: [], calls: [], reliesOn: [], warnings: [] };
  return withManualBlocker(report, blocked('MANAGED_ELSEWHERE', cause, { help }));
}

interface PlanWarnings {
  readonly warnings: readonly string[];
  /** Identifies what needs the user's attention, if anything does. Pass it with the next plan. */
  readonly alertKey: string | undefined;
}

/**
 * Chooses the warnings for a plan that has been applied. A pool that is empty or needs manual
 * action is reported once, until the code or the node changes. So is the wait for another rollout.
 */
export function choosePlanWarnings(
  plan: NodesPlan,
  lastAlertKey: string | undefined,
): PlanWarnings {
  // The policy cannot change, so the program warns of deletions only once, at its start.
  const warnings = plan.warnings
    .filter(({ code }) => code !== 'DELETES_PROTECTED_PODS')
    .map(({ detail, help }) => `${detail}; ${help}`);

  const { alertKey, text } = findAlert(plan) ?? {};
  const isNew = text !== undefined && alertKey !== lastAlertKey;
  return { warnings: isNew ? [...warnings, text] : warnings, alertKey };
}

function findAlert(plan: NodesPlan): { alertKey: string; text: string } | undefined {
  const alert = plan.poolStatus.needsPerson ?? emptyPoolBlockerOf(plan);
  if (alert) return { alertKey: `${alert.code} ${alert.action?.node}`, text: alert.detail };

  const { code, detail = '' } = plan.blocker ?? {};
  const waitsForTurn = code === 'OTHER_POOL_BUSY' || code === 'OTHER_POOL_FIRST';
  return waitsForTurn ? { alertKey: 'turn', text: detail } : undefined;
}

const emptyPoolBlockerOf = ({ nodes, blocker }: NodesPlan): Blocker | undefined =>
  nodes.length === 0 && blocker?.code === 'NOTHING_TO_SELECT' ? blocker : undefined;

/** Replaces the help for an empty pool, in which the planner names its own argument. */
function withHelpForLabels(plan: NodesPlan, labels: LabelledPool['labels']): NodesPlan {
  const plannerBlocker = emptyPoolBlockerOf(plan);
  if (plannerBlocker === undefined) return plan;

  const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  const cause = `the pool has no nodes, because none has the labels ${selector.join()}`;
  const help = 'check the option "labels", or label the nodes';
  const blocker = { ...plannerBlocker, cause, help, detail: `${cause}; ${help}` };
  const needsPerson = plan.poolStatus.needsPerson === undefined ? undefined : blocker;
  return { ...plan, blocker, poolStatus: { ...plan.poolStatus, blocker, needsPerson } };
}

/** Once the other nodes are done, names the nodes that were left out, in a blocker of the pool. */
function withGardenerNodes(plan: NodesPlan, gardenerNodes: readonly Node[]): NodesPlan {
  const hasWorkLeft = !plan.isComplete && plan.nodes.length > 0;
  if (gardenerNodes.length === 0 || hasWorkLeft) return plan;

  const cause = `Gardener updates ${listed(gardenerNodes.map(nameOf))}, as the label ${marks.pool} shows`;
  const help = 'choose labels that match only nodes without a Machine';
  return withManualBlocker(plan, blocked('MANAGED_ELSEWHERE', cause, { help }));
}

/** Makes the plan incomplete, with a blocker that needs manual action. */
const withManualBlocker = (plan: NodesPlan, blocker: Blocker): NodesPlan => ({
  ...plan,
  isComplete: false,
  blocker,
  poolStatus: { ...plan.poolStatus, state: 'stopped', blocker, needsPerson: blocker },
});

/**
 * Removes the decisions that the process which calls `update` makes itself.
 *
 * That process keeps the deadline, because the planner times an update from its ready mark. Another
 * clock may have written the mark, and after an outage or a crash the mark is older than the call.
 * The process also records every attempt, so that a bare success label ends no update.
 */
const withoutDeadlinesAndAttempts = (plan: NodesPlan): NodesPlan => ({
  ...plan,
  decisions: plan.decisions.filter(
    ({ kind, writes }) => kind !== 'fail-overdue' && !writes.some(recordsAttempt),
  ),
});

const recordsAttempt = (write: Write): boolean =>
  write.verb === 'patch' && typeof annotationsOf(write.body)[marks.attempt] === 'string';
