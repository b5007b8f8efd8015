// Remembers the affected nodes: those that have a version on which a workload has failed. After a
// new target their marks no longer show that, and in a recurring pool they have to be told apart
// from the hosts of earlier rounds.
import { successTime } from '../../node/history.js';
import { shortHash } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

/** This keeps the record small. */
const maximumAffectedNodes = 1000;

/**
 * Returns the hashes of the affected nodes' names, for the record's `exposed`. No node leaves the
 * list while there are `failedWorkloads`. After that, the whole list is removed.
 *
 * @param failedWorkloads the workloads that block the version, or are about to
 */
export function followAffectedNodes(
  context: StartContext,
  { exposed = [] }: RolloutProgress,
  failedWorkloads: readonly FailedWorkload[],
): string[] | undefined {
  if (failedWorkloads.length === 0) return undefined;

  const nodesWithFailures = failedWorkloads.flatMap(({ nodes }) => nodes);
  const nodesWithVersion = findNodesWithVersion(context, nodesWithFailures);
  const names = [...nodesWithFailures, ...nodesWithVersion.map(({ name }) => name)];

  const hashes = new Set([...exposed, ...names.map(shortHash)]);
  return [...hashes].slice(0, maximumAffectedNodes).sort();
}

function findNodesWithVersion(
  { nodes, nodeNamed, kind }: StartContext,
  nodesWithFailures: readonly string[],
): readonly RolloutNode[] {
  const doneNodes = nodes.filter(({ state }) => state === 'done');
  if (!kind.isRecurring) return doneNodes;

  // In a recurring pool, a host that has not asked for the update is done too. So a host counts if
  // this rollout has updated it, or if its update is no older than that of a node with a failure.
  const updateTimes = nodesWithFailures
    .map(nodeNamed)
    .filter((member) => member !== undefined)
    .map(({ marks }) => successTime(marks))
    .filter((time) => time !== undefined);

  // Without such a time the minimum is `Infinity`, so only the hosts of this rollout count.
  const firstUpdateTime = Math.min(...updateTimes);
  return doneNodes.filter(
    ({ isOfThisRollout, marks }) =>
      isOfThisRollout === true || (successTime(marks) ?? 0) >= firstUpdateTime,
  );
}

/** Returns a function that says whether the record lists a node as affected. */
export function createAffectedNodeTest({
  exposed = [],
}: Pick<RolloutProgress, 'exposed'>): (name: string) => boolean {
  const hashes = new Set(exposed);

  // The list is usually empty, and then no name has to be hashed.
  return (name) => hashes.size > 0 && hashes.has(shortHash(name));
}
