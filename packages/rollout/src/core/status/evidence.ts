// Adds to a blocker what the objects show about its cause, so that users need not look it up: a
// node's bad conditions, a second Node of its machine, its cordon, and the pods that a disruption
// budget lacks. No decision depends on these messages.
import { type Condition, isRecord, type Node, type Pod } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { conductorPrefix, decodeNode } from '@gardener-inplace/node-state/internal';
import { budgetName } from '../../drain/budget-coverage.js';
import { schedulingFailure } from '../../drain/placement.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { parseProblemConditions } from '../../node/taints.js';
import { blockerCodes } from '../../objects/blocker-codes.js';
import { type Blocker, type BlockerCode, createBlocker, withFacts } from '../../objects/blocker.js';
import {
  findCondition,
  groupBy,
  isReady,
  isTerminating,
  lazy,
  listed,
  memoized,
  nameOf,
  podName,
} from '../../objects/helpers.js';
import type { ContainerStatus } from '../../objects/pod-status.js';
import { inOrder } from '../../objects/read.js';
import { parseTime, shownTime } from '../../objects/time.js';
import { isProblemCondition } from '../observe/baseline.js';
import { diagnosePod } from '../observe/pods.js';
import type { ClusterFacts } from '../types.js';
import { indexUsedUpBudgets, type UsedUpBudget } from './used-up-budgets.js';

const maxConditionsShown = 3;
const maxPodsShown = 3;
const maxQuoteLength = 200;
const maxSchedulerQuoteLength = 500;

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
  readonly about: (subject: Omit<BlockerSubject, 'pods'>) => readonly string[];
  /** Adds those facts to the blocker, with the state of a disruption budget that it is about. */
  readonly explained: (blocker: Blocker, subject: BlockerSubject) => Blocker;
}

/** This is cheap to call, because nothing is indexed before a node with a problem needs it. */
export function createBlockerEvidence(cluster: ClusterFacts): BlockerEvidence {
  const findTwin = indexTwins(cluster.nodes);
  const findUsedUpBudget = indexUsedUpBudgets(cluster);
  const examineBudget = memoized((usedUp: UsedUpBudget) => ({
    facts: describeBudget(usedUp),
    hasFailingPod: usedUp.unhealthyPods.some((pod) => findPodError(pod) !== undefined),
  }));

  function explained(blocker: Blocker, subject: BlockerSubject): Blocker {
    const nodeFacts = describeNode(subject, findTwin(subject.node), blocker);
    const mayBeAboutBudget = budgetRelatedCodes.has(blocker.code);
    const usedUp = mayBeAboutBudget ? findUsedUpBudget(subject.pods) : undefined;
    if (usedUp === undefined) return withFacts(blocker, nodeFacts);

    const { facts, hasFailingPod } = examineBudget(usedUp);
    const advised = hasFailingPod ? withFailingPodHelp(blocker) : blocker;
    return withFacts(advised, [...facts, ...nodeFacts]);
  }

  return { about: (subject) => describeNode(subject, findTwin(subject.node)), explained };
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
  const since = quoted(shownTime(ready.lastTransitionTime ?? ''));
  return `${nameOf(node)} has been offline since ${since}, as during a reboot`;
}

function describeCondition(node: Node, condition: Condition): string {
  const { type, status, reason, message, lastTransitionTime: since } = condition;
  const state = since ? `has been ${status} since ${shownTime(since)}` : `is ${status}`;
  const summary = `condition ${quoted(type)} of ${nameOf(node)} ${quoted(state)}`;

  const why = quoted([reason, message].filter(Boolean).join(': '));
  return why === '' ? summary : `${summary} (${why})`;
}

/** Another Node object of the same machine. */
interface Twin {
  readonly node: Node;
  readonly by: 'provider ID' | 'system UUID';
}

/**
 * Returns a function that finds the twin of a node that is not ready. A machine registers a second
 * Node when an update changes its host name.
 */
export function indexTwins(nodes: readonly Node[]): (node: Node) => Twin | undefined {
  const byProviderID = lazy(() => groupBy(inOrder(nodes), providerIDOf));
  const bySystemUUID = lazy(() => groupBy(nodes, systemUUIDOf));

  return (node) => {
    if (isReady(node)) return undefined;

    const [sameProviderID] = findOthersWithKey(node, providerIDOf(node), byProviderID);
    if (sameProviderID !== undefined) return { node: sameProviderID, by: 'provider ID' };

    // Cloned machines can share a system UUID. So it counts only if just these two nodes have it,
    // and their provider IDs do not differ.
    const [sameUUID, ...clones] = findOthersWithKey(node, systemUUIDOf(node), bySystemUUID);
    if (sameUUID === undefined || clones.length > 0) return undefined;
    if (providerIDOf(node) && providerIDOf(sameUUID)) return undefined;
    return { node: sameUUID, by: 'system UUID' };
  };
}

const providerIDOf = ({ spec }: Node) => spec?.providerID;
const systemUUIDOf = ({ status }: Node) => status?.nodeInfo?.systemUUID?.toLowerCase();

function findOthersWithKey(
  node: Node,
  key: string | undefined,
  index: () => ReadonlyMap<string, readonly Node[]>,
): readonly Node[] {
  if (!key) return [];
  const nodesWithKey = index().get(key) ?? [];
  return nodesWithKey.filter((other) => nameOf(other) !== nameOf(node));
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
  const when = since ? ` at ${shownTime(since)}` : '';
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

/** Says which pods a budget lacks, and why one of them cannot be scheduled. */
function describeBudget({ budget, unhealthyPods }: UsedUpBudget): readonly string[] {
  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  if (currentHealthy >= expectedPods) return [];

  const pods = inOrder(unhealthyPods);
  const notFound = expectedPods - currentHealthy - pods.length;
  const lacking: string[] = [];
  if (pods.length > 0) lacking.push(listed(pods.map(describeUnhealthyPod), maxPodsShown));
  if (notFound === 1) lacking.push('1 pod that was not found');
  else if (notFound > 0) lacking.push(`${notFound} pods that were not found`);

  const state = `${budgetName(budget)} has ${currentHealthy} of ${expectedPods} pods healthy`;
  const summary = `disruption budget ${state}, and lacks ${lacking.join(' and ')}`;
  const schedulerQuote = pods.map(quoteScheduler).find(Boolean);
  if (schedulerQuote === undefined) return [summary];
  return [summary, `the scheduler says: ${schedulerQuote}`];
}

function describeUnhealthyPod(pod: Pod): string {
  const { spec, status } = pod;
  if (!spec?.nodeName) return `${podName(pod)} (not scheduled)`;
  if (isTerminating(pod)) return `${podName(pod)} (terminating on ${spec.nodeName})`;

  const containers: readonly ContainerStatus[] = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ];
  const waitingReason = containers.map(({ state }) => state?.waiting?.reason).find(Boolean);
  return `${podName(pod)} (${quoted(waitingReason ?? 'not ready')} on ${spec.nodeName})`;
}

/** Returns the scheduler's message without the part about preemption, which seldom helps. */
function quoteScheduler(pod: Pod): string | undefined {
  const message = schedulingFailure(pod)?.message;
  return message?.split('. preemption: ')[0]?.slice(0, maxSchedulerQuoteLength);
}

/** Returns the error of a pod that crashes or cannot start, as a phrase that follows its name. */
export function findPodError(pod: Pod): string | undefined {
  // An error does not depend on the time or on the node.
  const problem = diagnosePod(pod, 0, undefined);
  return problem?.hasError === true ? problem.text : undefined;
}

/** A budget that lacks a failing pod does not recover by itself, so waiting is bad advice. */
function withFailingPodHelp(blocker: Blocker): Blocker {
  if (!advisesWaiting(blocker)) return blocker;
  return createBlocker({ ...blocker, help: 'check the events and logs of the failing pod' });
}

/** Whether the blocker has the help of an ordinary wait, which is "no action needed". */
export function advisesWaiting({ help }: Blocker): boolean {
  return help === blockerCodes.QUEUED.help;
}

/** Shortens text that a node or a controller wrote, and puts it on one line. */
export function quoted(text: string): string {
  const shortened = text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}...` : text;
  return shortened.replace(/\s+/g, ' ').trim();
}
