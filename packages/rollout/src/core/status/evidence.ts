import {
  type Condition,
  isRecord,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { conductorPrefix, decodeNode } from '@gardener-inplace/node-state/internal';
import { budgetName, indexBudgets } from '../../drain/budget-coverage.js';
import { isHealthyForBudget } from '../../drain/budget-status.js';
import { evictionBlocker } from '../../drain/budgets.js';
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
  nameOf,
  podName,
} from '../../objects/helpers.js';
import type { ContainerStatus } from '../../objects/pod-status.js';
import { inOrder } from '../../objects/read.js';
import { shownTime } from '../../objects/time.js';
import { isProblemCondition } from '../observe/baseline.js';
import { diagnosePod } from '../observe/pods.js';
import type { ClusterFacts } from '../types.js';

// What the objects show beyond a blocker's cause, so that a reader need not look it up. No decision
// depends on it.

/** The node that a blocker belongs to. */
export interface BlockerSubject {
  readonly node: Node;
  readonly pods: readonly Pod[];
  /** The conditions that make it unhealthy when they are true, separated by commas. */
  readonly problemConditions?: string | undefined;
}

export interface BlockerEvidence {
  /** What is wrong with the node itself. Empty for a healthy one. */
  readonly about: (subject: Omit<BlockerSubject, 'pods'>) => readonly string[];
  /** The blocker, with those facts and the state of a disruption budget that it is about. */
  readonly explained: (blocker: Blocker, subject: BlockerSubject) => Blocker;
}

/** A PodDisruptionBudget that is used up. */
interface BudgetState {
  readonly facts: readonly string[];
  readonly lacksFailingPod: boolean;
}

/** Whether a pod has an error does not depend on the time. */
const hasError = (pod: Pod): boolean => diagnosePod(pod, 0, undefined)?.hasError === true;

const aboutBudgets: ReadonlySet<string> = new Set<BlockerCode>([
  'BUDGET_IN_USE',
  'BUDGET_USED_UP',
  'DRAIN_IMPOSSIBLE',
  'EVICTION_BLOCKED',
  'IMPOSSIBLE_BUDGET',
  'MACHINE_CONTROLLER',
  'OVERDUE',
]);

/** Nothing is indexed before a node with a problem needs it. */
export function createBlockerEvidence({
  nodes,
  pods = [],
  otherPods = [],
  budgets = [],
}: ClusterFacts): BlockerEvidence {
  const findTwin = indexTwins(nodes);
  const budgetsOf = lazy(() => indexBudgets(budgets));
  const unreadyPods = lazy(() => {
    const covered = [...pods, ...otherPods]
      .filter(isLacking)
      .flatMap((pod) => budgetsOf()(pod).map((budget) => ({ budget, pod })));
    return groupBy(covered, ({ budget }) => budgetName(budget));
  });
  const states = new Map<PodDisruptionBudget, BudgetState>();

  function aboutBudget({ pods: own }: BlockerSubject): BudgetState | undefined {
    const lackingIn = (budget: PodDisruptionBudget): readonly Pod[] =>
      (unreadyPods().get(budgetName(budget)) ?? []).map(({ pod }) => pod);
    const usedUp = own
      .filter((pod) => evictionBlocker(pod, budgetsOf()(pod))?.code === 'BUDGET_USED_UP')
      .flatMap(budgetsOf());
    const budget = usedUp.find((each) => lackingIn(each).some(schedulingFailure)) ?? usedUp[0];
    if (budget === undefined) return undefined;
    const lacking = lackingIn(budget);
    if (!states.has(budget)) {
      states.set(budget, {
        facts: unhealthyPods(budget, lacking),
        lacksFailingPod: lacking.some(hasError),
      });
    }
    return states.get(budget);
  }

  const about = (
    { node, problemConditions }: Omit<BlockerSubject, 'pods'>,
    isUpdating = false,
  ): readonly string[] => [
    ...badConditions(node, problemConditions, isUpdating),
    ...renaming(findTwin(node)),
    ...cordon(node),
  ];

  function explained(blocker: Blocker, subject: BlockerSubject): Blocker {
    const ofBudget = aboutBudgets.has(blocker.code) ? aboutBudget(subject) : undefined;
    const advised = ofBudget?.lacksFailingPod === true ? withoutReassurance(blocker) : blocker;
    return withFacts(advised, [
      ...(ofBudget?.facts ?? []),
      ...about(subject, blocker.shownAs === 'UPDATING'),
    ]);
  }
  return { about, explained };
}

/** A budget that lacks a failing pod does not open by itself. */
const withoutReassurance = (blocker: Blocker): Blocker =>
  blocker.help === blockerCodes.QUEUED.help
    ? createBlocker({ ...blocker, help: 'check the events and logs of the failing pod' })
    : blocker;

/** Text that a node or a controller wrote, of any length. */
export const quoted = (text: string): string =>
  (text.length > 200 ? `${text.slice(0, 200)}...` : text).replace(/\s+/g, ' ').trim();

function badConditions(
  node: Node,
  configured: string | undefined,
  isUpdating: boolean,
): readonly string[] {
  const problems = parseProblemConditions(configured);
  const isBad = ({ type, status, reason, lastTransitionTime }: Condition): boolean =>
    // Without a reason or a time, `Ready` says no more than the blocker does.
    type === 'Ready'
      ? status !== 'True' && Boolean(reason || lastTransitionTime)
      : isProblemCondition(type, status, problems);
  const bad = node.status?.conditions?.filter(isBad) ?? [];
  // When a kubelet stops reporting, all its conditions turn Unknown together.
  const isSilent = bad.some(({ type, status }) => type === 'Ready' && status === 'Unknown');
  const mayBeRebooting = isUpdating && isSilent && wentDownAfterDrain(node);
  return bad
    .filter(({ type, status }) => !isSilent || type === 'Ready' || status !== 'Unknown')
    .slice(0, 3)
    .map(({ type, status, reason, message, lastTransitionTime: since }) => {
      if (type === 'Ready' && mayBeRebooting) {
        return `${nameOf(node)} has been offline since ${quoted(shownTime(since ?? ''))}, as during a reboot`;
      }
      const why = quoted([reason, message].filter(Boolean).join(': '));
      const state = since ? `has been ${status} since ${shownTime(since)}` : `is ${status}`;
      return `condition ${quoted(type)} of ${nameOf(node)} ${quoted(state)}${why && ` (${why})`}`;
    });
}

function wentDownAfterDrain(node: Node): boolean {
  const downAt = Date.parse(findCondition(node, 'Ready')?.lastTransitionTime ?? '');
  return downAt >= Date.parse(readyMarkSince(decodeNode(node).marks) ?? '');
}

/** Another Node object of the same machine. */
interface Twin {
  readonly node: Node;
  readonly by: 'provider ID' | 'system UUID';
}

/**
 * For a node that is not ready, the other one that its machine has registered. That happens when an
 * update changes the host name. Cloned machines can share a system UUID, so it counts only if it is
 * not in wider use and the provider IDs do not differ.
 */
export function indexTwins(nodes: readonly Node[]): (node: Node) => Twin | undefined {
  const uuidOf = ({ status }: Node): string | undefined =>
    status?.nodeInfo?.systemUUID?.toLowerCase();
  const byProviderID = lazy(() => groupBy(inOrder(nodes), ({ spec }) => spec?.providerID));
  const byUUID = lazy(() => groupBy(nodes, uuidOf));
  return (node) => {
    if (isReady(node)) return undefined;
    const isOther = (other: Node): boolean => nameOf(other) !== nameOf(node);
    const id = node.spec?.providerID;
    const same = id ? byProviderID().get(id)?.find(isOther) : undefined;
    if (same !== undefined) return { node: same, by: 'provider ID' };
    const [other, ...more] =
      byUUID()
        .get(uuidOf(node) ?? '')
        ?.filter(isOther) ?? [];
    return other === undefined || more.length > 0 || (id && other.spec?.providerID)
      ? undefined
      : { node: other, by: 'system UUID' };
  };
}

const renaming = (twin: Twin | undefined): readonly string[] =>
  twin === undefined
    ? []
    : [
        `node ${nameOf(twin.node)} has the same ${twin.by}, so the machine is registered under two names`,
      ];

/**
 * The API server records who last set a field. Caches drop that, and then only our own annotation
 * can tell.
 */
function cordon(node: Node): readonly string[] {
  if (node.spec?.unschedulable !== true) return [];
  const { phase, marks } = decodeNode(node);
  if (holdsSlot(phase) || marks.cordonOwner?.startsWith(conductorPrefix)) return [];
  const entries: unknown = node.metadata?.managedFields;
  const entry: unknown = (Array.isArray(entries) ? entries : []).find((each) =>
    fieldAt(each, 'fieldsV1', 'f:spec', 'f:unschedulable'),
  );
  const manager = fieldAt(entry, 'manager');
  const who = typeof manager === 'string' ? manager : marks.cordonOwner;
  const since = node.spec.taints?.find(
    ({ key }) => key === 'node.kubernetes.io/unschedulable',
  )?.timeAdded;
  if (!who && !since) return [];
  const byWhom = who ? ` by ${quoted(who)}` : '';
  const when = since ? ` at ${shownTime(since)}` : '';
  return [`${nameOf(node)} was cordoned${byWhom}${when}`];
}

const fieldAt = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((found, key) => (isRecord(found) ? found[key] : undefined), value);

const isLacking = (pod: Pod): boolean =>
  !isHealthyForBudget(pod) && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed';

/** Which pods a budget lacks. `pods` are those of its own that do not serve. */
function unhealthyPods(budget: PodDisruptionBudget, pods: readonly Pod[]): readonly string[] {
  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  if (currentHealthy >= expectedPods) return [];
  const unready = inOrder(pods);
  const absent = expectedPods - currentHealthy - unready.length;
  const absentPods =
    absent === 1 ? '1 pod that was not found' : `${absent} pods that were not found`;
  const lacking = [
    ...(unready.length > 0 ? [listed(unready.map(podState), 3)] : []),
    ...(absent > 0 ? [absentPods] : []),
  ];
  const healthy = `${currentHealthy} of ${expectedPods} pods healthy`;
  const summary = `disruption budget ${budgetName(budget)} has ${healthy}, and lacks ${lacking.join(' and ')}`;
  // The part about preemption seldom helps.
  const reason = unready
    .map((pod) => schedulingFailure(pod)?.message?.split('. preemption: ')[0])
    .find(Boolean);
  return reason === undefined
    ? [summary]
    : [summary, `the scheduler says: ${reason.slice(0, longestSchedulerQuote)}`];
}

const longestSchedulerQuote = 500;

function podState(pod: Pod): string {
  const { spec, status } = pod;
  if (!spec?.nodeName) return `${podName(pod)} (not scheduled)`;
  const containers: readonly ContainerStatus[] = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ];
  const waiting = containers.map(({ state }) => state?.waiting?.reason).find(Boolean);
  return `${podName(pod)} (${isTerminating(pod) ? 'terminating' : quoted(waiting ?? 'not ready')} on ${spec.nodeName})`;
}
