// Simulates node updates for the search in order.ts, and tracks how many nodes still accept each
// pod class. Updates can be undone, so the search backtracks without copying the state.
import type { NodePlan } from './node-plan.js';

/** Nodes whose updates have the same effect, so their order among themselves is free. @internal */
export interface UpdateGroup {
  /** The group's index in the simulation's list of groups. */
  readonly id: number;
  readonly nodes: readonly NodePlan[];
  /** The classes that such a node stops accepting. Each needs another node that accepts it. */
  readonly loses: readonly number[];
  /** The classes that such a node starts accepting. */
  readonly gains: readonly number[];
  /** The classes, apart from `loses`, whose pods leave such a node. Each needs a feasible node. */
  readonly displaces: readonly number[];
}

/** A number of nodes of one group that are updated one after the other. @internal */
export interface Batch {
  readonly group: UpdateGroup;
  readonly count: number;
}

/** The state of a cluster in which some of the nodes have been updated. @internal */
export class UpdateSimulation {
  /** The updates so far, in their order. */
  readonly batches: Batch[] = [];
  /** The number of nodes in those batches. */
  updatedCount = 0;
  /** Roughly how many counters were read or written so far. The search limits its work by this. */
  operations = 0;

  /** For each class, the number of nodes that accept it now. */
  private readonly feasibleByClass: number[];
  /** For each group, the number of nodes that are not updated yet. */
  private readonly remainingByGroup: number[];

  constructor(groups: readonly UpdateGroup[], feasibleByClass: readonly number[]) {
    this.feasibleByClass = [...feasibleByClass];
    this.remainingByGroup = groups.map(({ nodes }) => nodes.length);
  }

  /** Returns how many nodes of the group are not updated yet. */
  remainingIn(group: UpdateGroup): number {
    return this.remainingByGroup[group.id] ?? 0;
  }

  /** Returns how many more nodes of the group can be updated without stranding a class. */
  countSafeUpdates(group: UpdateGroup): number {
    const { loses, displaces } = group;
    let count = this.remainingIn(group);
    this.operations += 1;
    if (count === 0) return 0;

    this.operations += loses.length + displaces.length;
    for (const classId of displaces) {
      if (this.feasibleFor(classId) < 1) return 0;
    }
    // One node must remain for each class that these nodes stop accepting.
    for (const classId of loses) count = Math.min(count, this.feasibleFor(classId) - 1);
    return Math.max(0, count);
  }

  /** Lists the classes that would have no node if one more node of the group were updated. */
  findStrandedClasses({ loses, displaces }: UpdateGroup): readonly number[] {
    return [
      // The node that is updated is still counted among those that accept a class in `loses`.
      ...loses.filter((classId) => this.feasibleFor(classId) <= 1),
      ...displaces.filter((classId) => this.feasibleFor(classId) < 1),
    ];
  }

  /** Updates the nodes of a batch, whether or not that is safe. */
  update(batch: Batch): void {
    this.adjustCounters(batch.group, batch.count);
    this.batches.push(batch);
  }

  /** Makes every safe update in these groups. One update can unblock another, so it repeats. */
  updateWhileSafe(groups: readonly UpdateGroup[]): void {
    let countBefore: number;
    do {
      countBefore = this.updatedCount;
      for (const group of groups) {
        const count = this.countSafeUpdates(group);
        if (count > 0) this.update({ group, count });
      }
    } while (this.updatedCount > countBefore);
  }

  /** Undoes all batches but the first `batchCount`. */
  rewindTo(batchCount: number): void {
    while (this.batches.length > batchCount) {
      const batch = this.batches.pop();
      if (batch) this.adjustCounters(batch.group, -batch.count);
    }
  }

  /** Returns a key that depends on which nodes are updated, but not on their order. */
  stateKey(): string {
    this.operations += this.remainingByGroup.length;
    return this.remainingByGroup.join();
  }

  private feasibleFor(classId: number): number {
    return this.feasibleByClass[classId] ?? 0;
  }

  /** Records the update of `count` nodes. A negative count undoes updates. */
  private adjustCounters(group: UpdateGroup, count: number): void {
    const { loses, gains } = group;
    for (const classId of loses) this.feasibleByClass[classId] = this.feasibleFor(classId) - count;
    for (const classId of gains) this.feasibleByClass[classId] = this.feasibleFor(classId) + count;
    this.remainingByGroup[group.id] = this.remainingIn(group) - count;
    this.updatedCount += count;
    this.operations += loses.length + gains.length;
  }
}
