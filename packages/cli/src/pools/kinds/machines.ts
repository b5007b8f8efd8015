// Implements `Pool` for a pool of Gardener whose MachineDeployments and Machines are visible.
import { resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  explain,
  explainNodePool,
  type NamedPool,
  type NodePoolReport,
  nodePools,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
} from '@gardener-inplace/rollout';
import {
  doesGardenerSelect,
  drainPolicyForMachine,
  isDrainedByGardener,
  mergeConductorReport,
  type PoolView,
  readOnce,
  recordHolder,
  viewPool,
  waveLimitOfMachines,
} from '@gardener-inplace/rollout/internal';
import { policyUnlessEmpty, requireGardenerPolicy } from '../../files/read-policy.js';
import { limitLines } from '../../output/pool-lines.js';
import { withConfiguredTarget } from '../../output/versions.js';
import type { ClusterObjects } from '../cluster-objects.js';
import { conductorFacts, isBeingRolled } from '../conductor-state.js';
import type { Absence, Doubt, Pause, Pool, PoolFigures, PoolMember } from '../pool.js';
import { findLeaseDoubt, gardenerPoolMethods, manualWaveLimit } from './gardener-pool.js';

const noActiveController: Absence = { summary: 'no controller is active' };

const unreadableObjectsDoubt: Doubt = {
  detail: 'some objects cannot be read',
  help: 'fix what -o yaml lists under "unreadable"',
};

export function buildMachinePool(source: NamedPool, objects: ClusterObjects): Pool {
  const { namespace, name, snapshot } = source;
  const view = viewPool(snapshot);
  const { isAuto } = view;
  const pool: Pool = {
    name,
    kind: 'machinedeployment',
    namespace,
    isAuto,
    mayBeConducted: !isAuto,
    gardenerSelects: doesGardenerSelect(snapshot, isAuto),
    ...gardenerPoolMethods(source, objects),
    members: () => listMembers(pool, snapshot, view),
    unknowns: () => [],
    report: (policy, now) =>
      buildFigures(source, view, objects, requireGardenerPolicy(policy), now),
    waveLimit: (policy, isConducted) =>
      isAuto
        ? waveLimitOfMachines(view, policy)
        : manualWaveLimit(policy, pool.members().length, isConducted),
    plan: (_call, policy, now) => ({
      decisions: planPool(snapshot, requireGardenerPolicy(policy), now),
      leader: snapshot.leader,
    }),
    pause: () => describePause(snapshot),
  };
  return pool;
}

/** Lists the nodes of the pool. A machine without a node is left out. */
function listMembers(pool: Pool, snapshot: PoolSnapshot, view: PoolView): readonly PoolMember[] {
  const members: PoolMember[] = [];
  for (const { node, state, phase, isUpdated, deployment, machine } of view.members) {
    if (node === undefined || state === undefined) continue;

    const marksIfSelected = { ...state.marks, selected: true };
    members.push({
      name: nameOf(node),
      pool,
      node,
      phase,
      marks: state.marks,
      isAuto: deployment.isAuto,
      isUpdated,
      isDrainedByGardener: isDrainedByGardener(snapshot, deployment.isAuto, state.marks),
      wouldGardenerDrain: isDrainedByGardener(snapshot, deployment.isAuto, marksIfSelected),
      target: snapshot.leader === 'machine-controller-manager' ? undefined : deployment.hash,
      drainPolicy: (policy) =>
        drainPolicyForMachine(snapshot, machine.spec, requireGardenerPolicy(policy)),
    });
  }
  return members;
}

function describePause({ deployments }: PoolSnapshot): Pause {
  // The deployment with the record comes first. Once it is paused, no new selection can be written.
  const holder = recordHolder(deployments);
  return {
    store: 'control',
    resource: resources.machineDeployments,
    objects: [
      ...deployments.filter((deployment) => deployment === holder),
      ...deployments.filter((deployment) => deployment !== holder),
    ],
  };
}

function buildFigures(
  { name, snapshot }: NamedPool,
  { isAuto }: PoolView,
  objects: ClusterObjects,
  policy: PoolPolicy,
  now: string,
): PoolFigures {
  const machineReport = explain(snapshot, policy, now);
  const conductorReport = isAuto ? undefined : explainAsConductor(name, objects, policy, now);
  const report = withConfiguredTarget(
    conductorReport ? mergeConductorReport(machineReport, conductorReport) : machineReport,
    objects.configuredVersions?.get(name),
  );

  const { replicas, selected, down, maxUnavailable, surge } = report.budget;
  // Gardener allows no limit in a manual pool, so only a conductor can have one.
  const conductorLimit = conductorReport?.limit;
  const limit = isAuto ? maxUnavailable + surge : conductorLimit;
  const limitText = isAuto ? `${limit} (maxUnavailable ${maxUnavailable}, surge ${surge})` : limit;

  const leaseDoubt = isAuto ? undefined : findLeaseDoubt(objects);
  return {
    moreData: (node) =>
      node === undefined && conductorLimit !== undefined ? { conductorLimit } : {},
    report,
    total: replicas,
    unavailable: selected + down,
    limit,
    limitLines: limitLines(report, limitText),
    doubt: report.unreadable.length > 0 ? unreadableObjectsDoubt : leaseDoubt,
    absence: report.leader === 'nobody' ? noActiveController : undefined,
    unseenProgram: !isAuto && isBeingRolled(objects, name) ? 'roll' : undefined,
    cells: { MACHINE: ({ machine }) => machine },
    nodeLine: ({ machine, isUpdated }) =>
      `machine: ${machine}, ${isUpdated ? 'up to date' : 'outdated'}`,
  };
}

/**
 * Reports on a manual pool as its conductor sees it. Returns undefined if there is neither a Lease
 * of a conductor nor a policy from the user.
 */
function explainAsConductor(
  name: string,
  objects: ClusterObjects,
  policy: PoolPolicy,
  now: string,
): NodePoolReport | undefined {
  const facts = conductorFacts(objects, name);
  const userPolicy = policyUnlessEmpty(policy);
  if (facts.lease === undefined && userPolicy === undefined) return undefined;

  const nodePool = readOnce(objects, nodePools, objects).find((pool) => pool.name === name);
  if (nodePool === undefined) return undefined;
  return explainNodePool(nodePool, { ...facts, policy: userPolicy, now });
}
