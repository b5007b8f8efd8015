// A stand-in for our node agent. It speaks the protocol as node-update/src/pools does, but runs no
// command of any pool.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import {
  assignmentOf,
  type HostReport,
  hostReportOf,
  mayStart,
  type Order,
  orderOf,
  orderView,
  poolView,
  readiness,
} from '@gardener-inplace/node-state/agent';
import { claimId, readMarks } from '@gardener-inplace/node-state/marks';

/** The level from which an agent obeys requests. */
const agentLevel = 5;
const renewalMilliseconds = 6 * 60 * 60_000;
const notRebooted =
  'NOT_REBOOTED: the node was deselected, uncordoned or registered again before its reboot; retry to finish the update';

interface HostState {
  /** The kernel that runs. */
  readonly running: string;
  /** The newest kernel in /boot. */
  readonly installed: string;
  readonly bootID: string;
  readonly now: string;
}

/** A merge patch for the Node, a reboot, or nothing. */
type Step = object | 'reboot' | undefined;

interface Run {
  readonly order: Order;
  /** The request that the node had when the run began. */
  readonly request: string | undefined;
}

const isOutdated = ({ running, installed }: HostState): boolean => running !== installed;

/**
 * Returns a function that decides the agent's next step. It remembers the update that is under way.
 */
export function createAgent(): (
  node: Node,
  pools: readonly InPlacePool[],
  host: HostState,
) => Step {
  let run: Run | undefined;
  return (node, pools, host) => {
    run ??= orderedRun(node, pools, host);
    const step = run && continueRun(run, node, pools, host);
    if (step !== undefined) return step;
    run = undefined;
    const annotations = changedReports(node, pools, host);
    return Object.keys(annotations).length === 0 ? undefined : { metadata: { annotations } };
  };
}

/** What each pool that the node obeys asks of it. */
function listAssignments(node: Node, pools: readonly InPlacePool[]) {
  const { obeyed = [], request } = assignmentOf(node, pools);
  return obeyed.map((pool) => {
    const { revision = '', isClaimed, isClaimedOnRequest } = assignmentOf(node, [pool]);
    const view = poolView(node, nameOf(pool), obeyed.length > 1);
    return {
      view,
      revision,
      isClaimed,
      isClaimedOnRequest,
      request: request?.pool === nameOf(pool) ? request.value : undefined,
    };
  });
}

function orderedRun(node: Node, pools: readonly InPlacePool[], host: HostState): Run | undefined {
  const assignment = listAssignments(node, pools).find(({ isClaimed }) => isClaimed);
  if (assignment === undefined || !mayStart(node)) return undefined;
  const order = orderOf(node, host);
  const isFirstTryOnRequest =
    assignment.isClaimedOnRequest === true &&
    readiness(node).attempt?.target !== order.attempt.target;
  // A new kernel must not get past the canaries under a request.
  if (isFirstTryOnRequest && isOutdated(host)) return undefined;
  return { order, request: assignment.request ?? (isFirstTryOnRequest ? '' : undefined) };
}

/** Undefined when the run has nothing left to write. */
function continueRun(
  { order, request }: Run,
  node: Node,
  pools: readonly InPlacePool[],
  host: HostState,
): Step {
  const { isRecorded, isWithdrawn, due, recordPatch, endPatch } = orderView(node, order);
  if (!isRecorded) return recordPatch();
  const needsReboot =
    order.attempt.bootID === host.bootID && (isOutdated(host) || request !== undefined);
  if (needsReboot && due === 'result' && !isWithdrawn) return 'reboot';
  if (needsReboot) return endPatch(host.now, notRebooted);
  if (isOutdated(host)) {
    const output = `runs ${host.running} instead of ${host.installed}`;
    return endPatch(
      host.now,
      `STILL_OUTDATED: after the update, upToDate: exit status 1, output: ${output}`,
    );
  }
  const end = endPatch(host.now);
  if (end === undefined) return undefined;
  // One patch ends the attempt and its request, and says that the host is up to date.
  const isServed = request !== undefined && annotationsOf(node)[marks.updateRequest] === request;
  const served = isServed ? { [marks.updateRequest]: null } : {};
  const reports = changedReports(
    mergePatch(node, { metadata: { annotations: served } }) as Node,
    pools,
    host,
  );
  const { metadata } = end as Node;
  return {
    ...end,
    metadata: { ...metadata, annotations: { ...metadata?.annotations, ...reports, ...served } },
  };
}

/**
 * The annotations that must change for the Node to show one current report for each of its pools.
 */
function changedReports(
  node: Node,
  pools: readonly InPlacePool[],
  host: HostState,
): Record<string, string | null> {
  const { claim, lastUpdate = '' } = readMarks(node);
  const heard = claim === undefined ? lastUpdate : claimId(claim);
  const shownKeys = poolView(node, '').keys.filter((key) => key.startsWith(marks.hostReport));
  const wanted = new Map<string, string | null>(shownKeys.map((key) => [key, null]));
  for (const { view, revision, request } of listAssignments(node, pools)) {
    const onRequest = (request !== undefined && !isOutdated(host)) || undefined;
    const state = isOutdated(host) || onRequest ? 'outdated' : 'up-to-date';
    const textAt = (at: string): string =>
      JSON.stringify({ revision, state, at, agentLevel, heard, onRequest } satisfies HostReport);
    const key = view.keyOf(marks.hostReport);
    const shownAt = hostReportOf(view.node)?.at ?? '';
    const isShown =
      annotationsOf(node)[key] === textAt(shownAt) &&
      Date.parse(host.now) - Date.parse(shownAt) < renewalMilliseconds;
    if (isShown) wanted.delete(key);
    else wanted.set(key, textAt(host.now));
  }
  return Object.fromEntries(wanted);
}
