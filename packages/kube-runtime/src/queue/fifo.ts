/**
 * First in, first out, in constant time. Taking from the front of an array or a Set gets slow with
 * a hundred thousand items.
 */
export class Fifo<T> {
  /** The newer items, oldest first. */
  private incoming: T[] = [];
  /** The older items, oldest last. */
  private outgoing: T[] = [];

  get size(): number {
    return this.incoming.length + this.outgoing.length;
  }

  push(item: T): void {
    this.incoming.push(item);
  }

  shift(): T | undefined {
    if (this.outgoing.length === 0) {
      const emptied = this.outgoing;
      this.outgoing = this.incoming.reverse();
      this.incoming = emptied;
    }
    return this.outgoing.pop();
  }
}
