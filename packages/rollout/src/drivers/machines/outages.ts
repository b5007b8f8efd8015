// Describes the machines that are unavailable although they are not being updated. They use up the
// pool's limit, and surge machines among them keep every node from starting.
import { describeNodeOutage } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import {
  countLiving,
  countWantedMachines,
  isRolling,
  listSetAsideMembers,
  surgeOf,
} from './limit-use.js';
import { type DeploymentView, type Member, memberHasSlot, type PoolView } from './view.js';

/** Describes each machine that counts against the limit without a slot, as `name (cause)`. */
export function describeOutages(view: PoolView): readonly string[] {
  const setAside = listSetAsideMembers(view);
  return view.members
    .filter((member) => !member.isAvailable && !memberHasSlot(view, member))
    .filter((member) => !setAside.includes(member))
    .map(describeOutage);
}

function describeOutage({ node, machine, isGoing, isReady, machinePhase }: Member): string {
  if (node === undefined) return `${nameOf(machine)} (no node yet)`;
  if (isGoing) return `${nameOf(node)} (being deleted)`;
  if (isReady && machinePhase === 'Failed') return `${nameOf(node)} (machine failed)`;
  return `${nameOf(node)} (${describeNodeOutage(node)})`;
}

/** Returns a blocker until the surge machines are up. No old machine leaves service before that. */
export function surgeBlocker(view: PoolView): Blocker<'WAITING_FOR_SURGE'> | undefined {
  if (!view.deployments.some((deployment) => isWaitingForSurge(view, deployment))) return undefined;

  const outages = view.members.filter(isUpdatedButDown).map(describeOutage);
  const isOnlyMissing = outages.length === 0;
  const cause = isOnlyMissing
    ? 'surge machines come first and have not been created yet'
    : `surge machines come first; not available: ${listed(outages)}`;
  const help = isOnlyMissing ? undefined : 'if this lasts, repair them';
  return blocked('WAITING_FOR_SURGE', cause, { help });
}

function isWaitingForSurge(view: PoolView, deployment: DeploymentView): boolean {
  const needsSurge = surgeOf(deployment) > 0 && isRolling(deployment);
  if (!needsSurge) return false;
  if (countLiving(deployment) < countWantedMachines(deployment)) return true;

  return deployment.members.some(
    (member) => isUpdatedButDown(member) && !listSetAsideMembers(view).includes(member),
  );
}

/** Matches a surge machine that is not up yet, and any updated one that is down without a slot. */
function isUpdatedButDown({ isUpdated, isAvailable, holdsSlot }: Member): boolean {
  return isUpdated && !isAvailable && !holdsSlot;
}
