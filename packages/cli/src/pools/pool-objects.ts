import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/helpers';
import type { Leader } from '@gardener-inplace/node-state';
import type { Call } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import {
  type ClusterObjects,
  hasClaims,
  type LoadedPools,
  membersOf,
  type NeededPods,
  strandedNodes,
} from './find-pool.js';
import { obeysInPlacePools } from './in-place-facts.js';
import { isLeaseOfPool, poolsIn } from './kinds/kinds.js';

/** The client is loaded only where a cluster is asked. */
const importClusterReader = () => import('../cluster/from-cluster.js');

/**
 * The pools that are updated in place: from the files given with `-f`, else from the cluster.
 *
 * @throws Problem, KubeError
 */
export async function loadPlannablePools(call: Call): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = filename
    ? poolsIn(await readPoolObjects(call, filename))
    : await (await importClusterReader()).poolsFromCluster(call);
  const pools = loaded.pools.filter((pool) => 'plan' in pool);
  const skipped = loaded.pools.filter((pool) => !('plan' in pool));
  tellMissing(call, { ...loaded, pools }, filename && whatIsMissing(loaded.objects));
  if (pools.length > 0 && skipped.length > 0 && call.positionals.length === 0) {
    writeLine(
      call.stderr,
      `note: skipping ${listed(skipped.map(({ name }) => name))}, whose machines are not visible`,
    );
  }
  return { ...loaded, pools };
}

function tellMissing(
  { stderr }: Call,
  { pools, unreadable }: LoadedPools,
  missing: string | undefined,
): void {
  for (const line of unreadable) writeLine(stderr, `warning: ${line}`);
  if (missing !== undefined) writeLine(stderr, `note: ${missing}`);
  else if (pools.length === 0) writeLine(stderr, noPools);
}

/**
 * Whether the objects are those of a cluster with InPlacePools, whose users may never have heard of
 * Gardener.
 */
const isPlain = ({ inPlacePools = [], deployments, nodes }: ClusterObjects): boolean =>
  deployments.length === 0 && (inPlacePools.length > 0 || nodes.some(obeysInPlacePools));

const howToSavePools = 'Save the cluster with `kubectl get inplacepools,nodes,pods,pdb -A -o json`';

/** Like `loadPlannablePools`, but falls back to the nodes alone when no machines are visible. */
export async function loadPools(
  call: Call,
  needed: NeededPods,
  { withVolumes = false } = {},
): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = await loadObjects(call, needed);
  if (withVolumes) noteMissingVolumes(call, loaded);
  const { nodes, deployments } = loaded.objects;
  const pooled =
    filename && deployments.length === 0 && !isPlain(loaded.objects)
      ? membersOf(loaded).length
      : nodes.length;
  if (pooled < nodes.length) {
    writeLine(
      call.stderr,
      `note: skipping ${counted(nodes.length - pooled, 'node')} without a name or the label ${marks.pool}`,
    );
  }
  const isEnough = loaded.pools.some(({ isAuto }) => isAuto === undefined);
  tellMissing(call, loaded, filename && !isEnough ? describeMissingObjects(loaded) : undefined);
  return loaded;
}

/** The same without any note, for a command that also works where there are no pools. */
export const loadObjects = async (call: Call, needed: NeededPods): Promise<LoadedPools> =>
  call.flags.filename
    ? poolsIn(await readPoolObjects(call, call.flags.filename))
    : (await importClusterReader()).visiblePoolsFromCluster(call, needed);

export function noteMissingVolumes(
  { stderr }: Call,
  { objects: { pods = [], volumes = [] } }: LoadedPools,
): void {
  if (volumes.length === 0 && hasClaims(pods)) {
    writeLine(stderr, 'note: no PersistentVolumes are visible, so local volumes were not checked');
  }
}

export const noPools = 'No in-place pools found.';

/** Says what is missing from the answer. */
export function tellUnknowns(call: Call, loaded: LoadedPools): void {
  const notes = [
    hiddenPools(call, loaded) ?? [],
    loaded.pools.flatMap((pool) => pool.unknowns(call)),
  ].flat();
  for (const note of new Set(notes)) writeLine(call.stderr, `note: ${note}`);
  // Files may simply lack the pool.
  for (const { where, detail, help } of call.flags.filename ? [] : strandedNodes(call, loaded)) {
    writeLine(call.stderr, `warning: ${where}: ${detail}; ${help}`);
  }
}

/** A note if nodes obey InPlacePools that are not among the objects. */
export function hiddenPools({ flags }: Call, { pools, objects }: LoadedPools): string | undefined {
  const isHidden =
    objects.areInPlacePoolsHidden === true ||
    (flags.filename !== undefined && !objects.inPlacePools?.length);
  const isMissed = isHidden && pools.length > 0 && objects.nodes.some(obeysInPlacePools);
  return isMissed ? 'no InPlacePools are visible, so their nodes are not shown' : undefined;
}

const whereNodesAre =
  "Nodes are in the Shoot's cluster: add `kubectl get nodes,pods,pdb -A -o json` from there with another -f";
const whereMachinesAre =
  'Add `kubectl get machinedeployments,machinesets,machines -o json` from the seed with another -f';
const noNodesOrMachines = `the files contain no Node and no MachineDeployment. ${whereNodesAre}; for a Shoot, use impact or validate`;

function describeMissingObjects({ objects, pools }: LoadedPools): string | undefined {
  const isEmpty = objects.nodes.length + objects.deployments.length + pools.length === 0;
  return isEmpty ? noNodesOrMachines : whatIsMissing(objects);
}

/** Gardener keeps machines and nodes in two clusters, so one dump never has both. */
function whatIsMissing(objects: ClusterObjects): string | undefined {
  const { deployments, machineSets, machines, nodes, inPlacePools = [], leases = [] } = objects;
  if (deployments.length === 0 && nodes.length > 0 && leases.some(isLeaseOfPool)) return undefined;
  if (isPlain(objects)) {
    if (nodes.length === 0) return `the files contain no Node. ${howToSavePools}`;
    if (inPlacePools.length === 0) return `the files contain no InPlacePool. ${howToSavePools}`;
    return undefined;
  }
  if (deployments.length === 0) {
    return `the files contain no MachineDeployment. ${whereMachinesAre}; for a Shoot, use impact or validate`;
  }
  if (machineSets.length === 0) return `the files contain no MachineSet. ${whereMachinesAre}`;
  if (machines.length === 0) return `the files contain no Machine. ${whereMachinesAre}`;
  const present = new Set(nodes.map(({ metadata }) => metadata?.name));
  const absent = machines
    .flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] || [])
    .filter((name) => !present.has(name));
  if (absent.length === 0) return undefined;
  return `the files contain no Node for ${listed(absent)}, so these machines count as unavailable. ${whereNodesAre}`;
}

/** Nodes alone, and pods where asked for: the clusters that they are in may hold no machines. */
export async function nodesAndPods(
  call: Call,
  wantsPods: boolean,
): Promise<{ readonly nodes: readonly Node[]; readonly pods: readonly Pod[] }> {
  const { filename } = call.flags;
  if (filename === undefined) {
    return (await importClusterReader()).nodesFromCluster(call, wantsPods);
  }
  const objects = await readPoolObjects(call, filename);
  const { nodes, pods = [] } = objects;
  noteMissingNodes(call, objects);
  return { nodes, pods };
}

export function noteMissingNodes({ flags, stderr }: Call, objects: ClusterObjects): void {
  if (flags.filename !== undefined && objects.nodes.length === 0) {
    writeLine(
      stderr,
      `note: the files contain no Node. ${isPlain(objects) ? howToSavePools : whereNodesAre}`,
    );
  }
}

/**
 * Which controller works on the pools of the namespace. Undefined if that is unknown, as with
 * files.
 */
export const loadLeader = async (call: Call): Promise<Leader | undefined> =>
  call.flags.filename === undefined
    ? (await (await importClusterReader()).leadersFromCluster(call)).leader
    : undefined;
