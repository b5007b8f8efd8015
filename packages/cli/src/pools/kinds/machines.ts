// A pool of Gardener with its machines.
import { resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  explain,
  explainNodePool,
  forecastPool,
  type NamedPool,
  nodePools,
  planPool,
  type PoolPolicy,
  rolloutHistory,
  setAsideWrite,
} from '@gardener-inplace/rollout';
import {
  doesGardenerSelect,
  drainPolicyForMachine,
  isDrainedByGardener,
  mergeConductorReport,
} from '@gardener-inplace/rollout/internal';
import { recordHolder, viewPool } from '@gardener-inplace/rollout/machines';
import { forGardener } from '../../files/read-policy.js';
import { limitLines } from '../../output/pool-report.js';
import { withConfiguredTarget } from '../../output/versions.js';
import {
  type ClusterObjects,
  conductorFacts,
  conductorPolicy,
  ifGiven,
  isBeingRolled,
} from '../find-pool.js';
import type { Pool, PoolFigures } from '../pool.js';
import { hiddenLease } from './nodes-alone.js';

const nobodyLeads = { summary: 'no controller is active' };

export function machinePool(source: NamedPool, objects: ClusterObjects): Pool {
  const { namespace, name, snapshot } = source;
  const view = viewPool(snapshot);
  const facts = conductorFacts(objects, name);
  const holder = recordHolder(snapshot.deployments);
  const pool: Pool = {
    name,
    kind: 'machinedeployment',
    namespace,
    isAuto: view.isAuto,
    mayBeConducted: !view.isAuto,
    gardenerSelects: doesGardenerSelect(snapshot, view.isAuto),
    policy: (given) => ifGiven(given) ?? conductorPolicy(objects, name) ?? {},
    members: () =>
      view.members.flatMap(({ node, state, phase, isUpdated, deployment, machine }) => {
        if (node === undefined || state === undefined) return [];
        return {
          name: nameOf(node),
          pool,
          node,
          phase,
          marks: state.marks,
          isAuto: deployment.isAuto,
          isUpdated,
          isDrainedByGardener: isDrainedByGardener(snapshot, deployment.isAuto, state.marks),
          target: snapshot.leader === 'machine-controller-manager' ? undefined : deployment.hash,
          drainPolicy: (policy) =>
            drainPolicyForMachine(snapshot, machine.spec, forGardener(policy)),
        };
      }),
    unknowns: () => [],
    report: (policy, now) =>
      buildMachinePoolFigures(source, view.isAuto, objects, forGardener(policy), now),
    history: (policy, now) =>
      rolloutHistory(source, { ...facts, policy: ifGiven(forGardener(policy)), now }),
    forecast: (_, options) =>
      forecastPool(source, {
        ...options,
        ...facts,
        policy: options.policy && forGardener(options.policy),
      }),
    plan: (_, policy, now) => ({
      decisions: planPool(snapshot, forGardener(policy), now),
      leader: snapshot.leader,
    }),
    pause: () => ({
      store: 'control',
      resource: resources.machineDeployments,
      // Once the holder of the record is paused, no new selection can be written.
      objects: [...snapshot.deployments].sort(
        (a, b) => Number(b === holder) - Number(a === holder),
      ),
    }),
    setAside: (...request) => setAsideWrite(source, ...request),
  };
  return pool;
}

function buildMachinePoolFigures(
  source: NamedPool,
  isAuto: boolean,
  objects: ClusterObjects,
  policy: PoolPolicy,
  now: string,
): PoolFigures {
  const { name, snapshot } = source;
  const facts = conductorFacts(objects, name);
  const own = explain(snapshot, policy, now);
  const isConducted = !isAuto && (ifGiven(policy) ?? facts.lease) !== undefined;
  const nodePool = isConducted ? nodePools(objects).find((pool) => pool.name === name) : undefined;
  const conducted =
    nodePool && explainNodePool(nodePool, { ...facts, policy: ifGiven(policy), now });
  const report = withConfiguredTarget(
    conducted ? mergeConductorReport(own, conducted) : own,
    objects.configuredVersions?.get(name),
  );
  const { replicas, selected, down, maxUnavailable, surge } = report.budget;
  // Gardener allows no limit in a manual pool.
  const limit = isAuto ? maxUnavailable + surge : (conducted?.limit ?? '');
  const unreadable = {
    detail: 'some objects cannot be read',
    help: 'fix what -o yaml lists under "unreadable"',
  };
  const leaseDoubt = !isAuto && objects.areLeasesHidden === true ? hiddenLease : undefined;
  return {
    moreData: (node) =>
      node === undefined && conducted?.limit !== undefined
        ? { conductorLimit: conducted.limit }
        : {},
    report,
    total: replicas,
    away: selected + down,
    limit,
    limitLines: limitLines(
      report,
      isAuto ? `${limit} (maxUnavailable ${maxUnavailable}, surge ${surge})` : limit,
    ),
    doubt: report.unreadable.length > 0 ? unreadable : leaseDoubt,
    absence: report.leader === 'nobody' ? nobodyLeads : undefined,
    unseenProgram: !isAuto && isBeingRolled(objects, name) ? 'roll' : undefined,
    cells: { MACHINE: ({ machine }) => machine },
    nodeLine: ({ machine, isUpdated }) =>
      `machine: ${machine}, ${isUpdated ? 'up to date' : 'outdated'}`,
  };
}
