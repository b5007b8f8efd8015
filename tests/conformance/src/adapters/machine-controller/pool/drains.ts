import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { inPlaceConditionFor } from '@gardener-inplace/node-state/internal';
import { isImpossible, planNodeDrain } from '@gardener-inplace/rollout/internal';
import { decided } from './decided.js';
import { type ConditionForm, type MachineForm, type NodeForm, now } from './forms.js';
import { sceneOf } from './scene.js';

interface DrainCase {
  readonly machines: readonly MachineForm[];
  readonly nodes: readonly NodeForm[];
  readonly drainTimeoutSeconds?: number;
  readonly maxEvictRetries?: number;
}

const selected: ConditionForm = {
  type: 'InPlaceUpdate',
  status: 'True',
  reason: 'SelectedForUpdate',
};

/** The cases tell a node's conditions by the copy in the machine's status. */
export function drainPlan({
  machines: told,
  nodes: [form],
  drainTimeoutSeconds,
  maxEvictRetries,
}: DrainCase): object {
  // Upstream's flags delete pods. Here only the limits of a Machine do that.
  const limits = {
    ...(drainTimeoutSeconds !== undefined && { drainTimeout: `${drainTimeoutSeconds}s` }),
    ...(maxEvictRetries !== undefined && { maxEvictRetries }),
  };
  const machines = told.map((machine) => ({ ...machine, spec: { ...limits, ...machine.spec } }));
  const copied = machines[0]?.status?.conditions ?? [];
  const own = (form?.status?.conditions ?? []).filter(
    ({ type }) => !copied.some((each) => each.type === type),
  );
  const isTold = own.some(({ type }) => type === selected.type);
  const node: NodeForm = {
    name: 'node-0',
    ...form,
    status: { conditions: [...copied, ...own, ...(isTold ? [] : [selected])] },
  };
  const scene = sceneOf({ machines, nodes: [node] });
  const plan = planNodeDrain(scene, {}, now, node.name);
  const status = decided(scene, {
    kinds: ['repair', 'drain', 'mark-ready', 'acknowledge'],
    rounds: 5,
  }).after.machines[0]?.status;
  return {
    error: false,
    forced: plan?.force !== undefined,
    attemptTimeoutSeconds: (plan?.limits.attemptMilliseconds ?? 0) / 1000,
    maxEvictRetries: plan?.limits.evictions,
    condition: plan?.isDrained ? inPlaceConditionFor('DrainSuccessful') : null,
    phase: status?.currentStatus?.phase,
    lastOperation: status?.lastOperation,
  };
}

export interface BudgetStatus {
  readonly expectedPods?: number;
  readonly desiredHealthy?: number;
  readonly currentHealthy?: number;
  readonly disruptionsAllowed?: number;
  /** How many. */
  readonly disruptedPods?: number;
  readonly observedGeneration?: number;
}

export function budgetOf(
  { disruptedPods = 0, ...counts }: BudgetStatus,
  generation: number,
): PodDisruptionBudget {
  const disrupted = Object.fromEntries(
    Array.from({ length: disruptedPods }, (_, index) => [`pod-${index}`, now]),
  );
  return {
    metadata: { name: 'budget', namespace: 'default', generation },
    spec: { selector: {} },
    status: { observedGeneration: generation, ...counts, disruptedPods: disrupted },
  };
}

interface BudgetCase {
  readonly pdbStatus: BudgetStatus & { readonly generation?: number };
  readonly generation?: number;
}

export function budget({
  pdbStatus: { generation: statusGeneration = 1, ...status },
  generation = statusGeneration,
}: BudgetCase): object {
  return { misconfigured: isImpossible(budgetOf(status, generation)) };
}
