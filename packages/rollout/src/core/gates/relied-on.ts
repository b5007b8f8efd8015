// Lists the nodes whose health a decision depends on, for `Starts.reliesOn`. A watch can be silent
// for minutes, so the loop reads these nodes and their pods from the server, and plans again.
import type { Observation } from '../observation.js';
import { runningTrial } from '../proof/state.js';
import { noProgress, type RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

/** Each node costs live reads, so only this many are taken from a list that can be long. */
const sampleSize = 10;

/** Lists the updated nodes whose health the gates judge. */
export function listJudgedNodes(
  { progress = noProgress, policy, nodeNamed }: StartContext,
  { updated }: Observation,
): readonly string[] {
  const { tracked = [], running, canaries, lastWave, hooks = [] } = progress;
  const onTrial = isTryingUpdatedNodes(progress) ? updated.slice(0, sampleSize) : [];

  const names = new Set([
    ...tracked.map(({ name }) => name),
    ...running.map(({ name }) => name),
    ...onTrial.map(({ name }) => name),
    ...canaries,
    // A canary that was replaced after its fault is the most likely node to fail again.
    ...listNodesWithPastFaults(progress).slice(0, sampleSize),
    ...(policy.waitForPods === true ? lastWave : []),
    ...hooks.map(({ node }) => node),
  ]);
  return [...names].filter((name) => nodeNamed(name)?.state === 'done');
}

/** Whether a trial is running, or a workload that blocks the version has begun to run again. */
function isTryingUpdatedNodes(progress: RolloutProgress): boolean {
  if (runningTrial(progress) !== undefined) return true;

  const { failedWorkloads = [] } = progress;
  // `stands`: it blocks the version. `wellSince`: it runs on an updated node, and fails on none.
  return failedWorkloads.some(({ stands, wellSince }) => stands && wellSince !== undefined);
}

function listNodesWithPastFaults({ harms = [] }: RolloutProgress): readonly string[] {
  const names = harms.map(({ node }) => node).filter((name) => name !== undefined);
  return [...new Set(names)];
}

/**
 * Adds the whole control plane to the judged nodes if one of its nodes may start. That includes a
 * node that is still waiting: the plan that is made again from live objects may start it, although
 * this plan does not.
 *
 * @param starting the nodes that this plan starts
 */
export function addControlPlane(
  { controlPlane, nodeNamed }: StartContext,
  judged: readonly string[],
  starting: readonly string[],
): readonly string[] {
  if (controlPlane === undefined) return judged;

  const mayPlanAgain = judged.length > 0 || starting.length > 0;
  const mayStart = (name: string): boolean =>
    starting.includes(name) || (mayPlanAgain && nodeNamed(name)?.state === 'waiting');

  const names = [...controlPlane.keys()];
  return names.some(mayStart) ? [...new Set([...judged, ...names])] : judged;
}
