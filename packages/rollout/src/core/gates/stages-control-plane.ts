// The stages that only concern control plane nodes. control-plane.ts has the rules that protect
// their quorum, and stages.ts has the order of the stages.
import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { isAnnounced } from '../calls/hooks.js';
import type { Observation } from '../observation.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { isEtcdOutageBlocker, peerGoesFirstBlocker } from './control-plane.js';
import { askedTogetherMilliseconds, endOfWaitAfterAsking, goesAfterWorkers } from './order.js';
import { applyGate, createQuorumGate, eligibleNodes, emptyMap, type Queue } from './queue.js';

/**
 * Skips each of two etcd members until a user accepts the outage. This stage comes early so that
 * such a node, like a held one, keeps no zone's turn and no canary's place.
 */
export function awaitEtcdAgreement(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  if (driverView.controlPlane === undefined) return {};

  const quorumGate = createQuorumGate(queue, observation, driverView);
  return applyGate(queue, (node) => {
    const blocker = quorumGate(node);
    return isEtcdOutageBlocker(blocker) && !driverView.isBlocked(node) ? blocker : undefined;
  });
}

/**
 * Makes the only control plane node wait for the workers. A version that breaks that node would
 * also take away every means of repair (kairos#4108).
 */
export function putWorkersFirst(queue: Queue, observation: Observation): Partial<Queue> {
  const { controlPlane, isBlocked } = observation.context;
  if (controlPlane?.size !== 1) return {};

  const waitingWorkers = eligibleNodes(queue)
    .filter(({ name }) => !controlPlane.has(name))
    .filter(({ name, node }) => !isBlocked(node) && !queue.late.has(name))
    .map(({ node }) => node);

  return applyGate(queue, (node) => {
    if (!hasToGoLast(queue, observation, nameOf(node))) return undefined;
    return awaitWorkers(observation, node, waitingWorkers);
  });
}

function hasToGoLast(
  { turns }: Queue,
  { context, progress, tracks }: Observation,
  name: string,
): boolean {
  if (!goesAfterWorkers(context, name)) return false;

  const hasTurnBegun = isAnnounced(context, name) || turns.has(name);
  // A waiting node has a track only if the record still follows an earlier update of it.
  const needsRepair = tracks.has(name) || wasUnhealthy(progress, name);
  return !hasTurnBegun && !needsRepair;
}

/** Says why the control plane node waits. It does not wait for workers that cannot start. */
function awaitWorkers(
  { context, progress, updated }: Observation,
  node: Node,
  waitingWorkers: readonly Node[],
): Blocker | undefined {
  const name = nameOf(node);
  const workers = context.nodes.filter((member) => member.name !== name);

  const isWorkerUpdating = workers.some(({ state }) => state === 'updating');
  if (isWorkerUpdating || canStartAny(context, waitingWorkers)) {
    return workersFirstBlocker(name, 'it starts when no worker can');
  }

  const finished = [...updated.map((member) => member.name), ...progress.lastWave];
  const hasWorkerFinished = finished.some((other) => other !== name);
  if (hasWorkerFinished) return undefined;

  if (workers.some(({ state }) => state === 'failed')) {
    return workersFirstBlocker(name, 'retry the worker that has failed, or set it aside');
  }
  return awaitWorkerAgents(context, node);
}

/** Whether one of the nodes could start as soon as a slot is free. */
function canStartAny({ admit }: StartContext, nodes: readonly Node[]): boolean {
  const [first] = admit(nodes);
  return first !== undefined;
}

/** If hosts ask for their updates themselves, a worker's request may still be on its way. */
function awaitWorkerAgents({ time, realPool }: StartContext, node: Node): Blocker | undefined {
  const until = endOfWaitAfterAsking(node, askedTogetherMilliseconds, time);
  if (until === undefined) return undefined;

  const name = nameOf(node);
  const members = realPool?.members ?? [];
  const mayWorkerAsk = members.some((member) => member.name !== name && member.phase === 'Idle');
  if (!mayWorkerAsk) return undefined;

  const help = 'it waits a moment for their agents to answer';
  return workersFirstBlocker(name, help, timestamp(until));
}

function workersFirstBlocker(name: string, help: string, until?: string): Blocker {
  const cause = `${name} is the only control plane node, so workers go first`;
  return blocked('CONTROL_PLANE', cause, { help, until });
}

/**
 * Gives a blocker to each control plane node that waits for another one. The other one may be the
 * node that this plan picks or closes to new pods. A blocker from an earlier stage stays.
 */
export function explainControlPlaneWaits(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  if (driverView.controlPlane === undefined) return {};

  const quorumGate = createQuorumGate(queue, observation, driverView);
  const peers = queue.nodes.filter(
    ({ node }) => !driverView.isBlocked(node) && isControlPlaneNode(node),
  );
  const nextNames = [...queue.picked, ...(queue.stored.closed ?? [])].map(({ name }) => name);
  const nextPeer = nextNames.find((name) => peers.some((peer) => peer.name === name));

  const { skipped } = applyGate({ nodes: peers, skipped: emptyMap }, (node) => {
    if (nextPeer === undefined) return quorumGate(node);
    if (nextPeer === nameOf(node)) return undefined;
    return quorumGate(node) ?? peerGoesFirstBlocker(nextPeer);
  });
  return { skipped: new Map([...skipped, ...queue.skipped]) };
}
