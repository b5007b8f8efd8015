// The entry points for commands that can read either files or a cluster. They import this file only
// when they need the cluster, so that reading files does not load the Kubernetes client.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  resources,
} from '@gardener-inplace/api';
import type { Call } from '../command-line/command.js';
import type { LoadedPools, MachineObjects, NeededPods } from '../pools/cluster-objects.js';
import { refuseGarden, withCluster } from './cluster.js';
import { withLister } from './lists.js';
import { type Leaders, readLeaders } from './program-leases.js';
import { readPools, readVisiblePools } from './read-pools.js';

interface NodesAndPods {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

/** Reads the pools with all pods. Gardener's pools need their machines to be visible. */
export function readPoolsFromCluster(call: Call): Promise<LoadedPools> {
  const { command, positionals, stderr } = call;
  return withCluster(call, (cluster) =>
    readPools(cluster, { command, needed: 'all', names: positionals.slice(0, 1) }, stderr),
  );
}

/** Reads the pools that the user can see, even if their machines are not visible. */
export const readVisiblePoolsFromCluster = (call: Call, needed: NeededPods): Promise<LoadedPools> =>
  withCluster(call, (cluster) => readVisiblePools(cluster, needed, call.stderr));

/** Reads which controllers run in the command's namespace. With `-A`, the result is empty. */
export const readLeadersFromCluster = (call: Call): Promise<Leaders> =>
  withCluster(call, async (cluster) =>
    cluster.namespace === undefined ? {} : readLeaders(cluster, cluster.namespace),
  );

/** Lists the MachineDeployments, MachineSets and Machines in the command's namespace. */
export const readMachinesFromCluster = (call: Call): Promise<MachineObjects> =>
  withCluster(call, (cluster) =>
    withLister(cluster, call.stderr, async (list) => {
      const { control, namespace } = cluster;
      const [deployments, machineSets, machines] = await Promise.all([
        list<MachineDeployment>(control, resources.machineDeployments, { namespace }),
        list<MachineSet>(control, resources.machineSets, { namespace }),
        list<Machine>(control, resources.machines, { namespace }),
      ]);
      if (deployments.length === 0) await refuseGarden(cluster);
      return { deployments, machineSets, machines };
    }),
  );

/** Lists all nodes and, if the caller wants them, all pods. */
export const readNodesFromCluster = (
  call: Call,
  { withPods }: { readonly withPods: boolean },
): Promise<NodesAndPods> =>
  withCluster(call, (cluster) =>
    withLister(cluster, call.stderr, async (list) => {
      const { target } = cluster;
      const [nodes, pods] = await Promise.all([
        list<Node>(target, resources.nodes),
        withPods ? list<Pod>(target, resources.pods) : [],
      ]);
      if (nodes.length === 0) await refuseGarden(cluster);
      return { nodes, pods };
    }),
  );
