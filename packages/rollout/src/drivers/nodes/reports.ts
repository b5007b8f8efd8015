// What the agents' reports mean for an InPlacePool: which nodes need the update, and when a new
// round begins.
import {
  type InPlacePoolSpec,
  type InPlacePool,
  type Node,
  orderVersions,
  parseVersion,
} from '@gardener-inplace/api';
import { replaceVariables, scriptIndex, selectsNode } from '@gardener-inplace/api/helpers';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { hostReportOf } from '@gardener-inplace/node-state/agent';
import {
  decodeNode,
  formatTarget,
  hasOpenAttempt,
  isRequestTarget,
  parseRequestTarget,
  parseTarget,
  readMarks,
  withoutConflicts,
} from '@gardener-inplace/node-state/internal';
import { claimId } from '@gardener-inplace/node-state/marks';
import { wasUpForADay } from '../../core/observe/known-versions.js';
import { classifySoak } from '../../core/proof/state.js';
import { readAgentProblems } from '../../node/agent-problems.js';
import { successTime } from '../../node/history.js';
import { isUnanswered } from '../../node/staging-requests.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { findCondition, listed, nameOf, own, quoted } from '../../objects/helpers.js';
import { minute, shownTime } from '../../objects/time.js';
import { type KeyRow, policyKeys } from '../../policy/keys.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { Check } from '../../policy/values.js';
import { noProgress } from '../../core/record/progress.js';
import type { NodesRecord } from './driver.js';

/** An agent renews its report every six hours, or after each interval if that is longer. */
const reportLifetime = 24 * 60 * minute;
/** How long a restarted kubelet may take to report its version. */
const kubeletDelay = 5 * minute;

/**
 * How long an agent has to confirm that its node is next. It may be busy with `upToDate` for two
 * minutes. A drain is wasted without an agent, so no pod is evicted until it confirms. After this
 * time the node is uncordoned, and other nodes go first.
 */
const answerDelay = 3 * minute;

/** Whether a node is up to date according to its agent, or why that is not known. */
export type Answer =
  | 'up-to-date'
  | 'outdated'
  | Blocker<'AGENT_TOO_OLD' | 'NO_REPORT' | 'HOST_ERROR' | 'POOL_OVERLAP'>;

/**
 * Why a node that other pools select too does not obey this one. An agent that knows only one pool
 * drops its report, and names the problem.
 *
 * @param node as the pool sees it
 */
export function overlapOn(
  node: Node,
  pool: InPlacePool,
  pools: readonly InPlacePool[],
): Blocker<'POOL_OVERLAP'> | undefined {
  const selectingPools = pools.filter((each) => selectsNode(each, node));
  const report = hostReportOf(node);
  const name = nameOf(node);
  const obeyed = withoutConflicts(selectingPools);
  const names = (some: readonly InPlacePool[]): string => listed(some.map(nameOf).sort());
  if (!obeyed.includes(pool)) {
    const cause = `the pools ${names(selectingPools.filter((each) => !obeyed.includes(each)))} name different Kubernetes versions for ${name}`;
    return blocked('POOL_OVERLAP', `${cause}, so they leave it alone`, {
      help: 'change their versions or selectors, or its labels',
    });
  }
  const isOld =
    report === undefined
      ? readAgentProblems(node).some(({ code }) => code === 'SEVERAL_POOLS')
      : (report.agentLevel ?? 1) < 3;
  return isOld && (report !== undefined || obeyed.length === selectingPools.length)
    ? blocked(
        'POOL_OVERLAP',
        `the pools ${names(selectingPools)} all select ${name}, and its agent obeys only one`,
        { help: 'upgrade the agent' },
      )
    : undefined;
}

interface WantedState {
  readonly revision: string;
  readonly kubernetesVersion: string | undefined;
  /** Since when the agents can know the revision, in milliseconds. Default: long ago. */
  readonly since?: number;
}

/**
 * When the pool got its work, as far as its status shows. An edit in the middle of a rollout leaves
 * no time.
 */
export function askedSince(pool: InPlacePool, now: string): number {
  const complete = findCondition(pool, 'Complete');
  if (complete?.status === 'True') {
    return complete.observedGeneration === pool.metadata?.generation ? 0 : Date.parse(now);
  }
  return Date.parse(complete?.lastTransitionTime ?? pool.metadata?.creationTimestamp ?? '') || 0;
}

/**
 * When the node got its latest claim, if its agent has not acknowledged that yet. A claim that was
 * given back counts until the agent acknowledges it.
 */
export function unacknowledgedSince(node: Node): number | undefined {
  const { phase, marks: nodeMarks } = decodeNode(node);
  const acknowledged = hostReportOf(node)?.heard;
  const latest =
    nodeMarks.claim === undefined ? (nodeMarks.lastUpdate ?? '') : claimId(nodeMarks.claim);
  const hasBegun =
    nodeMarks.claim !== undefined && (phase !== 'Draining' || hasOpenAttempt(nodeMarks));
  return acknowledged === undefined || acknowledged === latest || hasBegun
    ? undefined
    : Date.parse(latest.slice(latest.lastIndexOf('@') + 1)) || undefined;
}

/** What the host itself has said. requests.ts decides what follows from a request. */
export function hostStateOf(node: Node) {
  const report = hostReportOf(node);
  return report?.onRequest === true ? 'up-to-date' : report?.state;
}

export function judgeHostReport(
  node: Node,
  { revision, kubernetesVersion, since = 0 }: WantedState,
  now: string,
): Answer {
  const name = nameOf(node);
  const report = hostReportOf(node);
  if (report?.revision !== revision) {
    const isEarly =
      Date.parse(now) <
      Math.max(since, Date.parse(node.metadata?.creationTimestamp ?? '') || 0) + answerDelay;
    return blocked(
      'NO_REPORT',
      `the agent on ${name} has not said whether the node is up to date`,
      {
        shownAs: isEarly ? 'ASKING' : undefined,
      },
    );
  }
  // A report from the future would never expire.
  if (Math.abs(Date.parse(now) - Date.parse(report.at)) > reportLifetime) {
    return blocked('NO_REPORT', `the agent on ${name} last reported at ${shownTime(report.at)}`, {
      help: 'check that it runs, and its clock',
    });
  }
  if (
    Date.parse(now) >= (unacknowledgedSince(node) ?? Infinity) + answerDelay ||
    isUnanswered(node, now)
  ) {
    return blocked('NO_REPORT', `the agent on ${name} does not answer, so the node keeps its pods`);
  }
  if (report.state === 'error') {
    return blocked('HOST_ERROR', `on ${name}, ${quoted(report.detail ?? 'upToDate failed')}`);
  }
  if (report.state === 'outdated' && report.onRequest !== true) return 'outdated';
  if (kubernetesVersion === undefined) return 'up-to-date';
  const kubelet = node.status?.nodeInfo?.kubeletVersion ?? '';
  const order = orderVersions(kubelet, kubernetesVersion);
  if (order.ok && order.value === 0) return 'up-to-date';
  const cause = `on ${name}, upToDate exits with 0, but the kubelet reports ${quoted(kubelet || 'no version')} instead of ${kubernetesVersion}`;
  return Date.parse(now) - Date.parse(report.at) < kubeletDelay
    ? blocked('NO_REPORT', cause, { shownAs: 'STARTING', help: 'wait for the kubelet' })
    : blocked('HOST_ERROR', cause, { help: 'restart the kubelet, or correct the commands' });
}

/**
 * Whether the node went down more than a day after its update, and its agent had a valid report
 * until then.
 */
export function hasDiedLate(node: Node, wanted: WantedState): boolean {
  const downAt = findCondition(node, 'Ready')?.lastTransitionTime;
  if (downAt === undefined || wasUpForADay(node, successTime(readMarks(node))) !== true) {
    return false;
  }
  return typeof judgeHostReport(node, wanted, downAt) === 'string';
}

/** Whether the kubelet has the pool's version (0), a later patch of it (1), or neither. */
export function patchesAhead({ status }: Node, version = ''): 0 | 1 | undefined {
  const kubelet = parseVersion(status?.nodeInfo?.kubeletVersion ?? '');
  const wanted = parseVersion(version);
  if (
    !kubelet.ok ||
    !wanted.ok ||
    kubelet.value.major !== wanted.value.major ||
    kubelet.value.minor !== wanted.value.minor
  ) {
    return undefined;
  }
  if (kubelet.value.patch === wanted.value.patch) return 0;
  return kubelet.value.patch > wanted.value.patch ? 1 : undefined;
}

/**
 * What a pool uses that the first agents do not know, each with the level of agent that it needs.
 */
export function agentNeeds(
  { upToDate, prepare = [], apply = [] }: Pick<InPlacePoolSpec, 'upToDate' | 'prepare' | 'apply'>,
  policy: PoolPolicy = {},
): readonly (readonly [string, number])[] {
  function hasVariables(command: readonly string[]): boolean {
    const script = scriptIndex(command);
    return command.some((word, at) => at !== script && replaceVariables(word, () => '') !== word);
  }
  // Such an agent would take the whole policy for invalid, and so lose its timeout.
  const isNew = ({ headers, body, notification, url, query }: Check): boolean =>
    (headers ?? body ?? notification) !== undefined ||
    /\$\((?!NODE\)|POOL\))/.test(`${url} ${query}`);
  return [
    ...Object.keys(policy).map(
      (key) => [`${key} in spec.policy`, own<KeyRow>(policyKeys, key)?.agentLevel ?? 1] as const,
    ),
    ...(policy.updateTimeout !== undefined &&
    [...(policy.checks ?? []), ...(policy.hooks ?? [])].some(isNew)
      ? [['all fields and variables of the checks and hooks', 2] as const]
      : []),
    ...([upToDate, prepare, apply].some(hasVariables)
      ? [['variables in arguments', 4] as const]
      : []),
  ].filter(([, level]) => level > 1);
}

/** Why a node must not start with the agent that it has. Only a report shows the agent's level. */
export function oldAgentOn(
  node: Node,
  needs: ReturnType<typeof agentNeeds>,
): Blocker<'AGENT_TOO_OLD'> | undefined {
  const report = needs.length === 0 ? undefined : hostReportOf(node);
  const unknown = needs.flatMap(([what, level]) =>
    report !== undefined && level > (report.agentLevel ?? 1) ? what : [],
  );
  return unknown.length === 0
    ? undefined
    : blocked('AGENT_TOO_OLD', `the agent on ${nameOf(node)} does not know ${listed(unknown)}`);
}

/** Whether the agent has run the commands for this target to their end. */
export function hasRun(node: Node, target: string): boolean {
  const { attempt } = readMarks(node);
  if (parseRequestTarget(attempt?.target)?.base === target) return true;
  return attempt?.target === target && attempt.ended !== undefined;
}

/**
 * Whether the node's latest slot in a round was given back. requests.ts knows what a withdrawn
 * request leaves behind.
 */
export const wasOnlyDrained = ({ lastUpdate, attempt }: NodeMarks): boolean =>
  lastUpdate !== undefined &&
  !isRequestTarget(lastUpdate) &&
  !lastUpdate.startsWith(`${attempt?.target}@`);

const claimsOfRounds = (nodes: readonly Node[]) =>
  nodes.flatMap((node) => {
    const target = readMarks(node).claim?.target;
    return isRequestTarget(target) ? [] : (parseTarget(target) ?? []);
  });

/** Whether a node holds a slot, other than on request. */
const isRoundBusy = (record: NodesRecord, nodes: readonly Node[]): boolean =>
  claimsOfRounds(nodes).length > 0 ||
  Object.values(record.selected).some(({ target }) => !isRequestTarget(target));

/** Whether the nodes that the round has updated have nothing left to prove. */
function isRoundProven(
  { progress = noProgress, selected }: NodesRecord,
  nodes: readonly Node[],
): boolean {
  const { tracked = [], canaries } = progress;
  const latestSlotOf = (name: string): string | undefined =>
    own(selected, name)?.target ??
    readMarks(nodes.find((node) => nameOf(node) === name) ?? {}).lastUpdate;
  const areBack = tracked.every(
    ({ name, state }) => state === 'back' || isRequestTarget(latestSlotOf(name)),
  );
  return areBack && (canaries.length === 0 || classifySoak(progress) === 'passed');
}

export const hasRoundEnded = (record: NodesRecord | undefined): boolean =>
  record?.startedAt === undefined || record.onlyRequests === true;

/**
 * Whether a round in which no host asks for the update would be over, if there were no requests.
 */
export function isRoundSettled(record: NodesRecord | undefined, nodes: readonly Node[]): boolean {
  if (record === undefined) return claimsOfRounds(nodes).length === 0;
  return !isRoundBusy(record, nodes) && (hasRoundEnded(record) || isRoundProven(record, nodes));
}

/**
 * The target of the current round. A new round has canaries of its own. It begins when a node needs
 * the update after the last round has ended, or needs it again while that round only waits for
 * nodes that cannot start.
 */
export function chooseRoundTarget(
  revision: string,
  record: NodesRecord | undefined,
  nodes: readonly Node[],
  outdated: readonly Node[],
): string {
  const claims = claimsOfRounds(nodes);
  // Another round would retry the nodes that have failed.
  const stored = [parseTarget(record?.templateHash), ...claims].find(
    (each) => each?.revision === revision,
  );
  if (stored === undefined) return formatTarget(revision, 1);
  const target = formatTarget(revision, stored.round);
  if (record === undefined || isRoundBusy(record, nodes)) return target;
  const isProven = isRoundProven(record, nodes);
  const isNew = outdated.some(
    (node) => hasRoundEnded(record) || (isProven && hasRun(node, target)),
  );
  return isNew ? formatTarget(revision, stored.round + 1) : target;
}
