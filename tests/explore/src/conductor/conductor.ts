import { breadthFirst } from '../search/breadth-first.js';
import type { Outcome } from '../search/finding.js';
import type { Subject } from '../subject.js';
import { isClean } from './invariants.js';
import { createSteps } from './steps.js';
import {
  type ConductorConfiguration,
  type Disturbance,
  initialWorld,
  type World,
} from './world.js';

type Size = Omit<ConductorConfiguration, 'name' | 'disturbances' | 'cap'>;

export function conducted(
  size: Partial<Size>,
  ...disturbances: readonly Disturbance[]
): ConductorConfiguration {
  const {
    conductors = 2,
    nodes = 2,
    maxUnavailable = 1,
    soak = false,
    canary = soak ? 1 : 0,
    faults = disturbances.length,
  } = size;
  const { unwritable = false, drains = false } = size;
  const pool = `${nodes} nodes${unwritable ? ' that may be unwritable' : ''}, limit ${maxUnavailable}, canary ${canary}${soak ? ' with a soak' : ''}`;
  const name = `${conductors === 1 ? '1 conductor' : `${conductors} conductors`}${drains ? ' draining first' : ''}, ${pool}, at most ${faults} of ${disturbances.join('/')}`;
  return {
    name,
    conductors,
    nodes,
    maxUnavailable,
    canary,
    soak,
    unwritable,
    drains,
    faults,
    disturbances,
    cap: Infinity,
  };
}

/** The largest first. */
export const conductorConfigurations = (isDeep: boolean): readonly ConductorConfiguration[] => [
  conducted({ nodes: 3, maxUnavailable: 2, faults: isDeep ? 3 : 1 }, 'crash', 'hold', 'window'),
  conducted({ faults: isDeep ? 4 : 3 }, 'crash', 'hold', 'window'),
  conducted(
    { faults: isDeep ? 3 : 2 },
    'crash',
    'cordon',
    'unlabel',
    'failure',
    'heartbeat',
    'revert',
    'change',
  ),
  conducted(
    { nodes: 3, maxUnavailable: 2, canary: 1, faults: isDeep ? 3 : 2 },
    'crash',
    'hold',
    'failure',
  ),
  conducted(
    { drains: true, faults: isDeep ? 2 : 1 },
    'crash',
    'hold',
    'window',
    'cordon',
    'unlabel',
    'failure',
    'heartbeat',
    'revert',
    'change',
  ),
  conducted(
    { drains: true, conductors: 1, canary: 1, maxUnavailable: 2, faults: isDeep ? 3 : 2 },
    'crash',
    'hold',
    'cordon',
    'failure',
  ),
  conducted(
    { conductors: 1, soak: true, faults: isDeep ? 3 : 2 },
    'pod crash',
    'outage',
    'deletion',
    'gap',
  ),
  conducted({ conductors: 1, faults: isDeep ? 3 : 2 }, 'crash', 'deletion', 'outage'),
  conducted({ soak: true, faults: isDeep ? 2 : 1 }, 'crash', 'pod crash', 'deletion'),
  conducted({ conductors: 1, nodes: 3, maxUnavailable: 2, faults: isDeep ? 2 : 1 }, 'deletion'),
  conducted(
    { conductors: 1, nodes: 3, soak: true, faults: isDeep ? 2 : 1 },
    'pod crash',
    'deletion',
  ),
  conducted(
    { conductors: 1, nodes: 3, maxUnavailable: 2, unwritable: true, faults: isDeep ? 2 : 1 },
    'revert',
  ),
  conducted({ soak: true, unwritable: true, faults: isDeep ? 2 : 1 }, 'hold'),
];

/** Conductors are interchangeable, so their order makes no new state. */
const textOf = (world: World): string =>
  JSON.stringify({ ...world, conductors: undefined }) +
  world.conductors
    .map((each) => JSON.stringify(each))
    .sort()
    .join();

export function exploreConductors(
  subject: Subject,
  configuration: ConductorConfiguration,
): Outcome {
  const stepsFrom = createSteps(subject, configuration);
  const stepsOf = (world: World) =>
    Array.from(stepsFrom(world), (step) => ({
      ...step,
      isOptional: step.isOptional === true || step.disturbance !== undefined,
      isFinal:
        step.isFinal === true && step.disturbance === undefined && world.nodes.every(isClean),
    }));
  return breadthFirst({
    name: configuration.name,
    cap: configuration.cap,
    start: initialWorld(configuration),
    textOf,
    stepsOf,
  });
}
