import { Fifo } from './fifo.js';

/**
 * `low` keys are processed only when no `normal` key is waiting. Use it for the backlog after a
 * restart.
 */
export type Priority = 'normal' | 'low';

interface ReadyKey {
  readonly key: string;
  readonly priority: Priority;
  /** When it was first queued, in monotonic milliseconds. */
  readonly since: number;
}

/** The keys that wait for a worker, each once, by priority and then by arrival. */
export class ReadyKeys {
  private readonly byKey = new Map<string, ReadyKey>();
  /** A key that changes its priority leaves an entry in its old lane, which `shift` skips. */
  private readonly lanes = { normal: new Fifo<string>(), low: new Fifo<string>() };

  get size(): number {
    return this.byKey.size;
  }

  priorityOf(key: string): Priority | undefined {
    return this.byKey.get(key)?.priority;
  }

  /** Adds a key, or moves it to another priority. */
  push(key: string, priority: Priority, now: number): void {
    this.byKey.set(key, { key, priority, since: this.byKey.get(key)?.since ?? now });
    this.lanes[priority].push(key);
  }

  shift(): ReadyKey | undefined {
    if (this.size === 0) return undefined;
    return this.shiftLane('normal') ?? this.shiftLane('low');
  }

  clear(): void {
    this.byKey.clear();
  }

  private shiftLane(priority: Priority): ReadyKey | undefined {
    const lane = this.lanes[priority];
    for (let key = lane.shift(); key !== undefined; key = lane.shift()) {
      const ready = this.byKey.get(key);
      if (ready?.priority !== priority) continue;
      this.byKey.delete(key);
      return ready;
    }
    return undefined;
  }
}
