// What advice has to know of a pool, from its objects and its report, or from the plan of a
// conductor.
import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type ConductorPlan, holdOf } from '@gardener-inplace/rollout';
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import type { Call } from '../command-line/command.js';
import type { Advice } from '../output/advice.js';
import { commandsFor } from '../output/advised-commands.js';
import { nowOf } from '../run-options.js';
import { classifyDrain } from '../steering/drain-state.js';
import { type ClusterObjects, findSelectingPools, type LoadedPools } from './find-pool.js';
import type { Pool, PoolFigures } from './pool.js';

function once<T>(compute: () => T): () => T {
  let known: { readonly value: T } | undefined;
  return () => {
    known ??= { value: compute() };
    return known.value;
  };
}

const hasLabelledNodes = ({ nodes }: ClusterObjects, pool: string): boolean =>
  nodes.some(({ metadata }) => metadata?.labels?.[marks.pool] === pool);

/** A plain name means the pool of another kind, if there is one. */
function formatPoolArgument({ name, kind }: Pool, objects: ClusterObjects): string {
  const { deployments, leases = [] } = objects;
  const names = [...deployments.map(poolNameOf), ...leases.map(({ metadata }) => metadata?.name)];
  const isShared = names.includes(name) || hasLabelledNodes(objects, name);
  return kind === 'inplacepool' && isShared ? `inplacepool/${name}` : name;
}

const failuresIn = ({
  nodes,
  poolStatus,
}: PoolFigures['report']): ReturnType<Advice['failures']> => {
  const failed = new Set(
    poolStatus.nodes.filter(({ state }) => state === 'failed').map(({ name }) => name),
  );
  return nodes.flatMap(({ node, missingNode = node, blocker: { action } }) =>
    failed.has(missingNode) && action !== undefined ? { ...action, node: missingNode } : [],
  );
};

/** @param report asked for only if a sentence needs it */
export function adviceFor(
  call: Pick<Call, 'flags' | 'now'>,
  loaded: LoadedPools,
  pool: Pool,
  report: () => PoolFigures['report'],
): Advice {
  const { objects } = loaded;
  const commands = commandsFor(call, pool.namespace);
  const members = once(() => new Map(pool.members().map((member) => [member.name, member])));
  const nodes = once(() => new Map(objects.nodes.map((node) => [nameOf(node), node])));
  function inPlacePools(name: string): readonly string[] {
    const node = nodes().get(name);
    return node === undefined
      ? []
      : findSelectingPools({ ...loaded, objects: { ...objects, nodes: [node] } }, name);
  }
  return {
    pool,
    commands,
    argument: once(() => formatPoolArgument(pool, objects)),
    failures: once(() => failuresIn(report())),
    // A node that has moved to another InPlacePool is retried there.
    isMember: (name) => members().has(name) || inPlacePools(name).length > 0,
    isAmbiguous: (name) => !members().has(name),
    isShared: (name) => inPlacePools(name).length > 1,
    cancelDrain(name) {
      const member = members().get(name);
      if (member === undefined) return undefined;
      const state = classifyDrain(member.node, member);
      const hold = holdOf(member.node, nowOf(call));
      const isOfUse =
        state === 'conducted' ? hold === undefined : state === 'ours' && hold?.cancelDrain !== true;
      return isOfUse ? commands.cancelDrain(name, hold) : undefined;
    },
    isRollable: once(() => pool.mayBeConducted && hasLabelledNodes(objects, pool.name)),
  };
}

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
