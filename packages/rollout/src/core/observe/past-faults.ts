// The faults that updated nodes have had. An entry is removed only if we see that the version was
// not the cause, or that a user allows the fault. The entry of an accepted node stays, but needs no
// new canary.
import { successTime } from '../../node/history.js';
import { own } from '../../objects/helpers.js';
import { day, minute, parseTime, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import {
  markFaultsAnswered,
  type PastFault,
  isAboutAll,
  faultsAwaitingCanary,
} from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { failureTime, isExplainedByOldNodes } from './failed-workloads.js';
import { isJustBack } from './unreleased-slots.js';
import { isNodeDown } from './known-versions.js';
import { startupAllowance } from './pods.js';
import { isAccepted, isAllowed } from './stop-ends.js';
import type { Finding, WorkloadHealth } from './workload-health.js';
import { identifyWorkload } from './workload-names.js';

/** An outage must not fill the record. */
const maximumFaultCharacters = 8000;

type Fault = Pick<PastFault, 'node' | 'subject'>;

const faultKey = ({ node = '', subject = '' }: Fault): string => `${node} ${subject}`;

function faultsInFinding({ node, pod, subjects = [] }: Finding): readonly Fault[] {
  if (pod !== undefined) return [{ node: node.name, subject: identifyWorkload(pod).name }];
  return subjects.length === 0
    ? [{ node: node.name }]
    : subjects.map((subject) => ({ node: node.name, subject }));
}

interface FaultFacts {
  readonly findings: readonly Finding[];
  /** The active stops: the failed workloads that block the version. */
  readonly stops: readonly FailedWorkload[];
  readonly failedWorkloads: readonly FailedWorkload[];
  readonly updated: readonly RolloutNode[];
}

/** The canaries that have failed a check for five minutes. */
function failingChecks(
  { time }: StartContext,
  { checks = [], tracked = [] }: RolloutProgress,
): readonly Fault[] {
  const isUnhealthy = (node: string | undefined): boolean =>
    tracked.some(({ name, state }) => name === node && state === 'unhealthy');
  const hasLasted = (since: string | undefined): boolean =>
    time - (parseTime(since) ?? time) >= startupAllowance;
  const failing = checks.filter(({ when, isOk }) => when === 'after' && isOk === false);
  return failing
    .filter(({ node, since }) => isUnhealthy(node) && hasLasted(since))
    .map(({ node }) => ({ node }));
}

/**
 * When a stop lapses, no pod has shown that the later version works. So that version begins with a
 * canary, and so does each rollout while the warning lasts.
 */
function lapses(
  { isNewRollout }: StartContext,
  before: readonly FailedWorkload[],
  after: readonly FailedWorkload[],
): readonly Fault[] {
  const known = isNewRollout === true ? [] : before.map(({ lapsedAt }) => lapsedAt);
  return after
    .filter((each) => hasLapsed(each) && !known.includes(each.lapsedAt))
    .map(({ name }) => ({ subject: name }));
}

/** The faults that the pool's target shows at the moment. */
export function findCurrentFaults(
  context: StartContext,
  progress: RolloutProgress,
  facts: FaultFacts,
): readonly Fault[] {
  const { rules, nodeNamed, time } = context;
  const { canaries, tracked = [], failedWorkloads = [], ill } = progress;
  const isStarting = (member: RolloutNode): boolean =>
    isJustBack(member, time) &&
    tracked.some(
      ({ name, state }) => name === member.name && (state === 'updating' || state === 'worse'),
    );
  const isCompared = ({ name }: RolloutNode): boolean =>
    rules.isCompared || canaries.includes(name);
  // A node with a baseline counts as unhealthy only after five minutes, which is time enough to
  // boot the old kernel.
  const down = facts.updated.filter(
    (each) => isNodeDown(context, each) && isCompared(each) && !isStarting(each),
  );
  // A failure that ended while no controller was running may have lasted until now.
  const persistent = failedWorkloads.filter(
    (each) => each.failingSince !== undefined && failureTime(each, time) >= startupAllowance,
  );
  const ofThisTarget = [...facts.stops, ...persistent].filter(
    ({ hasNewTarget }) => hasNewTarget !== true,
  );
  const faults = [
    ...facts.findings
      .filter(({ node, stage }) => stage === 'failed' && node.state !== 'waiting')
      .flatMap(faultsInFinding),
    ...down.map(({ name }) => ({ node: name })),
    ...failingChecks(context, progress),
    ...lapses(context, failedWorkloads, facts.failedWorkloads),
    ...ofThisTarget.flatMap(({ name, nodes }) => nodes.map((node) => ({ node, subject: name }))),
  ];
  const isRecoveringByFix = ({ node = '' }: Fault): boolean => {
    const member = nodeNamed(node);
    return member !== undefined && own(ill, node) !== undefined && isJustBack(member, time);
  };
  return faults.filter((fault) => !isRecoveringByFix(fault));
}

function updateTimeOf({ nodeNamed }: StartContext, name = ''): number {
  const member = nodeNamed(name);
  return (member && successTime(member.marks)) ?? 0;
}

/** A host's clock may be ahead, and a fault must not look older than the updates of its nodes. */
function afterUpdates(
  context: StartContext,
  seenAt: string,
  nodes: readonly (string | undefined)[],
): string {
  const latest = Math.max(...nodes.map((name) => updateTimeOf(context, name)));
  return latest > Date.parse(seenAt) ? timestamp(latest) : seenAt;
}

/**
 * A failure of a few minutes costs no canary. But a quick downgrade may have ended it, so the time
 * that follows must not clear the version for the nodes that still wait.
 */
function briefFailures(
  context: StartContext,
  workloads: readonly FailedWorkload[],
): readonly PastFault[] {
  const brief = workloads.filter(
    ({ failedFor = 0, hasNewTarget }) => failedFor >= minute && hasNewTarget !== true,
  );
  const isOpen = brief.length > 0 && context.nodes.some(({ state }) => state === 'waiting');
  if (!isOpen) return [];
  return brief.map(({ name, seenAt, nodes }) => ({
    subject: name,
    seenAt: afterUpdates(context, seenAt, nodes),
    isAnswered: true,
  }));
}

/** Adds the current faults to the stored ones, and removes those that have been explained. */
export function followPastFaults(
  context: StartContext,
  { harms = [], failedWorkloads = [] }: RolloutProgress,
  currentFaults: readonly Fault[],
  workloadHealth: WorkloadHealth,
): RolloutProgress['harms'] {
  const { rules, now } = context;
  const cleared = failedWorkloads.filter(
    (each) => isAllowed(context, each) || isExplainedByOldNodes(workloadHealth, each),
  );
  const isExplained = ({ subject }: Fault): boolean =>
    subject !== undefined &&
    (rules.mayChange(subject) || cleared.some(({ name }) => name === subject));
  const isOfAccepted = ({ node }: Fault): boolean =>
    node !== undefined && isAccepted(context, node);
  const isOfLastUpdate = ({ node, seenAt }: PastFault): boolean =>
    updateTimeOf(context, node) <= Date.parse(seenAt);
  const dated = (fault: Fault): PastFault => ({
    ...fault,
    seenAt: afterUpdates(context, now, [fault.node]),
  });
  const open = faultsAwaitingCanary(harms);
  if (open.some(isAboutAll)) return harms;
  const known = new Set(open.filter(isOfLastUpdate).map(faultKey));
  const added = currentFaults
    .filter((fault) => !known.has(faultKey(fault)) && !isOfAccepted(fault))
    .map(dated);
  // Accepting a node makes a new canary unnecessary. But the acceptance can be undone, and then the
  // node must not count as proof that the version works.
  const stored = harms.map((fault) =>
    isOfAccepted(fault) ? { ...fault, isAnswered: true } : fault,
  );
  const unexplained = [...stored, ...briefFailures(context, failedWorkloads), ...added].filter(
    (each) => !isExplained(each),
  );
  const latest = new Map(unexplained.map((each) => [faultKey(each), each]));
  const all = [...latest.values()].sort((a, b) => (faultKey(a) < faultKey(b) ? -1 : 1));
  if (all.length === 0) return undefined;
  if (JSON.stringify(all).length <= maximumFaultCharacters) return all;
  return [{ seenAt: now, isAnswered: faultsAwaitingCanary(all).length === 0 || undefined }];
}

/**
 * A new target is another version, and has its own canary. But a recurring pool's next round may
 * bring the same version, and a downgraded host may not ask for a new target.
 */
export function faultsInNewRollout(
  context: StartContext,
  { harms }: RolloutProgress,
): RolloutProgress['harms'] {
  const { isNewRollout, isNewRound, isRecurring, time } = context;
  const recent = harms?.filter(
    ({ isAnswered, seenAt }) => isAnswered !== true || time - Date.parse(seenAt) < day,
  );
  if (isNewRollout !== true || isNewRound === true) return recent;
  return isRecurring === true ? markFaultsAnswered(recent) : undefined;
}
