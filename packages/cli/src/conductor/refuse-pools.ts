// Refuses the pools that `roll` may not update, because another program selects their nodes.
import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  marks,
  orchestrationTypeOf,
  resources,
} from '@gardener-inplace/api';
import { poolNameOf } from '@gardener-inplace/rollout/internal';
import type { Cluster } from '../cluster/cluster.js';
import { listPoolLeases } from '../cluster/pool-leases.js';
import { ifVisible } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { Problem } from '../problem/problem.js';
import { listVisible } from './server-restart.js';

/**
 * Refuses the name of an InPlacePool or of a pool under `runNodeRollout`, and says what to do
 * instead. The name is accepted if a worker pool, which a conductor could roll, has it too.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function refuseOtherKinds(
  call: Pick<Call, 'flags'>,
  cluster: Cluster,
  name: string,
): Promise<void> {
  const { target, options } = cluster;
  const inPlacePool = await target
    .get<InPlacePool>(resources.inPlacePools, { name }, options)
    .catch(() => undefined);
  if (inPlacePool === undefined && !(await hasPoolLease(cluster, name))) return;

  const workerPoolNodes = await ifVisible(
    target.list(resources.nodes, { ...options, labelSelector: `${marks.pool}=${name}`, limit: 1 }),
  );
  if (workerPoolNodes?.items.length) return;

  if (inPlacePool === undefined) throw otherKindProblem(call, name, 'lease');
  const isManual = inPlacePool.spec.orchestrationType === 'Manual';
  throw otherKindProblem(call, name, 'inplacepool', { isManual });
}

async function hasPoolLease(cluster: Cluster, name: string): Promise<boolean> {
  const leases = await listPoolLeases(cluster).catch(() => []);
  return leases.some(({ metadata }) => metadata?.name === name);
}

/** Builds the error for an InPlacePool or a pool under `runNodeRollout`. */
export function otherKindProblem(
  call: Pick<Call, 'flags'>,
  name: string,
  kind: 'inplacepool' | 'lease',
  { isManual = false } = {},
): Problem {
  // An InPlacePool has no namespace, so the commands for it need no namespace flag.
  const noNamespace = '';
  const namespace = kind === 'lease' ? undefined : noNamespace;
  return new Problem('NOT_MANUAL', {
    where: `pool ${name}`,
    detail:
      kind === 'lease'
        ? 'a program rolls this pool with runNodeRollout'
        : 'an InPlacePool is rolled by its controller, with the policy in its spec',
    help: isManual
      ? `set spec.orchestrationType to Auto, or select nodes as shown by ${commandsFor(call, noNamespace).status(name)}`
      : `follow the rollout with ${commandsFor(call, namespace).watch(name)}`,
  });
}

/**
 * Refuses a pool whose MachineDeployments say that it is automatic. The owner of a Shoot cannot
 * see them, and is not refused.
 *
 * @returns whether the pool's strategy was visible
 * @throws Problem `NOT_MANUAL`
 */
export async function requireManual(
  call: Pick<Call, 'flags'>,
  cluster: Cluster,
  pool: string,
  nodeNames: readonly string[],
): Promise<boolean> {
  const visibleDeployments = await listVisible<MachineDeployment>(
    cluster,
    resources.machineDeployments,
    cluster.namespace,
  );
  const deployments = visibleDeployments.filter((deployment) => poolNameOf(deployment) === pool);
  const namespaces = new Set(deployments.map(({ metadata }) => metadata?.namespace));

  let isStrategyVisible = false;
  for (const namespace of namespaces) {
    // A seed holds the machines of many Shoots, whose pools may have the same name.
    const machines = await listVisible<Machine>(cluster, resources.machines, namespace);
    if (belongToAnotherShoot(machines, nodeNames)) continue;

    isStrategyVisible = true;
    const inNamespace = deployments.filter(({ metadata }) => metadata?.namespace === namespace);
    if (inNamespace.some(isAutomatic)) {
      throw new Problem('NOT_MANUAL', {
        where: `pool ${pool}`,
        detail: 'the pool selects its nodes automatically',
        help: `follow the rollout with ${commandsFor(call, namespace).watch(pool)}`,
      });
    }
  }
  return isStrategyVisible;
}

/** Whether the machines have nodes, but none of the pool's. Without names, that is unknown. */
function belongToAnotherShoot(machines: readonly Machine[], nodeNames: readonly string[]): boolean {
  const machineNodes = machines
    .map(({ metadata }) => metadata?.labels?.[marks.machineNode])
    .filter((name) => typeof name === 'string');
  if (machineNodes.length === 0 || nodeNames.length === 0) return false;
  return !machineNodes.some((name) => nodeNames.includes(name));
}

const isAutomatic = (deployment: MachineDeployment): boolean =>
  deployment.spec?.strategy?.type === 'InPlaceUpdate' &&
  orchestrationTypeOf(deployment).value !== 'Manual';
