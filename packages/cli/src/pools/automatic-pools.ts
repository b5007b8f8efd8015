// Warns that Gardener may keep updating an automatic pool, despite a hold, a pause or another
// decision of the user.
import { listed } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import type { Pool } from './pool.js';

/**
 * The only way for the owner of a Shoot to stop an automatic pool. Gardener locks a pool during its
 * update, so the change has to be forced.
 */
export const stepsToStopAutomaticPool =
  'annotate the Shoot with gardener.cloud/operation=force-in-place-update, switch the pool to ManualInPlaceUpdate ' +
  'without maxUnavailable and maxSurge, and wait until Gardener has reconciled the Shoot';

export const stepsToStopRoll = 'press Ctrl-C where roll runs, or scale its Deployment to zero';

/** The note for reports. It names no remedy, because the user has not tried to stop anything. */
export const holdsMayBeIgnored =
  'Gardener updates held nodes too if their pool is automatic, which the nodes do not show';

/** Prints a note for a pool whose strategy is unknown: Gardener may update it without `roll`. */
export function noteThatRollMayNotLead({ stderr }: Pick<Call, 'stderr'>, pool: string): void {
  const consequence = 'updates it regardless of roll, even after roll has stopped';
  writeLine(stderr, `note: ${describeIfAutomatic([pool], consequence)}`);
}

export type SteeredPool = Pick<Pool, 'name' | 'namespace' | 'gardenerSelects'>;

/**
 * Warns if Gardener ignores, or may ignore, what the user has decided about nodes of these pools.
 *
 * @param decision What the user has decided, such as "the hold".
 */
export function warnIfIgnored(
  call: Pick<Call, 'flags' | 'stderr'>,
  pools: readonly SteeredPool[],
  decision: string,
): void {
  const maybeAutomatic = pools.filter(({ gardenerSelects }) => gardenerSelects === 'if-automatic');
  if (maybeAutomatic.length > 0) {
    const consequence = `ignores ${decision} and keeps updating the pool`;
    const warning = describeIfAutomatic(uniquePoolNames(maybeAutomatic), consequence);
    writeLine(call.stderr, `warning: ${warning}`);
  }

  const automatic = pools.filter(isAutomaticUnderGardener);
  const [first] = automatic;
  if (first === undefined) return;

  const condition =
    first.gardenerSelects === 'yes' ? '' : "if Gardener's components are in charge, ";
  const fact = `machine-controller-manager ignores ${decision} and keeps updating the automatic ${formatPools(automatic)}`;
  const pauseCommand = commandsFor(call, first.namespace).pause(uniquePoolNames(automatic));
  writeLine(call.stderr, `warning: ${condition}${fact}. To stop that, run ${pauseCommand}`);
}

/** Warns of what a pause of these pools does not stop. */
export function warnOfLimitsOfPause(
  { stderr }: Pick<Call, 'stderr'>,
  pools: readonly Pool[],
  isRolled: (pool: Pool) => boolean,
): void {
  const rolled = pools.filter(isRolled);
  if (rolled.length > 0) {
    writeLine(
      stderr,
      `warning: a pause does not stop roll, which has begun to update ${formatPools(rolled)}. To stop it, ${stepsToStopRoll}.`,
    );
  }

  const automatic = pools.filter(({ gardenerSelects }) => gardenerSelects === 'yes');
  if (automatic.length > 0) {
    const fact = `Gardener may undo the pause of ${formatPools(automatic)} when it next reconciles the Shoot`;
    writeLine(
      stderr,
      `note: ${fact}. To stop an automatic pool for longer, ${stepsToStopAutomaticPool}.`,
    );
  }
}

/** Says what Gardener does if one of the pools is automatic, and how to stop that. */
const describeIfAutomatic = (pools: readonly string[], consequence: string): string =>
  `if pool ${pools.join(' or ')} is automatic, which its nodes do not show, Gardener ${consequence}. ` +
  `To stop an automatic pool, ${stepsToStopAutomaticPool}.`;

const isAutomaticUnderGardener = ({ gardenerSelects }: SteeredPool): boolean =>
  gardenerSelects === 'yes' || gardenerSelects === 'if-in-charge';

const uniquePoolNames = (pools: readonly SteeredPool[]): readonly string[] => [
  ...new Set(pools.map(({ name }) => name)),
];

function formatPools(pools: readonly SteeredPool[]): string {
  const names = uniquePoolNames(pools);
  return `${names.length === 1 ? 'pool' : 'pools'} ${listed(names)}`;
}
