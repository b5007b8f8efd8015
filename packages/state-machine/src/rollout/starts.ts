import type { Node } from '@gardener-inplace/api';
import { indexPods } from '../drain/disruptions.js';
import { holdBlocker } from '../node/hold.js';
import { isReady, nameOf, zoneOf } from '../objects/helpers.js';
import { timestamp } from '../objects/time.js';
import { rulesOf } from '../policy/rules.js';
import { decideCalls } from './calls/calls.js';
import { isAnnounced } from './calls/hooks.js';
import { closeForJobs, closingTimes, type Turns, turnsOf, waitsForJobs } from './closing.js';
import { podMarkGate, policyBlocker, requestGate, zoneGate } from './gates.js';
import { type Observation, observe, rememberedNodes } from './health/observe.js';
import { createRoomCheck, newTrack } from './health/tracks.js';
import { brokenBefore, workloadsOf } from './health/workloads.js';
import { orderCandidates } from './order.js';
import { markedPod, podHoldStart } from './pod-marks.js';
import { firstVerdict, outsideWindow, proofBlocker, tooManyFailures } from './policy-gates.js';
import { hasSoaked, noProgress, packTracks, type RolloutProgress, type Track } from './progress.js';
import { canaryPlaces, stageFirst } from './staging.js';
import type { BlockerOfPolicy, NodeProgress, StartContext, StartInput, Starts } from './start-types.js';
import { graceOn, missesWindow, windowTurns, windowWarnings } from './window-gate.js';

export function startContext(input: StartInput): StartContext {
  // Under the default policy, most calls need no index.
  let nodes: ReadonlyMap<string, NodeProgress> | undefined;
  return {
    ...input,
    rules: rulesOf(input.policy),
    time: Date.parse(input.now),
    nodeNamed: (name) => (nodes ??= new Map(input.nodes.map((each) => [nameOf(each.node), each]))).get(name),
    podsOn: indexPods(input.pods ?? []),
  };
}

const isDone = ({ state }: NodeProgress): boolean => state === 'done';

/**
 * Applies a policy to a pool: which nodes start now and in which order, why the others do not, and when to ask again. Every driver and the
 * forecast decide through it. The limit and its slots are the caller's.
 */
export function decideStarts(given: StartContext): Starts {
  const nothing = { start: [], blocker: undefined, skipped: new Map(), verdicts: new Map(), calls: [], soaking: [], requeueAt: undefined };
  if (given.progress === undefined && given.nodes.every(isDone)) return { ...nothing, reliesOn: [], progress: undefined };
  const seen = observe(given);
  const { context, progress: observed, verdicts } = seen;
  const reliesOn = judgedNodes(given);
  const waiting = context.nodes.filter(({ state }) => state === 'waiting');
  const free = given.freeSlots - slotsOfVerdicts(given, seen);
  const byPolicy = waiting.length > 0 ? policyBlocker(seen) : lastWaveBlocker(seen);
  const blocker = byPolicy ?? (waiting.length === 0 || free <= 0 ? firstVerdict(seen) : undefined);

  const holds = sift(waiting, (node) => requestGate(node, context));
  const usualRoom = blocker === undefined ? Math.min(free, roomOfPolicy(seen)) : 0;
  const repairs = usualRoom > 0 ? [] : repairsAmong(holds.passed, seen, free);
  const room = repairs.length === 0 ? usualRoom : Math.min(free || repairs.length, roomOfPolicy(seen));
  const eligible = (nodes: readonly NodeProgress[]) => (repairs.length === 0 ? nodes : nodes.filter((each) => repairs.includes(each)));
  const zone = currentZone(context, observed, eligible(holds.passed));
  const canaries = canaryPlaces(holds.passed, missingCanaries(context, observed));
  const zones = sift(holds.passed, (node) => zoneGate(node, zone) ?? canaries.gate(node));
  const podHoldSince = podHoldStart(context, eligible(zones.passed), zone === observed.zone ? observed.podHoldSince : undefined, room);
  const turns = turnsOf(context, observed, holds.passed, blocker);
  const hasJobs = (node: Node): boolean => waitsForJobs(context, turns, node);
  const podMarks = sift(zones.passed, (node) => (hasJobs(node) ? undefined : podMarkGate(context, node, podHoldSince)));
  const windows = windowTurns(context, observed, eligible(podMarks.passed));
  const fitting = new Set(windows.passed.map(({ node }) => nameOf(node)));

  const again = free < 0 ? [] : restarts(given, seen);
  // Jobs that finish need no grace period, so their node is closed whether it fits the window or not.
  const candidates = eligible(podMarks.passed).filter(({ node }) => fitting.has(nameOf(node)) || hasJobs(node));
  const inTurn = again.length > 0 ? [] : pick(seen, candidates, room, turns, windows.first);
  const upcoming = again.length > 0 ? [] : eligible(podMarks.passed);
  const { picked: chosen, waits, ask } = stageFirst(context, { picked: inTurn, candidates: upcoming, places: canaries.left, blocker });
  const { closed, ...jobs } = closeForJobs(context, turns, { candidates: podMarks.passed, chosen, room, blocker });
  const picked = jobs.picked.filter(({ name }) => fitting.has(name));
  const { start, calls, stored, unfinished, blocker: byCheck } = decideCalls(given, seen, [...again, ...picked.map(({ name }) => name)]);
  if (blocker === undefined && stored.hooks === undefined && context.nodes.every(isDone))
    return { ...nothing, reliesOn, progress: undefined };

  const started = picked.filter(({ name }) => start.includes(name));
  const next = { ...observed, ...stored, zone, podHoldSince, closed, lateSince: windows.lateSince(room, started.length) };
  const progress = recordStarts(seen, next, started, blocker?.code === 'PODS_NOT_READY');
  const late = blocker === undefined || room > 0 ? windows.skipped : [];
  const skipped = new Map([...holds.skipped, ...zones.skipped, ...podMarks.skipped, ...late, ...jobs.skipped, ...waits]);
  const ends = [blocker, ...skipped.values(), ...verdicts.values()].flatMap((each) => each?.until ?? []);
  const [requeueAt] = [...ends, ...closingTimes(progress, context.time).map(timestamp)].sort((a, b) => Date.parse(a) - Date.parse(b));
  const soaking = hasSoaked(progress, context.rules) ? [] : progress.canaries;
  const warnings = windowWarnings(context, observed);
  return {
    start,
    warnings,
    blocker:
      unfinished ?? blocker ?? jobs.blocker ?? windows.blocker ?? byCheck ?? (chosen.length === 0 ? [...waits.values()][0] : undefined),
    toStage: ask.map(nameOf),
    skipped,
    verdicts,
    calls,
    reliesOn,
    soaking,
    requeueAt,
    progress,
  };
}

/** The updated nodes whose health is looked at. */
function judgedNodes({ progress = noProgress, policy, nodeNamed }: StartContext): readonly string[] {
  const { tracked = [], running, canaries, lastWave, hooks = [] } = progress;
  const names = [...[...tracked, ...running].map(({ name }) => name), ...canaries, ...(policy.waitForPods === true ? lastWave : [])];
  return [...new Set([...names, ...hooks.map(({ node }) => node)])].filter((name) => nodeNamed(name)?.state === 'done');
}

/** While updates run there is nothing to prove yet. */
const lastWaveBlocker = (seen: Observation): BlockerOfPolicy | undefined =>
  seen.context.nodes.every((each) => isDone(each) || seen.verdicts.has(nameOf(each.node))) ? proofBlocker(seen) : undefined;

/** Slots that verdicts keep, apart from those that the caller has counted. */
function slotsOfVerdicts({ nodeNamed, countedMissing = 0 }: StartContext, { verdicts }: Observation): number {
  const found = [...verdicts.keys()].map(nodeNamed);
  const missing = found.filter((each) => each === undefined).length;
  return found.filter((each) => each !== undefined && each.isAway !== true).length + Math.max(0, missing - countedMissing);
}

/** Lost nodes that have registered again and need the update. They use the slot that they have kept. */
function restarts(given: StartContext, seen: Observation): readonly string[] {
  const { verdicts, progress } = seen;
  const nodes = [...verdicts.keys()]
    .flatMap((name) => given.nodeNamed(name) ?? [])
    .filter(({ node, state, isBlocked }) => state === 'waiting' && isBlocked !== true && holdBlocker(node, given.now) === undefined)
    .filter((each) => !missesWindow(given, progress, each))
    .map(({ node }) => node);
  if (nodes.length === 0 || (tooManyFailures(seen) ?? outsideWindow(given, progress)) !== undefined) return [];
  return [...(given.admit?.(nodes) ?? nodes)].map(nameOf);
}

/** Whether the node still has a version that the pool has left in the middle of its rollout. */
const isLeftBehind = ({ tracks }: Observation, node: Node): boolean => tracks.get(nameOf(node))?.state === 'waiting';

/** Only another update helps a node that the last version broke. So it waits neither for the pods that it lost nor for its own slot. */
function repairsAmong(candidates: readonly NodeProgress[], seen: Observation, free: number): readonly NodeProgress[] {
  const hasSlot = ({ node, isAway }: NodeProgress): boolean => isAway === true && isReady(node) && node.spec?.unschedulable !== true;
  const nodes = free < 0 ? [] : candidates.filter((each) => isLeftBehind(seen, each.node) && (free > 0 || hasSlot(each)));
  return nodes.length > 0 && policyBlocker({ ...seen, recovery: undefined }) === undefined ? nodes : [];
}

function sift(nodes: readonly NodeProgress[], gate: (node: Node) => BlockerOfPolicy | undefined) {
  const passed: NodeProgress[] = [];
  const skipped: [string, BlockerOfPolicy][] = [];
  for (const each of nodes) {
    const blocker = gate(each.node);
    if (blocker === undefined) passed.push(each);
    else skipped.push([nameOf(each.node), blocker]);
  }
  return { passed, skipped };
}

/** Undefined if the rollout is past its canaries or has none. */
const missingCanaries = ({ rules }: StartContext, progress: RolloutProgress): number | undefined =>
  rules.canary === 0 || hasSoaked(progress, rules) ? undefined : rules.canary - progress.canaries.length;

const roomOfPolicy = ({ context, progress }: Observation): number =>
  Math.min(
    missingCanaries(context, progress) ?? Infinity,
    context.policy.waitForPods === true ? Math.max(1, rememberedNodes - progress.running.length) : Infinity,
  );

/** A zone keeps its turn until all its nodes are done, failed or held. */
function currentZone({ policy, nodes }: StartContext, { zone }: RolloutProgress, waiting: readonly NodeProgress[]): string | undefined {
  if (policy.order !== 'zone-by-zone') return undefined;
  const updating = nodes.filter(({ state }) => state === 'updating');
  const zones = [...new Set((updating.length > 0 ? updating : waiting).map(({ node }) => zoneOf(node)))];
  return zone !== undefined && zones.includes(zone) ? zone : zones.sort()[0];
}

/** Nodes that were left behind go first: little is lost on them, and they show whether this version is the fix. */
function pick(
  { context, tracks }: Observation,
  candidates: readonly NodeProgress[],
  room: number,
  turns: Turns,
  first: ReadonlySet<Node>,
): readonly Track[] {
  if (room <= 0) return [];
  const ordered = orderCandidates(
    candidates.filter(({ isBlocked }) => isBlocked !== true).map(({ node }) => node),
    context,
  );
  const rankOf = (node: Node): number => {
    // A node that was announced or closed keeps its turn.
    if (isAnnounced(context, nameOf(node))) return 0;
    if (turns.has(nameOf(node))) return 1;
    return markedPod(context, node) === undefined ? (tracks.has(nameOf(node)) ? 2 : 3) : 4;
  };
  const ranks = new Map(ordered.map((node) => [node, rankOf(node)]));
  const ranked = ordered.toSorted((a, b) => ranks.get(a)! - ranks.get(b)! || Number(first.has(b)) - Number(first.has(a)));
  const hasRoom = createRoomCheck(tracks.values());
  const picked: Track[] = [];
  for (const node of context.admit?.(ranked) ?? ranked) {
    const track = newTrack(context, context.nodeNamed(nameOf(node))!, tracks.get(nameOf(node)));
    if (!hasRoom(track) && (picked.length > 0 || context.nodes.some(({ state }) => state === 'updating'))) break;
    if (picked.push(track) >= room) break;
  }
  return picked;
}

function recordStarts(seen: Observation, progress: RolloutProgress, picked: readonly Track[], arePodsMissed: boolean): RolloutProgress {
  const { context, tracks } = seen;
  const { rules, policy, podsOn, pods = [], now } = context;
  const start = picked.map(({ name }) => name);
  const begun = start.map((name) => ({ name, since: now, grace: graceOn(context, context.nodeNamed(name)!)?.time }));
  // Sorted, so that the order of a list from the server causes no write.
  const running = [...progress.running, ...begun].sort((a, b) => (a.name < b.name ? -1 : 1));
  if (start.length === 0) return { ...progress, running };
  const canaries = missingCanaries(context, progress) === undefined ? progress.canaries : [...progress.canaries, ...start];
  const kept = [...tracks.values()].filter(({ name, state }) => !start.includes(name) && (state !== 'back' || canaries.includes(name)));
  const isWaitedFor = policy.waitForPods === true;
  const old = context.nodes.filter(({ state, node }) => state === 'waiting' && !isLeftBehind(seen, node)).map(({ node }) => nameOf(node));
  return {
    ...progress,
    running,
    canaries,
    // Without waves, one finished node is kept to recognise a new rollout by.
    lastWave: rules.hasWaves ? [] : progress.lastWave.slice(-1),
    ...workloadsOf(isWaitedFor ? start.flatMap(podsOn) : [], isWaitedFor ? pods : [], arePodsMissed ? progress : noProgress),
    unseenSince: undefined,
    broken: isWaitedFor || rules.canary > 0 ? brokenBefore(context, old, start, progress.broken) : undefined,
    ...packTracks([...kept, ...picked]),
  };
}
