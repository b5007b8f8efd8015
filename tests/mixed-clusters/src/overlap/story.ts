// What a seed stands for: InPlacePools that select the same nodes, and a fault that may stop them
// all. Times are minutes.
import { picker } from '../world/picker.js';

export const faults = [
  'the GPUs are lost',
  'a taint appears',
  'a condition turns bad',
  'the node dies',
  'the network agent crashes',
  'applications crash',
  'the update fails',
] as const;
export type Fault = (typeof faults)[number];

export interface PoolSpec {
  readonly name: string;
  readonly limit: number;
  readonly hasCanary: boolean;
  /** Without a target, its fix is that the hosts ask for an update again. */
  readonly hasTarget: boolean;
}

export interface OverlapStory {
  readonly nodes: number;
  /** In the order in which they plan, and in which they get their fix. */
  readonly pools: readonly PoolSpec[];
  readonly fault: Fault;
  /**
   * Any update boots the newest kernel. But only the pool that has installed a bad package can
   * replace it.
   */
  readonly cause: 'the kernel' | 'a package of each pool';
  /**
   * The fault stays hidden until this minute, so that several pools may have updated the same node.
   */
  readonly showsAt: number;
  /** From the fix of one pool to that of the next. */
  readonly betweenFixes: number;
  readonly arePlansConcurrent: boolean;
  /**
   * A host that has booted the newest kernel for any pool no longer asks a pool without a target.
   */
  readonly isAnyRebootEnough: boolean;
}

/** Any seven seeds in a row have every fault. */
export function overlapStoryOf(seed: number): OverlapStory {
  const pick = picker(`overlap/${seed}`);
  const names = pick(
    ['os', 'reboot'],
    ['reboot', 'os'],
    ['os', 'reboot'],
    ['reboot', 'os'],
    ['os', 'reboot', 'firmware'],
  );
  const usualLimit = pick(1, 2, 2, 2, 3);
  const pools = names.map((name) => ({
    name,
    limit: pick(usualLimit, usualLimit, usualLimit, usualLimit, 1, 3),
    hasCanary: pick(true, true, true, false),
    hasTarget: name !== 'reboot' || pick(true, false, false),
  }));
  return {
    nodes: pick(5, 6),
    pools,
    fault: faults[seed % faults.length]!,
    cause: pick('the kernel', 'a package of each pool'),
    showsAt: pick(0, 0, 0, 8, 20),
    betweenFixes: pick(0, 0, 90),
    arePlansConcurrent: pick(true, false),
    isAnyRebootEnough: pick(true, false),
  };
}

function describePool({ name, limit, hasCanary, hasTarget }: PoolSpec): string {
  const traits = [`limit ${limit}`, hasCanary && 'canary', hasTarget && 'target'];
  return `${name} (${traits.filter(Boolean).join(', ')})`;
}

export function overlapTitleOf({
  nodes,
  pools,
  fault,
  cause,
  showsAt,
  betweenFixes,
  arePlansConcurrent,
}: OverlapStory): string {
  return [
    `${pools.map(describePool).join(', ')} on ${nodes} nodes`,
    `${fault} because of ${cause}`,
    showsAt > 0 && `from minute ${showsAt}`,
    betweenFixes > 0 && 'one fix after the other',
    arePlansConcurrent && 'concurrent plans',
  ]
    .filter(Boolean)
    .join('; ');
}
