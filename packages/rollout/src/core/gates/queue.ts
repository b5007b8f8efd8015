// The queue of waiting nodes that the stages of stages.ts hand on to each other, and the operations
// on it that several stages share.
import type { Node } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import type { Turns } from './closing-turns.js';
import { controlPlaneGate } from './control-plane.js';
import { sortByTurn, sortSelectedNodes } from './order.js';

/** The waiting nodes on their way through the stages. Each stage returns what it changes. */
export interface Queue {
  /** Users have selected the nodes of this queue. Otherwise we select them. */
  readonly hasManualSelection: boolean;
  /** The nodes that an earlier queue has picked in this plan. They count as unavailable. */
  readonly pickedEarlier: readonly Track[];
  /** The nodes that no stage has taken out. `eligibleNodes` says which of them may be picked. */
  readonly nodes: readonly RolloutNode[];
  /** Why nodes have to wait, by name. Only a report: such a node may still be in `nodes`. */
  readonly skipped: ReadonlyMap<string, Blocker>;
  /**
   * What the limit alone allows. No stage changes it. If negative, not even an unavailable node may
   * start.
   */
  readonly freeSlots: number;
  /**
   * How many nodes may be picked now. It begins as `freeSlots`. The policy may lower it, and it may
   * rise for nodes that are unavailable already.
   */
  readonly room: number;
  /** Why the pool may not start its next node, or may not end. No stage changes it. */
  readonly selectionBlocker: Blocker | undefined;
  /** Set if the `room` is only for these nodes. Never empty. */
  readonly restrictedTo?: readonly RolloutNode[];
  /** The next node is only drained, so it has nothing to stage. */
  readonly isWorkloadTrial?: boolean;
  /** How many more nodes may stage an operating system before the soak has ended. */
  readonly stagingPlaces: number;
  /** The nodes whose turn has come, and whose jobs may finish first. */
  readonly turns: Turns;
  /** The nodes that wait for a later window, by name. */
  readonly late: ReadonlyMap<string, Blocker>;
  /** The nodes that go first when a window opens. */
  readonly firstInWindow: ReadonlySet<Node>;
  /** The nodes whose drain would try the canary. This only affects the order. */
  readonly trialNodes?: ReadonlySet<Node>;
  /** The lost nodes that have registered again and start now. If there are any, none is picked. */
  readonly reregistered: readonly string[];
  /** The nodes that start once their checks and hooks have passed, each as its record entry. */
  readonly picked: readonly Track[];
  /** The nodes that were picked, but have to stage the update first, by name. */
  readonly staging: ReadonlyMap<string, Blocker>;
  /** The nodes whose agents are to be asked to stage the update. */
  readonly toStage: readonly string[];
  /** The shortest wait for a window, if every node that could start is `late`. */
  readonly windowBlocker?: Blocker | undefined;
  /** The first wait for staging, if no picked node is ready to start. */
  readonly stagingBlocker?: Blocker | undefined;
  /** Set if nothing starts because the room goes to nodes that wait for their jobs. */
  readonly jobsBlocker?: Blocker | undefined;
  /** The one of those three that the pool shows if it has no other blocker. */
  readonly nodeWaitBlocker?: Blocker | undefined;
  /** What the stages want to store in the progress. They add to it with `store`. */
  readonly stored: Pick<
    RolloutProgress,
    'zone' | 'podHoldSince' | 'closed' | 'firstJobs' | 'jobWaits' | 'longWaits' | 'turnLength'
  >;
  /** Returns the `lateSince` to store, given how many of the picked nodes do start. */
  readonly decideLateSince: (started: number) => string | undefined;
}

/** All queues share this map, so nothing may be added to it. */
export const emptyMap = new Map<never, never>();

export type NodeGate = (node: Node) => Blocker | undefined;

/** Takes the nodes that a gate refuses out of the queue, and adds their blockers to `skipped`. */
export function applyGate(
  { nodes, skipped }: Pick<Queue, 'nodes' | 'skipped'>,
  gate: NodeGate,
): Pick<Queue, 'nodes' | 'skipped'> {
  const passed: RolloutNode[] = [];
  const refused = new Map<string, Blocker>();
  for (const member of nodes) {
    const blocker = gate(member.node);
    if (blocker === undefined) passed.push(member);
    else refused.set(member.name, blocker);
  }

  if (refused.size === 0) return { nodes: passed, skipped };
  return { nodes: passed, skipped: new Map([...skipped, ...refused]) };
}

/** Adds fields to `stored`, and keeps those of the earlier stages. */
export function store({ stored }: Queue, fields: Queue['stored']): Pick<Queue, 'stored'> {
  return { stored: { ...stored, ...fields } };
}

/** Returns the nodes of the queue that may be picked. */
export function eligibleNodes({ nodes, restrictedTo }: Queue): readonly RolloutNode[] {
  if (restrictedTo === undefined) return nodes;
  return nodes.filter((member) => restrictedTo.includes(member));
}

/** Returns the observed tracks, with the new ones of the nodes that an earlier queue has picked. */
export function collectTracks({ pickedEarlier }: Queue, { tracks }: Observation): Iterable<Track> {
  if (pickedEarlier.length === 0) return tracks.values();

  const tracksByName = new Map(tracks);
  for (const track of pickedEarlier) tracksByName.set(track.name, track);
  return tracksByName.values();
}

/** Returns a gate that refuses a control plane node while the control plane cannot spare it. */
export function createQuorumGate(
  queue: Queue,
  observation: Observation,
  pool: StartContext,
): NodeGate {
  return controlPlaneGate(pool, collectTracks(queue, observation), [...queue.turns.keys()]);
}

/** Returns a function that sorts nodes into the order in which they start. */
export function createQueueSorter(
  queue: Queue,
  observation: Observation,
): (nodes: readonly Node[]) => readonly Node[] {
  return (nodes) =>
    queue.hasManualSelection
      ? sortSelectedNodes(observation, nodes, queue)
      : sortByTurn(observation, nodes, queue);
}

/**
 * Returns the unavailable nodes by name, whether their marks show that or not. The value is
 * undefined for a node that no longer exists.
 */
export function collectUnavailable(
  { pickedEarlier }: Queue,
  { unreleasedSlots }: Observation,
  { unavailableNodes, nodeNamed }: StartContext,
): Map<string, Node | undefined> {
  const unavailable = new Map<string, Node | undefined>(unavailableNodes);
  for (const { name } of pickedEarlier) unavailable.set(name, nodeNamed(name)?.node);
  for (const name of unreleasedSlots.keys()) unavailable.set(name, nodeNamed(name)?.node);
  return unavailable;
}
