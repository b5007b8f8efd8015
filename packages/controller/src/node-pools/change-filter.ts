// Knows which changes in the cluster can affect a pool, so that the others cause no plan.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { isInUpdate, nodeNameOf } from '../loop/cluster-caches.js';
import { belongsTo, namespaceOf } from '../loop/workloads.js';
import { hasLabels, type Labels } from './labels.js';

/** What a plan depends on, beside the pool's own nodes. */
interface Dependencies {
  /** The names of the nodes that were read for the plan, in the pool or not. */
  readonly nodes: ReadonlySet<string>;
  /** The namespaces of the pods that were read. Their budgets apply to the drains. */
  readonly namespaces: ReadonlySet<string>;
  /** The UIDs of the workloads whose pods matter on every node. */
  readonly workloads: ReadonlySet<string>;
}

export class ChangeFilter {
  /** Undefined before the first read, and while no rollout runs. */
  private dependencies: Dependencies | undefined;

  constructor(private readonly labels: Labels) {}

  setDependencies(dependencies: Dependencies): void {
    this.dependencies = dependencies;
  }

  /** Lets only changes of the pool's own nodes through, until the next `setDependencies`. */
  clearDependencies(): void {
    this.dependencies = undefined;
  }

  matchesNode(node: CheckedObject<Node>): boolean {
    if (hasLabels(node, this.labels)) return true;
    if (this.dependencies === undefined) return false;
    return isInUpdate(node) || this.dependencies.nodes.has(nameOf(node));
  }

  matchesPod(pod: CheckedObject<Pod>): boolean {
    if (this.dependencies === undefined) return false;
    const { nodes, workloads } = this.dependencies;
    return nodes.has(nodeNameOf(pod)) || belongsTo(workloads, pod);
  }

  matchesBudget(budget: CheckedObject<PodDisruptionBudget>): boolean {
    return this.dependencies?.namespaces.has(namespaceOf(budget)) ?? false;
  }
}
