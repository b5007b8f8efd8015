// Defines the blockers that have the same wording in every kind of pool.
import { noHelp } from './blocker-codes.js';
import { advice, blocked, type Blocker } from './blocker.js';
import { own } from './helpers.js';

export const reasons = {
  deleted: blocked('DELETION', 'its machine is being deleted', { help: noHelp }),
  gardenlet: blocked('GARDENLET', 'gardenlet updates this node itself'),
  paused: blocked('PAUSED', 'the pool is paused', advice({ type: 'resume' })),
  manual: blocked('MANUAL', 'waiting to be selected', advice({ type: 'select' })),
  nothingToSelect: blocked('NOTHING_TO_SELECT', 'no node can be selected now'),
  noLimit: blocked('NO_FREE_SLOT', 'maxUnavailable is 0', { help: 'raise maxUnavailable' }),
  machineController: blocked(
    'MACHINE_CONTROLLER',
    'the machine controller is draining it',
    advice({ type: 'check-drain', intro: 'if that stalls,' }),
  ),
  drained: blocked('READY', 'drained, and the update starts next'),
  notReady: blocked('NODE_NOT_READY', 'updated but not Ready, so it counts as unavailable'),
  starting: blocked('NODE_NOT_READY', 'updated, and not Ready yet', { shownAs: 'STARTING' }),
  move: blocked('MOVE', 'updated, and about to return to service'),
  upToDate: blocked('DONE', 'up to date'),
  updated: blocked('DONE', 'updated'),
};

/** Whether the cause of an updated node says no more than its code `DONE`. */
export const isSimplyDone = ({ cause }: Blocker): boolean =>
  cause === reasons.upToDate.cause || cause === reasons.updated.cause;

/** Why writes to a node keep failing, by the name of the node. */
type WriteFailures = Readonly<Record<string, string>>;

/** Returns whether writes to a node keep failing. */
export function refusesWrites(
  { unwritable }: { readonly unwritable?: WriteFailures | undefined },
  name: string,
): boolean {
  return own(unwritable, name) !== undefined;
}

/** Returns the blocker of a node if writes to it keep failing. */
export function writeFailureBlocker(
  unwritable: WriteFailures | undefined,
  name: string,
): Blocker<'NODES_SKIPPED'> | undefined {
  const cause = own(unwritable, name);
  if (cause === undefined) return undefined;
  return blocked('NODES_SKIPPED', cause, { help: 'the write is tried again until it succeeds' });
}

/**
 * Returns the blocker of a pool whose record cannot be read.
 *
 * @param place where the record is stored, such as "the annotation x of the Lease y"
 */
export function recordUnreadable(place: string): Blocker<'RECORD_UNREADABLE'> {
  return blocked('RECORD_UNREADABLE', `${place} is damaged or was written by a newer version`, {
    help: 'upgrade, or remove it; the pool then forgets its canaries, and which nodes are degraded or lost',
  });
}
