// Prints the way back. Each command has its own line, which is never wrapped or shortened.
import type { PoolStatus } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import type { Commands } from './advised-commands.js';
import { commandBlocks } from './block.js';
import { grouped } from './summarize.js';

type Lines = readonly string[];
type WayBack = NonNullable<PoolStatus['wayBack']>;

export const wayBackBlocks = ({ pool, report, advice }: ReportedPool): readonly Lines[] =>
  formatWayBack(pool, report.poolStatus, advice.commands);

/** Adapts a pool's advice to output that ends with `wayBackBlocks`. */
export function withWayBackBelow(pool: ReportedPool): ReportedPool {
  const wayBack = pool.report.poolStatus.wayBack === undefined ? 'none' : 'below';
  return { ...pool, advice: { ...pool.advice, wayBack } };
}

/**
 * Formats the notes, the commands, and the commands that undo them. The undo has its own block, so
 * that it is not copied together with the way back.
 */
export function formatWayBack(
  pool: string,
  { wayBack }: PoolStatus,
  commands: Commands,
): readonly Lines[] {
  if (wayBack === undefined) return [];
  if (!hasValidNames(wayBack)) {
    return [
      [`pool ${pool} gets no commands for the way back, because a node or pod has an invalid name`],
    ];
  }

  const { cordonOwner, cordon, pods, uncordon } = wayBack;
  const notes = wayBack.notes.map((note) => `note: pool ${pool}: ${note}`);
  const aim =
    pods.length > 0 ? 'move the failing applications back to' : 'keep the failing applications on';
  const steps = [...commands.cordon(cordon, cordonOwner), ...deletionCommands(pods, commands)];

  return [
    ...(notes.length === 0 ? [] : [notes]),
    ...commandBlocks(`To ${aim} the old nodes of pool ${pool}:`, steps),
    ...commandBlocks(
      `To undo the way back in pool ${pool}, once you have a repair or a new version:`,
      commands.uncordon(uncordon),
    ),
  ];
}

function deletionCommands(pods: WayBack['pods'], commands: Commands): Lines {
  return grouped(pods, ({ namespace }) => namespace).flatMap((group) => {
    const names = group.map(({ name }) => name);
    return commands.deletePods(group[0].namespace, names);
  });
}

const objectName = /^[a-z\d][a-z\d.-]{0,252}$/;

/**
 * Whether the names are safe to paste. A file may contain any name. Quotes protect it from the
 * shell, but kubectl would still read a name such as `--all` as a flag.
 */
function hasValidNames({ uncordon, pods }: WayBack): boolean {
  const names = [...uncordon, ...pods.flatMap(({ namespace, name }) => [namespace, name])];
  return names.every((name) => objectName.test(name));
}
