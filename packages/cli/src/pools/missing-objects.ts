// Refuses files and clusters that lack what a command is about, and says how to export it. An
// answer about no objects would look like an all-clear.
import { marks } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import { displayName } from '../files/list-files.js';
import { Problem } from '../problem/problem.js';
import type { ClusterObjects, LoadedPools } from './cluster-objects.js';
import { obeysInPlacePools } from './in-place-facts.js';

type Flags = Pick<Call, 'flags'>;

const howToSavePools = 'save the cluster with `kubectl get inplacepools,nodes,pods,pdb -A -o json`';
const whereNodesAre =
  'add `kubectl get nodes,pods,pdb -A -o json` from the cluster that has the nodes, with another -f';
const whereMachinesAre =
  'add `kubectl get machinedeployments,machinesets,machines -o json` from the seed with another -f';

/** @throws Problem `NO_OBJECT` if there is no node. */
export function requireNodes(call: Flags, { nodes }: Pick<ClusterObjects, 'nodes'>): void {
  if (nodes.length > 0) return;
  if (call.flags.filename !== undefined) throw missingFromFiles(call, 'Node', whereNodesAre);
  throw missingFromCluster('the cluster has no nodes', 'check the context (--context)');
}

/**
 * Refuses files that have only a part of a pool, which would look like a complete pool without
 * nodes. Gardener keeps machines and nodes in two clusters, so a single dump never has both.
 *
 * @throws Problem `NO_OBJECT`.
 */
export function requireWholePools(call: Flags, objects: ClusterObjects): void {
  requireNodes(call, objects);
  const { deployments, machineSets, machines } = objects;
  if (deployments.length === 0) return;
  if (machineSets.length === 0) throw missingFromFiles(call, 'MachineSet', whereMachinesAre);
  if (machines.length === 0) throw missingFromFiles(call, 'Machine', whereMachinesAre);
}

/** @throws Problem `NO_OBJECT` if there is no pool. */
export function requirePools(call: Flags, { pools, objects }: LoadedPools): void {
  if (pools.length > 0) return;
  if (call.flags.filename === undefined) {
    const help = 'check the namespace (-n) and the context (--context)';
    throw missingFromCluster('no in-place pools were found', help);
  }
  if (isClusterWithoutGardener(objects)) {
    throw missingFromFiles(call, 'InPlacePool', howToSavePools);
  }

  const help = `${whereMachinesAre}; without Gardener, ${howToSavePools}`;
  throw missingFromFiles(call, 'MachineDeployment of an in-place pool', help);
}

/** Names the machines whose nodes are not in the files. Returns undefined if there are none. */
export function describeMissingNodes({ machines, nodes }: ClusterObjects): string | undefined {
  const nodeNames = new Set(nodes.map(({ metadata }) => metadata?.name));
  const missingNames = machines
    .map(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? '')
    .filter((name) => name !== '' && !nodeNames.has(name));
  if (missingNames.length === 0) return undefined;
  return `the files contain no Node for ${listed(missingNames)}, so these machines count as unavailable; ${whereNodesAre}`;
}

/**
 * Whether the objects come from a cluster with InPlacePools and without machines. Its users may
 * never have heard of Gardener, so notes should not mention Shoots or seeds.
 */
export function isClusterWithoutGardener(objects: ClusterObjects): boolean {
  const { inPlacePools = [], deployments, nodes } = objects;
  if (deployments.length > 0) return false;
  return inPlacePools.length > 0 || nodes.some(obeysInPlacePools);
}

const missingFromFiles = ({ flags }: Flags, kind: string, help: string): Problem =>
  new Problem('NO_OBJECT', {
    where: (flags.filename ?? []).map(displayName).join(', '),
    detail: `the files contain no ${kind}`,
    help,
  });

const missingFromCluster = (detail: string, help: string): Problem =>
  new Problem('NO_OBJECT', { where: 'API server', detail, help });
