// Chooses the nodes that `drain-check` checks, each with the policy that applies to its drain.
import { nameOf } from '@gardener-inplace/api/helpers';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { policyUnlessEmpty } from '../files/read-policy.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { LoadedPools } from './cluster-objects.js';
import { isBeingRolled } from './conductor-state.js';
import { type DrainRules, drainRulesOf, selectedNodesWait } from './drain-risks.js';
import { isNodeArgument } from './find-node.js';
import { availablePoolsHelp } from './find-pool.js';
import type { Pool, PoolMember } from './pool.js';

export interface DrainTarget extends DrainRules {
  readonly node: string;
  /** Undefined for a node that is in no in-place pool. */
  readonly pool: Pool | undefined;
  readonly needsUpdate: boolean;
}

export const howToSaveObjects = 'save them with kubectl get nodes,pods,pdb,pv -A -o json';

/**
 * Returns the nodes of the pool that the argument names, or else the node of that name. Without an
 * argument it returns the nodes of all pools, or all nodes if none is in a pool.
 *
 * @throws Problem if that leaves no node.
 */
export function selectDrainTargets(
  call: Call,
  loaded: LoadedPools,
  policy: PoolPolicy,
): readonly DrainTarget[] {
  const [subject] = call.positionals;
  const isWanted = (name: string | undefined): boolean => subject === undefined || name === subject;
  const byPool = loaded.pools.map((pool) => targetsInPool(loaded, pool, policy));
  const inPools = byPool.flat();
  const outsidePools = targetsOutsidePools(loaded, inPools, policy);

  const inWantedPools = byPool.flatMap(dueForUpdate).filter(({ pool }) => isWanted(pool?.name));
  if (!isNodeArgument(call) && inWantedPools.length > 0) {
    if (subject === undefined && outsidePools.length > 0) {
      writeLine(
        call.stderr,
        `note: skipping ${counted(outsidePools.length, 'node')} in no in-place pool; name a node to check it`,
      );
    }
    return inWantedPools;
  }

  const allNodes = [...inPools, ...outsidePools];
  const wantedNodes = allNodes.filter(({ node }) => isWanted(node));
  if (wantedNodes.length === 0) throw noTargetsProblem(call, loaded, allNodes);
  return wantedNodes;
}

function targetsInPool(
  { objects }: LoadedPools,
  pool: Pool,
  policy: PoolPolicy,
): readonly DrainTarget[] {
  const isConducted = pool.mayBeConducted && isBeingRolled(objects, pool.name);
  return pool.members().map((member) => ({
    node: member.name,
    pool,
    needsUpdate: needsUpdate(member),
    ...drainRulesOf(member, policy, isConducted),
    ...(member.marks.selected && !selectedNodesWait(pool) && { podHolds: 'none' }),
  }));
}

const needsUpdate = ({ isUpdated, phase }: PoolMember): boolean =>
  isUpdated === undefined ? phase !== 'Idle' : !isUpdated;

function targetsOutsidePools(
  { objects }: LoadedPools,
  inPools: readonly DrainTarget[],
  policy: PoolPolicy,
): readonly DrainTarget[] {
  const memberNames = new Set(inPools.map(({ node }) => node));
  const names = new Set(objects.nodes.map(nameOf));
  return [...names]
    .filter((node) => node !== '' && !memberNames.has(node))
    .map((node) => ({
      node,
      pool: undefined,
      needsUpdate: false,
      policy: policyUnlessEmpty(policy),
    }));
}

/**
 * Returns the nodes of one pool that need the update. Before a rollout none needs it yet, and all
 * of them will, so all are returned then.
 */
function dueForUpdate(targets: readonly DrainTarget[]): readonly DrainTarget[] {
  const outdated = targets.filter((target) => target.needsUpdate);
  return outdated.length > 0 ? outdated : targets;
}

function noTargetsProblem(
  call: Call,
  { pools }: LoadedPools,
  allNodes: readonly DrainTarget[],
): Problem {
  const [subject] = call.positionals;
  const knownNames = allNodes.flatMap(({ pool, node }) => [pool?.name ?? node, node]);
  const help = pools.length > 0 ? availablePoolsHelp(pools) : noNodesHelp(call);
  return new Problem('POOL_UNKNOWN', {
    where: subject ?? 'kubectl inplace drain-check',
    detail:
      subject === undefined ? 'found no nodes to check' : 'found no nodes to check under this name',
    help: helpWithSuggestion(subject ?? '', knownNames, help),
  });
}

const noNodesHelp = ({ flags }: Call): string =>
  flags.filename === undefined
    ? 'kubectl get nodes lists the nodes; check the context (--context)'
    : `the files must contain the Node; ${howToSaveObjects}`;
