// Judges the report of one node's agent: whether the host needs the pool's update, or why the
// report cannot be relied on.
import { type Node, orderVersions, parseVersion } from '@gardener-inplace/api';
import { type HostReport, hostReportOf } from '@gardener-inplace/node-state/agent';
import {
  claimStartOf,
  decodeNode,
  hasOpenAttempt,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { claimId } from '@gardener-inplace/node-state/marks';
import { wasUpForADay } from '../../../core/observe/known-versions.js';
import { successTime } from '../../../node/history.js';
import { isUnanswered } from '../../../node/staging-requests.js';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { findCondition, nameOf, quoted } from '../../../objects/helpers.js';
import { formatTime, minute } from '../../../objects/time.js';

/** An agent renews its report every six hours, or after each interval if that is longer. */
const reportLifetime = 24 * 60 * minute;

/** How long a restarted kubelet may take to report its version. */
const kubeletDelay = 5 * minute;

/**
 * How long an agent has to confirm that its node is next. The agent may be busy with `upToDate` for
 * two minutes. A drain is wasted without an agent, so no pod is evicted until the agent confirms.
 * After this time the node is uncordoned, and other nodes go first.
 */
const answerDelay = 3 * minute;

/** Whether a node is up to date according to its agent, or why that is not known. */
export type HostAnswer =
  | 'up-to-date'
  | 'outdated'
  | Blocker<'AGENT_TOO_OLD' | 'NO_REPORT' | 'HOST_ERROR' | 'POOL_OVERLAP'>;

/** What a pool asks its hosts about. */
export interface WantedState {
  readonly revision: string;
  readonly kubernetesVersion: string | undefined;
  /** Since when the agents can know the revision, in milliseconds. Default: long ago. */
  readonly since?: number;
}

/** Returns what the node's report says about the wanted state, leaving requests aside. */
export function judgeHostReport(node: Node, wanted: WantedState, now: string): HostAnswer {
  const report = hostReportOf(node);
  if (report?.revision !== wanted.revision) return missingReportBlocker(node, wanted, now);

  const silence = silentAgentBlocker(node, report, now);
  if (silence !== undefined) return silence;

  if (report.state === 'error') {
    const detail = quoted(report.detail ?? 'upToDate failed');
    return blocked('HOST_ERROR', `on ${nameOf(node)}, ${detail}`);
  }
  if (stateWithoutRequest(report) === 'outdated') return 'outdated';
  return kubeletVersionBlocker(node, report, wanted, now) ?? 'up-to-date';
}

function missingReportBlocker(
  node: Node,
  { since = 0 }: WantedState,
  now: string,
): Blocker<'NO_REPORT'> {
  const createdAt = Date.parse(node.metadata?.creationTimestamp ?? '') || 0;
  const mayStillAnswer = Date.parse(now) < Math.max(since, createdAt) + answerDelay;

  const cause = `the agent on ${nameOf(node)} has not said whether the node is up to date`;
  return blocked('NO_REPORT', cause, { shownAs: mayStillAnswer ? 'ASKING' : undefined });
}

/** Returns a blocker if the report has expired, or the agent ignores a claim or staging request. */
function silentAgentBlocker(
  node: Node,
  report: HostReport,
  now: string,
): Blocker<'NO_REPORT'> | undefined {
  const name = nameOf(node);
  const time = Date.parse(now);

  // The distance counts in both directions, because a report from the future would never expire.
  if (Math.abs(time - Date.parse(report.at)) > reportLifetime) {
    return blocked('NO_REPORT', `the agent on ${name} last reported at ${formatTime(report.at)}`, {
      help: 'check that it runs, and its clock',
    });
  }

  const acknowledgeBy = (unacknowledgedSince(node) ?? Infinity) + answerDelay;
  if (time >= acknowledgeBy || isUnanswered(node, now)) {
    return blocked('NO_REPORT', `the agent on ${name} does not answer, so the node keeps its pods`);
  }
  return undefined;
}

/**
 * Returns when the node got its latest claim, in milliseconds, if its agent has not acknowledged
 * that claim yet. A claim that was given back counts until the agent acknowledges it.
 */
export function unacknowledgedSince(node: Node): number | undefined {
  const acknowledged = hostReportOf(node)?.heard;
  // A report without `heard` acknowledges no claims.
  if (acknowledged === undefined) return undefined;

  const { phase, marks } = decodeNode(node);
  const { claim, lastUpdate } = marks;
  const hasUpdateBegun = claim !== undefined && (phase !== 'Draining' || hasOpenAttempt(marks));
  if (hasUpdateBegun) return undefined;

  // Both have the form `TARGET@SINCE`.
  const latestClaim = claim === undefined ? (lastUpdate ?? '') : claimId(claim);
  if (acknowledged === latestClaim) return undefined;

  return Date.parse(claimStartOf(latestClaim)) || undefined;
}

/** Returns what the host has said about itself. `requests.ts` decides what a request changes. */
export function hostStateOf(node: Node): HostReport['state'] | undefined {
  const report = hostReportOf(node);
  return report && stateWithoutRequest(report);
}

const stateWithoutRequest = ({ state, onRequest }: HostReport): HostReport['state'] =>
  onRequest === true ? 'up-to-date' : state;

/** Returns a blocker if a host that calls itself up to date has another kubelet than is wanted. */
function kubeletVersionBlocker(
  node: Node,
  report: HostReport,
  { kubernetesVersion }: WantedState,
  now: string,
): Blocker<'NO_REPORT' | 'HOST_ERROR'> | undefined {
  if (kubernetesVersion === undefined) return undefined;

  const kubelet = node.status?.nodeInfo?.kubeletVersion ?? '';
  const order = orderVersions(kubelet, kubernetesVersion);
  if (order.ok && order.value === 0) return undefined;

  const cause =
    `on ${nameOf(node)}, upToDate exits with 0, but the kubelet reports ` +
    `${quoted(kubelet || 'no version')} instead of ${kubernetesVersion}`;
  const mayBeRestarting = Date.parse(now) - Date.parse(report.at) < kubeletDelay;
  return mayBeRestarting
    ? blocked('NO_REPORT', cause, { shownAs: 'STARTING', help: 'wait for the kubelet' })
    : blocked('HOST_ERROR', cause, { help: 'restart the kubelet, or correct the commands' });
}

/**
 * Whether the node went down more than a day after its update, and its agent had a valid report
 * until then.
 */
export function wentDownLongAfterUpdate(node: Node, wanted: WantedState): boolean {
  const downAt = findCondition(node, 'Ready')?.lastTransitionTime;
  if (downAt === undefined) return false;
  if (wasUpForADay(node, successTime(readMarks(node))) !== true) return false;

  return typeof judgeHostReport(node, wanted, downAt) === 'string';
}

/** Compares the node's kubelet with a pool's Kubernetes version. */
export function compareKubelet({ status }: Node, version = ''): 'same' | 'later patch' | 'other' {
  const kubelet = parseVersion(status?.nodeInfo?.kubeletVersion ?? '');
  const wanted = parseVersion(version);
  if (!kubelet.ok || !wanted.ok) return 'other';

  const { major, minor, patch } = kubelet.value;
  if (major !== wanted.value.major || minor !== wanted.value.minor) return 'other';
  if (patch === wanted.value.patch) return 'same';
  return patch > wanted.value.patch ? 'later patch' : 'other';
}
