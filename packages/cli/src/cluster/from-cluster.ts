import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  resources,
} from '@gardener-inplace/api';
import type { leadersOf } from '@gardener-inplace/rollout/machines';
import type { Call } from '../command-line/command.js';
import type { LoadedPools, MachineObjects, NeededPods } from '../pools/find-pool.js';
import { refuseGarden, withCluster } from './cluster.js';
import { withLister } from './lists.js';
import { readLeaders } from './programs.js';
import { readPools, readVisiblePools } from './read-pools.js';

/** The pools of the cluster that the flags name. */
export const poolsFromCluster = (call: Call): Promise<LoadedPools> =>
  withCluster(call, (cluster) =>
    readPools(call.command, cluster, 'all', call.positionals.slice(0, 1), call.stderr),
  );

export const visiblePoolsFromCluster = (call: Call, needed: NeededPods): Promise<LoadedPools> =>
  withCluster(call, (cluster) => readVisiblePools(cluster, needed, call.stderr));

/** Who works on the pools of the namespace that the flags name. */
export const leadersFromCluster = (call: Call): Promise<ReturnType<typeof leadersOf>> =>
  withCluster(call, async (cluster) =>
    cluster.namespace === undefined ? {} : readLeaders(cluster, cluster.namespace),
  );

/** The machine objects of the namespace that the flags name. */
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

/** Nodes of that cluster, and its pods where they are wanted. */
export const nodesFromCluster = (
  call: Call,
  wantsPods: boolean,
): Promise<{ readonly nodes: readonly Node[]; readonly pods: readonly Pod[] }> =>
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
