// Judges a pull request from its files, in the order in which it would be applied.
import type { JudgeShootOptions, UncheckedPart } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { assessFromFiles } from '../shoots/assess-change.js';
import type { Profiles } from '../shoots/profiles.js';
import { isStored, uncheckedForShoots } from '../shoots/unchecked.js';
import { identityOf, indexObjects } from '../validation/identity.js';
import {
  type Changes,
  collectChanges,
  listProfileChanges,
  listProfilesWhile,
  listShootsAfter,
  profilesWhile,
  type PullRequestFiles,
} from './landscape.js';
import { findOrder, type Order } from './order.js';
import { currentOf, formatTitle, isShoot, isTouched, type Pair } from './pairs.js';
import { listUsers, userNamedBy } from './profile-refusals.js';
import { reportProfiles } from './profile-reports.js';
import type { Action, Report } from './report.js';
import { reportShoot, type ShootReport } from './shoot-reports.js';

export type Answers = Pick<Report, 'shoots' | 'profiles' | 'order' | 'split' | 'unchecked'>;

export interface Calls {
  /** Its messages go into the report. */
  readonly call: Call;
  /** For the Shoots, which record their own. */
  readonly plainCall: Call;
}

export async function answerFromFiles(
  { call, plainCall }: Calls,
  files: PullRequestFiles,
  options: JudgeShootOptions,
): Promise<Answers> {
  const profileChanges = listProfileChanges(files);
  const changes = collectChanges(files, profileChanges);
  const order = findOrder(call, changes, options);
  const { before, after, atTurnOf } = createStates(call, changes, order);

  const reports = new Map<Pair, ShootReport>();
  for (const pair of files.pairs.filter((each) => isShoot(each) && !each.isRemoved)) {
    const assess = (shootCall: Call) =>
      assessFromFiles(shootCall, pair, { before, after: atTurnOf(pair) }, options);
    reports.set(pair, await reportShoot(plainCall, pair, assess));
  }

  const adopted = listAdopted(changes);
  const context = {
    call,
    options,
    profiles: after,
    allProfiles: listProfilesWhile(changes, new Set()),
    ...listShootsAfter(changes, reports),
    hadShoots: changes.shoots.length > 0,
    stuck: order.stuck,
    adopted,
  };
  const profiles = await reportProfiles(context, profileChanges);

  const hasManifests = [...reports.keys()].some(
    ({ old, stored }) => stored === undefined && old !== undefined && !isStored(old),
  );
  const unchecked = [
    ...describeAdopted(adopted),
    ...uncheckedForShoots(hasManifests),
    ...profiles.flatMap(({ answer }) => answer.unchecked),
  ];
  const isRefused = changes.shoots.some((pair) => reports.get(pair)?.change.allowed === false);
  return {
    shoots: [...reports.values()],
    profiles,
    order: isRefused ? [] : order.steps.map((step) => step.map(describeAction)),
    split: adviseSplit(order, changes, reports),
    unchecked,
  };
}

/** The profiles before the change, after it, and at the time when a Shoot is applied. */
function createStates(call: Call, changes: Changes, { waitingFor }: Order) {
  const after = profilesWhile(call, changes, new Set());
  const states = new Map<number, Profiles>([[0, after]]);
  // Profiles only ever stop waiting, so their number identifies a state.
  function stateWhile(waiting: ReadonlySet<Pair>): Profiles {
    const state = states.get(waiting.size) ?? profilesWhile(call, changes, waiting);
    states.set(waiting.size, state);
    return state;
  }
  const before = stateWhile(new Set(changes.profiles));

  function atTurnOf(pair: Pair): Profiles {
    if (isTouched(pair)) return stateWhile(waitingFor.get(pair) ?? new Set());
    // The profile of a Shoot that stays may be new to the repository.
    if (before.ofShoot(pair.object.value) === undefined) return after;
    // An outdated manifest may still use a version or machine type that the change removes.
    return pair.stored && after.ofShoot(pair.object.value) !== undefined ? after : before;
  }
  return { before, after, atTurnOf };
}

/** A profile that is new to the files must be in the garden already if Shoots use it today. */
function listAdopted({ profiles, shoots, otherShoots, fromFlag }: Changes): readonly Pair[] {
  const running = [...shoots.flatMap((pair) => currentOf(pair) ?? []), ...otherShoots];
  const values = running.map(({ value }) => value);
  const findInFlag = indexObjects(fromFlag);
  return profiles.filter(({ object, old, stored }) => {
    const isKnown = old ?? stored ?? findInFlag(identityOf(object.value));
    return !isKnown && listUsers(object, values).length > 0;
  });
}

function describeAdopted(adopted: readonly Pair[]): readonly UncheckedPart[] {
  if (adopted.length === 0) return [];
  const titles = adopted.map(({ object }) => formatTitle(object)).join(', ');
  const detail = `What ${titles} does to its Shoots, because its old form is not known. Pass that with --cloudprofile.`;
  return [{ code: 'oldProfile', detail }];
}

const describeAction = ({ object, isRemoved }: Pair): Action => ({
  action: isRemoved ? 'delete' : 'apply',
  object: formatTitle(object),
});

/** A split helps if all that is in a profile's way would move, but needs the profile for that. */
function adviseSplit(
  { stuck }: Order,
  changes: Changes,
  reports: ReadonlyMap<Pair, ShootReport>,
): Report['split'] {
  const movingShoots = changes.shoots.filter((pair) => reports.get(pair)?.change.allowed);
  const moving = [...changes.profiles, ...movingShoots];
  const findMoving = indexObjects(moving.flatMap((pair) => currentOf(pair) ?? []));

  return [...stuck].flatMap(([{ object, isRemoved }, errors]) => {
    const users = errors.flatMap((error) => findMoving(userNamedBy(error)) ?? []);
    if (isRemoved || users.length < errors.length) return [];
    return [{ profile: formatTitle(object), users: [...new Set(users.map(formatTitle))] }];
  });
}
