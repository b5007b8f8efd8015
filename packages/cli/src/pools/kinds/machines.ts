// A pool of Gardener with its machines.
import { durationMilliseconds, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { isDrainedByMachineController } from '@gardener-inplace/node-state/internal';
import {
  explain,
  explainNodePool,
  forecastPool,
  type NamedPool,
  type NodePoolReport,
  nodePools,
  planPool,
  type PoolPolicy,
  type PoolReport,
  type PoolStatus,
  rolloutHistory,
  setAsideWrite,
} from '@gardener-inplace/rollout';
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
    gardenerSelects: view.isAuto ? selectsInAutomaticPool(snapshot) : undefined,
    policy: (given) => ifGiven(given) ?? conductorPolicy(objects, name) ?? {},
    members: () =>
      view.members.flatMap(({ node, state, phase, isUpdated, deployment, machine }) => {
        if (node === undefined || state === undefined) return [];
        const configuredTimeout = durationMilliseconds(machine.spec.drainTimeout ?? '');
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
          drainPolicy: (policy) => ({
            ...forGardener(policy),
            ...(configuredTimeout.ok && { drainTimeoutMilliseconds: configuredTimeout.value }),
            ...(snapshot.leader === 'machine-controller-manager' && { onDrainTimeout: 'force' }),
          }),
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

function selectsInAutomaticPool({ leader }: NamedPool['snapshot']): Pool['gardenerSelects'] {
  if (leader === undefined) return 'if-in-charge';
  return leader === 'machine-controller-manager' ? 'yes' : undefined;
}

/**
 * A provider's machine controller drains the nodes that are labelled as selected, whichever
 * controller leads.
 */
function isDrainedByGardener(
  { leader, isMachineControllerRunning }: NamedPool['snapshot'],
  isAuto: boolean,
  nodeMarks: NodeMarks,
) {
  if (leader === 'machine-controller-manager') {
    return isAuto || isDrainedByMachineController(nodeMarks);
  }
  return isMachineControllerRunning && isDrainedByMachineController(nodeMarks);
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
    conducted ? withConductor(own, conducted) : own,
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

/**
 * The controller only knows that a node of a manual pool has not been selected. The conductor knows
 * why, and whether it is back.
 */
function withConductor(report: PoolReport, conducted: NodePoolReport): PoolReport {
  const byName = new Map(conducted.nodes.map((node) => [node.node, node]));
  const nodes = report.nodes.map((node) => {
    const {
      waitsFor = 'SELECTION',
      blocker = node.blocker,
      phase,
    } = byName.get(node.missingNode ?? node.node) ?? {};
    if (node.phase === 'Candidate' && phase === 'Draining') {
      return { ...node, phase, waitsFor, blocker };
    }
    const isKnownBetter =
      node.waitsFor === 'MANUAL' ? waitsFor !== 'SELECTION' : recordedReasons.includes(waitsFor);
    return isKnownBetter ? { ...node, waitsFor, blocker } : node;
  });
  const shown = new Set(nodes.map((node) => node.missingNode ?? node.node));
  const lost = conducted.nodes.filter(
    ({ node, waitsFor }) => waitsFor === 'NODE_LOST' && !shown.has(node),
  );
  const recorded = conducted.warnings.filter(({ code }) => recordedWarnings.includes(code));
  const poolStatus =
    rankStatus(report.poolStatus) > rankStatus(conducted.poolStatus)
      ? report.poolStatus
      : conducted.poolStatus;
  // Whether there is still a rollout to stop depends on the status that is shown.
  const latest =
    poolStatus === conducted.poolStatus
      ? conducted.warnings.filter(({ code }) => code === 'NOTHING_STARTS')
      : [];
  const warnings = report.warnings.map(
    (warning) => latest.find(({ detail }) => detail === warning.detail) ?? warning,
  );
  // Either record may have the stop, and with it the way back.
  const waysBack = [report, conducted].flatMap((each) => each.poolStatus.wayBack ?? []);
  const wayBack =
    waysBack.find(({ cordon, pods }) => cordon.length + pods.length > 0) ?? waysBack[0];
  return {
    ...report,
    poolStatus: { ...poolStatus, ...(wayBack && { wayBack }) },
    updated: Math.min(report.updated, poolStatus.counts.updated),
    failed: Math.max(report.failed, conducted.failed),
    isComplete: poolStatus.state === 'done',
    ...(conducted.checks && { checks: conducted.checks }),
    warnings: [
      ...warnings,
      ...recorded.filter(({ detail }) => !report.warnings.some((each) => each.detail === detail)),
    ],
    nodes: [...nodes, ...lost],
  };
}

/**
 * Each of the two programs has a record of its own. The status that is further from done is the
 * pool's.
 */
const rankStatus = ({ state, needsPerson }: PoolStatus): number =>
  ['done', 'held', 'waiting', 'rolling', 'stopped'].indexOf(
    needsPerson === undefined ? state : 'stopped',
  );

/** What only the conductor's Lease shows. */
const recordedWarnings = ['SET_ASIDE', 'KEY_IGNORED', 'FITS_NO_WINDOW', 'DELETES_PROTECTED_PODS'];
const recordedReasons = [
  'NODE_WORSE',
  'NODE_LOST',
  'SET_ASIDE',
  'SOAKING',
  'CANARY_UNHEALTHY',
  'PODS_NOT_STARTING',
  'PODS_NOT_READY',
  'CHECK_PENDING',
  'HOOK_DUE',
];
