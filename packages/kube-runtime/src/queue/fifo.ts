/**
 * First in, first out, in constant time: taking from the front of an array or a Set gets slow when
 * a hundred thousand wait.
 */
export interface Fifo<T> {
  push(item: T): void;
  shift(): T | undefined;
}

export const createFifo = <T>(): Fifo<T> => {
  let incoming: T[] = [];
  let outgoing: T[] = [];
  return {
    push: (item) => {
      incoming.push(item);
    },
    shift: () => {
      if (outgoing.length === 0) {
        const emptied = outgoing;
        outgoing = incoming.reverse();
        incoming = emptied;
      }
      return outgoing.pop();
    },
  };
};
