// What the stages of stages.ts hand on to each other, and what several of them ask of it.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { RolloutProgress, Track } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { isAnnounced } from '../calls/hooks.js';
import type { Turns } from './closing.js';
import { controlPlaneGate } from './control-plane.js';
import { sortByTurn } from './order.js';

/** The waiting nodes on their way through the stages. Each stage returns what it changes. */
export interface Queue {
  readonly hasManualSelection: boolean;
  /** The nodes that an earlier queue has picked in this plan. They count as unavailable. */
  readonly ahead: readonly Track[];
  /** The nodes that have passed so far. */
  readonly nodes: readonly RolloutNode[];
  readonly skipped: ReadonlyMap<string, BlockerOfPolicy>;
  /** Free slots under the limit, and how many of them may be used now. */
  readonly free: number;
  readonly room: number;
  /** Why no node of the pool may start. */
  readonly selectionBlocker: BlockerOfPolicy | undefined;
  /** If there are some, no other node is picked. */
  readonly only: readonly RolloutNode[];
  /** The next node is only drained, so it has nothing to stage. */
  readonly isWorkloadTrial?: boolean;
  /** How many more nodes may stage an operating system before the soak has ended. */
  readonly places: number;
  readonly turns: Turns;
  /** The nodes that wait for a later window, and those that go first when one opens. */
  readonly late: ReadonlyMap<string, BlockerOfPolicy>;
  readonly first: ReadonlySet<Node>;
  /** The nodes whose drain would try the canary. */
  readonly loaded?: ReadonlySet<Node>;
  /** Lost nodes that start again. If there are some, none is picked. */
  readonly again: readonly string[];
  readonly picked: readonly Track[];
  /** The picked nodes that stage first, and the nodes whose agents are to be asked. */
  readonly staging: ReadonlyMap<string, BlockerOfPolicy>;
  readonly toStage: readonly string[];
  /** Why none is picked although a slot may be used. */
  readonly blocker: BlockerOfPolicy | undefined;
  readonly stored: Pick<RolloutProgress, 'zone' | 'podHoldSince' | 'closed'>;
  /** What to remember of the windows, given how many of the picked nodes do start. */
  readonly lateSince: (started: number) => string | undefined;
}

export const emptyMap = new Map<never, never>();

export type NodeGate = (node: Node) => BlockerOfPolicy | undefined;

/** Takes the nodes that a gate refuses out of the queue. */
export function sift(
  { nodes, skipped }: Pick<Queue, 'nodes' | 'skipped'>,
  gate: NodeGate,
): Pick<Queue, 'nodes' | 'skipped'> {
  const refused = new Map<string, BlockerOfPolicy>();
  const passed = nodes.filter(({ name, node }) => {
    const blocker = gate(node);
    return blocker === undefined || !refused.set(name, blocker);
  });
  return {
    nodes: passed,
    skipped: refused.size === 0 ? skipped : new Map([...skipped, ...refused]),
  };
}

export const eligible = ({ nodes, only }: Queue): readonly RolloutNode[] =>
  only.length === 0 ? nodes : nodes.filter((each) => only.includes(each));

/** The tracks, with those of the nodes that are ahead. */
export function tracksIn({ ahead }: Queue, { tracks }: Observation): Iterable<Track> {
  if (ahead.length === 0) return tracks.values();
  return new Map([...tracks, ...ahead.map((track) => [track.name, track] as const)]).values();
}

export const createQuorumGate = (
  queue: Queue,
  observation: Observation,
  given: StartContext,
): NodeGate => controlPlaneGate(given, tracksIn(queue, observation), [...queue.turns.keys()]);

/** Of the nodes that users have selected, only one that the hooks know of goes ahead. */
export const createQueueSorter =
  (queue: Queue, observation: Observation) =>
  (nodes: readonly Node[]): readonly Node[] => {
    const rankOf = (node: Node): number => (isAnnounced(observation.context, nameOf(node)) ? 0 : 1);
    return queue.hasManualSelection
      ? nodes.toSorted((a, b) => rankOf(a) - rankOf(b))
      : sortByTurn(observation, nodes, queue);
  };

/** The nodes that are unavailable, whether their marks show that or not. */
export function collectUnavailable(
  { ahead }: Queue,
  { unreleasedSlots }: Observation,
  { away = emptyMap, nodeNamed }: StartContext,
): Map<string, Node | undefined> {
  const unmarked = [...ahead.map(({ name }) => name), ...unreleasedSlots.keys()];
  return new Map([...away, ...unmarked.map((name) => [name, nodeNamed(name)?.node] as const)]);
}
