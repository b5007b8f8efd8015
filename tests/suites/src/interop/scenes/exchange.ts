import { join } from 'node:path';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { automatic, type PoolLayout } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import type { Leader } from '../programs/leaders.js';
import { type Disk, diskAt, nodePaths } from '../test-node/disk.js';
import { all, type Change, image, kubernetes, maxPods, reserved } from './changes.js';
import { isCordoned } from './history.js';
import { actAt, ready } from './moments.js';
import { restCheck, unfinished } from './rest.js';
import { changeCheck, changeShoot, onceCheck } from './rollout.js';
import type { Stage } from './stage.js';

const limitSeconds = 240;
const called: Readonly<Record<Leader, string>> = {
  ours: 'our agent',
  original: 'gardener-node-agent',
};

/** While one node is updated, the other waits with the new config. */
export const twoNodes: PoolLayout = (pools) =>
  pools
    .filter(({ name }) => name === automatic)
    .map((pool) => ({ ...pool, minimum: 2, maximum: 2, maxUnavailable: 1, zones: ['rack-a'] }));

const disksOf = async ({
  landscape,
}: Stage): Promise<readonly (Disk & { readonly name: string })[]> =>
  (await look(landscape.clusters)).nodes(automatic).map(({ metadata: { name = '' } = {} }) => ({
    name,
    ...diskAt(join(landscape.directory, 'machines', name)),
  }));

/** A machine runs one agent at a time, so the one that was started last did the work. */
const otherAgentProblems = async (stage: Stage, agent: Leader): Promise<readonly string[]> =>
  (await disksOf(stage)).flatMap(({ name }) =>
    unless(stage.landscape.agentOn(name) === agent, `${name} does not run ${called[agent]}`),
  );

/**
 * An agent that misreads what the other applied either waits for a drain or repeats old work.
 * @param first runs before the change; the jobs that it causes count too
 */
async function plainChangeCheck(
  stage: Stage,
  agent: Leader,
  pods: number,
  first?: () => Promise<void>,
): Promise<Check> {
  const disks = (await disksOf(stage)).map((disk) => ({
    ...disk,
    earlierJobs: disk.jobs().length,
  }));
  const setting = new RegExp(`maxPods"?: ?${pods}\\b`);
  stage.history.mark();
  await first?.();
  await changeShoot(stage, maxPods(pods));
  const applied = async () => {
    const behind = disks.flatMap(({ name, read }) =>
      unless(setting.test(read(nodePaths.kubeletConfig)), `${name} has the old setting`),
    );
    return behind.length > 0
      ? { problems: behind }
      : unfinished(stage.landscape.clusters, [automatic]);
  };
  const check = await eventually(
    `${called[agent]} applies maxPods ${pods} without a drain and restarts only the kubelet`,
    applied,
    limitSeconds,
  );
  const restarts = disks.flatMap(({ name, jobs, earlierJobs }) => {
    const ran = jobs()
      .slice(earlierJobs)
      .filter((job) => /^(restart|start|stop) /.test(job))
      .join(', ');
    return unless(ran === 'restart kubelet.service', `${name} ran: ${ran}`);
  });
  const drained = [...stage.history.countOf(isCordoned).keys()].map(
    (name) => `${name} was cordoned`,
  );
  return {
    ...check,
    problems: [
      ...check.problems,
      ...restarts,
      ...drained,
      ...(await otherAgentProblems(stage, agent)),
    ],
  };
}

/** Checks the machines themselves, because the marks only show what the agents claim. */
async function versionsCheck(stage: Stage, agent: Leader): Promise<Check> {
  const spec = (await look(stage.landscape.clusters)).shoot()?.spec;
  const version = spec?.provider.workers?.[0]?.machine.image?.version;
  const problems = (await disksOf(stage)).flatMap(({ name, read }) => {
    const updates = read('/run/update-os.log').split('\n').slice(0, -1);
    return [
      ...unless(
        read('/etc/os-release').includes(`VERSION_ID=${version}\n`),
        `${name} does not run image ${version}`,
      ),
      ...unless(
        read('/opt/bin/kubelet').trim() === spec?.kubernetes.version,
        `${name} has another kubelet`,
      ),
      ...unless(
        new Set(updates).size === updates.length,
        `${name} repeated an OS update: ${updates.join(', ')}`,
      ),
    ];
  });
  return {
    title: `${called[agent]} finished the update, and no OS update ran twice`,
    problems: [...problems, ...(await otherAgentProblems(stage, agent))],
  };
}

async function* update(
  stage: Stage,
  change: Change,
  finishedBy: Leader,
  meanwhile?: () => Promise<Check>,
): AsyncIterable<Check> {
  stage.history.mark();
  yield* await Promise.all([
    changeCheck(stage, change),
    ...(meanwhile === undefined ? [] : [meanwhile()]),
  ]);
  yield await restCheck(
    `the pool reaches ${change.title}, every node clean`,
    stage.landscape.clusters,
    [automatic],
    limitSeconds,
  );
  yield await onceCheck(stage);
  yield await versionsCheck(stage, finishedBy);
}

const firstConfigCheck = ({ landscape }: Stage): Promise<Check> =>
  restCheck(
    'gardener-node-agent has applied the first config',
    landscape.clusters,
    [automatic],
    limitSeconds,
  );

/**
 * Each agent takes over after the other has updated the nodes. In the end ours returns to a journal
 * that is out of date.
 */
export async function* exchangeBetweenUpdates(stage: Stage): AsyncIterable<Check> {
  const takeOver = (agent: Leader, pods: number) =>
    plainChangeCheck(stage, agent, pods, () => stage.landscape.exchangeAgents(agent));
  yield await firstConfigCheck(stage);
  yield await takeOver('ours', 101);
  yield* update(stage, all(kubernetes('1.36.2'), image('1592.4.0')), 'ours');
  yield await takeOver('original', 102);
  yield* update(stage, reserved('512Mi'), 'original');
  yield await takeOver('ours', 103);
}

/**
 * One agent begins an update and the other finishes it: first across the reboot, then right after
 * the order.
 */
export async function* exchangeWithinRollouts(stage: Stage): AsyncIterable<Check> {
  const { landscape } = stage;
  const atOrder = (agent: Leader) => async (): Promise<Check> => {
    const isReached = await actAt(ready, landscape.clusters, automatic, limitSeconds, () =>
      landscape.exchangeAgents(agent),
    );
    return {
      title: `${called[agent]} takes over when the first node is ordered to update`,
      problems: unless(isReached, 'no node was'),
    };
  };
  yield await firstConfigCheck(stage);
  landscape.useAgents('ours');
  yield* update(stage, image('1592.4.0'), 'ours');
  yield await plainChangeCheck(stage, 'ours', 101);
  landscape.useAgents('original');
  yield* update(stage, image('1877.2.0'), 'original');
  yield await plainChangeCheck(stage, 'original', 102);
  yield* update(stage, kubernetes('1.36.2'), 'ours', atOrder('ours'));
  yield await plainChangeCheck(stage, 'ours', 103);
  yield* update(stage, reserved('512Mi'), 'original', atOrder('original'));
  yield await plainChangeCheck(stage, 'original', 104);
}
