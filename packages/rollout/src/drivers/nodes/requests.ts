// Updates on request. The agent reports such a node as outdated, so it passes the same gates as any
// other. But its update is no new version: it has a target of its own, begins no round, and leaves
// alone what the pool has learned about a version.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, isControlPlaneNode, selectsNode } from '@gardener-inplace/api/helpers';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import {
  decodeNode,
  formatRequestTarget,
  formatTarget,
  hasOpenAttempt,
  isRequestTarget,
  parseRequestTarget,
  parseTarget,
  requestOn,
} from '@gardener-inplace/node-state/internal';
import type { NodeFacts } from '../../core/node.js';
import { activeStops } from '../../core/observe/failed-workloads.js';
import { classifySoak, wereCanariesTried } from '../../core/proof/state.js';
import type { RolloutProgress } from '../../core/record/progress.js';
import type { SetAsideNodes } from '../../core/record/set-aside.js';
import type { PoolWarning } from '../../core/status/warnings.js';
import { listed, nameOf, own, quoted } from '../../objects/helpers.js';
import { type Answer, oldAgentOn, patchesAhead } from './reports.js';
import type { NodesPlan } from './types.js';

interface RequestFacts {
  readonly pool: InPlacePool;
  /** Every pool of the cluster. */
  readonly pools: readonly InPlacePool[];
  readonly revision: string;
  /** The progress of the round, or the memory between two. */
  readonly stored: Partial<RolloutProgress>;
  readonly setAside: SetAsideNodes;
  /** What each host of the pool says, leaving requests aside. */
  readonly answers: ReadonlyMap<string, Answer>;
}

interface Request {
  readonly node: Node;
  readonly value: string;
  /** Why nothing comes of it. */
  readonly fault: { readonly cause: string; readonly help: string } | undefined;
  /** Why the node does not count as outdated yet. */
  readonly delay: string | undefined;
}

const agentLevel = 5;

/** The requests that concern a pool, and what they make of its nodes. */
export function evaluateRequests(facts: RequestFacts, nodes: readonly Node[]) {
  const annotated = nodes.filter((node) => marks.updateRequest in annotationsOf(node));
  const requests = annotated.flatMap((node) => readRequest(facts, node) ?? []);
  const valid = new Set(
    requests.filter(({ fault }) => fault === undefined).map(({ node }) => nameOf(node)),
  );
  const ready = requests
    .filter(({ fault, delay }) => fault === undefined && delay === undefined)
    .map(({ node }) => nameOf(node));
  const due = new Set(ready.filter((name) => facts.answers.get(name) === 'up-to-date'));
  return {
    /** The nodes that are outdated only because of a request. */
    due,
    /** The nodes whose request the agent would serve in its next run. */
    valid,
    /**
     * Why a node that was claimed for a request is given back. A version must not get past the
     * canaries under such a claim.
     */
    whyCanceled({ name, phase, marks: nodeMarks }: NodeFacts): string | undefined {
      if (!isRequestTarget(nodeMarks.claim?.target) || hasOpenAttempt(nodeMarks)) return undefined;
      if (phase !== 'Draining' && phase !== 'Ready') return undefined;
      if (parseTarget(nodeMarks.claim?.target)?.revision !== facts.revision) {
        return 'the pool changed before the requested update started';
      }
      if (facts.answers.get(name) === 'outdated') {
        return 'the host now needs an update itself, and waits for its turn in that rollout';
      }
      return phase === 'Draining' && !valid.has(name) ? 'the request was withdrawn' : undefined;
    },
    /** @param round the target of the round, unless only requests are left */
    resolveTarget: (member: NodeFacts, round: string | undefined) =>
      targetFacts(facts, member, round, due.has(member.name)),
    warnings: (reports: NodesPlan['nodes']) =>
      requests.map((request) => buildRequestWarning(request, reports)),
  };
}

function readRequest(facts: RequestFacts, node: Node): Request | undefined {
  const name = nameOf(facts.pool);
  const selectedBy = facts.pools.filter((each) => selectsNode(each, node)).map(nameOf);
  const request = requestOn(node, selectedBy);
  if (request === undefined) return undefined;
  const { value, pool } = request;
  if (pool !== undefined && selectedBy.includes(pool)) {
    const nodeInPool = poolView(node, name).node;
    return pool === name
      ? {
          node,
          value,
          fault: whyRequestIsIgnored(facts, nodeInPool),
          delay: describeDelay(facts, nodeInPool),
        }
      : undefined;
  }
  if (pool !== name && !selectedBy.includes(name)) return undefined;
  const cause =
    pool === undefined
      ? `it names none of the pools ${listed(selectedBy.sort())}`
      : `pool ${quoted(pool)} does not select the node`;
  const help = `set the annotation ${marks.updateRequest} to pool=NAME, with a pool of the node, or remove it`;
  return { node, value, fault: { cause, help }, delay: undefined };
}

function whyRequestIsIgnored({ pool }: RequestFacts, node: Node): Request['fault'] {
  const isAhead = patchesAhead(node, pool.spec.kubernetesVersion) === 1;
  if (isAhead) {
    return {
      cause: 'its kubelet is newer than the version of the pool',
      help: 'raise kubernetesVersion, or use another pool',
    };
  }
  return oldAgentOn(node, [['requests', agentLevel]]);
}

/**
 * The pool judges a version by the nodes that are done. A node stays one of them for as long as a
 * judgment depends on it.
 */
function describeDelay(facts: RequestFacts, node: Node): string | undefined {
  const { stored, setAside, answers } = facts;
  const name = nameOf(node);
  const { phase, marks: nodeMarks } = decodeNode(node);
  if (answers.get(name) !== 'up-to-date') return undefined;
  if (nodeMarks.claim !== undefined) {
    return isRequestTarget(nodeMarks.claim.target) ? undefined : 'its current update has ended';
  }
  if (setAside.has(name)) return 'the node is no longer set aside';
  const [stop] = activeStops(facts, stored.failedWorkloads);
  if (stop !== undefined) return `the failure of ${stop.name} no longer stops the pool`;
  const state = stored.tracked?.find((track) => track.name === name)?.state ?? 'back';
  const isUnsettled =
    state === 'updating' ? phase === 'Idle' : state !== 'back' && state !== 'waiting';
  if (isUnsettled || own(stored.ill, name) !== undefined) {
    return 'the node is healthy after its last update';
  }
  if (isNeededAsCanary(facts, node)) return 'the rollout no longer needs the node as its canary';
  return hostReportOf(node)?.onRequest === true ? undefined : 'its agent has seen it';
}

/** A control plane canary also shows that the workers have had none yet. */
function isNeededAsCanary({ stored, answers }: RequestFacts, node: Node): boolean {
  if (stored.successor === nameOf(node)) return true;
  if (stored.canaries?.includes(nameOf(node)) !== true) return false;
  if (classifySoak(stored) !== 'passed') return true;
  const isSuspected =
    stored.failedWorkloads?.some(({ nodes }) => nodes.includes(nameOf(node))) === true;
  const hasServed = wereCanariesTried(stored) && !isSuspected && !isControlPlaneNode(node);
  return !hasServed && [...answers.values()].includes('outdated');
}

/**
 * The node's own target, where a request makes it differ from the round's. The core compares it
 * with the claim and the last update.
 */
function targetFacts(
  { revision, stored, answers }: RequestFacts,
  member: NodeFacts,
  round: string | undefined,
  isDue: boolean,
) {
  const { claim, attempt, lastUpdate = '' } = member.marks;
  if (claim !== undefined) {
    const isOnRequest =
      isRequestTarget(claim.target) && parseTarget(claim.target)?.revision === revision;
    return { target: isOnRequest ? claim.target : undefined, isOnRequest };
  }
  if (answers.get(member.name) === 'outdated') return { target: undefined, isOnRequest: false };
  const last = parseTarget(attempt?.target);
  const base = formatTarget(revision, last?.revision === revision ? last.round : 0);
  const count = parseRequestTarget(attempt?.target)?.count ?? 0;
  if (isDue) return { target: formatRequestTarget(base, count + 1), isOnRequest: true };

  const wasRequested = isRequestTarget(lastUpdate);
  const isJustBack =
    wasRequested && stored.running?.some(({ name }) => name === member.name) === true;
  // This is the target of its last update unless the request was withdrawn, which tells the hooks
  // what has happened.
  if (isJustBack) return { target: formatRequestTarget(base, count), isOnRequest: true };
  const isOnRequest = count > 0;
  // No update has this target, so the nodes of a round that is over are not judged again.
  if (round === undefined) return { target: formatRequestTarget(base, 0), isOnRequest };
  const hasHadRound = wasRequested && base === round;
  return { target: hasHadRound ? lastUpdate.split('@')[0] : undefined, isOnRequest };
}

function buildRequestWarning(
  { node, value, fault, delay }: Request,
  reports: NodesPlan['nodes'],
): PoolWarning {
  const name = nameOf(node);
  const nodes = [name];
  if (fault !== undefined) {
    return {
      code: 'REQUEST_IGNORED',
      detail: `the request to update ${name} is ignored: ${fault.cause}`,
      help: fault.help,
      nodes,
    };
  }
  const { phase, blocker } = reports.find((each) => each.node === name)!;
  const help = delay === undefined ? `${phase}: ${blocker.cause}` : `it waits until ${delay}`;
  return {
    code: 'UPDATE_REQUESTED',
    detail: `an update of ${name} is requested (${quoted(value)})`,
    help,
    nodes,
  };
}
