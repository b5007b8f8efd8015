// What the drivers call at the end of a plan. These functions drop the decisions that conflict, and
// say when to plan again.
import { resources } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { loadBalancerDelayEnd } from '../node/load-balancers.js';
import { memoized, nameOf, own } from '../objects/helpers.js';
import type { Decision, Write } from '../objects/write.js';
import type { ClusterFacts, RolloutPool } from './types.js';

/** Returns the decisions that can be applied together, in their order. */
export function dropConflictingDecisions(
  { cluster }: RolloutPool,
  decisions: readonly Decision[],
): readonly Decision[] {
  const gardenletSubjects = new Set(
    cluster.nodes.filter(isUpdatedByGardenlet).map((node) => `Node/${nameOf(node)}`),
  );
  const unwritableNodes = new Set(Object.keys(cluster.unwritable ?? {}));
  const writtenObjects = createObjectSet();

  return decisions.filter(({ kind, subject, writes }) => {
    // gardenlet updates some nodes itself. The size is tested first, because even a lookup in an
    // empty set hashes the subject.
    if (gardenletSubjects.size > 0 && gardenletSubjects.has(subject)) return false;

    // A second write to the same object would fail its precondition.
    const changes = writes.filter(isChange);
    if (changes.some(writtenObjects.has)) return false;

    // A `record` decision is tried even on a node that refuses writes. It may close an unused slot,
    // which nothing else frees.
    const isRefused = changes.some((write) => isWriteToNode(write, unwritableNodes));
    if (isRefused && kind !== 'record') return false;

    for (const write of changes) writtenObjects.add(write);
    return true;
  });
}

/** A set of the objects that writes are addressed to. */
function createObjectSet() {
  // The names are kept by resource and namespace, because a joined key would have to be built and
  // hashed for each of thousands of writes.
  const names = memoized((_plural: string) => memoized((_namespace: string) => new Set<string>()));
  const namesFor = ({ resource, object }: Write): Set<string> =>
    names(resource.plural)(object.namespace ?? '');

  return {
    has: (write: Write) => namesFor(write).has(write.object.name),
    add: (write: Write) => namesFor(write).add(write.object.name),
  };
}

/** The verbs that begin with `check-` only read. */
const isChange = ({ verb }: Write): boolean => !verb.startsWith('check-');

const isWriteToNode = ({ resource, object }: Write, nodeNames: ReadonlySet<string>): boolean =>
  resource.plural === resources.nodes.plural && !object.namespace && nodeNames.has(object.name);

/** Deadlines are minutes and hours, so this is often enough to notice them. */
const pollMilliseconds = 15_000;

/**
 * Returns after how many milliseconds to plan again even if nothing changes, or undefined if there
 * is nothing to wait for.
 *
 * @param isBusy whether a deadline may be running
 */
export function requeueDelay(
  cluster: ClusterFacts,
  isBusy: boolean,
  now: string,
): number | undefined {
  const time = Date.parse(now);
  const loadBalancerTimes = cluster.nodes
    .map(loadBalancerDelayEnd)
    .filter((end) => end !== undefined);

  // A time that has passed needs no further plan, because this one has acted on it.
  const delays = [...listEvictionRetryTimes(cluster), ...loadBalancerTimes]
    .filter((dueAt) => dueAt > time)
    .map((dueAt) => dueAt - time);
  if (isBusy) delays.push(pollMilliseconds);

  return delays.length === 0 ? undefined : Math.min(...delays);
}

function listEvictionRetryTimes({ pods = [], evictions }: ClusterFacts): readonly number[] {
  const times: number[] = [];
  for (const { metadata } of pods) {
    const retryAt = own(evictions, metadata?.uid ?? '')?.retryAt;
    if (retryAt !== undefined) times.push(Date.parse(retryAt));
  }
  return times;
}
