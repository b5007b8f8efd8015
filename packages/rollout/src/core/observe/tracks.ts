import type { Pod } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { hasShownLife, isDead } from '../../node/heartbeats.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { isReady, nameOf, own } from '../../objects/helpers.js';
import { shownTime, timeOf } from '../../objects/time.js';
import type { Roles, RolloutNode } from '../node.js';
import type { PoolMemory, RolloutProgress, Track } from '../record/progress.js';
import type { Difference, KeptSlot } from '../outcome.js';
import type { StartContext } from '../types.js';
import { baselineOf, differences, notReady } from './baseline.js';
import { isFailing } from './failed-workloads.js';
import { isOfLastDay, wentDownLate } from './known-versions.js';
import { isActive, rejectionProblem, symptomOf } from './pods.js';
import { checkedBack, heldBack, type Outcome, probesAfter, keptUntil } from './kept-slots.js';
import type { Witnesses } from './witnesses.js';

/** What the tracks may take of the 256 KiB that an object's annotations have. That is about 400 nodes. */
const maximumCharacters = 60_000;
/** Updated nodes that are not ready are tracked too, but an outage must not fill the record. */
const maximumDown = 100;

export interface Tracking {
  readonly tracks: ReadonlyMap<string, Track>;
  readonly keptSlots: ReadonlyMap<string, KeptSlot>;
  readonly witnesses: Witnesses;
  readonly roles: Roles;
}

type Known = Pick<Tracking, 'witnesses' | 'roles'>;

const uidOf = ({ node }: RolloutNode): string => node.metadata?.uid ?? '';
const roleOf = ({ node }: RolloutNode) => ({ isControlPlane: isControlPlaneNode(node) });

/** Follows each node from its slot until it is back and no worse than before. */
export function trackNodes(context: StartContext, progress: RolloutProgress, stored: readonly Track[], known: Known): Tracking {
  const tracks = new Map<string, Track>();
  const keptSlots = new Map<string, KeptSlot>();
  for (const before of [...stored, ...adopt(context, progress, stored, known.roles)]) {
    const [track, keptSlot] = follow(context, progress, before, known);
    if (track !== undefined) tracks.set(track.name, track);
    if (keptSlot !== undefined) keptSlots.set(before.name, keptSlot);
  }
  return { tracks, keptSlots, ...known };
}

/** The track of a node that gets its slot. One that is still worse from an earlier update keeps the baseline from before that. */
export function newTrack(context: StartContext, found: RolloutNode, earlier?: Track): Track {
  const baseline = earlier?.baseline ?? baselineOf(context, found);
  return { name: found.name, uid: uidOf(found), startedAt: context.now, state: 'updating', baseline, ...roleOf(found) };
}

/** Returns a function that says whether one more track fits into the record, and counts it. */
export function createRoomCheck(tracks: Iterable<Track>): (track: Track) => boolean {
  const baselines = new Set<string>();
  let used = 0;
  const fits = ({ baseline, ...track }: Track): boolean => {
    const text = JSON.stringify(baseline) ?? '';
    used += JSON.stringify(track).length + (baselines.has(text) ? 0 : text.length);
    baselines.add(text);
    return used <= maximumCharacters;
  };
  for (const track of tracks) fits(track);
  return fits;
}

/** Tracks for updates that something else started, or an earlier release, and for updated nodes that are no longer ready. */
function adopt(context: StartContext, progress: RolloutProgress, stored: readonly Track[], roles: Roles): readonly Track[] {
  const known = new Set(stored.map(({ name }) => name));
  const unknown = (nodes: readonly RolloutNode[]) => nodes.filter(({ node }) => !known.has(nameOf(node)) && known.add(nameOf(node)));
  const trackOf = (found: RolloutNode, state: Track['state']): Track =>
    found.isUntouched === true
      ? newTrack(context, found)
      : { name: nameOf(found.node), uid: uidOf(found), startedAt: context.now, state, ...roleOf(found) };
  const back = progress.canaries.flatMap((name) => context.nodeNamed(name) ?? []).filter(({ state }) => state === 'done');
  const running = context.nodes.filter(({ state }) => state === 'updating' || state === 'failed');
  const down = context.nodes.filter(
    ({ state, isOfThisRollout, isLent, node }) =>
      state === 'done' && !isLent && isOfThisRollout === true && !isReady(node) && whyBeingRemoved(node) === undefined,
  );
  const room = maximumDown - stored.filter(({ state }) => state === 'unhealthy' || state === 'lost-later').length;
  const adopted = [
    ...unknown(back).map((found) => trackOf(found, 'back')),
    ...unknown(running).map((found) => trackOf(found, 'updating')),
    ...unknown(down)
      .filter((each) => !isLateOutage(context, progress, roles, each))
      .slice(0, Math.max(0, room))
      .map((found) => trackOf(found, 'unhealthy')),
  ];
  return adopted.length === 0 ? [] : adopted.filter(createRoomCheck(stored));
}

/** Whether the loss of a node counts even after its 24 hours. */
const isStillWatched = ({ ill }: PoolMemory, { soaking, onTrial }: Roles, name: string, isControlPlane = false): boolean =>
  isControlPlane || own(ill, name) !== undefined || soaking.includes(name) || onTrial.includes(name);

/** Whether an updated node is down for reasons of its own. It then only counts against the limit, like any node that is down. */
export const isLateOutage = (context: StartContext, memory: PoolMemory, roles: Roles, each: RolloutNode): boolean =>
  each.state === 'done' && wentDownLate(context, memory, each) && !isStillWatched(memory, roles, each.name, isControlPlaneNode(each.node));

function follow(context: StartContext, progress: RolloutProgress, track: Track, { witnesses, roles }: Known): Outcome {
  const { name, state, hasFailed } = track;
  const removal = context.removalOf?.(name, track.uid);
  const isWell = state === 'back' || state === 'waiting' || (state === 'updating' && hasFailed !== true);
  // What was held against a node counts again when its repair is declared over.
  if (context.setAside?.get(name)?.as === 'repair') return [track];
  if (context.setAside?.has(name) || removal === 'elsewhere' || (removal === 'intended' && isWell)) return [];
  const found = context.nodeNamed(name);
  if (found === undefined) return followAbsent(context, progress, roles, track);
  // The other pool may change what the baseline holds.
  if (found.isLent === true) return state === 'back' ? [{ ...track, baseline: undefined }] : [];
  const isNamesake = uidOf(found) !== track.uid || state === 'lost' || state === 'lost-later';
  if (isNamesake && (found.state === 'waiting' || (found.state === 'done' && found.hasSuccess !== true)))
    return followAbsent(context, progress, roles, track, found);
  if (state === 'back' && isLateOutage(context, progress, roles, found)) return [];
  const present: Track = {
    ...track,
    ...roleOf(found),
    uid: uidOf(found),
    since: undefined,
    hasFailed: found.state === 'failed',
    hasFailedCheck: false,
  };
  const worse = worseIn(context, witnesses, track, found);

  if (found.state === 'waiting') {
    if (found.isPending === true) return [{ ...present, state: 'updating' }];
    // Someone else has updated it during its drain, so it is ours to judge only for what an earlier update did to it.
    if (found.isUpdated && state === 'updating' && own(progress.ill, name) === undefined) return [];
    return state === 'waiting' || worse.length > 0 ? [{ ...present, state: 'waiting' }] : [];
  }
  const isCompared = found.state === 'done' || found.isReturning === true;
  if (isCompared && worse.length > 0) {
    const texts = worse.map(({ text }) => text);
    const subjects = worse.flatMap(({ subject }) => subject ?? []);
    const others = worse.length > 3 ? ` and ${worse.length - 3} more` : '';
    const lacks = `${texts.slice(0, 3).join(', ')}${others}`;
    const [held, keptSlot] = heldBack(context, track, present, `is degraded after its update: ${lacks}`);
    const cause = keptSlot.isStarting === true ? `is back from its update, and still starting: ${lacks}` : keptSlot.cause;
    return [held, { ...keptSlot, cause, subjects }];
  }
  if (found.state !== 'done') return [{ ...present, state: 'updating', ...(isNamesake && { startedAt: context.now }) }];
  const unchecked = state === 'back' || state === 'unhealthy' ? undefined : checkedBack(context, track, present);
  if (unchecked !== undefined) return unchecked;
  const isIll = (): boolean =>
    witnesses.against(name, track).some(isFailing) ||
    rejectionProblem(witnesses.judged(name, track), Date.parse(track.startedAt), context.time) !== undefined ||
    probesAfter(context, track).some((probe) => probe.state === 'failed');
  return [{ ...present, state: !isReady(found.node) || (progress.canaries.includes(name) && isIll()) ? 'unhealthy' : 'back' }];
}

/** An updated node that goes down later counts as away, which holds up further starts. With none left, it holds up the end instead. */
export function worseIn(context: StartContext, witnesses: Witnesses, track: Track, found: RolloutNode): readonly Difference[] {
  const [{ podsOn, rules, nodes, time, heartbeats }, { name, state, baseline }] = [context, track];
  const wasWell = state === 'back' || state === 'unhealthy';
  const counts = (pod: Pod): boolean => {
    const { kind = 'fails', stage } = symptomOf(pod, time, found.node) ?? {};
    // Once the node has been well, a pod may be starting because its DaemonSet was changed.
    const isDue = !wasWell || !isActive(pod) || stage === 'failed';
    return isDue && !isReady(pod) && !witnesses.isExcused(pod, kind, track);
  };
  const isAlive = wasWell ? !isDead(heartbeats, name) : hasShownLife(heartbeats, found.node, found.marks);
  if (!isAlive && rules.isCompared && baseline?.node !== undefined) return [{ text: 'its kubelet has not renewed its Lease' }];
  if (baseline !== undefined) return differences(baseline, found, podsOn(name).filter(counts), context);
  const isDown = rules.isCompared && found.state === 'done' && !isReady(found.node);
  return isDown && nodes.every(({ state }) => state !== 'waiting') ? [notReady] : [];
}

/** The tracked node does not exist. `namesake` has its name, but nothing shows that it has the update. */
function followAbsent(context: StartContext, progress: RolloutProgress, roles: Roles, track: Track, namesake?: RolloutNode): Outcome {
  if (track.state === 'waiting' || (track.state === 'back' && !isMissed(context, progress, roles, track, namesake))) return [];
  const state = track.state === 'updating' || track.state === 'lost' ? 'lost' : 'lost-later';
  const since = track.since ?? context.now;
  const deadline = state === 'lost' ? context.deadlineOf?.(track.startedAt, since) : undefined;
  const end = track.hasFailed === true ? -Infinity : (deadline ?? Date.parse(since) + context.rules.recovery);
  const when = state === 'lost' ? 'during its update' : 'after its update, and was not known to be healthy';
  const cause = `disappeared ${when}${namesake === undefined ? '' : ', and has registered again without proof of that update'}`;
  const keptSlot = { ...keptUntil(context, 'NODE_LOST', cause, end), isAbsent: namesake === undefined };
  return [{ ...track, uid: namesake === undefined ? track.uid : uidOf(namesake), state, since, hasFailed: keptSlot.isFailed }, keptSlot];
}

/** Whether a node that was healthy when it was last seen counts as lost all the same. */
function isMissed(context: StartContext, progress: RolloutProgress, roles: Roles, track: Track, namesake?: RolloutNode): boolean {
  const { removalOf, nodes } = context;
  const { name, uid, startedAt, isControlPlane } = track;
  const removal = removalOf?.(name, uid);
  if (removal === 'unexplained')
    return isOfLastDay(context, progress, timeOf(startedAt)) || isStillWatched(progress, roles, name, isControlPlane);
  if (!roles.soaking.includes(name) || (removal !== 'unseen' && namesake === undefined)) return false;
  // After a hibernation the pool has other nodes, and none of them needs the update.
  const others = nodes.filter((each) => each !== namesake);
  return others.length === 0 || others.some(({ state }) => state !== 'done');
}

export function keptSlotBlocker(name: string, { code, cause, until, isAbsent, isCheck, isStarting }: KeptSlot): Blocker<KeptSlot['code']> {
  if (isStarting === true)
    return blocked(code, `${name} ${cause}`, { shownAs: 'STARTING', help: `it has until ${shownTime(until!)} for that`, until });
  if (until !== undefined)
    return blocked(code, `${name} ${cause}`, { help: `it counts as unavailable, and as failed from ${shownTime(until)}`, until });
  const allow = isCheck
    ? 'if the check is wrong, change it in the policy'
    : 'if the change is intended, name it under mayChange in the policy';
  const remedies = code === 'NODE_WORSE' ? ['repair it, or give the pool another version', allow] : [];
  const intro = [...remedies, 'to continue anyway,'].join('; ');
  return blocked(code, `${name} ${cause}`, advice({ type: isAbsent === true ? 'give-up' : 'accept', node: name, intro }));
}
