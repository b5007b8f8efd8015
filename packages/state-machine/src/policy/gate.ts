import type { Node, Pod } from '@gardener-inplace/api';
import { doNotDisturbMark, hasOwnMark } from '../drain-check/do-not-disturb.js';
import { groupBy } from '../node-pool/node-objects.js';
import { podName, staysBecause } from '../drain/pods.js';
import { nameOf } from '../pool/decision.js';
import { poolBlocker } from './blockers.js';
import { timestamp } from './calendar.js';
import type { GateInput, GateNode, GateResult, PolicyBlocker } from './gate-types.js';
import { workloadsOf } from './health.js';
import { holdBlocker } from './hold.js';
import { type GateContext, observe, zoneOf } from './observe.js';
import { orderCandidates } from './order.js';
import type { RolloutProgress } from './progress.js';
import { type Rules, rulesOf } from './rules.js';

/**
 * Applies a policy to a pool: which nodes may start now and in which order, why the others may not, and when to ask again. The
 * controller, the conductor and the simulation all decide through it. The limit and its slots are the caller's.
 */
export const gateRollout = (input: GateInput): GateResult => decideStarts(gateContext(input));

export function gateContext(input: GateInput): GateContext {
  // Under the default policy, most calls need neither index.
  let nodes: ReadonlyMap<string, GateNode> | undefined;
  let pods: ReadonlyMap<string, readonly Pod[]> | undefined;
  return {
    ...input,
    rules: rulesOf(input.policy),
    time: Date.parse(input.now),
    nodeNamed: (name) => (nodes ??= new Map(input.nodes.map((each) => [nameOf(each.node), each]))).get(name),
    podsOn: (name) => (pods ??= groupBy(input.pods ?? [], ({ spec }) => spec?.nodeName)).get(name) ?? [],
  };
}

export function decideStarts(context: GateContext): GateResult {
  if (context.nodes.every(({ state }) => state === 'done'))
    return { start: [], blocker: undefined, skipped: new Map(), requeueAt: undefined, progress: undefined };
  const observed = observe(context);
  const waiting = context.nodes.filter(({ state }) => state === 'waiting');
  const blocker = waiting.length === 0 ? undefined : poolBlocker(context, observed);
  const room = blocker === undefined ? Math.min(context.freeSlots, missingCanaries(context, observed) ?? Infinity) : 0;

  const holds = sift(waiting, (node) => holdBlocker(node, context.now));
  const zone = currentZone(context, observed, holds.passed);
  const zones = sift(holds.passed, (node) => zoneBlocker(node, zone));
  const podHoldSince = podHoldStart(context, zones.passed, zone === observed.zone ? observed.podHoldSince : undefined, room);
  const podMarks = sift(zones.passed, (node) => podBlocker(context, node, podHoldSince));

  const start = pick(context, podMarks.passed, room);
  const skipped = new Map([...holds.skipped, ...zones.skipped, ...podMarks.skipped]);
  const ends = [blocker, ...skipped.values()].flatMap((each) => each?.until ?? []);
  const [requeueAt] = ends.sort((a, b) => Date.parse(a) - Date.parse(b));
  return { start, blocker, skipped, requeueAt, progress: recordStarts(context, { ...observed, zone, podHoldSince }, start) };
}

function sift(nodes: readonly GateNode[], blockerOf: (node: Node) => PolicyBlocker | undefined) {
  const passed: GateNode[] = [];
  const skipped: [string, PolicyBlocker][] = [];
  for (const each of nodes) {
    const blocker = blockerOf(each.node);
    if (blocker === undefined) passed.push(each);
    else skipped.push([nameOf(each.node), blocker]);
  }
  return { passed, skipped };
}

/** Undefined if the rollout is past its canaries or has none. */
const missingCanaries = ({ rules }: GateContext, { canaries, soakedAt }: RolloutProgress): number | undefined =>
  rules.canary === 0 || soakedAt !== undefined ? undefined : rules.canary - canaries.length;

/** A zone keeps its turn until all its nodes are done, failed or held. */
function currentZone({ policy, nodes }: GateContext, { zone }: RolloutProgress, waiting: readonly GateNode[]): string | undefined {
  if (policy.order !== 'zone-by-zone') return undefined;
  const updating = nodes.filter(({ state }) => state === 'updating');
  const zones = [...new Set((updating.length > 0 ? updating : waiting).map(({ node }) => zoneOf(node)))];
  return zone !== undefined && zones.includes(zone) ? zone : zones.sort()[0];
}

function zoneBlocker(node: Node, zone: string | undefined): PolicyBlocker | undefined {
  if (zone === undefined || zoneOf(node) === zone) return undefined;
  return { code: 'OTHER_ZONE_FIRST', detail: `the nodes ${zone === '' ? 'without a zone' : `in zone ${zone}`} are updated first` };
}

/** Marks that were set for an autoscaler must not slow down a pool whose owner has not asked for that. */
const asksToStay = (pod: Pod, { policy }: Rules): boolean =>
  policy.podHoldTimeout === undefined ? hasOwnMark(pod) : doNotDisturbMark(pod) !== undefined;

/** A pod that the drain would evict although it asks not to be. */
export const markedPod = ({ podsOn, rules }: GateContext, node: Node): Pod | undefined =>
  rules.podHold === 0
    ? undefined
    : podsOn(nameOf(node)).find(
        (pod) => asksToStay(pod, rules) && pod.metadata?.deletionTimestamp === undefined && staysBecause(pod) === undefined,
      );

/** The timeout starts when the marks begin to cost time. Counted from the start of the rollout, it could pass before a window opens. */
function podHoldStart(context: GateContext, waiting: readonly GateNode[], since: string | undefined, room: number): string | undefined {
  const isMarked = ({ node }: GateNode): boolean => markedPod(context, node) !== undefined;
  if (since !== undefined) return waiting.some(isMarked) ? since : undefined;
  const startable = waiting.filter(({ isBlocked }) => isBlocked !== true);
  // While an update runs, a blocked node may only be waiting for its end.
  const others = context.nodes.some(({ state }) => state === 'updating') ? waiting : startable;
  return room > 0 && startable.length > 0 && others.every(isMarked) ? context.now : undefined;
}

function podBlocker(context: GateContext, node: Node, since: string | undefined): PolicyBlocker | undefined {
  const pod = markedPod(context, node);
  if (pod === undefined) return undefined;
  const cause = `pod ${podName(pod)} is marked ${doNotDisturbMark(pod) ?? ''}`;
  if (since === undefined) return { code: 'HELD_BY_POD', detail: `${cause}, so other nodes go first; remove the mark to change that` };
  const end = Date.parse(since) + context.rules.podHold;
  if (context.time >= end) return undefined;
  const until = timestamp(end);
  return { code: 'HELD_BY_POD', detail: `${cause}; the node waits for it to finish or lose the mark, until ${until} at most`, until };
}

function pick(context: GateContext, candidates: readonly GateNode[], room: number): readonly string[] {
  if (room <= 0) return [];
  const ordered = orderCandidates(
    candidates.filter(({ isBlocked }) => isBlocked !== true).map(({ node }) => node),
    context,
  );
  const markedLast = [false, true].flatMap((isMarked) => ordered.filter((node) => (markedPod(context, node) !== undefined) === isMarked));
  const picked: string[] = [];
  for (const node of context.admit?.(markedLast) ?? markedLast) {
    picked.push(nameOf(node));
    if (picked.length >= room) break;
  }
  return picked;
}

function recordStarts(context: GateContext, progress: RolloutProgress, start: readonly string[]): RolloutProgress {
  const { rules, policy, podsOn, pods = [], now } = context;
  // Sorted, so that the order of a list from the server causes no write.
  const running = [...progress.running, ...start.map((name) => ({ name, since: now }))].sort((a, b) => (a.name < b.name ? -1 : 1));
  if (start.length === 0) return { ...progress, running };
  return {
    ...progress,
    running,
    canaries: missingCanaries(context, progress) === undefined ? progress.canaries : [...progress.canaries, ...start],
    // Without waves, one finished node is kept to recognise a new rollout by.
    lastWave: rules.hasWaves ? [] : progress.lastWave.slice(-1),
    workloads: policy.waitForPods === true ? workloadsOf(start.flatMap(podsOn), pods) : [],
  };
}
