import type { ObjectMeta } from '@gardener-inplace/api';
import type { NodePool } from '@gardener-inplace/rollout';
import type { Subject } from '../subject.js';
import { leaseObject, leaseOf, nodeObjects } from './decide.js';
import { healthOf, lossOf, recordIn } from './invariants.js';
import {
  annotated,
  changed,
  changeNode,
  type ConductorConfiguration,
  type Disturbance,
  type ModelNode,
  nodeName,
  type Step,
  timeOn,
  touch,
  withNode,
  type World,
} from './world.js';

type Change = Partial<ModelNode> | ((node: ModelNode, period: number) => Partial<ModelNode>);
type NodeEvent = readonly [
  words: string,
  when: (node: ModelNode) => boolean | undefined,
  change: Change,
  disturbance?: Disturbance,
];

const uncordoned = { isCordoned: false, isCordonedByConductor: false };
const updated: Change = ({ successes }) => ({
  stage: 'returning',
  isSelected: false,
  ...uncordoned,
  successes: successes + 1,
});

const nodeEvents: readonly NodeEvent[] = [
  [
    'is drained',
    ({ stage, isSelected }) => stage === 'candidate' && isSelected,
    { stage: 'draining' },
  ],
  ['is updated', ({ stage }) => stage === 'draining' || stage === 'failed', updated],
  ['takes pods again', ({ stage }) => stage === 'returning', { stage: 'done' }],
  ['is released', ({ isHeld }) => isHeld, { isHeld: false }],
  ['is uncordoned', (node) => node.isCordoned && !node.isCordonedByConductor, uncordoned],
  ['loses the cordon of a conductor', (node) => node.isCordonedByConductor, uncordoned, 'unlabel'],
  [
    'is ready again',
    ({ isDown }) => isDown,
    (_, period) => ({ isDown: false, readyOn: period, seen: undefined }),
  ],
  [
    'is labelled as a candidate',
    ({ stage, isDue }) => stage === 'done' && isDue,
    { stage: 'candidate', isDue: false },
  ],
  ['is held', ({ stage, isHeld }) => stage === 'candidate' && !isHeld, { isHeld: true }, 'hold'],
  [
    'is cordoned',
    ({ stage, isCordoned }) => stage !== 'gone' && !isCordoned,
    { isCordoned: true },
    'cordon',
  ],
  ['loses its label', ({ isSelected }) => isSelected, { isSelected: false }, 'unlabel'],
  ['fails', ({ stage }) => stage === 'draining', { stage: 'failed' }, 'failure'],
  ['reports its status', ({ stage }) => stage === 'candidate', {}, 'heartbeat'],
  ['stops being a candidate', ({ stage }) => stage === 'candidate', { stage: 'done' }, 'revert'],
  ['becomes a candidate again', ({ stage }) => stage === 'done', { stage: 'candidate' }, 'change'],
  [
    'stops being ready',
    (node) => healthOf(node) === 'healthy',
    { isDown: true, seen: undefined },
    'outage',
  ],
];

const isHealthyCanary = (node: ModelNode): boolean =>
  node.role === 'canary' && healthOf(node) === 'healthy';
const recovered: Change = (_, period) => ({
  isCrashing: false,
  isCacheStale: false,
  crashedOn: period,
  seen: undefined,
});

/** These leave the Node object as it is. */
const podEvents: readonly NodeEvent[] = [
  [
    'has a pod that starts to crash',
    isHealthyCanary,
    { isCrashing: true, isCacheStale: true, seen: undefined },
    'pod crash',
  ],
  [
    'shows its crashing pod in the cache',
    ({ isCacheStale }) => isCacheStale,
    { isCacheStale: false },
  ],
  ['has a pod that stops crashing', ({ isCrashing }) => isCrashing, recovered],
];

export function* nodeSteps(
  world: World,
  may: (disturbance: Disturbance) => boolean,
  configuration: ConductorConfiguration,
): Iterable<Step> {
  for (const [index, node] of world.nodes.entries()) {
    const name = nodeName(index);
    for (const [events, apply] of [
      [nodeEvents, changeNode],
      [podEvents, withNode],
    ] as const) {
      for (const [words, when, change, disturbance] of events) {
        if (!when(node) || (disturbance !== undefined && !may(disturbance))) continue;
        const next = apply(
          world,
          index,
          typeof change === 'function' ? change(node, world.period) : change,
        );
        yield { words: `${name} ${words}`, next, disturbance };
      }
    }
    const { stage, generation = 0, loss } = node;
    if (stage === 'gone') {
      const next = changeNode(world, index, {
        stage: 'done',
        generation: generation + 1,
        loss: loss === 'lost' ? loss : undefined,
      });
      yield { words: `${name} registers again`, next, isOptional: true };
    } else if (may('deletion')) {
      const isDue = node.isDue === true || (stage !== 'returning' && stage !== 'done');
      const gone = changed(
        { stage: 'gone', successes: 0 },
        { generation, isDue, loss: lossOf(node, configuration) },
      );
      yield {
        words: `${name} is deleted`,
        next: touch({ ...world, nodes: world.nodes.with(index, gone) }, name),
        disturbance: 'deletion',
      };
    }
  }
}

const missedIn = ({ lease }: World) =>
  recordIn(lease).tracked?.filter(({ state }) => state === 'lost' || state === 'lost-later') ?? [];

/** The world after a user's decision. Undefined if that is refused or changes nothing. */
function setAside(
  world: World,
  name: string,
  as: 'gone' | 'accepted',
  { setAsideWrite }: Subject,
): World | undefined {
  const pool = {
    name: 'pool',
    members: nodeObjects(world).map((node) => ({ node })),
  } as unknown as NodePool;
  const write = setAsideWrite(
    pool,
    name,
    { as },
    { now: timeOn(0), lease: leaseObject(leaseOf(world)) },
  );
  if (!write.ok || write.value?.verb !== 'patch') return undefined;
  const { annotations } = (write.value.body as { readonly metadata: ObjectMeta }).metadata;
  return touch({ ...world, lease: annotated(world.lease, annotations) ?? {} }, 'lease');
}

export function* userSteps(world: World, subject: Subject): Iterable<Step> {
  yield* lossSteps(world, subject);
  yield* acceptanceSteps(world, subject);
}

/**
 * A user sets a node aside once the record misses it: as gone for good, or as it is if it has
 * registered again.
 */
function* lossSteps(world: World, subject: Subject): Iterable<Step> {
  for (const { name } of missedIn(world)) {
    const index = world.nodes.findIndex((_, at) => nodeName(at) === name);
    const { stage, successes, isDue } = world.nodes[index]!;
    // An accepted node that became a candidate would look like a new target, which ends every loss.
    if (stage !== 'gone' && (stage !== 'done' || successes > 0 || isDue)) continue;
    const as = stage === 'gone' ? 'gone' : 'accepted';
    const next = setAside(world, name, as, subject);
    if (next !== undefined) {
      yield {
        words: `a user sets ${name} aside as ${as}`,
        next: withNode(next, index, { loss: undefined }),
      };
    }
  }
}

/**
 * A user accepts a workload only when no updated node is left on which it could run again. Its
 * crashes then no longer count.
 */
function* acceptanceSteps(world: World, subject: Subject): Iterable<Step> {
  if (world.nodes.some((node) => healthOf(node) !== null)) return;
  for (const { name, stands } of recordIn(world.lease).failedWorkloads ?? []) {
    const next = stands === true ? setAside(world, name, 'accepted', subject) : undefined;
    if (next !== undefined) {
      yield { words: `a user accepts ${name}`, next: { ...next, isAccepted: true } };
    }
  }
}

/**
 * A soak or a timeout begins only with the rollout or after a disturbance, so the periods are few.
 */
export function* periodSteps(world: World): Iterable<Step> {
  const { soakingSince, soakedAt, failedWorkloads = [] } = recordIn(world.lease);
  const now = timeOn(world.period);
  const isSoaking = soakingSince === now && soakedAt === undefined;
  const isRecovering = failedWorkloads.some(({ wellSince }) => wellSince === now);
  if (
    !isSoaking &&
    !isRecovering &&
    !missedIn(world).some(({ since, hasFailed }) => since === now && hasFailed !== true)
  ) {
    return;
  }
  const nodes = world.nodes.map((node) =>
    isHealthyCanary(node) ? changed(node, { hasSoaked: true }) : node,
  );
  yield { words: '90 minutes pass', next: { ...world, nodes, period: world.period + 1 } };
}

export function* windowSteps(world: World): Iterable<Step> {
  if (world.window === 'open') {
    yield {
      words: 'the window closes',
      next: { ...world, window: 'closed' },
      disturbance: 'window',
    };
  }
  if (world.window === 'closed') {
    yield { words: 'the window opens', next: { ...world, window: 'reopened' } };
  }
}
