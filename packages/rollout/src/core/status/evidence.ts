// Adds to a blocker what the objects show about its cause, so that users need not look it up: a
// node's bad conditions, a second Node of its machine, its cordon, and the pods that a disruption
// budget lacks. No decision depends on these messages.
import type { Condition, Node, Pod } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { conductorPrefix, decodeNode, holdsSlot } from '@gardener-inplace/node-state/internal';
import { isProblemCondition } from '../../node/conditions.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { parseProblemConditions } from '../../node/taints.js';
import { indexTwins, type Twin } from '../../node/twins.js';
import {
  advisesWaiting,
  type Blocker,
  type BlockerCode,
  createBlocker,
  withFacts,
} from '../../objects/blocker.js';
import { findCondition, memoized, nameOf, podName, quoted } from '../../objects/helpers.js';
import { formatTime, parseTime } from '../../objects/time.js';
import { diagnosePod } from '../observe/pod-problems.js';
import type { ClusterFacts } from '../types.js';
import {
  describeBudget,
  indexUsedUpBudgets,
  listShownPods,
  type UsedUpBudget,
} from './used-up-budgets.js';

const maxConditionsShown = 3;

/** The blockers that a used-up disruption budget may be behind. */
const budgetRelatedCodes: ReadonlySet<string> = new Set<BlockerCode>([
  'BUDGET_IN_USE',
  'BUDGET_USED_UP',
  'DRAIN_IMPOSSIBLE',
  'EVICTION_BLOCKED',
  'IMPOSSIBLE_BUDGET',
  'MACHINE_CONTROLLER',
  'OVERDUE',
]);

/** The node that a blocker belongs to. */
export interface BlockerSubject {
  readonly node: Node;
  readonly pods: readonly Pod[];
  /** The conditions that make it unhealthy when they are true, separated by commas. */
  readonly problemConditions?: string | undefined;
}

export interface BlockerEvidence {
  /** Lists what is wrong with the node itself. The list is empty for a healthy node. */
  readonly describeNode: (subject: Omit<BlockerSubject, 'pods'>) => readonly string[];
  /** Adds those facts to the blocker, with the state of a disruption budget that it is about. */
  readonly addEvidence: (blocker: Blocker, subject: BlockerSubject) => Blocker;
}

/** This is cheap to call, because nothing is indexed before a node with a problem needs it. */
export function createBlockerEvidence(cluster: ClusterFacts): BlockerEvidence {
  const findTwin = indexTwins(cluster.nodes);
  const findUsedUpBudget = indexUsedUpBudgets(cluster);
  const examineBudget = memoized((usedUp: UsedUpBudget) => ({
    facts: describeBudget(usedUp),
    podProblems: describePodErrors(listShownPods(usedUp)),
    hasFailingPod: usedUp.unhealthyPods.some((pod) => findPodError(pod) !== undefined),
  }));

  function addEvidence(blocker: Blocker, subject: BlockerSubject): Blocker {
    const nodeFacts = describeNode(subject, findTwin(subject.node), blocker);
    const mayBeAboutBudget = budgetRelatedCodes.has(blocker.code);
    const usedUp = mayBeAboutBudget ? findUsedUpBudget(subject.pods) : undefined;
    if (usedUp === undefined) return withFacts(blocker, nodeFacts);

    const { facts, podProblems, hasFailingPod } = examineBudget(usedUp);
    const advised = hasFailingPod ? withFailingPodHelp(blocker) : blocker;
    const explained = withFacts(advised, [...facts, ...nodeFacts]);
    if (podProblems.length === 0) return explained;
    return { ...explained, about: { ...explained.about, podProblems } };
  }

  return { describeNode: (subject) => describeNode(subject, findTwin(subject.node)), addEvidence };
}

function describeNode(
  subject: Omit<BlockerSubject, 'pods'>,
  twin: Twin | undefined,
  blocker?: Blocker,
): readonly string[] {
  const facts = [
    ...describeBadConditions(subject, blocker),
    describeTwin(twin),
    describeCordon(subject.node),
  ];
  return facts.filter((fact) => fact !== undefined);
}

function describeBadConditions(
  { node, problemConditions }: Omit<BlockerSubject, 'pods'>,
  blocker: Blocker | undefined,
): readonly string[] {
  const problemTypes = parseProblemConditions(problemConditions);
  const bad = node.status?.conditions?.filter((each) => isWorthShowing(each, problemTypes)) ?? [];

  // When a kubelet stops reporting, all its conditions turn Unknown. Of those, `Ready` is enough.
  const isSilent = bad.some(({ type, status }) => type === 'Ready' && status === 'Unknown');
  const shown = isSilent
    ? bad.filter(({ type, status }) => type === 'Ready' || status !== 'Unknown')
    : bad;

  // A blocker is shown as `UPDATING` only while the update is within its timeout.
  const mayBeRebooting = isSilent && blocker?.shownAs === 'UPDATING' && wentDownAfterDrain(node);
  return shown.slice(0, maxConditionsShown).map((condition) => {
    if (condition.type === 'Ready' && mayBeRebooting) return describeReboot(node, condition);
    return describeCondition(node, condition);
  });
}

function isWorthShowing(condition: Condition, problemTypes: readonly string[]): boolean {
  const { type, status, reason, lastTransitionTime } = condition;
  if (type !== 'Ready') return isProblemCondition(type, status, problemTypes);

  // Without a reason or a time, `Ready` says no more than the blocker does.
  return status !== 'True' && Boolean(reason || lastTransitionTime);
}

function wentDownAfterDrain(node: Node): boolean {
  const downAt = parseTime(findCondition(node, 'Ready')?.lastTransitionTime);
  const drainedAt = parseTime(readyMarkSince(decodeNode(node).marks));
  return downAt !== undefined && drainedAt !== undefined && downAt >= drainedAt;
}

function describeReboot(node: Node, ready: Condition): string {
  const since = quoted(formatTime(ready.lastTransitionTime ?? ''));
  return `${nameOf(node)} has been offline since ${since}, as during a reboot`;
}

function describeCondition(node: Node, condition: Condition): string {
  const { type, status, reason, message, lastTransitionTime: since } = condition;
  const state = since ? `has been ${status} since ${formatTime(since)}` : `is ${status}`;
  const summary = `condition ${quoted(type)} of ${nameOf(node)} ${quoted(state)}`;

  const why = quoted([reason, message].filter(Boolean).join(': '));
  return why === '' ? summary : `${summary} (${why})`;
}

function describeTwin(twin: Twin | undefined): string | undefined {
  if (twin === undefined) return undefined;
  const finding = `node ${nameOf(twin.node)} has the same ${twin.by}`;
  return `${finding}, so the machine is registered under two names`;
}

/** Says who cordoned the node and when, unless the cordon is part of a rollout. */
function describeCordon(node: Node): string | undefined {
  if (node.spec?.unschedulable !== true) return undefined;
  const { phase, marks } = decodeNode(node);
  if (holdsSlot(phase) || marks.cordonOwner?.startsWith(conductorPrefix)) return undefined;

  // Caches drop `managedFields`, and then only our own annotation can name the owner.
  const owner = findCordonManager(node) ?? marks.cordonOwner;
  const taint = node.spec.taints?.find(({ key }) => key === 'node.kubernetes.io/unschedulable');
  const since = taint?.timeAdded;
  if (!owner && !since) return undefined;

  const byWhom = owner ? ` by ${quoted(owner)}` : '';
  const when = since ? ` at ${formatTime(since)}` : '';
  return `${nameOf(node)} was cordoned${byWhom}${when}`;
}

/** Returns the program that set `spec.unschedulable`, as the API server has recorded it. */
function findCordonManager({ metadata }: Node): string | undefined {
  const managedFields: unknown = metadata?.managedFields;
  if (!Array.isArray(managedFields)) return undefined;

  const path = ['fieldsV1', 'f:spec', 'f:unschedulable'];
  const entry: unknown = managedFields.find((each) => fieldAt(each, path));
  const manager = fieldAt(entry, ['manager']);
  return typeof manager === 'string' ? manager : undefined;
}

function fieldAt(value: unknown, path: readonly string[]): unknown {
  return path.reduce((parent, key) => (isRecord(parent) ? parent[key] : undefined), value);
}

/** Describes each pod that crashes or cannot start. */
export function describePodErrors(pods: readonly Pod[]): readonly string[] {
  const descriptions: string[] = [];
  for (const pod of pods) {
    const error = findPodError(pod);
    if (error !== undefined) descriptions.push(`pod ${podName(pod)} ${error}`);
  }
  return descriptions.sort();
}

/** Returns the error of a pod that crashes or cannot start, as a phrase that follows its name. */
function findPodError(pod: Pod): string | undefined {
  // An error does not depend on the time or on the node.
  const anyTime = 0;
  const problem = diagnosePod(pod, anyTime, undefined);
  return problem?.hasError === true ? problem.text : undefined;
}

/** A budget that lacks a failing pod does not recover by itself, so waiting is bad advice. */
function withFailingPodHelp(blocker: Blocker): Blocker {
  if (!advisesWaiting(blocker)) return blocker;
  return createBlocker({ ...blocker, help: 'check the events and logs of the failing pod' });
}
