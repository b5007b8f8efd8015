// The way back for a failing application. Each command has a line of its own, which is never
// wrapped or shortened.
import type { PoolStatus } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import type { Commands } from './advised-commands.js';
import { grouped } from './summarize.js';

/**
 * A file may hold any name. Quotes protect it from the shell, but kubectl would still take `--all`
 * for a flag.
 */
const isName = (name: string): boolean => /^[a-z\d][a-z\d.-]{0,252}$/.test(name);

type Lines = readonly string[];

const commandsUnderTitle = (title: string, commands: Lines): readonly Lines[] =>
  commands.length === 0 ? [] : [[title, ...commands.map((line) => `  ${line}`)]];

/** The pool for an answer that ends with `wayBackBlocks`. */
export const withWayBackBelow = (pool: ReportedPool): ReportedPool => ({
  ...pool,
  advice: {
    ...pool.advice,
    wayBack: pool.report.poolStatus.wayBack === undefined ? 'none' : 'below',
  },
});

export const wayBackBlocks = ({ pool, report, advice }: ReportedPool): readonly Lines[] =>
  wayBackText(pool, report.poolStatus, advice.commands);

/** The undo has a block of its own, so that it is not copied with the rest. */
export function wayBackText(
  pool: string,
  { wayBack }: PoolStatus,
  commands: Commands,
): readonly Lines[] {
  if (wayBack === undefined) return [];
  const { cordonOwner, cordon, pods, uncordon, notes } = wayBack;
  const names = [...uncordon, ...pods.flatMap(({ namespace, name }) => [namespace, name])];
  if (!names.every(isName)) {
    return [
      [`pool ${pool} gets no commands for the way back, because a node or pod has an invalid name`],
    ];
  }
  const deletions = grouped(pods, ({ namespace }) => namespace).flatMap((same) => {
    const inNamespace = same.map(({ name }) => name);
    return commands.deletePods(same[0].namespace, inNamespace);
  });
  const aim =
    pods.length > 0 ? 'move the failing applications back to' : 'keep the failing applications on';
  return [
    ...(notes.length === 0 ? [] : [notes.map((note) => `note: pool ${pool}: ${note}`)]),
    ...commandsUnderTitle(`To ${aim} the old nodes of pool ${pool}:`, [
      ...commands.cordon(cordon, cordonOwner),
      ...deletions,
    ]),
    ...commandsUnderTitle(
      `To undo the way back in pool ${pool}, once you have a repair or a new version:`,
      commands.uncordon(uncordon),
    ),
  ];
}
