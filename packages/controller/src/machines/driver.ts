// Connects Gardener's pools to the reconcile loop. It collects what the plan of a pool needs: the
// policy, the cached objects, and what only the API server has.
import { nameOf } from '@gardener-inplace/api/helpers';
import type { Decision, PoolPolicy } from '@gardener-inplace/rollout';
import { agentSecretOf, readSnapshot } from '@gardener-inplace/rollout/machines';
import { needsChecksum } from '@gardener-inplace/rollout/internal';
import { nodeNameOf } from '../loop/cluster-caches.js';
import { type LoopDriver, type LoopPlan, type Pass, poolIsGone } from '../loop/driver.js';
import type { Loop } from '../loop/loop.js';
import { createShootInfoReader, type ShootInfoReader } from '../loop/shoot-info.js';
import { AgentChecksums, AgentVersions } from './agent-secrets.js';
import { type Caches, index, poolNameInKey } from './caches.js';
import { ControlPlaneTurns } from './control-plane-turn.js';
import { followMachines, poolsOfNode } from './enqueue.js';
import { buildPlan, planWithoutPolicy } from './plan.js';
import { buildPoolSnapshot, type PoolObjects } from './snapshot.js';
import { StatusPace } from './status-pace.js';
import type { UnmanagedReporter } from './unmanaged-pools.js';

interface MachineDriverOptions {
  readonly caches: Caches;
  /** Returns the policy of a pool, or throws if that policy is refused. */
  readonly readPolicy: (pool: string) => PoolPolicy;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion: string | undefined;
  readonly isMachineControllerRunning: () => boolean;
  readonly unmanagedReporter: UnmanagedReporter;
  readonly onDecision: ((pool: string, decision: Decision) => void) | undefined;
}

/** The policy of a pool. If it was refused, `policy` is empty and `error` says why. */
interface PolicyRead {
  readonly policy: PoolPolicy;
  readonly error?: unknown;
}

/** Creates the loop's driver for the pools that have MachineDeployments. */
export function createMachineDriver(loop: Loop, options: MachineDriverOptions): LoopDriver {
  const { caches } = options;
  const planner = new MachinePoolPlanner(loop, options);
  const versions = new AgentVersions(loop.target, loop.clock);
  followMachines(caches, loop.enqueue);

  return {
    plan: (key, pass) => planner.plan(key, pass),
    poolNameOf: poolNameInKey,
    describeTarget: (key) => describeTarget(caches, key, versions),
    interrupted(key) {
      const objects = readPoolObjects(caches, key);
      if (objects === undefined) return undefined;
      const [deployment] = readSnapshot(objects).snapshot.deployments;
      return deployment === undefined ? undefined : { regarding: deployment };
    },
    poolsOfNode: (node) => poolsOfNode(caches, nameOf(node)),
    poolsOfPod: (pod) => poolsOfNode(caches, nodeNameOf(pod)),
    // A budget enqueues all active pools. Finding only the pools of its pods would mean matching
    // every pod of its namespace on every change.
    poolsOfBudget: () => planner.listActivePools(),
  };
}

/** Plans all pools, and keeps what their reconciles share. All of that is safe to lose. */
class MachinePoolPlanner {
  private readonly readShootInfo: ShootInfoReader;
  private readonly checksums: AgentChecksums;
  private readonly statusPace: StatusPace;
  private readonly turns = new ControlPlaneTurns();
  /** The pools that are being reconciled or wait for something. */
  private readonly activePools = new Set<string>();

  constructor(
    { target, log, clock }: Loop,
    private readonly options: MachineDriverOptions,
  ) {
    this.readShootInfo = createShootInfoReader(target, log, clock);
    this.checksums = new AgentChecksums(target, log, clock);
    this.statusPace = new StatusPace(clock);
  }

  async plan(key: string, pass: Pass): Promise<LoopPlan> {
    const { caches, kubernetesVersion, unmanagedReporter, onDecision } = this.options;
    const { signal } = pass;
    this.activePools.add(key);
    const turn = this.turns.begin(key);
    const nextReportDelay = unmanagedReporter.report(key);
    const { policy, error } = this.tryReadPolicy(key);
    const shootInfo = policy.window === 'shoot' ? await this.readShootInfo(signal) : undefined;

    const { now, evictions, ...facts } = pass.facts();
    const objects = buildPoolSnapshot(caches, key, {
      evictions,
      kubernetesVersion,
      isMachineControllerRunning: this.options.isMachineControllerRunning(),
    });
    if (objects === undefined) {
      this.activePools.delete(key);
      return poolIsGone(nextReportDelay);
    }
    if (error !== undefined) {
      return planWithoutPolicy(readSnapshot({ ...objects, ...facts }), now, error);
    }

    const secret = needsChecksum(objects) ? agentSecretOf(objects) : undefined;
    const checksum = secret === undefined ? undefined : await this.checksums.read(secret, signal);
    const pool = readSnapshot({
      ...objects,
      shootInfo,
      ...facts,
      ...(checksum !== undefined && { expected: { checksum } }),
    });
    return buildPlan(pool, {
      key,
      pass,
      policy,
      caches,
      turn,
      statusPace: this.statusPace,
      nextReportDelay,
      onDecision,
      onIdle: () => this.activePools.delete(key),
    });
  }

  listActivePools(): readonly string[] {
    return [...this.activePools];
  }

  private tryReadPolicy(key: string): PolicyRead {
    // The caller's policy function is asked only about pools that are updated in place.
    const deployments = this.options.caches.deployments.byIndex(index.pool, key);
    if (!deployments.some(({ isInPlace }) => isInPlace)) return { policy: {} };

    try {
      return { policy: this.options.readPolicy(key) };
    } catch (error) {
      return { policy: {}, error };
    }
  }
}

/**
 * Describes a pool's target by its versions, which only the agents' Secret names. There is no
 * fallback, because a check that asked about any other name would match nothing, and pass.
 */
async function describeTarget(
  caches: Caches,
  key: string,
  versions: AgentVersions,
): Promise<string | undefined> {
  const objects = readPoolObjects(caches, key);
  if (objects === undefined) return undefined;
  const secret = agentSecretOf(objects);
  if (secret === undefined) return undefined;

  const { nodes } = readSnapshot(objects).snapshot;
  return versions.read(secret, nodes).catch(() => undefined);
}

/** Collects the objects of a pool for other uses than a plan, which need none of its facts. */
function readPoolObjects(caches: Caches, key: string): PoolObjects | undefined {
  return buildPoolSnapshot(caches, key, { evictions: {}, isMachineControllerRunning: false });
}
