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
export const poolsFromCluster = (call: Call): Promise<LoadedPools> =>
  withCluster(call, (cluster) =>
    readPools(call.command, cluster, 'all', call.positionals.slice(0, 1), call.stderr),
  );

/** Reads the pools that the user can see, even if their machines are not visible. */
export const visiblePoolsFromCluster = (call: Call, needed: NeededPods): Promise<LoadedPools> =>
  withCluster(call, (cluster) => readVisiblePools(cluster, needed, call.stderr));

/** Reads which controllers run in the command's namespace. With `-A`, the result is empty. */
export const leadersFromCluster = (call: Call): Promise<Leaders> =>
  withCluster(call, async (cluster) =>
    cluster.namespace === undefined ? {} : readLeaders(cluster, cluster.namespace),
  );

/** Lists the MachineDeployments, MachineSets and Machines in the command's namespace. */
export const machinesFromCluster = (call: Call): Promise<MachineObjects> =>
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
export const nodesFromCluster = (call: Call, wantsPods: boolean): Promise<NodesAndPods> =>
  withCluster(call, (cluster) =>
    withLister(cluster, call.stderr, async (list) => {
      const { target } = cluster;
      const [nodes, pods] = await Promise.all([
        list<Node>(target, resources.nodes),
        wantsPods ? list<Pod>(target, resources.pods) : [],
      ]);
      if (nodes.length === 0) await refuseGarden(cluster);
      return { nodes, pods };
    }),
  );
