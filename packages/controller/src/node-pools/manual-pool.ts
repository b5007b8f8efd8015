// How `runConductor` plans a Shoot's manual pool: it builds the snapshot for `planConductor`, and
// turns the plan's writes into steps.
import { marks } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import {
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  type DecisionKind,
  planConductor,
  type PoolPolicy,
  type Write,
} from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import {
  chooseConductorWrites,
  readConductorRecord,
  runningPolicyWrites,
} from '@gardener-inplace/rollout/internal';
import type { Step } from '../loop/driver.js';
import type { ConductorRights } from './conductor-rights.js';
import type { NodePoolKind, PassFacts, PlannerResult } from './pool-kind.js';
import type { NodePoolObjects } from './reader.js';
import type { UnusedMarks } from './unused-marks.js';

/** The options of `runConductor` that a plan needs, and what the conductor keeps between plans. */
interface Conductor {
  readonly pool: string;
  readonly policy: PoolPolicy;
  readonly dryRun: 'client' | 'server' | undefined;
  readonly onWrite: ((write: ConductorWrite) => void) | undefined;
  readonly rights: ConductorRights;
  readonly unusedMarks: UnusedMarks;
}

/** An eviction, or the check that a node is drained. */
type DrainWrite = Write & { readonly purpose: 'drain' };

const kindByPurpose: Readonly<Record<ConductorWrite['purpose'], DecisionKind>> = {
  record: 'record',
  select: 'select',
  'remove-stray-selection': 'repair',
  autoscaler: 'configure',
  stage: 'configure',
  close: 'configure',
  open: 'configure',
  cordon: 'drain',
  'give-back': 'configure',
  note: 'configure',
};

export function createManualPool(
  conductor: Conductor,
): NodePoolKind<ConductorPlan, ConductorSnapshot> {
  const { pool, policy } = conductor;
  return {
    pool,
    policy,
    labels: { [marks.pool]: pool },
    lease: conductorLease(pool),
    followsDepartedNodes: false,
    storedIn: (lease) => ({ lease }),
    plan: (objects, facts) => planPool(conductor, objects, facts),
  };
}

async function planPool(
  conductor: Conductor,
  objects: NodePoolObjects,
  facts: PassFacts,
): Promise<PlannerResult<ConductorPlan, ConductorSnapshot>> {
  const { policy, rights, unusedMarks } = conductor;
  const replicas = await facts.replicas(objects);
  const snapshot = buildSnapshot(conductor, objects, facts, replicas);

  // Without eviction responses, the planner selects nodes and does not drain them.
  const mayDrain = await rights.reviewDrainRights(facts.evictions);
  const evictions = mayDrain ? facts.evictions : undefined;
  const fullPlan = planConductor({ ...snapshot, evictions }, policy, facts.now);

  const policyWrites = facts.isFirst ? runningPolicyWrites(snapshot, fullPlan, policy) : [];
  const deniedPurposes = Object.keys(kindByPurpose).filter((purpose) => rights.isDenied(purpose));
  const adjustments = { policyWrites, deniedPurposes };
  const { plan, writes } = chooseConductorWrites(fullPlan, adjustments, facts.now);
  unusedMarks.notePlan(snapshot, plan);

  return {
    plan,
    snapshot,
    steps: writes.map((write) => buildStep(conductor, write)),
    requeueAt: plan.requeueAt === undefined ? Infinity : Date.parse(plan.requeueAt),
    reporting: { stored: () => readStoredRollout(objects.lease), isReleasedByOthers: true },
  };
}

function buildSnapshot(
  { pool, dryRun, rights }: Conductor,
  objects: NodePoolObjects,
  facts: PassFacts,
  replicas: ConductorSnapshot['replicas'],
): ConductorSnapshot {
  // A conductor keeps running while its pool is scaled to zero. Among the nodes of other pools
  // alone, the planner would take the pool's name for a mistake.
  const hasMembers = objects.nodes.some(({ metadata }) => metadata?.labels?.[marks.pool] === pool);
  return {
    ...objects,
    nodes: hasMembers || objects.lease !== undefined ? objects.nodes : [],
    pool,
    isAfterGap: facts.isAfterGap,
    unwritable: facts.unwritable,
    answers: dryRun === undefined ? facts.answers : undefined,
    replicas,
    heartbeats: facts.heartbeats,
    otherNodes: facts.otherNodes(),
    isStagingDenied: rights.isDenied('stage'),
  };
}

function buildStep({ pool, rights, onWrite }: Conductor, write: ConductorWrite | DrainWrite): Step {
  const step = {
    subject: `${write.resource.kind}/${write.object.name}`,
    writes: [write],
    // The pool's limit holds only if the conductor stops at its first failed write.
    isRequired: write.verb !== 'evict',
  };
  if (write.purpose === 'drain') {
    return { ...step, kind: 'drain', why: 'the node must be empty before it is selected' };
  }
  return {
    ...step,
    ...describeWrite(write, pool),
    isRecord: write.purpose === 'record',
    onApplied: () => onWrite?.(write),
    dropIfOptional: (refusal) => rights.noteRefusal(write, refusal),
  };
}

/** Says what a write does and why, for its Event. */
function describeWrite(
  { purpose, body }: ConductorWrite,
  pool: string,
): Pick<Step, 'kind' | 'why'> {
  // The annotation of a canceled drain holds a time, a space and the reason.
  const canceledDrain = (body as KubeObject).metadata?.annotations?.[marks.drainRefused];
  if (typeof canceledDrain === 'string') {
    return { kind: 'give-up', why: canceledDrain.replace(/^\S+ /, '') };
  }

  const kind = kindByPurpose[purpose];
  if (purpose === 'select') return { kind, why: `selected for the update of pool ${pool}` };
  return { kind, why: purpose.replaceAll('-', ' ') };
}

/** Reads from the Lease whether a rollout is running, and which nodes have its slots. */
function readStoredRollout(lease: ConductorSnapshot['lease']) {
  const stored = readConductorRecord(lease);
  const running = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  return {
    isRunning: running !== undefined,
    unavailableNodes: running?.slots.map(({ node }) => node),
  };
}
