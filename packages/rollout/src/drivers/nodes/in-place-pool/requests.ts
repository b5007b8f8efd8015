// Reads the requests to update single nodes, and decides which of them are ignored, delayed or due.
// The agent reports a requested node as outdated, so the node passes the same gates as any other.
// But its update brings no new version: it begins no round, and does not change what the pool has
// learned about a version. `request-targets.ts` gives such an update a target of its own.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, isControlPlaneNode, selectsNode } from '@gardener-inplace/api/helpers';
import type { Phase } from '@gardener-inplace/node-state';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode, isRequestTarget, requestOn } from '@gardener-inplace/node-state/internal';
import { activeStops } from '../../../core/observe/failed-workloads.js';
import { wasUnhealthy } from '../../../core/observe/nodes.js';
import { classifySoak, wereCanariesTried } from '../../../core/proof/state.js';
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
  /** The names of the nodes whose request the agent would serve in its next run. */
  readonly valid: ReadonlySet<string>;
  /** The names of the nodes that are outdated only because of a request. */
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
  /** Set if the request is ignored. */
  readonly problem: RequestProblem | undefined;
  /** Set if the node does not count as outdated yet. The text follows the words "waits until". */
  readonly waitsUntil: string | undefined;
}

interface RequestProblem {
  readonly cause: string;
  readonly help: string;
}

export function readRequests(facts: AnsweredPool): PoolRequests {
  const annotated = facts.allNodes.filter((node) => marks.updateRequest in annotationsOf(node));
  const all = annotated.flatMap((node) => readRequest(facts, node) ?? []);
  const valid = all.filter(({ problem }) => problem === undefined);
  const due = valid.filter(
    ({ name, waitsUntil }) =>
      waitsUntil === undefined && facts.hostAnswers.get(name) === 'up-to-date',
  );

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
    return {
      name,
      value,
      problem: describeWrongPool(addressee, selectedBy),
      waitsUntil: undefined,
    };
  }
  if (addressee !== facts.name) return undefined;

  const nodeInPool = poolView(node, facts.name).node;
  const problem = whyRequestIsIgnored(facts, nodeInPool);
  return { name, value, problem, waitsUntil: describeDelay(facts, nodeInPool) };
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

/**
 * Describes what has to happen before the request is due. The pool judges a version by the nodes
 * that are done, so a node stays done for as long as a judgment depends on it.
 */
function describeDelay(facts: AnsweredPool, node: Node): string | undefined {
  const { stored, setAside, hostAnswers } = facts;
  const name = nameOf(node);
  if (hostAnswers.get(name) !== 'up-to-date') return undefined;

  const { phase, marks: nodeMarks } = decodeNode(node);
  if (nodeMarks.claim !== undefined) {
    return isRequestTarget(nodeMarks.claim.target) ? undefined : 'its current update has ended';
  }
  if (setAside.has(name)) return 'the node is no longer set aside';

  const [stop] = activeStops(facts, stored.failedWorkloads);
  if (stop !== undefined) return `the failure of ${stop.name} no longer stops the pool`;

  if (hasYetToProveHealthy(stored, name, phase)) return 'the node is healthy after its last update';
  if (isNeededAsCanary(facts, node)) return 'the rollout no longer needs the node as its canary';
  return hostReportOf(node)?.onRequest === true ? undefined : 'its agent has seen it';
}

function hasYetToProveHealthy(stored: StoredProgress, name: string, phase: Phase): boolean {
  if (wasUnhealthy(stored, name)) return true;

  const state = stored.tracked?.find((track) => track.name === name)?.state ?? 'back';
  if (state === 'updating') return phase === 'Idle';
  return state !== 'back' && state !== 'waiting';
}

function isNeededAsCanary({ stored, hostAnswers }: AnsweredPool, node: Node): boolean {
  const name = nameOf(node);
  const { successor: nextCanary, canaries, failedWorkloads } = stored;
  if (nextCanary === name) return true;
  if (canaries?.includes(name) !== true) return false;
  if (classifySoak(stored) !== 'passed') return true;

  const hasFailedWorkload = failedWorkloads?.some(({ nodes }) => nodes.includes(name)) === true;
  // A control plane canary is needed for longer, because it shows that the workers have had no
  // canary yet.
  const hasServed = wereCanariesTried(stored) && !hasFailedWorkload && !isControlPlaneNode(node);
  return !hasServed && [...hostAnswers.values()].includes('outdated');
}

/** Returns a warning for each request, which says why it is ignored or how far it has come. */
export function requestWarnings(
  requests: PoolRequests,
  reports: readonly NodeReport[],
): readonly PoolWarning[] {
  return requests.all.map((request) => buildRequestWarning(request, reports));
}

function buildRequestWarning(
  { name, value, problem, waitsUntil }: Request,
  reports: readonly NodeReport[],
): PoolWarning {
  if (problem !== undefined) {
    const detail = `the request to update ${name} is ignored: ${problem.cause}`;
    return { code: 'REQUEST_IGNORED', detail, help: problem.help, nodes: [name] };
  }

  // A valid request is on a node that the pool selects, and every such node has a report.
  const { phase, blocker } = reports.find(({ node }) => node === name)!;
  return {
    code: 'UPDATE_REQUESTED',
    detail: `an update of ${name} is requested (${quoted(value)})`,
    help: waitsUntil === undefined ? `${phase}: ${blocker.cause}` : `it waits until ${waitsUntil}`,
    nodes: [name],
  };
}
