// Whose turn it is: gates for single nodes → the control plane → order → staging → marked jobs. Only checks and hooks come after that.
import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { holdBlocker } from '../node/hold.js';
import { isReady, nameOf, zoneOf } from '../objects/helpers.js';
import { isAnnounced } from './calls/hooks.js';
import { closeForJobs, type Turns, turnsOf, waitsForJobs, yieldTurns } from './closing.js';
import { controlPlaneGate, goesFirst, oneControlPlaneNode } from './control-plane.js';
import { podMarkGate, policyBlocker, requestGate, zoneGate } from './gates.js';
import { type Observation, rememberedNodes } from './health/observe.js';
import { createRoomCheck, newTrack } from './health/tracks.js';
import { orderCandidates } from './order.js';
import { markedPod, podHoldStart } from './pod-marks.js';
import { outsideWindow, tooManyFailures } from './policy-gates.js';
import { hasSoaked, type RolloutProgress, type Track } from './progress.js';
import { canaryPlaces, stageFirst } from './staging.js';
import type { BlockerOfPolicy, NodeProgress, StartContext } from './start-types.js';
import { missesWindow, windowTurns } from './window-gate.js';

export interface NextNodes {
  /** Lost nodes that start again. If there are some, none is picked. */
  readonly again: readonly string[];
  readonly picked: readonly Track[];
  readonly skipped: ReadonlyMap<string, BlockerOfPolicy>;
  /** Why none is picked although the pool has room. */
  readonly blocker: BlockerOfPolicy | undefined;
  readonly toStage: readonly string[];
  /** What to remember, given how many of the picked nodes do start. */
  stored(started: number): Pick<RolloutProgress, 'zone' | 'podHoldSince' | 'closed' | 'lateSince'>;
}

/**
 * @param blocker why no node of the pool may start
 * @param free slots under the limit
 */
export function nextNodes(given: StartContext, seen: Observation, blocker: BlockerOfPolicy | undefined, free: number): NextNodes {
  const { context, progress } = seen;
  const waiting = context.nodes.filter(({ state }) => state === 'waiting');
  const holds = sift(waiting, (node) => requestGate(node, context));
  const usualRoom = blocker === undefined ? Math.min(free, roomOfPolicy(seen)) : 0;
  const repairs = usualRoom > 0 ? [] : repairsAmong(holds.passed, seen, free);
  const room = repairs.length === 0 ? usualRoom : Math.min(free || repairs.length, roomOfPolicy(seen));
  const eligible = (nodes: readonly NodeProgress[]) => (repairs.length === 0 ? nodes : nodes.filter((each) => repairs.includes(each)));

  // Canaries that have staged decide the zone and give way to repairs. Otherwise each would wait for the other.
  const canaries = canaryPlaces(eligible(holds.passed), missingCanaries(context, progress));
  const zone = currentZone(context, progress, sift(eligible(holds.passed), canaries.gate).passed);
  const zones = sift(holds.passed, (node) => zoneGate(node, zone) ?? canaries.gate(node));
  const podHoldSince = podHoldStart(context, eligible(zones.passed), zone === progress.zone ? progress.podHoldSince : undefined, room);
  const stored = turnsOf(context, progress, holds.passed, blocker);
  const hasJobs = (node: Node): boolean => waitsForJobs(context, stored, node);
  const podMarks = sift(zones.passed, (node) => (hasJobs(node) ? undefined : podMarkGate(context, node, podHoldSince)));
  const windows = windowTurns(context, progress, eligible(podMarks.passed));
  const fitting = new Set(windows.passed.map(({ node }) => node));
  const turns = yieldTurns(context, stored, { fitting: windows.passed, late: windows.skipped, room });

  const quorum = controlPlaneGate(given, seen.tracks.values(), [...turns.keys()]);
  const again = free < 0 ? [] : restarts(given, seen, quorum);
  const candidates = again.length > 0 ? [] : eligible(podMarks.passed);
  // Jobs that finish need no grace period, so their node is closed whether it fits the window or not.
  const due = candidates.filter(({ node }) => (fitting.has(node) || hasJobs(node)) && quorum(node) === undefined);
  const inOrder = (nodes: readonly Node[]) => inTurn(seen, nodes, turns, windows.first);
  const staging = stageFirst(context, { picked: pick(seen, due, room, inOrder), candidates, inOrder, places: canaries.left, blocker });
  const jobs = closeForJobs(context, turns, { candidates: podMarks.passed, chosen: staging.picked, room, late: windows.skipped, blocker });
  const peers = given.controlPlane === undefined ? [] : waitingPeers(podMarks.passed, staging.picked, quorum);
  const late = blocker === undefined || room > 0 ? windows.skipped : [];
  return {
    again,
    picked: jobs.picked.filter(({ name }) => fitting.has(context.nodeNamed(name)!.node)),
    skipped: new Map([...holds.skipped, ...zones.skipped, ...podMarks.skipped, ...peers, ...late, ...jobs.skipped, ...staging.waits]),
    blocker: jobs.blocker ?? windows.blocker ?? (staging.picked.length === 0 ? [...staging.waits.values()][0] : undefined),
    toStage: staging.ask.map(nameOf),
    stored: (started) => ({ zone, podHoldSince, closed: jobs.closed, lateSince: windows.lateSince(room, started) }),
  };
}

type NodeGate = (node: Node) => BlockerOfPolicy | undefined;

/** The control plane nodes that wait for another one, which may be the one that is picked now. */
function waitingPeers(nodes: readonly NodeProgress[], picked: readonly Track[], quorum: NodeGate) {
  const first = picked.find(({ isControlPlane }) => isControlPlane)?.name;
  const peers = nodes.filter(({ node, isBlocked }) => isBlocked !== true && isControlPlaneNode(node) && nameOf(node) !== first);
  return sift(peers, (node) => quorum(node) ?? (first === undefined ? undefined : goesFirst(first))).skipped;
}

/** Lost nodes that have registered again and need the update. They use the slot that they have kept. */
function restarts(given: StartContext, seen: Observation, quorum: NodeGate): readonly string[] {
  const { verdicts, progress } = seen;
  const nodes = [...verdicts.keys()]
    .flatMap((name) => given.nodeNamed(name) ?? [])
    .filter(({ node, state, isBlocked }) => state === 'waiting' && isBlocked !== true && holdBlocker(node, given.now) === undefined)
    .filter((each) => !missesWindow(given, progress, each) && quorum(each.node) === undefined)
    .map(({ node }) => node);
  if (nodes.length === 0 || (tooManyFailures(seen) ?? outsideWindow(given, progress)) !== undefined) return [];
  return [...(given.admit?.(nodes) ?? nodes)].map(nameOf);
}

/** Whether the node still has a version that the pool has left in the middle of its rollout. */
export const isLeftBehind = ({ tracks }: Observation, node: Node): boolean => tracks.get(nameOf(node))?.state === 'waiting';

/** Only another update helps a node that the last version broke. So it waits neither for the pods that it lost nor for its own slot. */
function repairsAmong(candidates: readonly NodeProgress[], seen: Observation, free: number): readonly NodeProgress[] {
  const hasSlot = ({ node, isAway }: NodeProgress): boolean => isAway === true && isReady(node) && node.spec?.unschedulable !== true;
  const nodes = free < 0 ? [] : candidates.filter((each) => isLeftBehind(seen, each.node) && (free > 0 || hasSlot(each)));
  return nodes.length > 0 && policyBlocker({ ...seen, recovery: undefined }) === undefined ? nodes : [];
}

function sift(nodes: readonly NodeProgress[], gate: NodeGate) {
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
export const missingCanaries = ({ rules }: StartContext, progress: RolloutProgress): number | undefined =>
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
function inTurn({ context, tracks }: Observation, nodes: readonly Node[], turns: Turns, first: ReadonlySet<Node>): readonly Node[] {
  const ordered = orderCandidates(nodes, context);
  const rankOf = (node: Node): number => {
    // A node that was announced or closed keeps its turn.
    if (isAnnounced(context, nameOf(node))) return 0;
    if (turns.has(nameOf(node))) return 1;
    return markedPod(context, node) === undefined ? (tracks.has(nameOf(node)) ? 2 : 3) : 4;
  };
  const ranks = new Map(ordered.map((node) => [node, rankOf(node)]));
  return ordered.toSorted((a, b) => ranks.get(a)! - ranks.get(b)! || Number(first.has(b)) - Number(first.has(a)));
}

function pick(
  { context, tracks }: Observation,
  candidates: readonly NodeProgress[],
  room: number,
  inOrder: (nodes: readonly Node[]) => readonly Node[],
): readonly Track[] {
  if (room <= 0) return [];
  const ordered = inOrder(candidates.filter(({ isBlocked }) => isBlocked !== true).map(({ node }) => node));
  const ranked = context.controlPlane === undefined ? ordered : oneControlPlaneNode(ordered, (node) => node, context.admit);
  const hasRoom = createRoomCheck(tracks.values());
  const picked: Track[] = [];
  for (const node of context.admit?.(ranked) ?? ranked) {
    const track = newTrack(context, context.nodeNamed(nameOf(node))!, tracks.get(nameOf(node)));
    if (!hasRoom(track) && (picked.length > 0 || context.nodes.some(({ state }) => state === 'updating'))) break;
    if (picked.push(track) >= room) break;
  }
  return picked;
}
