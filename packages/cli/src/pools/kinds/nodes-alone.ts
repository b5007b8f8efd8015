// A pool of Gardener whose machines are not visible: all nodes with the same pool label.
import { explainNodePool, forecastPool, type NodePool, rolloutHistory, setAsideWrite } from '@gardener-inplace/rollout';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import type { Call } from '../../command-line/command.js';
import { forGardener } from '../../files/read-policy.js';
import { unknown, withConfiguredTarget } from '../../output/versions.js';
import { type ClusterObjects, conductorFacts, conductorPolicy, ifGiven, isBeingRolled, uncheckedPods } from '../find-pool.js';
import type { Pool } from '../pool.js';

/** What a command has to assume about a pool that has no conductor either. */
const assumptions: Readonly<Record<string, string>> = {
  simulate: 'the forecast assumes a manual pool',
  select: 'it is unknown whether the pool is manual',
};

export const hiddenLease = {
  detail: 'you may not read the Lease of roll, so soaks and nodes that are degraded, lost or set aside are not shown',
  help: 'ask for the RBAC permission to get Leases in kube-system',
};

export const emptyPool = (name: string): NodePool => ({
  name,
  members: [],
  isRolling: false,
  cluster: { nodes: [], pods: [], budgets: [] },
});

export function poolOfNodes(source: NodePool, objects: ClusterObjects): Pool {
  const { name } = source;
  const facts = conductorFacts(objects, name);
  const doubt = objects.areLeasesHidden === true ? hiddenLease : undefined;
  function withoutMachines({ command, flags }: Call): string | undefined {
    if (source.isRolling && facts.lease === undefined && command in assumptions)
      return `no machines are visible, so ${assumptions[command]}`;
    const isWide = command === 'status' && flags.output === 'wide';
    return isWide ? "no machines are visible, and nodes do not show a pool's strategy, maxUnavailable or timeouts" : undefined;
  }
  const pool: Pool = {
    ...{ name, kind: undefined, namespace: '', isAuto: undefined, mayBeConducted: true },
    policy: (given) => ifGiven(given) ?? conductorPolicy(objects, name) ?? {},
    members: () =>
      source.members.map((member) => ({
        ...{ ...member, pool, isAuto: undefined },
        // Only a claim shows that our controller is in charge. It replaces a target that is out of date.
        target: member.marks.claim?.target,
        drainPolicy: (policy) => (resolvePolicy(forGardener(policy)).isDrainTimeoutStated || policy.onDrainTimeout ? policy : undefined),
      })),
    unknowns: (call) => [withoutMachines(call) ?? [], doubt?.detail ?? [], uncheckedPods(call, objects)].flat(),
    report(policy, now) {
      const own = explainNodePool(source, { ...facts, policy: ifGiven(forGardener(policy)), now });
      const report = withConfiguredTarget(own, objects.configuredVersions?.get(name));
      const { nodes, away, limit = unknown } = report;
      return {
        ...{ report, total: nodes.length, away, limit, doubt },
        unseenProgram: isBeingRolled(objects, name) ? 'roll' : undefined,
        limitLines: [`limit: ${limit}; unavailable: ${away}`],
        cells: { MACHINE: ({ machine }) => machine },
      };
    },
    history: (policy, now) => rolloutHistory(source, { ...facts, policy: ifGiven(forGardener(policy)), now }),
    forecast: (_, options) => forecastPool(source, { ...options, ...facts, policy: options.policy && forGardener(options.policy) }),
    setAside: (...request) => setAsideWrite(source, ...request),
  };
  return pool;
}
