// A pool of Gardener whose machines are not visible: all nodes with the same pool label.
import { isTakenUpElsewhere } from '@gardener-inplace/node-state/internal';
import {
  explainNodePool,
  forecastPool,
  holdOf,
  type NodePool,
  rolloutHistory,
  setAsideWrite,
} from '@gardener-inplace/rollout';
import { readConductorRecord } from '@gardener-inplace/rollout/conductor';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import type { Call } from '../../command-line/command.js';
import { forGardener } from '../../files/read-policy.js';
import { unknown, withConfiguredTarget } from '../../output/versions.js';
import { nowOf } from '../../run-options.js';
import { holdsMayBeIgnored } from '../automatic-pools.js';
import {
  type ClusterObjects,
  conductorFacts,
  conductorPolicy,
  ifGiven,
  isBeingRolled,
  uncheckedPods,
} from '../find-pool.js';
import type { Pool } from '../pool.js';

/** What a command has to assume about a pool that has no conductor either. */
const assumptions: Readonly<Record<string, string>> = {
  simulate: 'the forecast assumes a manual pool',
  select: 'it is unknown whether the pool is manual',
};

export const hiddenLease = {
  detail:
    'you may not read the Lease of roll, so soaks and nodes that are degraded, lost or set aside are not shown',
  help: 'ask for the RBAC permission to get Leases in kube-system',
};

export const emptyPool = (name: string): NodePool => ({
  name,
  members: [],
  isRolling: false,
  cluster: { nodes: [], pods: [], budgets: [] },
});

export function buildPoolFromNodes(source: NodePool, objects: ClusterObjects): Pool {
  const { name } = source;
  const facts = conductorFacts(objects, name);
  const doubt = objects.areLeasesHidden === true ? hiddenLease : undefined;
  const mayGardenerSelect = !hasOurClaim(source) && !isSelectedOnlyByRoll(source, objects);
  const aboutHolds = (call: Call): string | undefined =>
    mayGardenerSelect && showsHeldNode(call, source) ? holdsMayBeIgnored : undefined;
  function withoutMachines({ command, flags }: Call): string | undefined {
    if (source.isRolling && facts.lease === undefined && command in assumptions) {
      return `no machines are visible, so ${assumptions[command]}`;
    }
    const isWide = command === 'status' && flags.output === 'wide';
    return isWide
      ? "no machines are visible, and nodes do not show a pool's strategy, maxUnavailable or timeouts"
      : undefined;
  }
  const pool: Pool = {
    name,
    kind: undefined,
    namespace: '',
    isAuto: undefined,
    mayBeConducted: true,
    gardenerSelects: mayGardenerSelect ? 'if-automatic' : undefined,
    policy: (given) => ifGiven(given) ?? conductorPolicy(objects, name) ?? {},
    members: () =>
      source.members.map((member) => ({
        ...member,
        pool,
        isAuto: undefined,
        // Only a claim shows that our controller is in charge. It replaces a target that is out of
        // date.
        target: member.marks.claim?.target,
        drainPolicy: (policy) =>
          resolvePolicy(forGardener(policy)).isDrainTimeoutStated || policy.onDrainTimeout
            ? policy
            : undefined,
      })),
    unknowns: (call) =>
      [
        withoutMachines(call) ?? [],
        aboutHolds(call) ?? [],
        doubt?.detail ?? [],
        uncheckedPods(call, objects),
      ].flat(),
    report(policy, now) {
      const own = explainNodePool(source, { ...facts, policy: ifGiven(forGardener(policy)), now });
      const report = withConfiguredTarget(own, objects.configuredVersions?.get(name));
      const { nodes, away, limit = unknown } = report;
      return {
        report,
        total: nodes.length,
        away,
        limit,
        doubt,
        unseenProgram: isBeingRolled(objects, name) ? 'roll' : undefined,
        limitLines: [`limit: ${limit}; unavailable: ${away}`],
        cells: { MACHINE: ({ machine }) => machine },
      };
    },
    history: (policy, now) =>
      rolloutHistory(source, { ...facts, policy: ifGiven(forGardener(policy)), now }),
    forecast: (_, options) =>
      forecastPool(source, {
        ...options,
        ...facts,
        policy: options.policy && forGardener(options.policy),
      }),
    setAside: (...request) => setAsideWrite(source, ...request),
  };
  return pool;
}

/** Our controller respects holds in a pool of either strategy. */
const hasOurClaim = ({ members }: NodePool): boolean =>
  members.some(({ marks }) => marks.claim !== undefined && !isTakenUpElsewhere(marks));

/**
 * Whether `roll` has an unfinished rollout in which nothing else has selected a node. A Lease alone
 * proves nothing: `roll` also starts on an automatic pool, and the strategy may have changed since
 * a rollout ended.
 */
function isSelectedOnlyByRoll({ name, members }: NodePool, objects: ClusterObjects): boolean {
  const stored = readConductorRecord(conductorFacts(objects, name).lease);
  const record = stored.ok ? stored.value : undefined;
  if (record === undefined || record.endedAt !== undefined) return false;
  if (
    [...record.slots, ...record.finished].some(({ foreignRound }) => foreignRound !== undefined)
  ) {
    return false;
  }
  // The record misses what was selected after roll was interrupted.
  const recorded = new Set(record.slots.map(({ node }) => node));
  return members.every((member) => !member.marks.selected || recorded.has(member.name));
}

/** Whether the command reports that a node of the pool waits because it is held. */
function showsHeldNode(call: Call, { name, members }: NodePool): boolean {
  if (call.command !== 'status' && call.command !== 'explain') return false;
  const subject = call.names?.[0]?.name ?? name;
  const shown = subject === name ? members : members.filter((member) => member.name === subject);
  return shown.some(
    ({ node, phase }) => phase === 'Candidate' && holdOf(node, nowOf(call)) !== undefined,
  );
}
