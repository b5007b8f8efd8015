// The blockers that read the same for every kind of pool, and whether a node refuses writes.
import { advice, blocked } from './blocker.js';
import { own } from './helpers.js';

const nothingToDo = { help: 'nothing to do' };

export const reasons = {
  deleted: blocked('DELETION', 'its machine is being deleted', nothingToDo),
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
};

/** Whether writes to the node keep failing. `unwritable` holds the causes by node name. */
export function refusesWrites(
  { unwritable }: { readonly unwritable?: Readonly<Record<string, string>> | undefined },
  name: string,
): boolean {
  return own(unwritable, name) !== undefined;
}

/** @param unwritable the cause by node name */
export function refusedWrites(
  unwritable: Readonly<Record<string, string>> | undefined,
  name: string,
) {
  const cause = own(unwritable, name);
  return cause === undefined
    ? undefined
    : blocked('NODES_SKIPPED', cause, { help: 'the write is tried again until it succeeds' });
}

/** @param place where the record is stored, such as "the annotation x of the Lease y" */
export const recordUnreadable = (place: string) =>
  blocked('RECORD_UNREADABLE', `${place} is damaged or was written by a newer version`, {
    help: 'upgrade, or remove it; the pool then forgets its canaries, and which nodes are degraded or lost',
  });
