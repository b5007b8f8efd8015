// The affected nodes: those that have a version on which a workload has failed. After a new target
// their marks no longer show that, and in a recurring pool they have to be distinguished from the
// hosts of earlier rounds.
import { fnv32a } from '@gardener-inplace/api/helpers';
import { successTime } from '../../node/history.js';
import type { RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

/** This keeps the record small. */
const maximumAffected = 1000;

export const shortHash = (name: string): string => fnv32a(name).toString(36);

/** Returns a function that says whether a node is affected. */
export function createAffectedNodeTest({
  exposed = [],
}: Pick<RolloutProgress, 'exposed'>): (name: string) => boolean {
  const keys = new Set(exposed);
  return (name) => keys.size > 0 && keys.has(shortHash(name));
}

/** @param failedWorkloads the workloads that block the version, or are about to */
export function followAffectedNodes(
  context: StartContext,
  { exposed = [] }: RolloutProgress,
  failedWorkloads: readonly FailedWorkload[],
) {
  if (failedWorkloads.length === 0) return undefined;
  const nodesWithFailures = failedWorkloads.flatMap(({ nodes }) => nodes);
  const updatedAt = (member: RolloutNode | undefined): number | undefined =>
    member && successTime(member.marks);
  const earliest = Math.min(
    ...nodesWithFailures.flatMap((name) => updatedAt(context.nodeNamed(name)) ?? []),
  );
  const hasVersion = (member: RolloutNode): boolean =>
    member.state === 'done' &&
    (context.isRecurring !== true ||
      member.isOfThisRollout === true ||
      (updatedAt(member) ?? 0) >= earliest);
  const names = [...nodesWithFailures, ...context.nodes.filter(hasVersion).map(({ name }) => name)];
  return [...new Set([...exposed, ...names.map(shortHash)])].slice(0, maximumAffected).sort();
}
