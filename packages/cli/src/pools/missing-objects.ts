// Says which objects a command needs but does not find in its files, and how to export them.
import { marks } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/internal';
import type { ClusterObjects, LoadedPools } from './cluster-objects.js';
import { obeysInPlacePools } from './in-place-facts.js';
import { isLeaseOfPool } from './kinds/kinds.js';

const howToSavePools = 'Save the cluster with `kubectl get inplacepools,nodes,pods,pdb -A -o json`';
const whereNodesAre =
  "Nodes are in the Shoot's cluster: add `kubectl get nodes,pods,pdb -A -o json` from there with another -f";
const whereMachinesAre =
  'Add `kubectl get machinedeployments,machinesets,machines -o json` from the seed with another -f';

/** Says what the files lack for a plan. Returns undefined if they are complete. */
export function describeMissingForPlan(objects: ClusterObjects): string | undefined {
  if (hasLeasedPoolWithoutMachines(objects)) return undefined;
  if (isClusterWithoutGardener(objects)) return describeMissingForInPlacePools(objects);
  return describeMissingForShoot(objects);
}

/** Says what the files lack for a report, which can do with the nodes alone. */
export function describeMissingForReport({ objects, pools }: LoadedPools): string | undefined {
  const hasPoolFromNodesAlone = pools.some(({ isAuto }) => isAuto === undefined);
  if (hasPoolFromNodesAlone) return undefined;

  const isEmpty = objects.nodes.length + objects.deployments.length + pools.length === 0;
  if (!isEmpty) return describeMissingForPlan(objects);
  return `the files contain no Node and no MachineDeployment. ${whereNodesAre}; for a Shoot, use impact or validate`;
}

/** Says how to add nodes to files that have none. */
export function describeMissingNodes(objects: ClusterObjects): string {
  const help = isClusterWithoutGardener(objects) ? howToSavePools : whereNodesAre;
  return `the files contain no Node. ${help}`;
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

function hasLeasedPoolWithoutMachines({
  deployments,
  nodes,
  leases = [],
}: ClusterObjects): boolean {
  if (deployments.length > 0) return false;
  return nodes.length > 0 && leases.some(isLeaseOfPool);
}

function describeMissingForInPlacePools(objects: ClusterObjects): string | undefined {
  const { nodes, inPlacePools = [] } = objects;
  if (nodes.length === 0) return describeMissingNodes(objects);
  if (inPlacePools.length === 0) return `the files contain no InPlacePool. ${howToSavePools}`;
  return undefined;
}

/** Gardener keeps machines and nodes in two clusters, so a single dump never has both. */
function describeMissingForShoot(objects: ClusterObjects): string | undefined {
  const { deployments, machineSets, machines, nodes } = objects;
  if (deployments.length === 0) {
    return `the files contain no MachineDeployment. ${whereMachinesAre}; for a Shoot, use impact or validate`;
  }
  if (machineSets.length === 0) return `the files contain no MachineSet. ${whereMachinesAre}`;
  if (machines.length === 0) return `the files contain no Machine. ${whereMachinesAre}`;

  const nodeNames = new Set(nodes.map(({ metadata }) => metadata?.name));
  const missingNames = machines
    .map(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? '')
    .filter((name) => name !== '' && !nodeNames.has(name));
  if (missingNames.length === 0) return undefined;
  return `the files contain no Node for ${listed(missingNames)}, so these machines count as unavailable. ${whereNodesAre}`;
}
