import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { CheckedObject, Decision } from '@gardener-inplace/state-machine';
import type { LiveRead } from './live-nodes.js';
import type { Refusal } from './perform.js';

/** What one kind of pool adds to the loop: which objects belong to a pool, and how it is planned. */
export interface Driver {
  /** The pools that a change of a node may affect. */
  poolsOfNode(node: CheckedObject<Node>): readonly string[];
  /** The pools that a change of a pod may affect. It is called for every pod in the cluster, so it must be cheap. */
  poolsOfPod(pod: CheckedObject<Pod>): readonly string[];
  /** The pools that a change of a disruption budget may affect. */
  poolsOfBudget(budget: CheckedObject<PodDisruptionBudget>): readonly string[];
  /** Plans a pool. A rejection is retried with a backoff. */
  plan(pool: string, signal: AbortSignal): Promise<Plan>;
  /** Called when a plan could not be made or applied, or a list or watch has failed. The loop retries either. */
  onFailure?(error: unknown, source: 'reconcile' | 'first-list' | 'watch'): void;
}

/** What a driver wants to do with a pool now. */
export interface Plan {
  /** The nodes that the plan trusts, and how to plan again with what the server says about them. */
  readonly reliesOn?: { readonly nodes: readonly string[]; replan(live: LiveRead): Promise<Plan> };
  /** Called once, and only on the plan that is applied. */
  begin(): readonly Step[];
  /** Called after the steps. Returns the milliseconds after which to plan again, which a backoff replaces if a step was refused. */
  end(refusals: readonly Refusal[]): Promise<number | undefined> | number | undefined;
}

/** Writes that are sent in order, up to the first refusal. */
export interface Step extends Omit<Decision, 'reliesOn'> {
  /** Whether a refusal drops the steps after this one. Default: they are independent of it. */
  readonly isRequired?: boolean;
  onApplied(): void;
  onRefused?(refusal: Refusal): void;
}

/** A plan without writes. */
export const nothingToDo = (requeueAfter?: number): Plan => ({ begin: () => [], end: () => requeueAfter });
