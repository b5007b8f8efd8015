// `kubectl inplace drain-check` lists the pods that a drain would disrupt or wait for. It exits
// with 1 if a pod has the effect of `--fail-on`, or a more serious one. An invalid policy blocks.
import { parseVersion, type Pod } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import type { DrainRisk, PoolPolicy } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import type { RoomForecast } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { counted, grouped } from '../output/summarize.js';
import { hasPlacedPods, type LoadedPools } from '../pools/cluster-objects.js';
import { isBeingRolled } from '../pools/conductor-state.js';
import { findDrainRisks, formatDrainRisks } from '../pools/drain-risks.js';
import { type DrainTarget, howToSaveObjects, selectDrainTargets } from '../pools/drain-targets.js';
import { withoutSameNamedPools } from '../pools/find-pool.js';
import { manualWaveLimit } from '../pools/kinds/gardener-pool.js';
import { loadObjects, noteMissingVolumes } from '../pools/load-pools.js';
import { findRoom, formatRoom } from '../pools/room.js';
import type { Pool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';

type Effects = readonly DrainRisk['effect'][];

/** The effects that fail the check, for each value of `--fail-on`. */
const effectsByFailOn = new Map<string, Effects>([
  ['none', []],
  ['blocks', ['blocks']],
  ['disrupts', ['blocks', 'disrupts']],
  ['delays', ['blocks', 'disrupts', 'delays']],
]);

interface DrainCheck {
  readonly targets: readonly DrainTarget[];
  readonly risks: readonly DrainRisk[];
  /** The checked nodes that have a pod or a job with a risk. */
  readonly affectedNodes: readonly string[];
  readonly notes: readonly string[];
  /** The checked pools in which no update starts, because their policy is invalid. */
  readonly invalidPools: readonly Pool[];
}

/** The room for one pool. `pool` is absent for nodes that are in no pool. */
type PoolRoom = RoomForecast & { readonly namespace?: string; readonly pool?: string };

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const failingEffects = parseFailOn(call);
  checkKubernetesVersion(call);
  const policy = await readPolicy(call);
  const loaded = withoutSameNamedPools(
    await loadObjects(call, { about: 'drains', subject: call.positionals[0] }),
    call.names?.[0],
  );

  const targets = selectDrainTargets(call, loaded, policy);
  noteMissingVolumes(call, loaded);
  requirePods(call, loaded);
  if (!listPoolsWithoutPolicy(targets).every(isInPlacePool)) {
    writeLine(
      call.stderr,
      'note: nodes do not show the drain timeout; set drainTimeout and onDrainTimeout: force with --policy to check grace periods against it',
    );
  }
  // The room comes first, so that its garbage does not add to the peak of the drains' memory.
  const room = checkRoom(call, loaded, targets, policy);
  const check = checkDrains(call, loaded, targets);

  const { risks, affectedNodes, invalidPools } = check;
  const notes = [...invalidPools.map(describeInvalidPolicy), ...check.notes];
  print(call, {
    data: { nodes: nodeNamesOf(targets), risks, notes, room },
    blocks: ({ isWide }) => [
      ...formatDrainRisks(risks, { isWide }),
      ...room.map((each) => formatRoom(each.pool, each, { isWide })),
      [...notes.map((note) => `note: ${note}`), summarize(call, loaded, check, room)],
    ],
    names: affectedNodes.map((node) => `node/${node}`),
  });

  const effects = risks.map(({ effect }) => effect);
  if (invalidPools.length > 0) effects.push('blocks');
  return effects.some((effect) => failingEffects.includes(effect)) ? 1 : 0;
}

function listPoolsWithoutPolicy(targets: readonly DrainTarget[]): readonly (Pool | undefined)[] {
  const withoutPolicy = targets.filter(({ policy }) => policy === undefined);
  return [...new Set(withoutPolicy.map(({ pool }) => pool))];
}

/** An InPlacePool shows its policy, so its nodes lack one only if that is invalid. */
const isInPlacePool = (pool: Pool | undefined): pool is Pool => pool?.kind === 'inplacepool';

const describeInvalidPolicy = ({ name }: Pool): string =>
  `the policy of pool ${name} is invalid, so no update starts, and the default policy was checked instead; the command explain names the error`;

function parseFailOn({ flags: { 'fail-on': failOn = 'blocks' } }: Call): Effects {
  const effects = effectsByFailOn.get(failOn);
  if (effects !== undefined) return effects;
  throw usageProblem(
    `${JSON.stringify(failOn)} is not a valid value for --fail-on`,
    `one of ${[...effectsByFailOn.keys()].join(', ')}`,
  );
}

function checkKubernetesVersion({ flags: { 'kubernetes-version': version } }: Call): void {
  if (version === undefined || parseVersion(version).ok) return;
  throw usageProblem(
    `${JSON.stringify(version)} is not a version`,
    'for example --kubernetes-version 1.36.2',
  );
}

/**
 * Throws if there are no pods to check, because "No problems found" would then be a false
 * all-clear. For files, it also prints what is not checked.
 */
function requirePods({ flags, stderr }: Call, { objects }: LoadedPools): void {
  const { pods, budgets } = objects;
  if (pods === undefined || budgets === undefined) {
    const resource = pods === undefined ? 'pods' : 'poddisruptionbudgets';
    throw new Problem('ACCESS_MISSING', {
      where: 'API server',
      detail: `you may not list ${resource} in all namespaces`,
      help: 'ask for a ClusterRole that can list pods and poddisruptionbudgets',
    });
  }
  if (flags.filename === undefined) return;

  if (objects.workloadKinds?.length) {
    writeLine(
      stderr,
      `note: skipping every ${objects.workloadKinds.join(' and ')}; only Pods are checked, not their templates`,
    );
  }
  if (!hasPlacedPods(objects)) {
    throw new Problem('NO_PODS', {
      where: flags.filename.join(', '),
      detail:
        pods.length === 0
          ? 'the files contain no Pod'
          : 'no Pod in the files has one of these nodes as its spec.nodeName',
      help: howToSaveObjects,
    });
  }

  const unplaced = pods.filter(({ spec }) => !spec?.nodeName).length;
  if (unplaced > 0) {
    writeLine(stderr, `note: skipping ${counted(unplaced, 'pod')} without spec.nodeName`);
  }
  if (budgets.length === 0) {
    writeLine(stderr, 'note: the files contain no PodDisruptionBudget, so none was checked');
  }
}

/** Checks the nodes that have the same policy together, and merges the results. */
function checkDrains(
  call: Call,
  { objects }: LoadedPools,
  targets: readonly DrainTarget[],
): DrainCheck {
  const notes = new Set<string>();
  const targetsByPolicy = grouped(targets, ({ policy, podHolds }) =>
    JSON.stringify([policy, podHolds]),
  );
  const allRisks = targetsByPolicy.flatMap((group) =>
    findDrainRisks(call, objects, nodeNamesOf(group), group[0], (note) => notes.add(note)),
  );
  // A job that spans nodes with different policies is found once for each policy.
  const risks = grouped(allRisks, riskKey).map(([first]) => first);

  const checkedNodes = new Set(nodeNamesOf(targets));
  const affectedNodes = risks.flatMap(({ node, job }) =>
    job === undefined ? [node] : job.nodes.filter((name) => checkedNodes.has(name)),
  );
  return {
    targets,
    risks,
    affectedNodes: [...new Set(affectedNodes)],
    notes: [...notes],
    invalidPools: listPoolsWithoutPolicy(targets).filter(isInPlacePool),
  };
}

/** Counts the spare nodes of each checked pool. That is skipped if the user names one node. */
function checkRoom(
  call: Call,
  { objects }: LoadedPools,
  targets: readonly DrainTarget[],
  userPolicy: PoolPolicy,
): readonly PoolRoom[] {
  const [subject] = call.positionals;
  if (targets.length === 1 && targets[0]?.node === subject) return [];

  return [...groupBy(targets, ({ pool }) => pool ?? 'none')].map(([pool, group]) => {
    const pending = nodeNamesOf(group);
    if (pool === 'none') {
      const limit = manualWaveLimit(userPolicy, pending.length, false);
      return findRoom(call, objects, { members: pending, pending, policy: userPolicy, limit });
    }

    const policy = pool.policy(userPolicy);
    const members = pool.members().map(({ name }) => name);
    const limit = pool.waveLimit(policy, pool.mayBeConducted && isBeingRolled(objects, pool.name));
    const podHolds = group.find((target) => target.podHolds !== 'none')?.podHolds;
    const room = findRoom(call, objects, { members, pending, policy, podHolds, limit });
    return { namespace: pool.namespace, pool: pool.name, ...room };
  });
}

/** Identifies a risk. The risk of a job is the same whichever of its pods it was found for. */
function riskKey({ pod, job, detail }: DrainRisk): string {
  const [namespace] = pod.split('/');
  return job === undefined ? `${pod} ${detail}` : `${namespace} ${detail}`;
}

function summarize(
  call: Call,
  loaded: LoadedPools,
  check: DrainCheck,
  room: readonly PoolRoom[],
): string {
  const lacksRoom = room.some(({ warning }) => warning !== undefined);
  const hasInvalidPool = check.invalidPools.length > 0;
  const isAllClear = check.risks.length === 0 && !lacksRoom && !hasInvalidPool;
  const sentences = [
    `Checked ${counted(check.targets.length, 'node')}.`,
    isAllClear ? describeAllClear(call, loaded, check, room) : undefined,
    check.risks.length > 0 ? describeAffected(check) : undefined,
    lacksRoom ? 'A wave may take more nodes than the cluster can spare.' : undefined,
    hasInvalidPool ? 'An invalid policy blocks the rollout.' : undefined,
    describeStayingPods(loaded, check),
  ];
  return sentences.filter((sentence) => sentence !== undefined).join(' ');
}

/**
 * Says that nothing was found, and what the check had to do without. The notes on stderr are easy
 * to miss, and "No problems found" alone would look like a complete check.
 */
function describeAllClear(
  { flags }: Call,
  { objects }: LoadedPools,
  check: DrainCheck,
  room: readonly PoolRoom[],
): string {
  const gaps = [...(objects.gaps ?? [])];
  if (flags.filename !== undefined && !objects.budgets?.length) {
    gaps.push('the files contain no PodDisruptionBudget');
  }
  if (check.notes.some((note) => note.startsWith('not checked:'))) {
    gaps.push('some pods were not checked');
  }
  if (room.some(({ spare }) => spare === undefined)) gaps.push('the room is unknown');
  return gaps.length === 0
    ? 'No problems found.'
    : `No problems found, but the check may be incomplete: ${gaps.join('; ')}.`;
}

function describeAffected({ risks, affectedNodes }: DrainCheck): string {
  const pods = new Set(risks.filter(({ job }) => job === undefined).map(({ pod }) => pod));
  const jobs = risks.filter(({ job }) => job !== undefined);

  const counts: string[] = [];
  if (pods.size > 0) counts.push(counted(pods.size, 'pod'));
  if (jobs.length > 0) counts.push(counted(jobs.length, 'job'));
  return `${counts.join(' and ')} on ${counted(affectedNodes.length, 'node')} affected.`;
}

/**
 * Says how many pods `drainPodSelector` leaves on their nodes, if any. A selector with a typo
 * leaves every pod in place, and only these numbers show that.
 */
function describeStayingPods(
  { objects }: LoadedPools,
  { targets }: DrainCheck,
): string | undefined {
  const selectors = new Map(targets.map(({ node, policy }) => [node, policy?.drainPodSelector]));
  const selectorFor = (pod: Pod) => selectors.get(pod.spec?.nodeName ?? '');

  const { pods = [] } = objects;
  const drainable = podsToDrain(pods.filter((pod) => selectorFor(pod) !== undefined));
  const staying = drainable.filter(
    (pod) => podsToDrain([pod], undefined, selectorFor(pod)).length === 0,
  );
  if (staying.length === 0) return undefined;
  return `drainPodSelector leaves ${staying.length} of ${counted(drainable.length, 'pod')} in place, unchecked; a reboot stops them.`;
}

const nodeNamesOf = (targets: readonly DrainTarget[]): readonly string[] =>
  targets.map(({ node }) => node);

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace drain-check', detail, help });
