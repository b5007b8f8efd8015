// Implements `Pool` for a pool of Gardener whose machines are not visible. The pool then consists
// of all nodes with the same pool label, and its strategy is unknown.
import { hasGardenerBegunDrain } from '@gardener-inplace/node-state/internal';
import { explainNodePool, holdOf, type NodePool, type PoolPolicy } from '@gardener-inplace/rollout';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import type { Call } from '../../command-line/command.js';
import { policyUnlessEmpty, requireGardenerPolicy } from '../../files/read-policy.js';
import { unknownPlaceholder, withConfiguredTarget } from '../../output/versions.js';
import { nowOf } from '../../run-options.js';
import { holdsMayBeIgnored } from '../automatic-pools.js';
import type { ClusterObjects } from '../cluster-objects.js';
import { conductorFacts, findUnfinishedRollout, isBeingRolled } from '../conductor-state.js';
import type { Pool, PoolFigures, PoolMember } from '../pool.js';
import { findLeaseDoubt, gardenerPoolMethods, manualWaveLimit } from './gardener-pool.js';
import { uncheckedPodNotes } from './unchecked-pods.js';

/** What a command has to assume about a pool that has no conductor either. */
const assumptionsByCommand: Readonly<Record<string, string>> = {
  simulate: 'the forecast assumes a manual pool',
  select: 'it is unknown whether the pool is manual',
};

export function buildPoolFromNodes(source: NodePool, objects: ClusterObjects): Pool {
  const mayGardenerSelect = !hasOurClaim(source) && !isSelectedOnlyByRoll(source, objects);
  const pool: Pool = {
    name: source.name,
    kind: undefined,
    namespace: '',
    isAuto: undefined,
    mayBeConducted: true,
    gardenerSelects: mayGardenerSelect ? 'if-automatic' : undefined,
    ...gardenerPoolMethods(source, objects),
    members: () => listMembers(pool, source),
    unknowns: (call) => listUnknowns(call, pool, source, objects),
    waveLimit: (policy, isConducted) => manualWaveLimit(policy, source.members.length, isConducted),
    report: (policy, now) => buildFigures(source, objects, requireGardenerPolicy(policy), now),
  };
  return pool;
}

/** Returns the source for a pool without nodes. */
export const emptyPool = (name: string): NodePool => ({
  name,
  members: [],
  isRolling: false,
  cluster: { nodes: [], pods: [], budgets: [] },
});

/** Whether our controller has claimed a node. It respects holds in a pool of either strategy. */
const hasOurClaim = ({ members }: NodePool): boolean =>
  members.some(({ marks }) => marks.claim !== undefined && !hasGardenerBegunDrain(marks));

/**
 * Whether `roll` has an unfinished rollout in which nothing else has selected a node. A Lease alone
 * proves nothing: `roll` also starts on an automatic pool, and the strategy may have changed since
 * a rollout ended.
 */
function isSelectedOnlyByRoll({ name, members }: NodePool, objects: ClusterObjects): boolean {
  const record = findUnfinishedRollout(objects, name);
  if (record === undefined) return false;

  const hasForeignSelection = [...record.slots, ...record.finished].some(
    ({ foreignRound }) => foreignRound !== undefined,
  );
  if (hasForeignSelection) return false;

  // The record lacks the nodes that were selected after `roll` was interrupted.
  const recordedNodes = new Set(record.slots.map(({ node }) => node));
  return members.every((member) => !member.marks.selected || recordedNodes.has(member.name));
}

const listMembers = (pool: Pool, { members }: NodePool): readonly PoolMember[] =>
  members.map((member) => ({
    ...member,
    pool,
    isAuto: undefined,
    // Only a claim shows that our controller is in charge. If the claim's target is out of date,
    // the controller replaces it.
    target: member.marks.claim?.target,
    drainPolicy,
  }));

/** Nodes do not show a pool's drain timeout, so only the policy can say how a drain ends. */
function drainPolicy(policy: PoolPolicy): PoolPolicy | undefined {
  const { isDrainTimeoutStated } = resolvePolicy(requireGardenerPolicy(policy));
  return isDrainTimeoutStated || policy.onDrainTimeout ? policy : undefined;
}

function listUnknowns(
  call: Call,
  pool: Pool,
  source: NodePool,
  objects: ClusterObjects,
): readonly string[] {
  const notes: string[] = [];
  const machinesNote = describeMissingMachines(call, source, objects);
  if (machinesNote !== undefined) notes.push(machinesNote);
  if (pool.gardenerSelects !== undefined && showsHeldNode(call, source)) {
    notes.push(holdsMayBeIgnored);
  }
  const leaseDoubt = findLeaseDoubt(objects);
  if (leaseDoubt !== undefined) notes.push(leaseDoubt.detail);
  return [...notes, ...uncheckedPodNotes(call, objects)];
}

/** Says what the lack of machines means for this command, if it matters. */
function describeMissingMachines(
  { command, flags }: Call,
  { name, isRolling }: NodePool,
  objects: ClusterObjects,
): string | undefined {
  const isRollingWithoutConductor = isRolling && conductorFacts(objects, name).lease === undefined;
  if (isRollingWithoutConductor && command in assumptionsByCommand) {
    return `no machines are visible, so ${assumptionsByCommand[command]}`;
  }
  if (command === 'status' && flags.output === 'wide') {
    return "no machines are visible, and nodes do not show a pool's strategy, maxUnavailable or timeouts";
  }
  return undefined;
}

/** Whether the command reports that a node of the pool waits because it is held. */
function showsHeldNode(call: Call, { name, members }: NodePool): boolean {
  if (call.command !== 'status' && call.command !== 'explain') return false;

  const subject = call.names?.[0]?.name ?? name;
  const reportedMembers =
    subject === name ? members : members.filter((member) => member.name === subject);
  return reportedMembers.some(
    ({ node, phase }) => phase === 'Candidate' && holdOf(node, nowOf(call)) !== undefined,
  );
}

function buildFigures(
  source: NodePool,
  objects: ClusterObjects,
  policy: PoolPolicy,
  now: string,
): PoolFigures {
  const { name } = source;
  const facts = conductorFacts(objects, name);
  const report = withConfiguredTarget(
    explainNodePool(source, { ...facts, policy: policyUnlessEmpty(policy), now }),
    objects.configuredVersions?.get(name),
  );

  const { nodes, away, limit = unknownPlaceholder } = report;
  return {
    report,
    total: nodes.length,
    unavailable: away,
    limit,
    doubt: findLeaseDoubt(objects),
    unseenProgram: isBeingRolled(objects, name) ? 'roll' : undefined,
    limitLines: [`limit: ${limit}; unavailable: ${away}`],
    cells: { MACHINE: ({ machine }) => machine },
  };
}
