// Collects the facts about a pool that decide which commands the output recommends. They come from
// the pool's objects and report, or from the plan of a conductor.
import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import {
  type BlockerAction,
  type ConductorPlan,
  type Hold,
  holdOf,
} from '@gardener-inplace/rollout';
import { poolNameOf } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import type { Advice } from '../output/advice.js';
import { commandsFor } from '../output/advised-commands.js';
import { nodeNameOf } from '../output/node-report.js';
import { nowOf } from '../run-options.js';
import { classifyDrain } from '../steering/drain-state.js';
import type { ClusterObjects, LoadedPools } from './cluster-objects.js';
import type { Pool, PoolFigures, PoolMember } from './pool.js';

type Failure = BlockerAction & { readonly node: string };

/**
 * Builds the advice for a loaded pool. Each fact is computed only when a message needs it.
 *
 * @param buildReport Called at most once, and only if a message names the failed nodes.
 */
export function adviceFor(
  call: Pick<Call, 'flags' | 'now'>,
  loaded: LoadedPools,
  pool: Pool,
  buildReport: () => PoolFigures['report'],
): Advice {
  const { objects } = loaded;
  const commands = commandsFor(call, pool.namespace);
  const membersByName = once(() => new Map(pool.members().map((member) => [member.name, member])));
  const nodesByName = once(() => new Map(objects.nodes.map((node) => [nameOf(node), node])));

  function countSelectingPools(name: string): number {
    const node = nodesByName().get(name);
    if (node === undefined) return 0;
    return assignmentOf(node, objects.inPlacePools ?? []).selectedBy.length;
  }

  return {
    pool,
    commands,
    argument: once(() => formatPoolArgument(pool, objects)),
    failures: once(() => listFailures(buildReport())),
    // A node that has moved to another InPlacePool is retried there.
    isMember: (name) => membersByName().has(name) || countSelectingPools(name) > 0,
    isAmbiguous: (name) => !membersByName().has(name),
    isShared: (name) => countSelectingPools(name) > 1,
    cancelDrain(name) {
      const member = membersByName().get(name);
      if (member === undefined) return undefined;
      const hold = holdOf(member.node, nowOf(call));
      return wouldCancelDrain(member, hold) ? commands.cancelDrain(name, hold) : undefined;
    },
    isRollable: once(() => pool.mayBeConducted && hasLabelledNodes(objects, pool.name)),
  };
}

/** Whether the command would cancel a drain that the node's current hold does not cancel. */
function wouldCancelDrain(member: PoolMember, hold: Hold | undefined): boolean {
  switch (classifyDrain(member.node, member)) {
    case 'by-conductor':
      // Any hold cancels the drain of a conductor.
      return hold === undefined;
    case 'by-controller':
      return hold?.cancelDrain !== true;
    default:
      return false;
  }
}

/**
 * Returns the pool as an argument for a command. An InPlacePool gets its kind as a prefix if a pool
 * of another kind has the same name, because the plain name would mean that pool.
 */
function formatPoolArgument({ name, kind }: Pool, objects: ClusterObjects): string {
  if (kind !== 'inplacepool') return name;

  const { deployments, leases = [] } = objects;
  const otherNames = [
    ...deployments.map(poolNameOf),
    ...leases.map(({ metadata }) => metadata?.name),
  ];
  const isNameShared = otherNames.includes(name) || hasLabelledNodes(objects, name);
  return isNameShared ? `inplacepool/${name}` : name;
}

const hasLabelledNodes = ({ nodes }: ClusterObjects, pool: string): boolean =>
  nodes.some(({ metadata }) => metadata?.labels?.[marks.pool] === pool);

/** Lists the failed nodes, each with the action that its blocker advises. */
function listFailures({ nodes, poolStatus }: PoolFigures['report']): readonly Failure[] {
  const failedNames = new Set(
    poolStatus.nodes.filter(({ state }) => state === 'failed').map(({ name }) => name),
  );

  const failures: Failure[] = [];
  for (const node of nodes) {
    const name = nodeNameOf(node);
    const { action } = node.blocker;
    if (failedNames.has(name) && action !== undefined) {
      failures.push({ ...action, node: name });
    }
  }
  return failures;
}

/** Builds the advice for the pool that `roll` is updating, from the current plan. */
export const conductorAdvice = (
  call: Pick<Call, 'flags'>,
  pool: string,
  { nodes }: Pick<ConductorPlan, 'nodes'>,
): Advice => ({
  pool: { name: pool, kind: undefined },
  commands: commandsFor(call),
  argument: () => pool,
  failures: () =>
    nodes
      .filter(({ state }) => state === 'failed')
      .map(({ name, blocker }) => ({ type: 'retry', ...blocker?.action, node: name })),
  isMember: () => true,
  isAmbiguous: (name) =>
    !nodes.some((node) => node.name === name && node.blocker?.code !== 'NODE_LOST'),
  isShared: () => false,
  cancelDrain: () => undefined,
  isRollable: () => true,
});

/** Returns a function that computes its value on the first call, and remembers it. */
function once<T>(compute: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => {
    cached ??= { value: compute() };
    return cached.value;
  };
}
