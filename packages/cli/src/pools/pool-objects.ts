import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/helpers';
import { type Leader, type PoolObjects } from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { type ClusterObjects, conductorFacts, hasClaims, type LoadedPools, type NeededPods, poolsIn } from './find-pool.js';
import { obeysInPlacePools } from './plain-pools.js';

/** The client is loaded only where a cluster is asked. */
const cluster = () => import('../cluster/from-cluster.js');

/**
 * The pools that are updated in place: from the files given with `-f`, else from the cluster.
 *
 * @throws Problem, KubeError
 */
export async function poolsOf(call: Call): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = filename ? poolsIn(await readPoolObjects(call, filename)) : await (await cluster()).poolsFromCluster(call);
  tellMissing(call, loaded, filename && whatIsMissing(loaded.objects));
  if (loaded.plainPools.length > 0 && loaded.nodePools.length > 0 && call.positionals.length === 0)
    writeLine(call.stderr, `note: skipping ${listed(loaded.nodePools.map(({ name }) => name))}, whose machines are not visible`);
  return { ...loaded, nodePools: [] };
}

function tellMissing({ stderr }: Call, { pools, plainPools }: LoadedPools, missing: string | undefined): void {
  if (missing !== undefined) writeLine(stderr, `note: ${missing}`);
  else if (pools.length + plainPools.length === 0) writeLine(stderr, noPools);
}

/** Whether the objects are those of a cluster with InPlacePools, whose users may never have heard of Gardener. */
const isPlain = ({ inPlacePools = [], deployments, nodes }: ClusterObjects): boolean =>
  deployments.length === 0 && (inPlacePools.length > 0 || nodes.some(obeysInPlacePools));

const howToSavePools = 'Save the cluster with `kubectl get inplacepools,nodes,pods,pdb -A -o json`';

/** Like `poolsOf`, but falls back to the nodes alone when no machines are visible. */
export async function loadPools(call: Call, needed: NeededPods, { withVolumes = false } = {}): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = await loadObjects(call, needed);
  if (withVolumes) noteMissingVolumes(call, loaded);
  const unlabelled = loaded.objects.nodes.length - loaded.nodePools.reduce((sum, { members }) => sum + members.length, 0);
  if (filename && loaded.objects.deployments.length === 0 && unlabelled > 0 && !isPlain(loaded.objects))
    writeLine(call.stderr, `note: skipping ${counted(unlabelled, 'node')} without a name or the label ${marks.pool}`);
  if (loaded.nodePools.length > 0) return loaded;
  const isEmpty = loaded.objects.nodes.length + loaded.objects.deployments.length + loaded.plainPools.length === 0;
  tellMissing(call, loaded, filename && (isEmpty ? noNodesOrMachines : whatIsMissing(loaded.objects)));
  return loaded;
}

/** The same without any note, for a command that also works where there are no pools. */
export const loadObjects = async (call: Call, needed: NeededPods): Promise<LoadedPools> =>
  call.flags.filename ? poolsIn(await readPoolObjects(call, call.flags.filename)) : (await cluster()).visiblePoolsFromCluster(call, needed);

export function noteMissingVolumes({ stderr }: Call, { objects: { pods = [], volumes = [] } }: LoadedPools): void {
  if (volumes.length === 0 && hasClaims(pods))
    writeLine(stderr, 'note: no PersistentVolumes are visible, so local volumes were not checked');
}

/** False for pods from manifests, which have no `spec.nodeName`, and for those of another cluster. */
export function hasPlacedPods({ nodes, pods = [] }: PoolObjects): boolean {
  const names = new Set(nodes.flatMap(({ metadata }) => metadata?.name ?? []));
  return pods.some(({ spec }) => names.has(spec?.nodeName ?? ''));
}

export const noPools = 'No in-place pools found.';

/** What a command has to assume about a pool that has neither visible machines nor a conductor. */
const assumptions: Readonly<Record<string, string>> = {
  simulate: 'the forecast assumes a manual pool',
  select: 'it is unknown whether the pool is manual',
};

/** Says what is missing from the answer about pools without machines. */
export function tellUnknowns(call: Call, loaded: LoadedPools): void {
  const { stderr, flags } = call;
  const { pools, nodePools, plainPools, objects } = loaded;
  const { pods, budgets, inPlacePools = [] } = objects;
  const isHidden = objects.areInPlacePoolsHidden === true || (flags.filename !== undefined && inPlacePools.length === 0);
  if (isHidden && pools.length + nodePools.length > 0 && objects.nodes.some(obeysInPlacePools))
    writeLine(stderr, 'note: no InPlacePools are visible, so their nodes are not shown');
  if (nodePools.length + plainPools.length === 0) return;
  if (nodePools.length > 0) tellOfMachines(call, loaded);
  if (pods === undefined || budgets === undefined)
    writeLine(stderr, `note: you may not list ${pods === undefined ? 'pods' : 'disruption budgets'}, so they were not checked`);
  else if (flags.filename !== undefined && !hasPlacedPods(objects))
    writeLine(stderr, 'note: the files contain no pods on these nodes, so none were checked');
}

function tellOfMachines({ stderr, flags, command }: Call, { nodePools, objects }: LoadedPools): void {
  const isAssumed = nodePools.some(({ name, isRolling }) => isRolling && conductorFacts(objects, name).lease === undefined);
  if (isAssumed && command in assumptions) writeLine(stderr, `note: no machines are visible, so ${assumptions[command]}`);
  else if (command === 'status' && flags.output === 'wide')
    writeLine(stderr, "note: no machines are visible, and nodes do not show a pool's strategy, limit or timeouts");
  if (objects.areLeasesHidden === true)
    writeLine(stderr, "note: you may not read the conductor's Lease, so soaks and nodes that are worse, lost or set aside are not shown");
}

const whereNodesAre = "Nodes are in the Shoot's cluster: add `kubectl get nodes,pods,pdb -A -o json` from there with another -f";
const whereMachinesAre = 'Add `kubectl get machinedeployments,machinesets,machines -o json` from the seed with another -f';
const noNodesOrMachines = `the files contain no Node and no MachineDeployment. ${whereNodesAre}; for a Shoot, use impact or validate`;

/** Gardener keeps machines and nodes in two clusters, so one dump never has both. */
function whatIsMissing(objects: ClusterObjects): string | undefined {
  const { deployments, machineSets, machines, nodes, inPlacePools = [] } = objects;
  if (isPlain(objects)) {
    const kind = nodes.length === 0 ? 'Node' : inPlacePools.length === 0 ? 'InPlacePool' : undefined;
    return kind && `the files contain no ${kind}. ${howToSavePools}`;
  }
  if (deployments.length === 0) return `the files contain no MachineDeployment. ${whereMachinesAre}; for a Shoot, use impact or validate`;
  if (machineSets.length === 0) return `the files contain no MachineSet. ${whereMachinesAre}`;
  if (machines.length === 0) return `the files contain no Machine. ${whereMachinesAre}`;
  const present = new Set(nodes.map(({ metadata }) => metadata?.name));
  const absent = machines.flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] || []).filter((name) => !present.has(name));
  if (absent.length === 0) return undefined;
  return `the files contain no Node for ${listed(absent)}, so these machines count as away. ${whereNodesAre}`;
}

/** Nodes alone, and pods where asked for: the clusters that they are in may hold no machines. */
export async function nodesAndPods(
  call: Call,
  wantsPods: boolean,
): Promise<{ readonly nodes: readonly Node[]; readonly pods: readonly Pod[] }> {
  const { filename } = call.flags;
  if (filename === undefined) return (await cluster()).nodesFromCluster(call, wantsPods);
  const objects = await readPoolObjects(call, filename);
  const { nodes, pods = [] } = objects;
  if (nodes.length === 0) writeLine(call.stderr, `note: the files contain no Node. ${isPlain(objects) ? howToSavePools : whereNodesAre}`);
  return { nodes, pods };
}

/** Who works on the pools of the namespace; undefined where nobody tells, as in files. */
export const leaderOf = async (call: Call): Promise<Leader | undefined> =>
  call.flags.filename === undefined ? (await (await cluster()).leadersFromCluster(call)).leader : undefined;
