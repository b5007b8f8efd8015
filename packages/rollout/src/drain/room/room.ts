// Whether the pods of a node find free capacity elsewhere. This is a forecast, so only `checkDrain`
// uses it, and no plan depends on it.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/helpers';
import { counted, countWhere, listed, nameOf, podName } from '../../objects/helpers.js';
import { budgetName, isExpected } from '../budgets.js';
import { type PersistentVolume, volumesByClaim } from '../local-volumes.js';
import type { DrainFacts, DrainRisk } from '../risks.js';
import { volumeClaimsOf } from '../volumes.js';
import { indexDepartures, type Move, needsReplacements, podsUnder } from './departure.js';
import { createHost } from './hosts.js';
import { antiAffinityOf, isReadable } from './needs.js';
import { indexByLabel, needsNamespaceLabels, spreadRefusal } from './pod-rules.js';
import { type DrainOutcome, rehearseDrain, rehearseSeveral } from './rehearsal.js';
import { createSchedulers, type Refusals, type SchedulerFacts } from './scheduler.js';
import { indexCounting } from './unlisted.js';

export interface RoomQuestion {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly volumes: readonly PersistentVolume[];
  readonly requiredFeatures: (pod: Pod) => readonly string[];
  /** By node, the pods that its drain evicts. */
  readonly drains: ReadonlyMap<string, readonly Pod[]>;
  readonly onNote: ((note: string) => void) | undefined;
}

/** A few seconds of work. Only thousands of nodes that are nearly all full need more. */
const maximumSteps = 10_000_000;
/** So that the pods of one node leave time for the others. */
const maximumStepsPerDrain = maximumSteps / 2;
/** More would only take memory. */
const maximumFindings = 5000;
/** A drain is said not to end if this share of its rehearsals do not. */
const nearlyAll = 0.75;

const neverConsidered =
  'not considered: an autoscaler, preemption, pod affinity, device claims, whether volumes can be attached, quotas, webhooks, ' +
  'other schedulers, other drains, objects that were not read, and the room taken by pods that are Pending, terminating or being resized';

export function roomRisks(question: RoomQuestion, facts: DrainFacts): readonly DrainRisk[] {
  const { nodes, onNote } = question;
  // A single node may be all that the caller has saved of a cluster.
  if (nodes.length < 2) {
    onNote?.('room for the pods was not checked, because no other node is known');
    return [];
  }
  const cluster = buildSchedulerFacts(question);
  const createScheduler = createSchedulers(cluster);
  const planDeparture = indexDepartures(cluster.find, facts);
  const drains = [...question.drains].map(([name, pods]) => ({
    name,
    departure: planDeparture(name, pods),
  }));
  const byDanger = groupBy(drains, ({ departure }) => needsReplacements(departure));
  const risks: DrainRisk[] = [];
  const uncertain: string[] = [];
  const skipped: string[] = [];
  const abandoned: string[] = [];
  let pending: DrainOutcome['unplaced'][number] | undefined;
  const isUntold = ({ pod }: Move): boolean =>
    Boolean(pod.spec?.nodeName) && facts.localClaims(pod).length === 0;

  for (const { name, departure } of byDanger.get(true) ?? []) {
    if (cluster.effort.steps > maximumSteps || risks.length >= maximumFindings) {
      skipped.push(name);
      continue;
    }
    const lastStep = cluster.effort.steps + maximumStepsPerDrain;
    const outcomes = rehearseSeveral(departure, (random) =>
      createScheduler(cluster.hostNamed(name)!, lastStep, random),
    );
    if (cluster.effort.steps > lastStep) {
      abandoned.push(name);
      continue;
    }
    const hangs = outcomes
      .map(({ stuck }) => stuck.filter(({ pod }) => !facts.deadlockOf(pod)))
      .filter(({ length }) => length > 0);
    if (hangs.length >= nearlyAll * outcomes.length) {
      risks.push(...describeNoRoomRisks(name, hangs[0]!, facts));
    } else if (hangs.length > 0) {
      uncertain.push(name);
    } else {
      pending ??= outcomes[0]!.unplaced.find(isUntold);
    }
  }
  if (!onNote) return risks;

  // The other drains end anyway. One example shows that their pods may still find no free capacity.
  for (const { name, departure } of byDanger.get(false) ?? []) {
    if (pending !== undefined) break;
    if (cluster.effort.steps <= maximumSteps) {
      pending = rehearseDrain(
        departure,
        createScheduler(cluster.hostNamed(name)!, maximumSteps),
      ).unplaced.find(isUntold);
    }
    if (cluster.effort.steps > maximumSteps) skipped.push(name);
  }
  if (uncertain.length > 0) {
    onNote(
      `the drain of ${listed(uncertain)} depends on where the scheduler puts the first pods; add a node to be sure`,
    );
  }
  if (pending !== undefined) {
    const { pod, refusals } = pending;
    onNote(
      `some pods may stay Pending until their node is back, such as ${podName(pod)} on ${pod.spec!.nodeName} (${describeRefusals(refusals)})`,
    );
  }
  if (skipped.length > 0) {
    onNote(
      `room for the pods of ${listed(skipped)} was not checked, to save time; check fewer nodes at once`,
    );
  }
  if (abandoned.length > 0) {
    onNote(
      `not checked: room for the pods of ${listed(abandoned)}, whose rules take too long to follow`,
    );
  }
  const moves = drains.flatMap(({ departure }) => departure.moves);
  for (const gap of describeMissingData(cluster, moves)) onNote(`not considered: ${gap}`);
  onNote(neverConsidered);
  return risks;
}

function buildSchedulerFacts({
  nodes,
  pods: all,
  volumes,
  requiredFeatures,
}: RoomQuestion): SchedulerFacts {
  const effort = { steps: 0 };
  const pods = all.filter(isExpected);
  const byNode = groupBy(pods, ({ spec }) => spec?.nodeName);
  const podsOn = (name: string): readonly Pod[] => byNode.get(name) ?? [];
  const hosts = nodes.map((node) => createHost(node, podsOn(nameOf(node))));
  const byName = new Map(hosts.map((host) => [host.name, host]));
  const hostNamed = (name: string) => byName.get(name);
  const find = indexByLabel(pods, effort);
  const counting = indexCounting(hosts, hostNamed);
  return {
    hosts,
    hostNamed,
    pods,
    podsOn,
    find,
    ...counting,
    volumes: volumesByClaim(volumes),
    requiredFeatures,
    effort,
  };
}

const describeRefusals = (refusals: Refusals): string =>
  [...refusals].map(([why, count]) => `${why} on ${counted(count, 'node')}`).join(', ');

/** One for each budget. */
function describeNoRoomRisks(
  node: string,
  stuck: DrainOutcome['stuck'],
  { drainTimeoutMilliseconds = Infinity }: DrainFacts,
): readonly DrainRisk[] {
  const unless =
    drainTimeoutMilliseconds < Infinity ? ', until it times out and deletes the pod' : '';
  return [...groupBy(stuck, ({ budget }) => budget)].map(([budget, [{ pod, refusals }]]) => ({
    node,
    pod: podName(pod),
    kind: 'NO_ROOM',
    effect: 'delays',
    detail:
      `cannot leave: its disruption budget ${budgetName(budget)} waits for a replacement that fits on no other node (${describeRefusals(refusals)}), ` +
      `so the drain will not end without more room${unless}`,
    help: refusals.has(spreadRefusal)
      ? 'add a node or relax the spread; a cordoned node counts for it unless it has nodeTaintsPolicy: Honor'
      : 'unless an autoscaler or preemption makes room, add a node or let the PodDisruptionBudget allow more disruptions',
  }));
}

/** What the objects themselves show to be missing. */
function describeMissingData(cluster: SchedulerFacts, moves: readonly Move[]): readonly string[] {
  const { hosts, hostNamed, pods, volumes, unlisted } = cluster;
  const nodeNames = new Set(pods.map(({ spec }) => spec?.nodeName ?? ''));
  const lacksPods = (budget: PodDisruptionBudget): boolean =>
    (budget.status?.currentHealthy ?? 0) > podsUnder(budget, cluster.find).length;
  const budgets = [...groupBy(moves, ({ budget }) => budget).keys()];
  const gap = (count: number, noun: string, sentence: (some: string) => string) =>
    count === 0 ? [] : sentence(counted(count, noun));
  const unknownNodes = countWhere(
    [...nodeNames],
    (name) => name !== '' && hostNamed(name) === undefined,
  );
  const unknownSizes = countWhere(hosts, ({ allocatable }) => allocatable === undefined);
  const unreadablePods = countWhere(pods, (pod) => !isReadable(pod));
  const unknownVolumes = countWhere(moves, ({ pod }) =>
    volumeClaimsOf(pod).some((claim) => !volumes.has(claim)),
  );
  const byNamespaceLabels = countWhere(pods, (pod) =>
    antiAffinityOf(pod).some(needsNamespaceLabels),
  );
  return [
    gap(unknownNodes, 'node', (some) => `${some} that pods run on, but that could not be read`),
    gap(
      countWhere(budgets, lacksPods),
      'disruption budget',
      (some) => `pods of ${some} that could not be read`,
    ),
    gap(
      unknownSizes,
      'node',
      (some) => `the size of ${some} without a readable status.allocatable`,
    ),
    gap(
      unlisted.size,
      'resource',
      (some) =>
        `${some} that pods use but their nodes do not list (${listed([...unlisted].sort())})`,
    ),
    gap(
      unreadablePods,
      'pod',
      (some) => `the requests and rules of ${some} with an incomplete or malformed spec`,
    ),
    gap(
      unknownVolumes,
      'pod',
      (some) => `the PersistentVolumes of ${some}, which could not be read`,
    ),
    gap(
      byNamespaceLabels,
      'pod',
      (some) => `the anti-affinity of ${some}, where it selects namespaces by label`,
    ),
  ].flat();
}
