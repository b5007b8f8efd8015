import { type Node, resources } from '@gardener-inplace/api';
import { isControlPlaneNode, nameOf } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import {
  type Decision,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
  type PoolStatus,
  requeueAfter,
} from '@gardener-inplace/rollout';
import {
  agentSecretOf,
  type CheckedSnapshot,
  dueCalls,
  needsChecksum,
  poolRecordOf,
  readSnapshot,
  statusOfPool,
} from '@gardener-inplace/rollout/machines';
import { nodeNameOf } from '../loop/cluster-caches.js';
import {
  type LoopDriver,
  nothingToDo,
  type Pass,
  type Plan,
  type PoolView,
  poolIsGone,
  type Step,
} from '../loop/driver.js';
import { deletionWarnings } from '../loop/events.js';
import type { LiveRead } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { createShootInfoReader } from '../loop/shoot-info.js';
import { namespaceWarnings } from '../loop/workloads.js';
import { createAgentSecrets } from './agent-secrets.js';
import { type Caches, index, orphanedSetsKey } from './caches.js';
import { createControlPlaneTurns, type Turn } from './control-plane-turn.js';
import { followMachines, poolsOfNode } from './enqueue.js';
import { buildPoolSnapshot } from './snapshot.js';
import { createStatusPace } from './status-pace.js';

interface MachineOptions {
  readonly caches: Caches;
  readonly readPolicy: (pool: string) => PoolPolicy;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion: string | undefined;
  readonly isMachineControllerRunning: () => boolean;
  /** Returns the milliseconds after which to call it again, if any. */
  readonly reportUnmanaged: (pool: string) => number | undefined;
  readonly onDecision: ((pool: string, decision: Decision) => void) | undefined;
}

/** What stays the same when a pool is planned again within one reconcile. */
interface PoolPass extends Pass {
  readonly key: string;
  readonly policy: PoolPolicy;
  readonly reportAgain: number | undefined;
  readonly turn: Turn;
}

/** How soon a pool that had to let another one claim a control plane node is planned again. */
const turnMilliseconds = 200;

/** Drives the pools that have MachineDeployments, with `planPool`. */
export function createMachineDriver(loop: Loop, options: MachineOptions): LoopDriver {
  const { target, log, clock } = loop;
  const { caches, kubernetesVersion } = options;
  const readShootInfo = createShootInfoReader(target, log, clock);
  const agentSecrets = createAgentSecrets(target, log, clock);
  const statusPace = createStatusPace(clock);
  const beginTurn = createControlPlaneTurns();
  /** The pools that are being reconciled or wait for something. */
  const active = new Set<string>();
  followMachines(caches, loop.enqueue);

  /** An embedder's function is only asked about pools that exist. */
  function tryReadPolicy(key: string): { readonly policy: PoolPolicy; readonly error?: unknown } {
    try {
      return {
        policy: caches.deployments.byIndex(index.pool, key).some(({ isInPlace }) => isInPlace)
          ? options.readPolicy(key)
          : {},
      };
    } catch (error) {
      return { policy: {}, error };
    }
  }

  async function plan(key: string, pass: Pass): Promise<Plan> {
    const { signal } = pass;
    active.add(key);
    const turn = beginTurn(key);
    const reportAgain = options.reportUnmanaged(key);
    const { policy, error } = tryReadPolicy(key);
    const shootInfo = policy.window === 'shoot' ? await readShootInfo(signal) : undefined;
    const { now, evictions, ...facts } = pass.facts();
    const objects = buildPoolSnapshot(caches, key, {
      evictions,
      kubernetesVersion,
      isMachineControllerRunning: options.isMachineControllerRunning(),
    });
    if (objects === undefined) {
      active.delete(key);
      return poolIsGone(reportAgain);
    }
    if (error !== undefined) {
      return withoutPolicy(readSnapshot({ ...objects, ...facts }), now, error);
    }
    const secret = needsChecksum(objects) ? agentSecretOf(objects) : undefined;
    const checksum = secret && (await agentSecrets.readChecksum(secret, signal));
    const pool = readSnapshot({
      ...objects,
      shootInfo,
      ...facts,
      ...(checksum !== undefined && { expected: { checksum } }),
    });
    return buildPlan(pool, { ...pass, key, policy, reportAgain, turn });
  }

  async function buildPlan(pool: CheckedSnapshot, pass: PoolPass): Promise<Plan> {
    const { key, policy } = pass;
    const { now } = pass.facts();
    const { snapshot } = pool;
    // Reading a snapshot again would forget that a deployment is unreadable.
    const replicas =
      policy.waitForPods === true && !pool.isUnclear ? await pass.replicas(pool) : {};
    const complete =
      Object.keys(replicas).length === 0 ? pool : readSnapshot({ ...snapshot, replicas });
    const decisions = pool.isUnclear ? [] : planPool(complete, policy, now);
    const pauses = decisions.map(statusPace.waitFor);
    const due = decisions.filter((_, at) => pauses[at] === 0);
    let isPostponed = false;
    const replan = async (live: LiveRead): Promise<Plan> => {
      const { nodes: own, otherNodes: others = [] } = snapshot;
      const [all, pods] = await Promise.all([
        live.nodes([...own, ...others]),
        live.pods(snapshot.pods, snapshot.otherPods),
      ]);
      // Among the pool's nodes, one of another pool would be taken for a node that has left, and
      // lose its claim.
      const names = new Set(own.map(nameOf));
      const nodes = all.filter((node) => names.has(nameOf(node)));
      const otherNodes = all.filter((node) => !names.has(nameOf(node)));
      return buildPlan(readSnapshot({ ...snapshot, nodes, otherNodes, ...pods }), pass);
    };
    const buildStep = (decision: Decision): Step => ({
      ...decision,
      isRecord: writesDeployment(decision),
      regarding: () => findSubject(decision, snapshot),
      onApplied() {
        statusPace.written(decision);
        options.onDecision?.(key, decision);
      },
    });
    const isRunning =
      poolRecordOf(snapshot.deployments)?.progress !== undefined ||
      decisions.some(({ kind }) => kind === 'select');
    return {
      work: { nodes: snapshot.nodes.map(nameOf), isRunning },
      reliesOn: { nodes: decisions.flatMap(({ reliesOn = [] }) => reliesOn), replan },
      view:
        key === orphanedSetsKey
          ? undefined
          : () => ({
              ...buildMachinePoolView(snapshot, statusOfPool(complete, policy, now), decisions),
              warnings: [...deletionWarnings(policy), ...namespaceWarnings(loop.caches, policy)],
            }),
      // Their target is a hash, which `describeTarget` replaces.
      calls: () =>
        isPostponed || pool.isUnclear
          ? undefined
          : dueCalls(complete, policy, now).map((call) => ({ ...call, target: undefined })),
      begin() {
        const claims = due.filter((decision) => claimsControlPlane(decision, snapshot.nodes));
        isPostponed = claims.length > 0 && !pass.turn.take();
        return (isPostponed ? due.filter((decision) => !claims.includes(decision)) : due).map(
          buildStep,
        );
      },
      end({ applied, isRefused }) {
        pass.turn.end();
        if (isPostponed) return turnMilliseconds;
        if (applied.length > 0 || isRefused) return 0;
        const delay = Math.min(
          ...pauses.filter((pause) => pause > 0),
          requeueAfter(pool, now.toISOString()) ?? Infinity,
        );
        if (delay < Infinity) return Math.min(delay, pass.reportAgain ?? Infinity);
        active.delete(key);
        return pass.reportAgain;
      },
    };
  }

  const readPoolObjects = (key: string) =>
    buildPoolSnapshot(caches, key, { evictions: {}, isMachineControllerRunning: false });

  /**
   * Only the agents' Secret names the versions. A check that asked about any other name would match
   * nothing, and pass.
   */
  async function describeTarget(key: string): Promise<string | undefined> {
    const objects = readPoolObjects(key);
    const secret = objects && agentSecretOf(objects);
    return (
      secret &&
      agentSecrets.readVersions(secret, readSnapshot(objects).snapshot.nodes).catch(() => undefined)
    );
  }

  return {
    plan,
    describeTarget,
    interrupted(key) {
      const objects = readPoolObjects(key);
      const regarding = objects && readSnapshot(objects).snapshot.deployments[0];
      return regarding && { regarding };
    },
    poolsOfNode: ({ metadata }) => poolsOfNode(caches, metadata.name ?? ''),
    poolsOfPod: (pod) => poolsOfNode(caches, nodeNameOf(pod)),
    // Finding the pools of a budget's pods would mean matching every pod of its namespace on every
    // change.
    poolsOfBudget: () => [...active],
  };
}

const claimsControlPlane = ({ kind, writes }: Decision, nodes: readonly Node[]): boolean =>
  kind === 'select' &&
  nodes.some(
    (node) => isControlPlaneNode(node) && writes.some(({ object }) => object.name === nameOf(node)),
  );

/** The pool record is an annotation of a deployment. */
const writesDeployment = ({ writes }: Decision): boolean =>
  writes.some(
    (write) =>
      write.resource.plural === resources.machineDeployments.plural &&
      write.verb === 'patch' &&
      !write.subresource,
  );

function findSubject(
  { subject }: Decision,
  { deployments, machineSets, machines }: PoolSnapshot,
): KubeObject | undefined {
  const [kind, name] = subject.split('/');
  const hasName = (object: KubeObject): boolean => nameOf(object) === name;
  if (kind === 'Machine') return machines.find(hasName);
  if (kind === 'MachineSet') return machineSets.find(hasName);
  return deployments.find(hasName);
}

const buildMachinePoolView = (
  { deployments }: PoolSnapshot,
  status: PoolStatus,
  decisions: readonly Decision[],
): PoolView => ({
  status,
  regarding: deployments[0],
  stored: () => ({
    isRunning: poolRecordOf(deployments)?.progress === undefined ? undefined : true,
    areFailuresKnown: !decisions.some(({ kind }) => kind === 'acknowledge' || kind === 'judge'),
  }),
});

/**
 * Without its policy, not even a running update can be judged. The pool shows as stopped, and its
 * reconcile fails.
 */
function withoutPolicy(pool: CheckedSnapshot, now: Date, error: unknown): Plan {
  const cause = error instanceof Error ? error.message : String(error);
  const help = 'correct what the policy function returns';
  const blocker = { code: 'POOL_INVALID', cause, help, detail: `${cause}; ${help}` } as const;
  return {
    ...nothingToDo(),
    view: () =>
      buildMachinePoolView(
        pool.snapshot,
        { ...statusOfPool(pool, {}, now), state: 'stopped', blocker, needsPerson: blocker },
        [],
      ),
    end: () => Promise.reject(error),
  };
}
