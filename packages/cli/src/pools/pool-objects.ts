import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/helpers';
import { type Leader, type NamedPool, type PoolObjects, poolSnapshots } from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { conductorFacts, hasClaims, type LoadedPools, type NeededPods, poolsIn } from './find-pool.js';

/** The client is loaded only where a cluster is asked. */
const cluster = () => import('../cluster/from-cluster.js');

/**
 * The pools that are updated in place: from the files given with `-f`, else from the cluster.
 *
 * @throws Problem, KubeError
 */
export async function poolsOf(call: Call): Promise<readonly NamedPool[]> {
  const { filename } = call.flags;
  const objects = filename && (await readPoolObjects(call, filename));
  const pools = objects ? poolSnapshots(objects) : await (await cluster()).poolsFromCluster(call);
  const missing = objects && whatIsMissing(objects);
  if (missing !== undefined) writeLine(call.stderr, `note: ${missing}`);
  else if (pools.length === 0) writeLine(call.stderr, noPools);
  return pools;
}

/** Like `poolsOf`, but falls back to the nodes alone when no machines are visible. */
export async function loadPools(call: Call, needed: NeededPods, { withVolumes = false } = {}): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = await loadObjects(call, needed);
  if (withVolumes) noteMissingVolumes(call, loaded);
  const unlabelled = loaded.objects.nodes.length - loaded.nodePools.reduce((sum, { members }) => sum + members.length, 0);
  if (filename && loaded.objects.deployments.length === 0 && unlabelled > 0)
    writeLine(call.stderr, `note: skipping ${counted(unlabelled, 'node')} without a name or the label ${marks.pool}`);
  if (loaded.nodePools.length > 0) return loaded;
  const isEmpty = loaded.objects.nodes.length === 0 && loaded.objects.deployments.length === 0;
  const missing = filename && (isEmpty ? noNodesOrMachines : whatIsMissing(loaded.objects));
  if (missing !== undefined) writeLine(call.stderr, `note: ${missing}`);
  else if (loaded.pools.length === 0) writeLine(call.stderr, noPools);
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

/** Says what is missing from the answer when pools were read from their nodes alone. */
export function tellUnknowns({ stderr, flags, command }: Call, { nodePools, objects }: LoadedPools): void {
  const { pods, budgets } = objects;
  if (nodePools.length === 0) return;
  const isAssumed = nodePools.some(({ name, isRolling }) => isRolling && conductorFacts(objects, name).lease === undefined);
  if (isAssumed && command in assumptions) writeLine(stderr, `note: no machines are visible, so ${assumptions[command]}`);
  else if (command === 'status' && flags.output === 'wide')
    writeLine(stderr, "note: no machines are visible, and nodes do not show a pool's strategy, limit or timeouts");
  if (objects.areLeasesHidden === true)
    writeLine(stderr, "note: you may not read the conductor's Lease, so soaks and nodes that are worse, lost or set aside are not shown");
  if (pods === undefined || budgets === undefined)
    writeLine(stderr, `note: you may not list ${pods === undefined ? 'pods' : 'disruption budgets'}, so they were not checked`);
  else if (flags.filename !== undefined && !hasPlacedPods(objects))
    writeLine(stderr, 'note: the files contain no pods on these nodes, so none were checked');
}

const whereNodesAre = "Nodes are in the Shoot's cluster: add `kubectl get nodes,pods,pdb -A -o json` from there with another -f";
const whereMachinesAre = 'Add `kubectl get machinedeployments,machinesets,machines -o json` from the seed with another -f';
const noNodesOrMachines = `the files contain no Node and no MachineDeployment. ${whereNodesAre}; for a Shoot, use impact or validate`;

/** Gardener keeps machines and nodes in two clusters, so one dump never has both. */
function whatIsMissing({ deployments, machineSets, machines, nodes }: PoolObjects): string | undefined {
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
  const { nodes, pods = [] } = await readPoolObjects(call, filename);
  if (nodes.length === 0) writeLine(call.stderr, `note: the files contain no Node. ${whereNodesAre}`);
  return { nodes, pods };
}

/** Who works on the pools of the namespace; undefined where nobody tells, as in files. */
export const leaderOf = async (call: Call): Promise<Leader | undefined> =>
  call.flags.filename === undefined ? (await (await cluster()).leadersFromCluster(call)).leader : undefined;
