/** A binary heap. `pop` returns the item that `compare` sorts first. */
export class Heap<Item> {
  /** No item sorts before its parent. The children of index i are at 2i + 1 and 2i + 2. */
  private readonly items: Item[] = [];
  private readonly compare: (a: Item, b: Item) => number;

  constructor(compare: (a: Item, b: Item) => number) {
    this.compare = compare;
  }

  push(item: Item): void {
    const { items, compare } = this;
    let index = items.length;
    while (index > 0) {
      const parent = Math.floor((index - 1) / 2);
      if (compare(items[parent]!, item) <= 0) break;
      items[index] = items[parent]!;
      index = parent;
    }
    items[index] = item;
  }

  pop(): Item | undefined {
    const { items, compare } = this;
    const first = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return first;

    let index = 0;
    for (let left = 1; left < items.length; left = 2 * index + 1) {
      const right = left + 1;
      const isRightFirst = right < items.length && compare(items[right]!, items[left]!) < 0;
      const child = isRightFirst ? right : left;
      if (compare(last, items[child]!) <= 0) break;
      items[index] = items[child]!;
      index = child;
    }
    items[index] = last;
    return first;
  }
}
