import { createHash } from 'node:crypto';
import type { Finding, Outcome } from '../search/finding.js';
import type { Subject } from '../subject.js';
import { isClean } from './invariants.js';
import { createSteps } from './steps.js';
import { type ConductorConfiguration, type Disturbance, initialWorld, type World } from './world.js';

type Size = Omit<ConductorConfiguration, 'name' | 'disturbances' | 'cap'>;

export function conducted(size: Partial<Size>, ...disturbances: readonly Disturbance[]): ConductorConfiguration {
  const { conductors = 2, nodes = 2, maxUnavailable = 1, soak = false, canary = soak ? 1 : 0, faults = disturbances.length } = size;
  const { unwritable = false, drains = false } = size;
  const pool = `${nodes} nodes${unwritable ? ' that may be unwritable' : ''}, limit ${maxUnavailable}, canary ${canary}${soak ? ' with a soak' : ''}`;
  const name = `${conductors === 1 ? '1 conductor' : `${conductors} conductors`}${drains ? ' draining first' : ''}, ${pool}, at most ${faults} of ${disturbances.join('/')}`;
  return { name, conductors, nodes, maxUnavailable, canary, soak, unwritable, drains, faults, disturbances, cap: Infinity };
}

/** The largest first. */
export const conductorConfigurations = (isDeep: boolean): readonly ConductorConfiguration[] => [
  conducted({ nodes: 3, maxUnavailable: 2, faults: isDeep ? 3 : 1 }, 'crash', 'hold', 'window'),
  conducted({ faults: isDeep ? 4 : 3 }, 'crash', 'hold', 'window'),
  conducted({ faults: isDeep ? 3 : 2 }, 'crash', 'cordon', 'unlabel', 'failure', 'heartbeat', 'revert', 'change'),
  conducted({ nodes: 3, maxUnavailable: 2, canary: 1, faults: isDeep ? 3 : 2 }, 'crash', 'hold', 'failure'),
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
  conducted({ drains: true, conductors: 1, canary: 1, maxUnavailable: 2, faults: isDeep ? 3 : 2 }, 'crash', 'hold', 'cordon', 'failure'),
  conducted({ conductors: 1, soak: true, faults: isDeep ? 3 : 2 }, 'pod crash', 'outage', 'deletion', 'gap'),
  conducted({ conductors: 1, faults: isDeep ? 3 : 2 }, 'crash', 'deletion', 'outage'),
  conducted({ soak: true, faults: isDeep ? 2 : 1 }, 'crash', 'pod crash', 'deletion'),
  conducted({ conductors: 1, nodes: 3, maxUnavailable: 2, faults: isDeep ? 2 : 1 }, 'deletion'),
  conducted({ conductors: 1, nodes: 3, soak: true, faults: isDeep ? 2 : 1 }, 'pod crash', 'deletion'),
  conducted({ conductors: 1, nodes: 3, maxUnavailable: 2, unwritable: true, faults: isDeep ? 2 : 1 }, 'revert'),
  conducted({ soak: true, unwritable: true, faults: isDeep ? 2 : 1 }, 'hold'),
];

interface Visit {
  readonly from?: Visit;
  readonly words: string;
  /** The states that lead here without a disturbance. */
  readonly sources: Visit[];
}

/** Conductors are interchangeable, so their order makes no new state. */
const keyOf = (world: World): string =>
  createHash('sha1')
    .update(
      JSON.stringify({ ...world, conductors: undefined }) +
        world.conductors
          .map((each) => JSON.stringify(each))
          .sort()
          .join(),
    )
    .digest('base64');

const traceOf = ({ from, words }: Visit): readonly string[] => (from === undefined ? [] : [...traceOf(from), words]);

/** Visits every state breadth-first, so a broken invariant comes with its shortest trace. */
export function exploreConductors(subject: Subject, configuration: ConductorConfiguration): Outcome {
  const begun = performance.now();
  const stepsOf = createSteps(subject, configuration);
  const first = { world: initialWorld(configuration), visit: { words: '', sources: [] } as Visit };
  const visits = new Map([[keyOf(first.world), first.visit]]);
  const queue = new Set([first]);
  const canFinish = new Set<Visit>();
  let transitions = 0;
  const outcome = (...findings: readonly Finding[]): Outcome => {
    const end = findings.length === 0 ? 'exhausted' : 'broken';
    return { name: configuration.name, end, states: visits.size, transitions, findings, milliseconds: performance.now() - begun };
  };

  for (const entry of queue) {
    if (visits.size - queue.size >= configuration.cap) return { ...outcome(), end: 'capped', states: configuration.cap };
    queue.delete(entry);
    const { world, visit } = entry;
    for (const { words, next, problem, disturbance, isOptional, isFinal } of stepsOf(world)) {
      transitions += 1;
      if (problem !== undefined) return outcome({ problem, trace: [...traceOf(visit), words] });
      if (isFinal === true && disturbance === undefined && world.nodes.every(isClean)) canFinish.add(visit);
      const key = keyOf(next);
      const reached = visits.get(key) ?? { from: visit, words, sources: [] };
      if (!visits.has(key)) queue.add({ world: next, visit: reached });
      visits.set(key, reached);
      if (disturbance === undefined && isOptional !== true) reached.sources.push(visit);
    }
  }
  for (const { sources } of canFinish) for (const source of sources) canFinish.add(source);
  const stuck = [...visits.values()].find((visit) => !canFinish.has(visit));
  return stuck === undefined ? outcome() : outcome({ problem: 'progress: the rollout can never finish', trace: traceOf(stuck) });
}
