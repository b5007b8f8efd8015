// What the commands say where Gardener may go on updating a pool, whatever the user has just asked
// for.
import { listed } from '@gardener-inplace/api/helpers';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import type { Pool } from './pool.js';

/**
 * All that the owner of a Shoot can do. Gardener locks a pool during its update, so the change has
 * to be forced.
 */
export const stepsToStopAutomaticPool =
  'annotate the Shoot with gardener.cloud/operation=force-in-place-update, switch the pool to ManualInPlaceUpdate ' +
  'without maxUnavailable and maxSurge, and wait until Gardener has reconciled the Shoot';

export const stepsToStopRoll = 'press Ctrl-C where roll runs, or scale its Deployment to zero';

/** For reports, which name no remedy because the user has not tried to stop anything. */
export const holdsMayBeIgnored =
  'Gardener updates held nodes too if their pool is automatic, which the nodes do not show';

/** @param consequence what Gardener does if one of the pools is automatic */
const ifAutomatic = (pools: readonly string[], consequence: string): string =>
  `if pool ${pools.join(' or ')} is automatic, which its nodes do not show, Gardener ${consequence}. ` +
  `To stop an automatic pool, ${stepsToStopAutomaticPool}.`;

export function noteThatRollMayNotLead({ stderr }: Pick<Call, 'stderr'>, pool: string): void {
  writeLine(
    stderr,
    `note: ${ifAutomatic([pool], 'updates it regardless of roll, even after roll has stopped')}`,
  );
}

export type SteeredPool = Pick<Pool, 'name' | 'namespace' | 'gardenerSelects'>;

/**
 * Warns if Gardener ignores, or may ignore, what the user has decided about nodes of these pools.
 *
 * @param decision such as "the hold"
 */
export function warnIfIgnored(
  call: Pick<Call, 'flags' | 'stderr'>,
  pools: readonly SteeredPool[],
  decision: string,
): void {
  const unknown = pools.filter(({ gardenerSelects }) => gardenerSelects === 'if-automatic');
  if (unknown.length > 0) {
    writeLine(
      call.stderr,
      `warning: ${ifAutomatic(uniquePoolNames(unknown), `ignores ${decision} and keeps updating the pool`)}`,
    );
  }

  const automatic = pools.filter(isAutomaticUnderGardener);
  const [first] = automatic;
  if (first === undefined) return;
  const condition =
    first.gardenerSelects === 'yes' ? '' : "if Gardener's components are in charge, ";
  const fact = `machine-controller-manager ignores ${decision} and keeps updating the automatic ${poolsText(automatic)}`;
  const pause = commandsFor(call, first.namespace).pause(uniquePoolNames(automatic));
  writeLine(call.stderr, `warning: ${condition}${fact}. To stop that, run ${pause}`);
}

/** Says what a pause of these pools does not stop. */
export function warnOfLimitsOfPause(
  { stderr }: Pick<Call, 'stderr'>,
  pools: readonly Pool[],
  isRolled: (pool: Pool) => boolean,
): void {
  const rolled = pools.filter(isRolled);
  if (rolled.length > 0) {
    writeLine(
      stderr,
      `warning: a pause does not stop roll, which has begun to update ${poolsText(rolled)}. To stop it, ${stepsToStopRoll}.`,
    );
  }

  const automatic = pools.filter(({ gardenerSelects }) => gardenerSelects === 'yes');
  if (automatic.length === 0) return;
  const fact = `Gardener may undo the pause of ${poolsText(automatic)} when it next reconciles the Shoot`;
  writeLine(
    stderr,
    `note: ${fact}. To stop an automatic pool for longer, ${stepsToStopAutomaticPool}.`,
  );
}

const isAutomaticUnderGardener = ({ gardenerSelects }: SteeredPool): boolean =>
  gardenerSelects === 'yes' || gardenerSelects === 'if-in-charge';

const uniquePoolNames = (pools: readonly SteeredPool[]): readonly string[] => [
  ...new Set(pools.map(({ name }) => name)),
];

function poolsText(pools: readonly SteeredPool[]): string {
  const names = uniquePoolNames(pools);
  return `${names.length === 1 ? 'pool' : 'pools'} ${listed(names)}`;
}
