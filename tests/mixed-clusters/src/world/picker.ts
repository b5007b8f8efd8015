import { createHash } from 'node:crypto';

export type Picker = <const T>(...choices: readonly T[]) => T;

/** Returns a function that picks one of its arguments. The same seed gives the same series. */
export function picker(seed: number | string): Picker {
  let draws = 0;
  return (...choices) => {
    draws += 1;
    return choices[
      createHash('sha256').update(`${seed}/${draws}`).digest().readUInt32BE() % choices.length
    ]!;
  };
}
