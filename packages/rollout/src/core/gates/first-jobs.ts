// The jobs that run when a pool first has room share one `podHoldTimeout`. If each waited for its
// node's turn, a notebook on every node would cost one timeout for each node. A later job counts
// from when its node is closed, because a busy pool would lose those that come near the end.
//
// The record names the first jobs. Their age cannot tell them apart, because a CI runner marks
// itself only when it gets a build. Hosts ask for their update one by one, and users select nodes
// one by one, so a first job's timeout begins only when its node is in line.
import { hasRunningUpdate, type RolloutNode } from '../node.js';
import { formatJobKeys, jobKeyOf, parseJobKeys } from '../record/job-waits.js';
import type { JobWait, RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { isDueForUpdate } from './gates.js';
import { readHolds } from './holding-pods.js';

// These keep the two fields within 30,000 characters. Any further job counts as a later one.
const maximumJobs = 4000;
const maximumWaits = 20;

type FirstJobs = Pick<RolloutProgress, 'firstJobs' | 'jobWaits'>;

/**
 * Returns what the record stores about the first jobs.
 *
 * @param line the waiting nodes that only need their turn
 * @param hasRoom whether a node could leave now if it had no pod to wait for
 */
export function followFirstJobs(
  context: StartContext,
  progress: RolloutProgress,
  line: readonly RolloutNode[],
  hasRoom: boolean,
): FirstJobs {
  if (!context.rules.podHoldTimeout) return { firstJobs: undefined, jobWaits: undefined };

  const { firstJobs, jobWaits } = dropEndedJobs(context, progress);

  // The nodes that come after a pause like this have first jobs of their own.
  if (line.length === 0 && !hasRunningUpdate(context)) return { firstJobs: undefined, jobWaits };

  if (line.length === 0 || !hasRoom || firstJobs === '') return { firstJobs, jobWaits };
  if (firstJobs === undefined) return noteFirstJobs(context, jobWaits ?? []);
  return beginWait(context, parseJobKeys(firstJobs), jobWaits ?? [], line);
}

/** Forgets the pods that no longer hold a node. The next build of a runner is a later job. */
function dropEndedJobs(context: StartContext, { firstJobs, jobWaits }: FirstJobs): FirstJobs {
  // No job ends in a forecast.
  const { realPool } = context;
  if (realPool === undefined || (!firstJobs && !jobWaits)) return { firstJobs, jobWaits };

  const jobs = new Set(listJobKeys(context, realPool.members));
  const keepRunning = (stored: string): string =>
    formatJobKeys(parseJobKeys(stored).filter((key) => jobs.has(key)));
  const waits = (jobWaits ?? [])
    .map(({ since, pods }) => ({ since, pods: keepRunning(pods) }))
    .filter(({ pods }) => pods !== '');

  return {
    firstJobs: firstJobs && keepRunning(firstJobs),
    jobWaits: waits.length === 0 ? undefined : waits,
  };
}

/** Notes the jobs of all nodes. One whose timeout has begun for an earlier target keeps it. */
function noteFirstJobs(context: StartContext, waits: readonly JobWait[]): FirstJobs {
  const nodes = context.realPool?.members ?? context.listSimulatedNodes?.() ?? context.nodes;
  const line = nodes.filter((member) => isDueForUpdate(context, member));
  const jobs = new Set(listJobKeys(context, [...line, ...nodes]));

  const waiting = new Set(waits.flatMap(({ pods }) => parseJobKeys(pods)));
  const newJobs = [...jobs].filter((key) => !waiting.has(key));
  return beginWait(context, newJobs.slice(0, maximumJobs - waiting.size), waits, line);
}

/** Begins the timeout of those first jobs whose nodes are in line. */
function beginWait(
  context: StartContext,
  firstJobs: readonly string[],
  waits: readonly JobWait[],
  line: readonly RolloutNode[],
): FirstJobs {
  const jobsInLine = new Set(listJobKeys(context, line));
  const beginning = firstJobs.filter((key) => jobsInLine.has(key));
  const jobWaits = beginning.length === 0 ? waits : addWait(waits, beginning, context.now);
  return {
    firstJobs: formatJobKeys(firstJobs.filter((key) => !jobsInLine.has(key))),
    jobWaits: jobWaits.length === 0 ? undefined : jobWaits,
  };
}

/** If the list is full, the jobs of its latest wait join the new one, and so get more time. */
function addWait(
  waits: readonly JobWait[],
  keys: readonly string[],
  since: string,
): readonly JobWait[] {
  const joining = waits.slice(maximumWaits - 1).flatMap(({ pods }) => parseJobKeys(pods));
  return [
    ...waits.slice(0, maximumWaits - 1),
    { since, pods: formatJobKeys([...joining, ...keys]) },
  ];
}

function listJobKeys(context: StartContext, nodes: readonly RolloutNode[]): readonly string[] {
  return nodes
    .flatMap(({ name }) => readHolds(context, name))
    .filter(({ isJob }) => isJob)
    .map(({ pod }) => jobKeyOf(pod));
}
