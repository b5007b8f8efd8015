const none: readonly never[] = [];

/** The entries of a list, or none if the value is not a list. Null entries keep their position. */
export const entriesOf = <T>(list: readonly T[] | null | undefined): readonly (T | null | undefined)[] =>
  Array.isArray(list) ? list : none;
