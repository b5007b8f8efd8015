import { durationMilliseconds, marks, type Node } from '@gardener-inplace/api';
import {
  type DrainRisk,
  forecastConductor,
  type NamedPool,
  planRollout,
  type PoolPolicy,
  type PoolView,
  readConductorRecord,
  resolvePolicy,
  type RolloutAssumptions,
  type RolloutForecast,
  viewPool,
} from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { tell } from '../output/harmless.js';
import { drainRisks } from './drain-risks.js';
import { type ClusterObjects, conductorFacts, type LoadedPools } from './find-pool.js';

export interface PoolForecast {
  /** Empty for a pool that was read from its nodes alone. */
  readonly namespace: string;
  readonly pool: string;
  /** Whether the forecast assumes that `roll` selects the nodes. */
  readonly isConducted: boolean;
  readonly rollout: RolloutForecast;
  /** For the nodes that still need the update. */
  readonly risks: readonly DrainRisk[];
}

interface Request {
  readonly call: Call;
  readonly objects: ClusterObjects;
  readonly policy: PoolPolicy;
  readonly assumptions: RolloutAssumptions;
}

export function forecastPools(
  call: Call,
  loaded: LoadedPools,
  policy: PoolPolicy,
  assumptions: RolloutAssumptions,
): readonly PoolForecast[] {
  const request = { call, objects: loaded.objects, policy, assumptions };
  const { isDrainTimeoutStated, drainTimeoutMilliseconds } = resolvePolicy(policy);
  return [
    ...loaded.pools.map((pool) => withMachines(pool, request)),
    ...loaded.nodePools.map(({ name }) => {
      const rollout = conducted(name, loaded.objects.nodes, request);
      const risks = risksOf(rollout, request, isDrainTimeoutStated ? drainTimeoutMilliseconds : undefined);
      return { namespace: '', pool: name, isConducted: true, rollout, risks };
    }),
  ];
}

function withMachines({ namespace, name, snapshot }: NamedPool, request: Request): PoolForecast {
  const { call, objects, policy, assumptions } = request;
  const view = viewPool(snapshot);
  const isWanted = call.positionals.length > 0 || conductorFacts(objects, name).lease !== undefined;
  const isConducted = isWanted && !view.isAuto && !view.isPaused && !view.isUnclear;
  const rollout = isConducted ? conducted(name, labelledNodes(name, view), request) : planRollout(snapshot, policy, assumptions);
  if (view.isAuto && snapshot.leader === 'machine-controller-manager')
    tell(call.stderr, `note: machine-controller-manager runs pool ${name}; unlike this forecast, it ignores policies, holds and pod marks`);
  else if (view.record?.progress !== undefined && call.flags.policy === undefined)
    tell(call.stderr, `note: the forecast for pool ${name} ignores the controller's policy; pass its configuration with --policy`);
  const stated = durationMilliseconds(view.members[0]?.machine.spec.drainTimeout ?? '');
  const risks = risksOf(rollout, request, stated.ok ? stated.value : resolvePolicy(policy).drainTimeoutMilliseconds);
  return { namespace, pool: name, isConducted, rollout, risks };
}

/** The machines tell which nodes are about to become candidates. */
const labelledNodes = (pool: string, { members }: PoolView): readonly Node[] =>
  members.flatMap(({ node, isUpdated }) => {
    const labels = { ...node?.metadata?.labels, [marks.pool]: pool, ...(!isUpdated && { [marks.candidate]: 'true' }) };
    return node === undefined ? [] : [{ ...node, metadata: { ...node.metadata, labels } }];
  });

/** Like `roll`, continues a running rollout with its recorded policy unless a file is given. */
function conducted(pool: string, nodes: readonly Node[], { call, objects, policy, assumptions }: Request): RolloutForecast {
  const facts = conductorFacts(objects, pool);
  const record = readConductorRecord(facts.lease);
  if (!record.ok) tell(call.stderr, `warning: pool ${pool}: ignoring the conductor's Lease, which cannot be read`);
  const recorded = record.ok && record.value?.endedAt === undefined && call.flags.policy === undefined ? record.value?.policy : undefined;
  const { pods = [], budgets = [] } = objects;
  const lease = record.ok ? facts.lease : undefined;
  return forecastConductor({ ...facts, lease, pool, nodes, pods, budgets }, withOverrides(recorded, policy), assumptions);
}

/** Asking for a soak implies a canary, even if the rollout has had none so far. */
const withOverrides = ({ canary, ...recorded }: PoolPolicy = {}, overrides: PoolPolicy): PoolPolicy => ({
  ...recorded,
  ...(canary ? { canary } : {}),
  ...overrides,
});

function risksOf({ nodes }: RolloutForecast, { call, objects }: Request, drainTimeout: number | undefined): readonly DrainRisk[] {
  const pending = nodes.filter(({ outcome }) => outcome !== 'done').map(({ name }) => name);
  return pending.length === 0 ? [] : drainRisks(call, objects, pending, drainTimeout);
}
