// Decides for each node that an InPlacePool selects whether it needs the update. Usually the report
// of its agent says so. The exceptions are here: an overlap with other pools, a node that has
// joined with a later patch, and an agent that is too old for the pool's `upToDate` command.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { readMarks, withoutConflicts } from '@gardener-inplace/node-state/internal';
import { readAgentProblems } from '../../../node/agent-problems.js';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { lazy, listed, nameOf } from '../../../objects/helpers.js';
import { agentLevels, listAgentNeeds, oldAgentBlocker } from './agent-levels.js';
import { compareKubelet, type HostAnswer, judgeHostReport } from './host-reports.js';
import type { PoolFacts } from './pool-facts.js';

/** The answer of each node that the pool selects, by name. Requests are left aside. */
type HostAnswers = ReadonlyMap<string, HostAnswer>;

/** A pool with the answers of its hosts. */
export interface AnsweredPool extends PoolFacts {
  readonly hostAnswers: HostAnswers;
}

export function readHostAnswers(facts: PoolFacts): HostAnswers {
  const { pool, selectedNodes, wanted, now } = facts;
  const isVersionReached = lazy(() =>
    selectedNodes.some((node) => compareKubelet(node, wanted.kubernetesVersion) === 'same'),
  );
  // An agent that does not replace a variable of `upToDate` has answered another question.
  const needsOfQuestion = listAgentNeeds({ upToDate: pool.spec.upToDate });

  function judge(node: Node): HostAnswer {
    const overlap = overlapBlocker(facts, node);
    if (overlap !== undefined) return overlap;
    if (hasJoinedWithLaterPatch(facts, node, isVersionReached)) return 'up-to-date';
    return oldAgentBlocker(node, needsOfQuestion) ?? judgeHostReport(node, wanted, now);
  }

  return new Map(
    selectedNodes.map((node) => [nameOf(node), judge(poolView(node, facts.name).node)]),
  );
}

/**
 * Returns why a node that other pools select too does not obey this one.
 *
 * @param node as this pool sees it
 */
function overlapBlocker(
  { pool, allPools, sharing }: PoolFacts,
  node: Node,
): Blocker<'POOL_OVERLAP'> | undefined {
  const name = nameOf(node);
  if (sharing === undefined || sharing.overlappingPoolsOn(name).length === 0) return undefined;

  const selecting = allPools.filter((each) => selectsNode(each, node));
  const obeyed = withoutConflicts(selecting);
  const conflicting = selecting.filter((each) => !obeyed.includes(each));
  if (!obeyed.includes(pool)) {
    const cause =
      `the pools ${listNames(conflicting)} name different Kubernetes versions for ${name}, ` +
      'so they leave it alone';
    return blocked('POOL_OVERLAP', cause, {
      help: 'change their versions or selectors, or its labels',
    });
  }

  if (!obeysOnlyOnePool(node, conflicting)) return undefined;

  const names = listNames(selecting);
  const cause = `the pools ${names} all select ${name}, and its agent obeys only one`;
  return blocked('POOL_OVERLAP', cause, { help: 'upgrade the agent' });
}

const listNames = (pools: readonly InPlacePool[]): string => listed(pools.map(nameOf).sort());

/** Whether the node's agent is too old to obey several pools. */
function obeysOnlyOnePool(node: Node, conflictingPools: readonly InPlacePool[]): boolean {
  const report = hostReportOf(node);
  if (report !== undefined) {
    return (report.agentLevel ?? agentLevels.first) < agentLevels.severalPools;
  }

  // Such an agent drops its report, and names the problem. A newer agent names the same problem if
  // pools conflict, so then the problem says nothing about its level.
  if (conflictingPools.length > 0) return false;
  return readAgentProblems(node).some(({ code }) => code === 'SEVERAL_POOLS');
}

/**
 * Whether the node has joined the pool with a later patch of the pool's Kubernetes version, which
 * is allowed. A node that a pool has updated to that patch is another matter, because the user may
 * be hoping for a downgrade.
 *
 * @param isVersionReached whether any node of the pool has exactly the pool's version
 */
function hasJoinedWithLaterPatch(
  { pool, record, wanted }: PoolFacts,
  node: Node,
  isVersionReached: () => boolean,
): boolean {
  if (compareKubelet(node, wanted.kubernetesVersion) !== 'later patch') return false;

  const hasPoolCompleted = record !== undefined && record.completed === pool.metadata?.generation;
  if (hasPoolCompleted) return true;

  const wasNeverUpdated = readMarks(node).attempt === undefined;
  return wasNeverUpdated && isVersionReached();
}

/** Returns why the pool does not know whether the node needs the update. Undefined if it knows. */
export function whyUnknown({ hostAnswers }: AnsweredPool, name: string): Blocker | undefined {
  const answer = hostAnswers.get(name) ?? notSelectedBlocker(name);
  return typeof answer === 'string' ? undefined : answer;
}

function notSelectedBlocker(name: string): Blocker {
  const cause = `the pool no longer selects ${name}, which has not proved healthy since its update`;
  return blocked('NO_REPORT', cause, {
    help: 'correct spec.nodeSelector or the labels of the node, or set it aside',
  });
}

/** Returns the blocker of a node that does not obey the pool, because others select it too. */
export function findOverlap({ hostAnswers }: AnsweredPool, name: string): Blocker | undefined {
  const answer = hostAnswers.get(name);
  return typeof answer === 'object' && answer.code === 'POOL_OVERLAP' ? answer : undefined;
}
