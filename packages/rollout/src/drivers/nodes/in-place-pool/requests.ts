// Reads the requests to update single nodes, and decides which of them are ignored, delayed or due.
// A request is an annotation on a Node. The node passes the same gates as any other, but its update
// brings no new version: it begins no round, and does not change what the pool has learned about a
// version. `request-targets.ts` gives such an update a target of its own.
//
// If its host is up to date, an agent that has seen a request reports `outdated` with the flag
// `onRequest`. `hostAnswers` leaves requests aside, so there such a node is still `up-to-date`, and
// `outdated` means that the host itself needs the pool's update.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import type { Phase } from '@gardener-inplace/node-state';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode, isRequestTarget, requestOn } from '@gardener-inplace/node-state/internal';
import { activeStops } from '../../../core/observe/failed-workloads.js';
import { classifySoak, wereCanariesTried } from '../../../core/proof/state.js';
import { wasUnhealthy } from '../../../core/record/unhealthy.js';
import type { NodeReport } from '../../../core/status/report.js';
import type { PoolWarning } from '../../../core/status/warnings.js';
import { listed, nameOf, quoted } from '../../../objects/helpers.js';
import { agentLevels, oldAgentBlocker } from './agent-levels.js';
import type { AnsweredPool } from './host-answers.js';
import { compareKubelet } from './host-reports.js';
import type { StoredProgress } from './record.js';

/** The requests that concern a pool. */
interface PoolRequests {
  readonly all: readonly Request[];
  /** The names of the nodes whose request is not ignored. */
  readonly valid: ReadonlySet<string>;
  /**
   * The names of the nodes whose request is `due` or `being served`. They count as needing an
   * update, although their hosts are up to date.
   */
  readonly due: ReadonlySet<string>;
}

/** A pool with everything that it reads from its nodes. */
export interface ObservedPool extends AnsweredPool {
  readonly requests: PoolRequests;
}

interface Request {
  /** The name of the node. */
  readonly name: string;
  /** The value of the annotation. */
  readonly value: string;
  readonly state: RequestState;
}

type RequestState =
  /** The request cannot be served until a user changes something. */
  | { readonly is: 'ignored'; readonly problem: RequestProblem }
  /** The host needs the pool's update anyway, or it is not known whether it does. */
  | { readonly is: 'host not up to date' }
  /** Something has to happen first. `until` completes the message "it waits until ...". */
  | { readonly is: 'delayed'; readonly until: string }
  /** The node may be selected for the requested update. */
  | { readonly is: 'due' }
  /** The node is claimed for the requested update. */
  | { readonly is: 'being served' };

interface RequestProblem {
  readonly cause: string;
  readonly help: string;
}

export function readRequests(facts: AnsweredPool): PoolRequests {
  const annotated = facts.allNodes.filter((node) => marks.updateRequest in annotationsOf(node));
  const all = annotated.flatMap((node) => readRequest(facts, node) ?? []);
  const valid = all.filter(({ state }) => state.is !== 'ignored');
  const due = all.filter(({ state }) => state.is === 'due' || state.is === 'being served');

  return {
    all,
    valid: new Set(valid.map(({ name }) => name)),
    due: new Set(due.map(({ name }) => name)),
  };
}

/** Returns the node's request, unless that concerns only other pools. */
function readRequest(facts: AnsweredPool, node: Node): Request | undefined {
  const selectedBy = facts.allPools.filter((pool) => selectsNode(pool, node)).map(nameOf);
  const request = requestOn(node, selectedBy);
  if (request === undefined) return undefined;

  const name = nameOf(node);
  const { value, pool: addressee } = request;
  const isMisaddressed = addressee === undefined || !selectedBy.includes(addressee);
  if (isMisaddressed) {
    const concernsUs = addressee === facts.name || selectedBy.includes(facts.name);
    if (!concernsUs) return undefined;

    const problem = describeWrongPool(addressee, selectedBy);
    return { name, value, state: { is: 'ignored', problem } };
  }
  if (addressee !== facts.name) return undefined;

  return { name, value, state: classifyRequest(facts, poolView(node, facts.name).node) };
}

function describeWrongPool(
  addressee: string | undefined,
  selectedBy: readonly string[],
): RequestProblem {
  const cause =
    addressee === undefined
      ? `it names none of the pools ${listed(selectedBy.toSorted())}`
      : `pool ${quoted(addressee)} does not select the node`;
  const help =
    `set the annotation ${marks.updateRequest} to pool=NAME, ` +
    'with a pool of the node, or remove it';
  return { cause, help };
}

function whyRequestIsIgnored({ pool }: AnsweredPool, node: Node): RequestProblem | undefined {
  if (compareKubelet(node, pool.spec.kubernetesVersion) === 'later patch') {
    return {
      cause: 'its kubelet is newer than the version of the pool',
      help: 'raise kubernetesVersion, or use another pool',
    };
  }
  return oldAgentBlocker(node, [['requests', agentLevels.requests]]);
}

const delayedUntil = (until: string): RequestState => ({ is: 'delayed', until });

/** Classifies a request that is addressed to this pool. The first rule that applies decides. */
function classifyRequest(facts: AnsweredPool, node: Node): RequestState {
  const { stored, setAside, hostAnswers } = facts;
  const name = nameOf(node);

  const problem = whyRequestIsIgnored(facts, node);
  if (problem !== undefined) return { is: 'ignored', problem };
  if (hostAnswers.get(name) !== 'up-to-date') return { is: 'host not up to date' };

  const { phase, marks: nodeMarks } = decodeNode(node);
  if (isRequestTarget(nodeMarks.claim?.target)) return { is: 'being served' };
  if (nodeMarks.claim !== undefined) return delayedUntil('its current update has ended');
  if (setAside.has(name)) return delayedUntil('the node is no longer set aside');

  // The pool judges a version by the nodes that have finished their update. A due request takes the
  // node out of those, so it waits for as long as one of the next three judgments needs the node.
  const [stop] = activeStops(facts, stored.failedWorkloads);
  if (stop !== undefined) {
    return delayedUntil(`the failure of ${stop.name} no longer stops the pool`);
  }
  if (hasYetToProveHealthy(stored, name, phase)) {
    return delayedUntil('the node is healthy after its last update');
  }
  if (isNeededAsCanary(facts, node)) {
    return delayedUntil('the rollout no longer needs the node as its canary');
  }

  const hasAgentSeenRequest = hostReportOf(node)?.onRequest === true;
  return hasAgentSeenRequest ? { is: 'due' } : delayedUntil('its agent has seen it');
}

/** Whether a node without a claim has not been seen healthy since its last update. */
function hasYetToProveHealthy(stored: StoredProgress, name: string, phase: Phase): boolean {
  if (wasUnhealthy(stored, name)) return true;

  // The record has a track for each node whose update the pool is still watching.
  const track = stored.tracked?.find((each) => each.name === name);
  if (track === undefined) return false;

  switch (track.state) {
    // The node was last seen degraded, not Ready, failing or missing, or has yet to pass a check.
    case 'worse':
    case 'unhealthy':
    case 'lost':
    case 'lost-later':
      return true;

    // A track is `updating` from before the node's claim is written until after it is removed.
    // `Idle` means that the update is over, and that its result is not recorded yet. A node in
    // the phase `Candidate` has an update ahead, which may be the requested one.
    case 'updating':
      return phase === 'Idle';

    // The node is updated and Ready (`back`), or is tracked only for its next update (`waiting`).
    case 'back':
    case 'waiting':
      return false;
  }
}

/** Whether the rollout needs the node as a canary. A due request would end that role. */
function isNeededAsCanary({ stored, hostAnswers }: AnsweredPool, node: Node): boolean {
  const name = nameOf(node);
  const { successor: nextCanary, canaries = [], failedWorkloads = [] } = stored;
  if (nextCanary === name) return true;
  if (!canaries.includes(name)) return false;
  if (classifySoak(stored) !== 'passed') return true;

  // After its soak, a canary matters only to the nodes that have yet to get the version.
  const isAnyHostOutdated = [...hostAnswers.values()].includes('outdated');
  if (!isAnyHostOutdated) return false;

  const awaitsTrial = !wereCanariesTried(stored);
  const hasFailedWorkload = failedWorkloads.some(({ nodes }) => nodes.includes(name));
  // The workers get canaries of their own if `canaries` lists only control plane nodes (see
  // `needsWorkerCanaries`). If a request emptied that list, the workers would start without any.
  const mayPrecedeWorkerCanaries = isControlPlaneNode(node);
  return awaitsTrial || hasFailedWorkload || mayPrecedeWorkerCanaries;
}

/** Returns a warning for each request, which says why it is ignored or how far it has come. */
export function requestWarnings(
  requests: PoolRequests,
  reports: readonly NodeReport[],
): readonly PoolWarning[] {
  return requests.all.map((request) => buildRequestWarning(request, reports));
}

function buildRequestWarning(
  { name, value, state }: Request,
  reports: readonly NodeReport[],
): PoolWarning {
  if (state.is === 'ignored') {
    const { problem } = state;
    const detail = `the request to update ${name} is ignored: ${problem.cause}`;
    return { code: 'REQUEST_IGNORED', detail, help: problem.help, nodes: [name] };
  }

  // A valid request is on a node that the pool selects, and every such node has a report.
  const { phase, blocker } = reports.find(({ node }) => node === name)!;
  return {
    code: 'UPDATE_REQUESTED',
    detail: `an update of ${name} is requested (${quoted(value)})`,
    help: state.is === 'delayed' ? `it waits until ${state.until}` : `${phase}: ${blocker.cause}`,
    nodes: [name],
  };
}
